/** The days on which people used an app's key or signed token. The columns are those of `active_days`. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE TABLE app_active_days (
    account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
    month date NOT NULL,
    days integer NOT NULL,
    PRIMARY KEY (account, month)
  ) WITH (fillfactor = 80)`,
  "CREATE INDEX app_active_days_month ON app_active_days (month)"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
