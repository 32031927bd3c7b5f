/**
 * Whether single sign-on is required. It is in the provider's row, so no datacenter can have the requirement without a
 * provider. The column takes null, since a row from a datacenter of 0.11 lacks it.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(SqlClient.SqlClient, (sql) => sql`ALTER TABLE sso_provider ADD COLUMN required boolean`)
