/**
 * Sorts the held messages of 0.8, which stored the same for a dismissed request and for cleared notifications. Clearing
 * leaves no older notification, so an older one proves a dismissal. In doubt, a message returns to the requests.
 */
import type * as TableFill from "../db/online/TableFill.ts"
import { holdsMessage, lacksMessage } from "./Holds.ts"

export const table: TableFill.Definition = {
  name: "cleared_messages",
  source: "accounts",
  fill: (sql, above, upTo) => sql`
    WITH owners AS MATERIALIZED (
      SELECT account, (
        SELECT id FROM notifications WHERE account = r.account AND NOT dismissed ORDER BY id LIMIT 1) AS oldest_shown
      FROM notification_requests r WHERE account > ${above} AND account <= ${upTo} GROUP BY account
    ), discarded AS (
      UPDATE notifications n SET discarded = true FROM owners o JOIN notification_requests r USING (account)
      WHERE n.account = r.account AND n.from_account = r.from_account AND n.dismissed AND ${sql.literal(holdsMessage)}
        AND (r.dismissed OR n.id > o.oldest_shown AND n.created_at < r.updated_at
          -- Since the migration, this version holds messages whose notifications were dismissed one by one.
          AND r.updated_at < (SELECT created_at FROM rookery_migrations WHERE migration_id = 146))
    )
    -- Accepting a sender did not deliver the messages whose notifications were cleared.
    UPDATE notifications n SET filtered = true FROM owners o JOIN notification_requests r USING (account)
    WHERE n.account = r.account AND n.from_account = r.from_account AND r.accepted AND NOT r.dismissed
      AND n.dismissed AND NOT n.filtered AND n.created_at <= r.updated_at AND (n.id > o.oldest_shown) IS NOT TRUE
      AND ${sql.literal(lacksMessage)}`
}
