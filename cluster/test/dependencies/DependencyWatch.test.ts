/** Checks what the log says when a server goes away and comes back. */
import { assert, describe, it } from "@effect/vitest"
import * as DependencyWatch from "@rookery/cluster/dependencies/DependencyWatch"
import * as Logs from "@rookery/observe/Logs"
import * as Outages from "@rookery/observe/Outages"
import { StoreError } from "@rookery/store/StoreError"
import { Effect, Layer } from "effect"
import { SqlError } from "effect/sql"
import { TestClock, TestConsole } from "effect/testing"

const refused = Object.assign(new Error("connect ECONNREFUSED"), { code: "ECONNREFUSED" })
const ofAbsence = new StoreError({ operation: "test", cause: refused })
const diskFull = new SqlError.UnknownError({
  cause: new Error("could not write init file: No space left on device"),
  operation: "connect"
})
const ofFullDisk = new StoreError({ operation: "test", cause: new SqlError.SqlError({ reason: diskFull }) })
const ofAnythingElse = new StoreError({ operation: "test", cause: new Error("syntax error") })

interface Line {
  readonly level: string
  readonly message: string
  readonly annotations: Readonly<Record<string, unknown>>
}

const lines = Effect.map(
  TestConsole.logLines,
  (all): ReadonlyArray<Line> => all.map((line) => JSON.parse(String(line)))
)
const messages = Effect.map(lines, (all) => all.map(({ message }) => message))

/** Runs `use` with a server that it can switch off. */
const withServer = <A, E>(
  use: (server: { isThere: boolean }) => Effect.Effect<A, E>,
  name: Outages.Dependency = "NATS"
) =>
  Effect.suspend(() => {
    const server = { isThere: true }
    const watch = DependencyWatch.layer({
      name,
      part: "bus",
      url: "nats://name:secret@127.0.0.1:4222",
      probe: Effect.suspend(() => server.isThere ? Effect.void : Effect.fail(refused)),
      meanwhile: "there are no live events"
    })
    const logs = Logs.layer({ format: "json", level: "Info", isTerminal: false })
    return use(server).pipe(Effect.provide(Layer.provideMerge(watch, logs)))
  })

describe("DependencyWatch", () => {
  it.effect("logs a line when an outage begins, few while it lasts, and one when it ends", () =>
    withServer((server) =>
      Effect.gen(function*() {
        yield* TestClock.adjust(5_000)
        assert.deepStrictEqual(yield* lines, [])
        server.isThere = false
        for (let second = 0; second < 100; second++) {
          yield* TestClock.adjust(1_000)
          yield* Effect.logWarning("something failed", ofAbsence)
          yield* Effect.logError("a request failed", ofAbsence)
        }
        server.isThere = true
        yield* TestClock.adjust(1_000)
        const { dependencyAway, dependencyBack, dependencyLost } = Logs.names
        assert.deepStrictEqual(yield* messages, [
          dependencyLost,
          dependencyAway,
          dependencyAway,
          dependencyAway,
          dependencyAway,
          dependencyBack
        ])
        const all = yield* lines
        assert.deepInclude(all[0], { level: "ERROR" })
        assert.deepInclude(all[0]!.annotations, {
          dependency: "NATS",
          address: "127.0.0.1:4222",
          reason: "connect ECONNREFUSED",
          meanwhile: "there are no live events"
        })
        assert.match(String(all[0]!.annotations["todo"]), /bring it back/)
        assert.deepInclude(all.at(-1)!.annotations, { seconds: 100, heldBack: 200 })
        assert.notInclude(JSON.stringify(all), "secret")
      })
    ))

  it.effect("logs errors with another cause, and all errors after the outage", () =>
    withServer((server) =>
      Effect.gen(function*() {
        server.isThere = false
        yield* TestClock.adjust(1_000)
        yield* Effect.logWarning("a statement is wrong", ofAnythingElse)
        server.isThere = true
        yield* TestClock.adjust(1_000)
        yield* Effect.logWarning("a host does not answer", ofAbsence)
        const [lost, wrong, back, host] = (yield* messages).map((message) =>
          Array.isArray(message) ? message[0] : message
        )
        assert.deepStrictEqual([lost, back], [Logs.names.dependencyLost, Logs.names.dependencyBack])
        assert.deepStrictEqual([wrong, host], ["a statement is wrong", "a host does not answer"])
      })
    ))

  it.effect("leaves out connections that Postgres refuses during its own outage, but not during that of another server", () =>
    Effect.gen(function*() {
      for (const name of ["Postgres", "Redis"] as const) {
        yield* withServer((server) =>
          Effect.gen(function*() {
            server.isThere = false
            yield* TestClock.adjust(1_000)
            yield* Effect.logWarning(`refused while ${name} is unavailable`, ofFullDisk)
          }), name)
      }
      assert.deepStrictEqual((yield* messages).filter((message) => message !== Logs.names.dependencyLost), [
        "refused while Redis is unavailable"
      ])
    }))

  it.effect("probes at once when a connection breaks, and logs one line if only that connection broke", () =>
    withServer((server) =>
      Effect.gen(function*() {
        Outages.requestCheck("NATS")
        yield* Effect.logWarning("something failed", ofAbsence)
        yield* TestClock.adjust(0)
        assert.deepStrictEqual(yield* messages, [Logs.names.dependencyStumbled])
        server.isThere = false
        Outages.requestCheck("NATS")
        yield* TestClock.adjust(0)
        assert.deepStrictEqual(yield* messages, [Logs.names.dependencyStumbled, Logs.names.dependencyLost])
        server.isThere = true
        yield* TestClock.adjust(1_000)
      })
    ))
})
