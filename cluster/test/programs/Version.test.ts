import { afterAll, assert, beforeAll, it } from "@effect/vitest"
import { describeVersion } from "@rookery/cluster/programs/Version"
import { SchemaMismatch } from "@rookery/store/db/Migrate"
import { execSync } from "node:child_process"
import { cpSync, mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"

const checkout = mkdtempSync(join(tmpdir(), "rookery-version-"))
const run = (command: string): string => execSync(command, { cwd: checkout, encoding: "utf8" }).trim()

const copyProject = (folder: string): void => {
  for (const path of [".gitattributes", "cluster/BUILD", "cluster/package.json", "packages/migrations/src"]) {
    cpSync(join(import.meta.dirname, "../../..", path), join(folder, path), { recursive: true })
  }
}

beforeAll(() => {
  copyProject(checkout)
  // The tests may run in an archive, where git has replaced the format.
  run("echo '$Format:%h of %cs$' > cluster/BUILD")
  run(
    "git init -q && git add . && git -c user.name=ada -c user.email=ada@example.org -c commit.gpgsign=false commit -qnm first"
  )
})
afterAll(() => rmSync(checkout, { recursive: true }))

it("names the same commit in a checkout and in its archive", () => {
  run("git archive --prefix=release/ HEAD | tar -xf -")
  assert.include(describeVersion(checkout), `(build ${run("git rev-parse --short HEAD")} of 2`)
  assert.strictEqual(describeVersion(join(checkout, "release")), describeVersion(checkout))
})

it("names no commit for a plain copy, also inside a repository", () => {
  run("mkdir copy && cp -R cluster packages copy")
  assert.include(describeVersion(join(checkout, "copy")), "(build unknown,")
})

it("names the schema that the programs require", () => {
  const schema = describeVersion().split("schema ")[1]!.slice(0, -1)
  assert.include(new SchemaMismatch({ found: "0001", isNewer: false }).message, `needs ${schema}:`)
})
