import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { spawn } from "node:child_process"
import { randomUUID } from "node:crypto"
import { once } from "node:events"
import { killLeftovers, RUN_VARIABLE } from "../src/testing/Leftovers.ts"

describe.runIf(process.platform === "linux")("a process that a test run leaves behind", () => {
  it.live("is found by its environment, reported and killed", () =>
    Effect.promise(async () => {
      const id = randomUUID()
      const child = spawn(process.execPath, ["--eval", "console.log(); setInterval(() => {}, 1000)"], {
        env: { [RUN_VARIABLE]: id },
        stdio: ["ignore", "pipe", "ignore"]
      })
      const ended = new Promise((resolve) => child.once("exit", (_, signal) => resolve(signal)))
      // `spawn` returns while the kernel still loads the program, and until then /proc shows no environment.
      await once(child.stdout, "data")
      const found = await killLeftovers(id, 0)
      assert.deepStrictEqual(found.map(({ pid }) => pid), [child.pid])
      assert.include(found[0]?.command, "setInterval")
      assert.strictEqual(await ended, "SIGKILL")
      assert.deepStrictEqual(await killLeftovers(randomUUID(), 0), [])
    }))
})
