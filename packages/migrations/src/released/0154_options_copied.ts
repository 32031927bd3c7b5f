/**
 * A datacenter without people of its own serves only once it has copied the owner's options. One that has served before
 * the upgrade goes on, even while it is cut off.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.asVoid(sql`
    INSERT INTO cluster_settings (name, value) SELECT 'optionsCopied', 'true'
    WHERE EXISTS (SELECT FROM accounts) AND NOT EXISTS (SELECT FROM readers) ON CONFLICT DO NOTHING`))
