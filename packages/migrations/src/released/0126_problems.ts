/** What the checks of the server have found, and the space that uploads take. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE TABLE problems (
    check_name text NOT NULL,
    subject text NOT NULL,
    kind text NOT NULL,
    facts jsonb NOT NULL,
    reporter text,
    since timestamptz NOT NULL DEFAULT now(),
    seen_at timestamptz NOT NULL DEFAULT now(),
    mail bigint,
    PRIMARY KEY (check_name, subject)
  )`,
  "ALTER TABLE media ADD COLUMN bytes bigint",
  "INSERT INTO cluster_settings (name, value) SELECT 'predatesDiskReserve', 'true' WHERE EXISTS (SELECT FROM accounts)"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
