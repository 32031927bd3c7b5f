/** Owners and moderators, the settings that an owner saves, and the links with which a server gets its first owner. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * `accounts.admin` stays, and is also true for owners. So the previous version treats owners as admins, and moderators
 * as members. `instance_settings` has at most one row. A null value means that the default applies.
 */
const statements = [
  "ALTER TABLE accounts ADD COLUMN role text CHECK (role IN ('moderator', 'owner'))",
  "CREATE INDEX accounts_owners ON accounts (id) WHERE role = 'owner'",
  `CREATE TABLE instance_settings (
    single boolean PRIMARY KEY DEFAULT true CHECK (single),
    title text,
    description text,
    contact_email text,
    changed_at timestamptz(3) NOT NULL
  )`,
  `CREATE TABLE setup_links (
    key_hash text PRIMARY KEY,
    expires_at timestamptz NOT NULL,
    reserved_until timestamptz
  )`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
