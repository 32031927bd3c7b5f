/** Opens the databases of the two halves. Each use is short, since an embedded Postgres and NATS end with their server. */
import type { Configuration } from "@rookery/config/Load"
import { reasonOf } from "@rookery/observe/ReasonOf"
import * as Client from "@rookery/store/db/Client"
import { refuseNewerSchema, requireSchema } from "@rookery/store/db/Migrate"
import { Deferred, Effect, Layer, Redacted, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import { awaitPostgres } from "../../../dependencies/AwaitPostgres.ts"
import * as DatabaseLock from "../../../dependencies/DatabaseLock.ts"
import * as Derive from "../../../programs/Derive.ts"
import { AdminError } from "../../AdminError.ts"
import * as Database from "../../Database.ts"

export const sessionName = "rookery split"

export const at = (url: string) => <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.provide(
    Effect.scoped(effect),
    Client.operatorLayer({ url: Redacted.make(url), applicationName: sessionName }),
    {
      local: true
    }
  )

/** A server that has just stopped may still have the folder of its embedded Postgres. */
const whileStopping = Schedule.spaced("200 millis").pipe(Schedule.upTo({ duration: "20 seconds" }))

/** Runs `effect` on the database of the cell that is split. */
export const inOrigin = (configuration: Configuration) => <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.scoped(Effect.gen(function*() {
    const { url } = yield* Effect.retry(Database.find(configuration, true), {
      while: ({ message }) => message.includes("another Rookery"),
      schedule: whileStopping
    })
    yield* awaitPostgres(url, Derive.retryPolicy(configuration), sessionName)
    return yield* at(url)(Effect.andThen(Effect.andThen(requireSchema, refuseNewerSchema), effect))
  }))

/** Keeps servers off the database while `effect` runs, and other commands that split it. */
export const locked = <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.scoped(Effect.gen(function*() {
    const lost = yield* Deferred.make<never, DatabaseLock.DatabaseInUse>()
    yield* Layer.build(DatabaseLock.layer("split", (error) => Effect.asVoid(Deferred.fail(lost, error))))
    return yield* Effect.raceFirst(effect, Deferred.await(lost))
  }))

/** An obstacle for each server or command that is connected to the database. */
export const otherSessions = Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.map(
    sql<{ name: string }>`
      SELECT DISTINCT application_name AS name FROM pg_stat_activity
      WHERE datname = current_database() AND application_name LIKE 'rookery%' AND application_name <> ${sessionName} ORDER BY 1`,
    (rows) => rows.map(({ name }) => `${name} still uses the database`)
  ))

/** Repeats `check` until it finds no obstacle. A failure counts as one. Calls `onSlow` once, if it has to wait for seconds. */
export const awaitNone = <E, R>(
  check: Effect.Effect<ReadonlyArray<string>, E, R>,
  seconds: number,
  onSlow: (obstacles: string) => Effect.Effect<void> = () => Effect.void
): Effect.Effect<void, AdminError, R> =>
  Effect.gen(function*() {
    const startedAt = performance.now()
    for (let hasTold = false;; yield* Effect.sleep(200)) {
      const obstacles = (yield* Effect.catch(check, (error) => Effect.succeed([reasonOf(error)]))).join("; ")
      const waited = (performance.now() - startedAt) / 1_000
      if (obstacles === "") return
      if (waited >= seconds) return yield* new AdminError({ message: obstacles })
      if (waited < 5 || hasTold) continue
      hasTold = true
      yield* onSlow(obstacles)
    }
  })
