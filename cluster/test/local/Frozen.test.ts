import { assert, describe, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as Frozen from "@rookery/cluster/local/Frozen"
import * as MemberProcess from "@rookery/cluster/local/MemberProcess"
import { Effect, Option } from "effect"
import { fileURLToPath } from "node:url"

const program = fileURLToPath(new URL("programs/health.mjs", import.meta.url))

const start = Effect.fnUntraced(function*(delayMillis) {
  const port = yield* findFreePort
  const env = { PORT: `${port}`, DELAY: `${delayMillis}` }
  const member = yield* MemberProcess.start({ name: "front", program, args: [], env, onLine: () => {} })
  return { member, url: `http://127.0.0.1:${port}` }
})

describe.concurrent("a member", () => {
  it.live("is killed when it is frozen", () =>
    Effect.gen(function*() {
      const { member, url } = yield* start(0)
      // On a busy machine, the first probe may be too late.
      const ended = yield* Effect.retry(
        Effect.timeout(Frozen.watch(member, url, 2_000), 300),
        { times: 50 }
      )
      yield* member.kill("SIGSTOP")
      assert.strictEqual(yield* ended, "frozen for 2 s, and killed")
      assert.strictEqual(yield* member.exited, "signal SIGKILL")
    }))

  it.live("stays while it is slow, and its own end is reported", () =>
    Effect.gen(function*() {
      const { member, url } = yield* start(300)
      const ended = yield* Frozen.watch(member, url, 15_000)
      assert.isTrue(Option.isNone(yield* Effect.timeoutOption(ended, 2_000)))
      yield* member.kill("SIGTERM")
      assert.strictEqual(yield* ended, "signal SIGTERM")
    }))

  it.live("stays if no probe has ever reached it", () =>
    Effect.gen(function*() {
      const { member, url } = yield* start(60_000)
      assert.isTrue(Option.isNone(yield* Effect.timeoutOption(yield* Frozen.watch(member, url, 100), 2_000)))
    }))
})
