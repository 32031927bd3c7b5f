import { assert, describe, it } from "@effect/vitest"
import * as Logs from "@rookery/observe/Logs"
import { Cause, Data, Effect } from "effect"
import { TestConsole } from "effect/testing"

const linesLogged = (options: Logs.LogOptions) =>
  Effect.gen(function*() {
    yield* Effect.logDebug("quiet")
    yield* Effect.logInfo(Logs.names.ready).pipe(Effect.annotateLogs({ port: 8080 }))
    return (yield* TestConsole.logLines).map(String)
  }).pipe(Effect.provide(Logs.layer(options)))

class Refused extends Data.TaggedError("Refused")<{ readonly shard: number }> {}

describe("Logs", () => {
  it.effect("writes one JSON object per line if there is no terminal", () =>
    Effect.gen(function*() {
      const lines = yield* linesLogged({ format: "auto", level: "Info", isTerminal: false })
      assert.strictEqual(lines.length, 1)
      const line = JSON.parse(lines[0]!)
      assert.strictEqual(line.message, Logs.names.ready)
      assert.deepStrictEqual(line.annotations, { port: 8080 })
    }))

  it.effect("writes readable lines on a terminal, at the level that was set", () =>
    Effect.gen(function*() {
      const lines = yield* linesLogged({ format: "auto", level: "Debug", isTerminal: true })
      assert.include(lines.join("\n"), "quiet")
      assert.throws(() => JSON.parse(lines[0]!))
    }))

  it.effect.each(["json", "pretty"] as const)(
    "writes one line for each event, with a stack trace only for defects: %s",
    (format) =>
      Effect.gen(function*() {
        const lost = new Error("cannot read", {
          cause: Object.assign(new Error("reset by peer"), { code: "ECONNRESET" })
        })
        yield* Effect.logWarning("as an argument", lost)
        yield* Effect.logWarning("as a failure", Cause.fail(new Refused({ shard: 77 })))
        yield* Effect.logWarning("as a library's defect", Cause.die(lost))
        yield* Effect.logInfo("forged\nline").pipe(Effect.annotateLogs({ agent: "\u001b[2J\r\nERROR", id: 5n }))
        yield* Effect.logError("a mistake", Cause.die(new TypeError("undefined is no function")))
        const lines = (yield* TestConsole.logLines).map(String)
        assert.deepStrictEqual(lines.map((line) => line.includes("Logs.test.ts")), [false, false, false, false, true])
        assert.notMatch(lines.join(""), /\p{Cc}/u)
        assert.include(lines[0], "cannot read: reset by peer")
        assert.match(lines[1]!, /Refused.*shard.*77/)
      }).pipe(Effect.provide(Logs.layer({ format, level: "Info", isTerminal: false })))
  )

  it("uses the format that was set", () => {
    assert.isTrue(Logs.isPretty({ format: "pretty", level: "Info", isTerminal: false }))
    assert.isFalse(Logs.isPretty({ format: "json", level: "Info", isTerminal: true }))
  })
})
