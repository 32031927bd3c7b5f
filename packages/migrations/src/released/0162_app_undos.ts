/** Records what an app's people take back, so that a repeated import does not restore it. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.asVoid(sql`
    CREATE TABLE app_undos (
      account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
      kind text NOT NULL,
      key text NOT NULL,
      PRIMARY KEY (account, kind, key)
    )`))
