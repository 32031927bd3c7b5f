/**
 * `front` and `web` do not import each other, so the log-in pages repeat some of the app's look. The two must not drift
 * apart.
 */
import { colours, logo, style } from "@rookery/front/features/pages/PageStyle"
import { readFile } from "node:fs/promises"
import { expect, test } from "vitest"

const ofApp = (path: string): Promise<string> =>
  readFile(new URL(`../../packages/web/src/${path}`, import.meta.url), "utf8")

test("the log-in pages have the app's colours, font and sizes", async () => {
  const tokens = [
    ...Object.entries(colours).map(([name, { dark, light }]) => `  --${name}: light-dark(${light}, ${dark});`),
    ...style.split("\n").filter((line) => line.startsWith("  --"))
  ]
  expect(tokens.length).toBeGreaterThan(8)
  expect((await ofApp("styles/tokens.css")).split("\n")).toEqual(expect.arrayContaining(tokens))
})

test("the log-in pages have the app's logo", async () => {
  expect(await ofApp("parts/Logo.tsx")).toContain(/ d="[^"]+"/.exec(logo)![0])
})
