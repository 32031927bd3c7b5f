/** A connection with temporary tables, in which an import or export sorts more rows than its memory could hold. */
import { Effect, Stream } from "effect"
import { SqlClient, type SqlError, type Statement } from "effect/sql"
import type { Sql } from "../db/Statement.ts"

/** Keeps the connection until the scope closes. */
export const make = Effect.fnUntraced(function*(batchSize: number) {
  const sql = yield* SqlClient.SqlClient
  const connection = yield* sql.reserve
  const run = <A = unknown>(statement: Statement.Statement<object>) =>
    connection.executeUnprepared(...statement.compile(), undefined) as Sql<ReadonlyArray<A>>
  // If this fails, the connection is gone, and so is all that it held.
  yield* Effect.addFinalizer(() =>
    Effect.ignore(Effect.forEach(
      [sql`CLOSE ALL`, sql`DISCARD TEMP`, sql`SELECT pg_advisory_unlock_all()`],
      (statement) => run(statement)
    ))
  )

  /** Runs the query at once, and reads its result in batches. Only one such stream can be open. */
  const batchesOf = <A>(query: Statement.Fragment): Stream.Stream<ReadonlyArray<A>, SqlError.SqlError> => {
    const fetch = Effect.tap(
      run<A>(sql.unsafe(`FETCH ${batchSize} FROM batches`)),
      (rows) => rows.length === 0 ? run(sql`CLOSE batches`) : Effect.void
    )
    const batches = Stream.takeWhile(Stream.fromEffectRepeat(fetch), (rows) => rows.length > 0)
    return Stream.unwrap(Effect.as(run(sql`DECLARE batches NO SCROLL CURSOR WITH HOLD FOR ${query}`), batches))
  }
  return { run, batchesOf }
})
