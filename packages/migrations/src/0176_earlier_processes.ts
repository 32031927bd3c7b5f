/** Converts what only releases before 0.11 have written. `rookery migrate` refuses while one of their processes runs. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  // A row in `presence_hidden` overrode one in `presence_shown`.
  "DELETE FROM presence_shown WHERE account IN (SELECT account FROM presence_hidden)",
  "DELETE FROM presence_hidden",
  // Only 0.4 and earlier wrote these rows. The id 0 makes each its reader's oldest part.
  "INSERT INTO for_you_seen_parts (account, id, post_ids) OVERRIDING SYSTEM VALUE SELECT account, 0, post_ids FROM for_you_seen",
  "DELETE FROM for_you_seen",
  "ALTER TABLE gossip_datacenters DROP COLUMN reads_references",
  // Such a level may be from before all datacenters stopped for the upgrade. If it is still true, the next heartbeat saves it again.
  "DELETE FROM datacenter_levels WHERE level < 7"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
