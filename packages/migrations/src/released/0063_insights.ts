/** The days on which people were active, and the staff's decisions about trends. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** `month` is its first day. Bit 0 of `days` is that day, in UTC. */
const statements = [
  `CREATE TABLE active_days (
    account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
    month date NOT NULL,
    days integer NOT NULL,
    PRIMARY KEY (account, month)
  ) WITH (fillfactor = 80)`,
  "CREATE INDEX active_days_month ON active_days (month)",
  `CREATE TABLE trend_reviews (
    kind text NOT NULL,
    key text NOT NULL,
    approved boolean NOT NULL,
    PRIMARY KEY (kind, key)
  )`,
  "SELECT replicate_table('trend_reviews')"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
