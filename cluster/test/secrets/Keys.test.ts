/** Tests the rolling restarts that add, rotate and remove a key. Each pool with its lock stands for a process. */
import { assert, inject, it } from "@effect/vitest"
import * as Client from "@rookery/store/db/Client"
import * as Keyring from "@rookery/store/secrets/Keyring"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Exit, Layer, Redacted, Scope } from "effect"
import * as DatabaseLock from "../../src/dependencies/DatabaseLock.ts"
import * as Keys from "../../src/secrets/Keys.ts"
import * as Report from "../../src/secrets/Report.ts"

/** The id of the second is negative as the number of a lock. */
const [first, second] = [Redacted.make("first"), Redacted.make("next")]

it.live(
  "the database gets another key only when all processes have it, and then refuses those without",
  () =>
    Effect.gen(function*() {
      const url = Redacted.make(yield* TestCluster.database(inject("postgresUrl")))
      const start = Effect.fnUntraced(function*(name: string, keyring: Keyring.Keyring) {
        const scope = yield* Scope.fork(yield* Effect.scope)
        const pool = yield* Layer.buildWithScope(
          DatabaseLock.layer("member", () => Effect.void).pipe(
            Layer.provideMerge(Layer.effectDiscard(Keys.attach(keyring))),
            Layer.provideMerge(Client.layer({ url, maxConnections: 2, applicationName: name }))
          ),
          scope
        )
        const stop = Scope.close(scope, Exit.void)
        yield* Effect.onError(Effect.provideContext(Keys.requireAll, pool), () => stop)
        const report = Effect.provideContext(Report.ofDatabase(keyring), pool)
        return { activate: Effect.provideContext(Keys.activateIfAgreed, pool), report, stop }
      })
      const [one, both] = [Keyring.make(first), Keyring.make(second, [first])]
      const [firstId, secondId] = [one.current!.id, both.current!.id]

      const [plain, keyed] = [yield* start("plain", Keyring.none), yield* start("keyed", one)]
      assert.isFalse(yield* keyed.activate)
      assert.include(yield* keyed.report, { status: "warning", advice: "restart these with it: plain" })
      assert.include((yield* plain.report).advice, "set ENCRYPTION_KEY")
      yield* plain.stop
      assert.isTrue(yield* keyed.activate)
      for (const keyring of [Keyring.none, Keyring.make(second)]) {
        assert.include((yield* Effect.flip(start("late", keyring))).message, `needs the encryption key ${firstId}`)
      }

      const rotated = yield* start("rotated", both)
      assert.isFalse(yield* rotated.activate)
      yield* keyed.stop
      assert.include((yield* rotated.report).message, "is not finished")
      assert.isTrue(yield* rotated.activate)
      assert.include((yield* rotated.report).message, `no longer needed, except for older backups: ${firstId}`)

      const off = yield* start("off", Keyring.make(undefined, [second]))
      assert.isFalse(yield* off.activate)
      assert.include((yield* Effect.flip(start("late", one))).message, secondId)
      yield* rotated.stop
      assert.isTrue(yield* off.activate)
      yield* start("plain", Keyring.none)
    }),
  120_000
)
