/** Functions that keep the partitions of `posts` out of their callers' plans. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE FUNCTION share_lock_post(wanted bigint) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  PERFORM FROM posts WHERE id = wanted AND deleted_at IS NULL FOR SHARE;
  RETURN FOUND;
END $$`
]

export default Effect.flatMap(SqlClient.SqlClient, (sql) => Effect.forEach(statements, (text) => sql.unsafe(text)))
