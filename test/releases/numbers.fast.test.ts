/** The numbers of the releases and of this version are the same wherever they are written. */
import { assert, it } from "@effect/vitest"
import { version } from "@rookery/cluster/programs/Version"
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { releases } from "./Releases.ts"

const read = (...path: ReadonlyArray<string>) => readFileSync(join(import.meta.dirname, "../..", ...path), "utf8")

it("all packages and the lock file have the version that the programs report", () => {
  const locked = Object.entries<Record<string, unknown>>(JSON.parse(read("package-lock.json")).packages)
  const own = locked.filter(([folder, entry]) => !folder.includes("node_modules/") && "version" in entry)
  assert.isAbove(own.length, 10)
  for (const [folder, entry] of own) {
    for (const manifest of [entry, JSON.parse(read(folder, "package.json"))]) {
      assert.strictEqual(manifest.version, version, folder)
      for (const [name, wanted] of Object.entries({ ...manifest.dependencies, ...manifest.devDependencies })) {
        if (name.startsWith("@rookery/")) assert.strictEqual(wanted, version, `${name} in ${folder}`)
      }
    }
  }
})

it("the manual names this version, and the changelog each release", () => {
  for (const page of ["README.md", "docs/operations/install.md"]) assert.include(read(page), `rookery-${version}.tgz`)
  const sections = read("CHANGELOG.md").split("\n").filter((line) => line.startsWith("## "))
  assert.deepStrictEqual(
    sections.map((line) => line.slice(3).split(":")[0]),
    [version, ...releases.map((release) => release.version).reverse()]
  )
})
