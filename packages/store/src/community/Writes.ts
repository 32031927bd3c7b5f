/** The transaction of a write by the staff to one of the community's small tables. */
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { operation } from "../db/Statement.ts"
import type { StoreError } from "../StoreError.ts"

/** These writes are serialized, so that each can count the rows before it adds one. */
export const inTurn =
  (sql: SqlClient.SqlClient) =>
  <A>(name: string, write: Effect.Effect<A, SqlError.SqlError>): Effect.Effect<A, StoreError> =>
    operation(
      name,
      sql.withTransaction(Effect.andThen(sql`SELECT 1 FROM pg_advisory_xact_lock(1919905643, 58)`, write))
    )
