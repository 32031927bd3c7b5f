/** Held messages outlast their notifications, and safety mode also applies to notifications of edits. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  "ALTER TABLE notifications ADD COLUMN discarded boolean NOT NULL DEFAULT false",
  // The range has no end, since processes of 0.8 still add accounts and requests.
  `INSERT INTO table_fills SELECT 'cleared_messages', min(id), min(id) - 1, 9223372036854775807
   FROM accounts HAVING min(id) IS NOT NULL`,
  `CREATE OR REPLACE FUNCTION notify_slice(work notification_fanouts, people bigint[], objects bigint[])
RETURNS SETOF notifications LANGUAGE plpgsql AS $$
BEGIN
  RETURN QUERY INSERT INTO notifications AS n (account, kind, object, from_account)
  SELECT c.account, work.kind, c.object, work.author FROM unnest(people, objects) AS c (account, object)
  WHERE hears(c.account, work.author) AND silences_group(c.account, work.group_id) IS NOT TRUE
    AND (work.kind = 6 OR NOT keeps_out(c.account, work.author))
  ORDER BY c.account, c.object
  ON CONFLICT (account, kind, object, from_account) DO UPDATE
    SET id = excluded.id, created_at = now(), arrived = pg_current_xact_id(), dismissed = false WHERE n.kind <> 6
  RETURNING n.*;
END $$`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
