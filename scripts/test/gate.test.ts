/** Runs `.ci/run` with a stand-in for npm. */
import { assert, it } from "@effect/vitest"
import { spawnSync } from "node:child_process"
import { mkdtempDisposableSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { delimiter, join } from "node:path"

const gate = (cases) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "rookery-npm-"))
  const npm = `#!/bin/sh\necho "ran $2"\ncase $2 in ${cases};; esac\necho "2 passed, 0 failed, 1 skipped"`
  writeFileSync(join(folder.path, "npm"), npm, { mode: 0o755 })
  const env = { ...process.env, PATH: folder.path + delimiter + process.env.PATH }
  return spawnSync(join(import.meta.dirname, "../../.ci/run"), { env, encoding: "utf8" })
}

it("stops if a static check fails", () => {
  assert.include(gate("check) exit 1"), { status: 1, stdout: "ran check\n" })
})

it("ends with the reruns and the counts of both tiers", () => {
  const { status, stdout } = gate("test) echo 'Rerun passed on try 2: a'")
  assert.strictEqual(status, 0)
  assert.match(stdout, /\nRerun passed on try 2: a\nBoth tiers:\n4 passed, 0 failed, 2 skipped\n$/)
})

it("fails if a tier does, and still runs the other", () => {
  const { status, stdout } = gate("test) exit 1")
  assert.strictEqual(status, 1)
  assert.include(stdout, "2 passed, 1 failed, 1 skipped")
})
