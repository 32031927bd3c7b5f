/** Rules for the front's source that keep a feature in one place. */
import { assert, describe, it } from "@effect/vitest"
import { readdirSync, readFileSync } from "node:fs"
import { posix, sep } from "node:path"

const root = new URL("../../src/", import.meta.url)

const sources = new Map(
  readdirSync(root, { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".ts"))
    .map((path) => path.replaceAll(sep, "/"))
    .map((path) => [path, readFileSync(new URL(path, root), "utf8")])
)
const paths = [...sources.keys()]

/** Includes imports of types. */
const importsOf = (path: string) =>
  [...(sources.get(path) ?? "").matchAll(/ from "(\.[^"]+)"/g)].map(([, to]) => posix.join(posix.dirname(path), to!))

const reachedFrom = (path: string) => {
  const reached = new Set(importsOf(path))
  for (const one of reached) for (const next of importsOf(one)) reached.add(next)
  return reached
}

describe("the front's source", () => {
  const used = reachedFrom("Front.ts")

  it("has no import cycle, not even of types", () => {
    assert.deepStrictEqual(paths.filter((path) => reachedFrom(path).has(path)), [])
  })

  it("has one entry module in each feature's folder, and lists it", () => {
    const folders = new Set(paths.flatMap((path) => /^features\/\w+\//.exec(path) ?? []))
    const entries = importsOf("features/AllFeatures.ts").filter((path) => /^features\/\w+\/\w+Feature\.ts$/.test(path))
    assert.sameMembers(entries.map((path) => `${posix.dirname(path)}/`), [...folders])
  })

  it("uses every file of routes", () => {
    assert.deepStrictEqual(paths.filter((path) => /^features\/.+Routes\.ts$/.test(path) && !used.has(path)), [])
  })

  it("leaves invalidation to the …Changes.ts files", () => {
    const isByHand = (path: string) =>
      (path.endsWith("Routes.ts") && /deps\.\w+\.drop\w*\(/.test(sources.get(path)!)) ||
      (!path.endsWith("Changes.ts") && importsOf(path).includes("cache/Invalidations.ts") &&
        sources.get(path)!.includes("announce("))
    assert.deepStrictEqual(paths.filter((path) => path.startsWith("features/") && isByHand(path)), [])
  })
})
