/** Keeps e-mail addresses unique in a datacenter, in both spellings of their domain. */
import { formsOf, keyOf, spellingsOf } from "@rookery/domain/accounts/EmailSpellings"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { type Sql, storable, texts } from "../db/Statement.ts"

/** Whether an account of this datacenter has the address. */
export const isTaken = (sql: SqlClient.SqlClient, email: string): Sql<boolean> =>
  Effect.map(sql`SELECT FROM accounts WHERE email = ANY(${texts(formsOf(storable(email)))})`, (rows) => rows.length > 0)

/** Runs a write that gives an account the address, unless one has it. The unique index sees only equal spellings. */
export const unlessTaken = <A>(sql: SqlClient.SqlClient, email: string, write: Sql<A>): Sql<A | "Taken"> =>
  spellingsOf(email).length === 1 ? write : sql.withTransaction(Effect.gen(function*() {
    yield* sql`SELECT FROM pg_advisory_xact_lock(hashtextextended(${`email ${keyOf(storable(email))}`}, 0))`
    return (yield* isTaken(sql, email)) ? "Taken" as const : yield* write
  }))
