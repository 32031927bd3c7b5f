/** How the test server fails and ends, with a stand-in for `rookery`. test/package runs the real one. */
import { assert, expect, it, onTestFinished, vi } from "@effect/vitest"
import { spawn } from "node:child_process"
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { startTestServer } from "../src/Testing.ts"

/** The stand-in records its process and its environment, and then runs `rest`. */
const programWith = (rest: string) => {
  const folder = mkdtempSync(join(tmpdir(), "rookery-stand-in-"))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const [program, record] = [join(folder, "rookery.cjs"), join(folder, "record.json")]
  writeFileSync(
    program,
    `require("fs").writeFileSync(${JSON.stringify(record)}, JSON.stringify({ ...process.env, pid: process.pid }))
    ${rest}`
  )
  const recorded = () => JSON.parse(readFileSync(record, "utf8"))
  const assertGone = () => {
    assert.isFalse(existsSync(recorded().DATA_DIR))
    assert.throws(() => process.kill(recorded().pid, 0), "ESRCH")
  }
  return { program, recorded, assertGone }
}

const hangs = "setTimeout(() => {}, 120_000)"

it("shows the output of a server that ends, which got no settings from the environment", async () => {
  vi.stubEnv("REDIS_URL", "of production")
  onTestFinished(() => void vi.unstubAllEnvs())
  const { assertGone, program, recorded } = programWith('console.error("PORT is wrong")')
  await expect(startTestServer({ program, settings: { PORT: "x" } })).rejects.toThrow("it has ended\nPORT is wrong")
  assert.deepStrictEqual([recorded().PORT, recorded().REDIS_URL], ["x", undefined])
  assertGone()
})

it("refuses a database or a folder of the caller", async () => {
  for (const name of ["DATABASE_URL", "DATA_DIR"]) {
    await expect(startTestServer({ program: "none", settings: { [name]: "mine" } })).rejects.toThrow(`takes no ${name}`)
  }
})

it("gives up on a server that does not start in time", async () => {
  await expect(startTestServer({ ...programWith(hangs), timeoutMillis: 100 })).rejects.toThrow("100 ms have passed")
})

it("leaves nothing behind when the test's process is killed", async () => {
  const { assertGone, program, recorded } = programWith(hangs)
  const module = new URL("../src/Testing.ts", import.meta.url).href
  const code = `import("${module}").then((one) => one.startTestServer(${JSON.stringify({ program })}))`
  const test = spawn(process.execPath, ["--eval", code], { stdio: "ignore" })
  onTestFinished(() => void test.kill())
  await vi.waitFor(recorded, { timeout: 30_000 })
  assert.isTrue(existsSync(recorded().DATA_DIR))
  test.kill("SIGKILL")
  await vi.waitFor(assertGone, { timeout: 30_000 })
}, 90_000)
