/** What the cells of a site need to share new accounts and e-mail addresses (docs/decisions/0206). */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  // Only in the own row. Null until an operator decides, or an added cell has caught up.
  "ALTER TABLE gossip_datacenters ADD COLUMN takes_accounts boolean",
  `CREATE TABLE address_claims (
     key integer NOT NULL, cell smallint NOT NULL, locked_by text, locked_until timestamptz, PRIMARY KEY (key, cell))`,
  "CREATE TABLE topology_readers (process text PRIMARY KEY, datacenters smallint NOT NULL, seen_at timestamptz NOT NULL)"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (statement) => sql.unsafe(statement), { discard: true })
)
