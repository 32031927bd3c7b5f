/**
 * A list may have people and groups that nobody here follows. A sparse datacenter fetches their recent posts too. The
 * table `groups` comes with `0090_groups`, before the function first runs.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE FUNCTION backfill_listed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NOT is_remote(NEW.account) THEN RETURN NULL; END IF;
  INSERT INTO backfills (datacenter, author) SELECT number, NEW.account FROM gossip_datacenters
  WHERE (number = home_of(NEW.account) OR EXISTS (SELECT FROM groups WHERE account = NEW.account))
    AND answers_reads AND EXISTS (SELECT FROM gossip_datacenters WHERE rows_from IS NOT NULL)
    AND NOT EXISTS (SELECT FROM authors WHERE account = NEW.account AND followers > 0)
    AND NOT EXISTS (SELECT FROM list_members m WHERE m.account = NEW.account AND m.id < NEW.id);
  RETURN NULL;
END $$`,
  "CREATE TRIGGER backfill_listed AFTER INSERT ON list_members FOR EACH ROW EXECUTE FUNCTION backfill_listed()"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (statement) => sql.unsafe(statement), { discard: true })
)
