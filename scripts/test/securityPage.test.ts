/** docs/development/asvs.md lists a test for each defence. */
import { assert, it } from "@effect/vitest"
import { existsSync, readdirSync, readFileSync } from "node:fs"
import { basename } from "node:path"

const root = new URL("../../", import.meta.url)

/** Returns the last cell of each table row. It has the names of tests in backticks. */
const lastCells = (page: string): ReadonlyArray<string> =>
  page.split("\n").filter((line) => line.startsWith("|")).map((line) => line.split("|").at(-2) ?? "")

it("names tests that exist", () => {
  const page = readFileSync(new URL("docs/development/asvs.md", root), "utf8")
  const [, tables = ""] = page.split("# OWASP ASVS")
  const [met = ""] = tables.split("## Does not hold yet")
  const names = lastCells(met).flatMap((cell) => [...cell.matchAll(/`([^`]+)`/g)].map(([, name]) => name!))
  assert.isAbove(names.length, 50)
  const ofPackages = new Set(
    ["front", "datacenters"].flatMap((name) =>
      readdirSync(new URL(`packages/${name}/test/`, root), { recursive: true, encoding: "utf8" }).map((path) =>
        basename(path)
      )
    )
  )
  const exists = (file: string): boolean => file.includes("/") ? existsSync(new URL(file, root)) : ofPackages.has(file)
  const missing = new Set(
    names.filter((name) => !["", ".fast", ".slow", ".release"].some((tier) => exists(`${name}${tier}.test.ts`)))
  )
  assert.deepStrictEqual([...missing], [])
})
