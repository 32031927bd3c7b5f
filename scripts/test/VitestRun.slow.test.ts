/** Runs small projects whose tests fail only the first time. */
import { assert, it } from "@effect/vitest"
import { execFile } from "node:child_process"
import { mkdtempDisposableSync, symlinkSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { promisify } from "node:util"

const root = join(import.meta.dirname, "../..")

const prelude = `
  import { skipWhenPassed } from "@rookery/testkit/internal/runner/Skipping"
  import { existsSync, writeFileSync } from "node:fs"
  import { assert, it } from "vitest"
  const isFirst = !existsSync("ran")
  writeFileSync("ran", "")
  it("passes", () => {})`

/** In another process, so that the failures are not printed. */
const runner = `
  import { runVitest } from "@rookery/scripts/internal/testing/VitestRun"
  import * as Effect from "effect/Effect"
  console.log(JSON.stringify(await Effect.runPromise(runVitest(process.cwd(), process.cwd(), [], {}))))`

const timeout = `it("hangs", () => isFirst && new Promise(() => {}), isFirst ? 1 : 60000)`
const wrongValue = `it("is wrong", () => assert.isFalse(isFirst, "timed out"))`
const rejection = `it("rejects", () => void (isFirst && Promise.reject(new Error("stray"))))`
const unchecked = (isRight) => `it("lacks a file", () => (skipWhenPassed("no file"), assert.isTrue(${isRight})))`

it.each([
  ["a timeout gets a second try", [timeout], { isGood: true, reruns: 1, passed: 2, failed: 0 }],
  ["a wrong value gets none", [timeout, wrongValue], { isGood: false, reruns: 0, failed: 2 }],
  ["an error outside of tests gets none", [rejection, timeout], { isGood: false, reruns: 0, failed: 2 }],
  ["an incomplete test fails or is skipped", [true, false].map(unchecked), { passed: 1, failed: 1, skipped: 1 }]
])("%s", async (_, tests, expected) => {
  using project = mkdtempDisposableSync(join(tmpdir(), "rookery-project-"))
  symlinkSync(join(root, "node_modules"), join(project.path, "node_modules"))
  writeFileSync(join(project.path, "vitest.config.mjs"), "export default { test: { cache: false } }")
  writeFileSync(join(project.path, "one.test.mjs"), [prelude, ...tests].join("\n"))
  const args = ["--input-type=module", "--eval", runner]
  const { stderr, stdout } = await promisify(execFile)(process.execPath, args, { cwd: project.path })
  const result = JSON.parse(stdout.trim().split("\n").at(-1))
  assert.include(result, expected, stdout + stderr)
  assert.match(stdout, /Failed test: one\.test\.mjs > .*\n.*(?:timed out|be true)[^]*Test Files/)
  assert.lengthOf(result.failures, result.isGood ? 0 : 1)
  for (const line of result.failures) {
    assert.match(line, /^one\.test\.mjs \(ROOKERY_SEED=\d+\): .*(?:timed out|be true)/)
  }
})
