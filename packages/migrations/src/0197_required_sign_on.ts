/**
 * Whether single sign-on is required, since when the provider has its issuer and client id, and when that client last
 * got another secret. All are in the provider's row, so no datacenter can have the requirement without a provider. The
 * columns take null, since a row from a datacenter of 0.11 lacks them.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => sql`ALTER TABLE sso_provider
    ADD COLUMN required boolean, ADD COLUMN client_since timestamptz, ADD COLUMN secret_since timestamptz`
)
