/**
 * Lends databases with open connections to the tests of one process.
 *
 * A new database and the first statements of its connections cost Postgres more CPU time than the rest of a short test.
 * So a test gets the database of an earlier one, reset to its first state. One that cannot be reset is dropped. The last
 * ones stay until the test server ends.
 */
import { PgClient } from "@effect/sql-pg"
import * as Client from "@rookery/store/db/Client"
import { Context, Effect, Exit, Layer, Redacted, Scope } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import * as DatabaseReset from "./DatabaseReset.ts"

export interface Borrowed {
  readonly databaseUrl: string
  /** Provides the open connections. */
  readonly pool: Layer.Layer<PgClient.PgClient | SqlClient.SqlClient>
}

interface Database extends Borrowed {
  readonly reset: Effect.Effect<boolean, SqlError.SqlError>
  readonly drop: Effect.Effect<void>
}

type Create = Effect.Effect<string, unknown, Scope.Scope>
type PoolSettings = Omit<Client.Settings, "url">

const open = Effect.fnUntraced(function*(create: Create, settings: PoolSettings, scope: Scope.Closeable) {
  const databaseUrl = yield* Scope.provide(create, scope)
  const url = Redacted.make(databaseUrl)
  const own = yield* Layer.buildWithScope(Client.operatorLayer({ url, applicationName: "test reset" }), scope)
  const pool = yield* Layer.buildWithScope(Client.layer({ ...settings, url }), scope)
  const database: Database = {
    databaseUrl,
    pool: Layer.succeedContext(Context.pick(PgClient.PgClient, SqlClient.SqlClient)(pool)),
    reset: yield* DatabaseReset.record(Context.get(own, SqlClient.SqlClient)),
    drop: Scope.close(scope, Exit.void)
  }
  return database
})

/** Returns an Effect that lends a database until its scope closes. `create` makes a new one and returns its URL. */
export const make = (create: Create, settings: PoolSettings): Effect.Effect<Borrowed, never, Scope.Scope> => {
  const returned: Array<Database> = []
  // In a fiber of its own, since the pool must not keep the logger or the clock of the first test.
  const fresh = Effect.promise(() =>
    Effect.runPromise(Effect.flatMap(
      Scope.make(),
      (scope) => Effect.onError(open(create, settings, scope), () => Scope.close(scope, Exit.void))
    ))
  )
  const take: Effect.Effect<Database> = Effect.gen(function*() {
    // The one that came back last waits for a turn, so that background work of its test can end.
    if (returned.length < 2) return yield* fresh
    const database = returned.shift()!
    return (yield* Effect.orDie(database.reset)) ? database : yield* Effect.andThen(database.drop, take)
  })
  return Effect.acquireRelease(
    take,
    (database, exit) => Exit.isSuccess(exit) ? Effect.sync(() => void returned.push(database)) : database.drop
  )
}
