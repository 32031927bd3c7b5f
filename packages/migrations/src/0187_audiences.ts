/** A member's choice about comments, and the progress of limiting an account's past posts. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* sql`ALTER TABLE accounts ADD COLUMN replies_as_comments boolean`
  yield* sql`
    CREATE TABLE past_limits (
      account bigint PRIMARY KEY REFERENCES accounts ON DELETE CASCADE,
      visibility smallint NOT NULL,
      below bigint,
      changed integer NOT NULL DEFAULT 0,
      total integer,
      served_at timestamptz NOT NULL DEFAULT '-infinity'
    )`
  yield* sql`CREATE INDEX past_limits_running ON past_limits (served_at) WHERE below IS NOT NULL`
})
