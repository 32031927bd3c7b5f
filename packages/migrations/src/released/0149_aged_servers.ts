/** A row lock that keeps the partitions of `posts` out of its caller's plan. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE FUNCTION share_lock_post(wanted bigint) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  RETURN (SELECT deleted_at IS NULL FROM posts WHERE id = wanted FOR SHARE) IS TRUE;
END $$`
]

export default Effect.flatMap(SqlClient.SqlClient, (sql) => Effect.forEach(statements, (text) => sql.unsafe(text)))
