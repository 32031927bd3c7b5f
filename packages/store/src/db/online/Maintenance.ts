/** What the archive and online changes need to build indexes beside traffic. */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { maintenanceLock } from "../Partitions.ts"
import type { Sql } from "../Statement.ts"

export interface Index {
  /** The definition from `USING` on, which identifies the index. */
  readonly shape: string
  readonly isUnique: boolean
  readonly name: string
  readonly isValid: boolean
}

export const indexesOf = (sql: SqlClient.SqlClient, table: string): Sql<ReadonlyArray<Index>> => sql<Index>`
    SELECT regexp_replace(regexp_replace(pg_get_indexdef(i.indexrelid), '^.* USING ', 'USING '), ' WITH [(][^)]*[)]', '') AS shape,
      i.indisunique AS "isUnique", c.relname::text AS name, i.indisvalid AS "isValid"
    FROM pg_index i JOIN pg_class c ON c.oid = i.indexrelid WHERE i.indrelid = ${table}::text::regclass ORDER BY i.indexrelid`

/** Ours, and one that operators set for a role. */
const timeLimits = ["statement_timeout", "transaction_timeout", "lock_timeout"]

/** Runs a statement outside any transaction, without time limits. */
export type Run = (text: string) => Sql<ReadonlyArray<object>>

/**
 * Gives `use` a session that holds `maintenanceLock`. Undefined if another one has it. If this process dies, Postgres
 * keeps the lock until the statement is done.
 */
export const inSession = <A>(sql: SqlClient.SqlClient, use: (run: Run) => Sql<A>): Sql<A | undefined> =>
  Effect.scoped(Effect.gen(function*() {
    const connection = yield* sql.reserve
    const run: Run = (text) => connection.executeUnprepared(text, [], undefined)
    if ((yield* run(`SELECT WHERE pg_try_advisory_lock(${maintenanceLock})`)).length === 0) return undefined
    // These fail only with the connection, which ends the settings and the lock as well.
    const last = [...timeLimits.map((name) => `RESET ${name}`), `SELECT pg_advisory_unlock(${maintenanceLock})`]
    yield* Effect.addFinalizer(() => Effect.ignore(Effect.forEach(last, run)))
    yield* Effect.forEach(timeLimits, (name) => run(`SET ${name} = 0`))
    return yield* use(run)
  }))
