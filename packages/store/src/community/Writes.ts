/** The transaction of a write by the staff to one of the community's small tables. */
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { operation } from "../db/Statement.ts"
import type { StoreError } from "../StoreError.ts"

/** Writes to `table` take turns, so that each can count its rows before it adds one. Reads do not wait. */
export const inTurn =
  (sql: SqlClient.SqlClient, table: string) =>
  <A>(name: string, write: Effect.Effect<A, SqlError.SqlError>): Effect.Effect<A, StoreError> =>
    operation(name, sql.withTransaction(Effect.andThen(sql`LOCK TABLE ${sql(table)} IN EXCLUSIVE MODE`, write)))
