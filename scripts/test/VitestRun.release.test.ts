/** Runs small projects whose tests fail in their first tries. */
import { assert, it } from "@effect/vitest"
import { execFile } from "node:child_process"
import { mkdirSync, mkdtempDisposableSync, readFileSync, symlinkSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { promisify } from "node:util"

const root = join(import.meta.dirname, "../..")

const prelude = `
  import { skipWhenPassed } from "@rookery/testkit/runner/Skipping"
  import { appendFileSync, readFileSync } from "node:fs"
  import { assert, inject, it } from "vitest"
  appendFileSync(import.meta.filename + ".seeds", inject("oracleSeed") + " ")
  const tries = readFileSync(import.meta.filename + ".seeds", "utf8").split(" ").length - 1
  it("passes", () => {})`

/** Without the variable, each start of vitest has another seed. */
const config = `export default {
  test: { cache: false, provide: { oracleSeed: Number(process.env.ROOKERY_SEED ?? process.pid) } }
}`

/** In another process, so that the failures are not printed. */
const runner = `
  import { runVitest } from "@rookery/scripts/testing/VitestRun"
  import * as Effect from "effect/Effect"
  delete process.env.ROOKERY_SEED
  const result = await Effect.runPromise(runVitest(process.cwd(), process.cwd(), process.argv.slice(1), {}))
  console.log(JSON.stringify(result))`

const run = async (files, args = []) => {
  using project = mkdtempDisposableSync(join(tmpdir(), "rookery-project-"))
  const fileOf = (name) => join(project.path, "test", `${name}.test.mjs`)
  symlinkSync(join(root, "node_modules"), join(project.path, "node_modules"))
  writeFileSync(join(project.path, "vitest.config.mjs"), config)
  mkdirSync(join(project.path, "test"))
  for (const [name, tests] of Object.entries(files)) writeFileSync(fileOf(name), [prelude, ...tests].join("\n"))
  const { stdout } = await promisify(execFile)(process.execPath, ["--input-type=module", "--eval", runner, ...args], {
    cwd: project.path
  })
  assert.match(stdout, /Failed test: test\/\w+\.test\.mjs > [^]*Test Files/, "a failure is printed at once")
  const tries = {}
  for (const name of Object.keys(files)) {
    const seeds = readFileSync(`${fileOf(name)}.seeds`, "utf8").trim().split(" ")
    assert.strictEqual(new Set(seeds).size, 1, "all tries have one seed")
    tries[name] = seeds.length
  }
  return { ...JSON.parse(stdout.trim().split("\n").at(-1)), tries }
}

const processes = `import "node:child_process"`
const timeout = `it("hangs", () => tries === 1 && new Promise(() => {}), tries === 1 ? 1 : 60000)`
const wrongValue = (times) => `it("is wrong", () => assert.isAbove(tries, ${times}, "timed out"))`
const leak = (at) =>
  `it("leaks", () => { if (tries === ${at}) throw Object.assign(Error("a word"), { name: "Leak" }) })`
const rejection = `it("rejects", () => void (tries === 1 && Promise.reject(new Error("stray"))))`
const unchecked = (isRight) => `it("lacks a file", () => (skipWhenPassed("no file"), assert.isTrue(${isRight})))`

it("passes after reruns, and names each with its first error", async () => {
  const result = await run({ a: [timeout], b: [processes, wrongValue(2)], c: [] })
  assert.deepInclude(result, { isGood: true, reruns: 2, passed: 5, failures: [], tries: { a: 2, b: 3, c: 1 } })
  const [a, b] = result.rerunLines.sort()
  assert.match(a, /^passed on try 2: test\/a\.test\.mjs \(ROOKERY_SEED=\d+\): Test timed out/)
  assert.match(b, /^passed on try 3: test\/b\.test\.mjs .*expected 1 to be above 2/)
})

it("fails for a wrong value without processes, a leak in any try, and a third failure", async () => {
  const result = await run({
    a: [timeout, wrongValue(1)],
    b: [processes, leak(1)],
    c: [processes, timeout, leak(2)],
    d: [processes, wrongValue(3)]
  })
  assert.deepInclude(result, { isGood: false, failed: 5, tries: { a: 1, b: 1, c: 2, d: 3 } })
  assert.lengthOf(result.failures, 4)
  assert.match(result.failures.sort()[2], /^test\/c\.test\.mjs \(ROOKERY_SEED=\d+\): a word$/)
})

it("fails for an error outside of tests, even if its file passes later", async () => {
  const failures = ["test/a.test.mjs (outside of tests): stray"]
  assert.deepInclude(await run({ a: [rejection, timeout] }), { isGood: false, failed: 1, failures })
})

it("repeats nothing if six files fail, or if the tests were chosen", async () => {
  const six = Object.fromEntries(["a", "b", "c", "d", "e", "f"].map((name) => [name, [timeout]]))
  assert.include(await run(six), { isGood: false, reruns: 0, failed: 6 })
  assert.include(await run({ a: [timeout] }, ["a.test"]), { isGood: false, reruns: 0, failed: 1 })
})

it("counts an incomplete test as failed or skipped", async () => {
  assert.include(await run({ a: [true, false].map(unchecked) }), { passed: 1, failed: 1, skipped: 1 })
})
