/** Keeps the blocks, ended follows and revoked quotes that a deletion removes. They win over what a backup brings back. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) =>
    sql`CREATE TABLE ended_relations (subject bigint, target bigint, kind text, PRIMARY KEY (subject, target, kind))`
)
