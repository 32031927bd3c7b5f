import { assert, it } from "@effect/vitest"
import { execFileSync } from "node:child_process"

const threads = JSON.stringify(import.meta.resolve("../../src/programs/Threads.ts"))

/** Starts five long tasks, as many as pictures and hashes can run at once, and then a short one. */
const program = `
  await import(${threads})
  const { pbkdf2 } = await import("node:crypto")
  const ended = []
  const end = (name) => () => {
    ended.push(name)
    if (ended.length === 6) console.log(ended[0])
  }
  for (let n = 0; n < 5; n++) pbkdf2("a", "b", 500_000, 32, "sha256", end("long"))
  pbkdf2("a", "b", 1, 32, "sha256", end("short"))`

it("has free threads while as many pictures and password hashes as possible are running", () => {
  const env: NodeJS.ProcessEnv = { ...process.env }
  delete env["UV_THREADPOOL_SIZE"]
  assert.strictEqual(
    execFileSync(process.execPath, ["--input-type=module", "-e", program], { env, encoding: "utf8" }).trim(),
    "short"
  )
})
