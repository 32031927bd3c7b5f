/**
 * Lets `erasure check` find a deleted account by an app's id. Applies removals from groups to the accounts to which the
 * removed people have moved.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  "ALTER TABLE app_accounts ADD COLUMN deleted_account bigint",
  // A later migration cannot change a table that has pending triggers.
  "SET CONSTRAINTS replicated IMMEDIATE",
  `WITH RECURSIVE moved (former, successor) AS (
     SELECT former, successor FROM account_moves
     UNION SELECT m.former, n.successor FROM moved m JOIN account_moves n ON n.former = m.successor
   )
   INSERT INTO group_removals (group_id, account, removed_at)
   SELECT r.group_id, m.successor, max(r.removed_at) FROM moved m JOIN group_removals r ON r.account = m.former
   GROUP BY 1, 2 ON CONFLICT DO NOTHING`,
  "SET CONSTRAINTS replicated DEFERRED"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
