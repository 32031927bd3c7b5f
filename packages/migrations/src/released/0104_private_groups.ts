/**
 * Keeps two things of private groups from getting out: texts that address one after its deletion, and memberships, which
 * the number of a person's follows would show.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** Only the datacenter that owned a deleted group still has its name. The others get it from there. */
const names = [
  "CREATE TABLE deleted_private_groups (username_key text PRIMARY KEY, account bigint NOT NULL)",
  "CREATE INDEX deleted_private_groups_by_id ON deleted_private_groups (account)",
  `INSERT INTO deleted_private_groups
   SELECT r.key, r.account FROM retired_usernames r JOIN groups g ON g.account = r.account AND g.private`,
  "SELECT replicate_table('deleted_private_groups')",
  `CREATE FUNCTION group_name_remembered() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF EXISTS (SELECT FROM groups WHERE account = OLD.id AND private) THEN
    INSERT INTO deleted_private_groups VALUES (lower(OLD.username), OLD.id)
    ON CONFLICT (username_key) DO UPDATE SET account = excluded.account;
  ELSE
    DELETE FROM deleted_private_groups WHERE username_key = lower(OLD.username) AND account < OLD.id;
  END IF;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER group_name_remembered AFTER DELETE ON accounts FOR EACH ROW WHEN (NOT OLD.remote)
   EXECUTE FUNCTION group_name_remembered()`,
  `CREATE TRIGGER remote_group_name_remembered AFTER UPDATE OF gone ON accounts FOR EACH ROW
   WHEN (NEW.gone AND NOT OLD.gone AND OLD.username <> '') EXECUTE FUNCTION group_name_remembered()`
]

/** Triggers, since follows have many writers, and earlier versions are among them. */
const memberships = [
  "ALTER TABLE readers ADD COLUMN private_groups integer NOT NULL DEFAULT 0",
  `CREATE FUNCTION count_private_groups(people bigint[]) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  WITH changed AS (
    UPDATE readers r SET private_groups = c.total
    FROM (SELECT DISTINCT unnest(people) AS id) p CROSS JOIN LATERAL (
      SELECT count(*) AS total FROM follows f JOIN groups g ON g.account = f.followee AND g.private
      WHERE f.follower = p.id AND f.active
    ) c
    WHERE r.account = p.id AND r.private_groups <> c.total RETURNING r.account
  )
  INSERT INTO gossip_marks (kind, key) SELECT 2, account FROM changed WHERE gossip_sends_counts()
  ORDER BY 2 ON CONFLICT DO NOTHING;
END $$`,
  `CREATE FUNCTION private_members_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  people bigint[] := ARRAY(
    SELECT f.follower FROM changed_rows f
    WHERE (f.active OR TG_OP = 'UPDATE') AND (SELECT g.private FROM groups g WHERE g.account = f.followee));
BEGIN
  IF people <> '{}' THEN PERFORM count_private_groups(people); END IF;
  RETURN NULL;
END $$`,
  ...[["added", "INSERT", "NEW"], ["changed", "UPDATE", "NEW"], ["deleted", "DELETE", "OLD"]].map((
    [name, event, rows]
  ) => `CREATE TRIGGER private_members_${name} AFTER ${event} ON follows REFERENCING ${rows} TABLE AS changed_rows
     FOR EACH STATEMENT EXECUTE FUNCTION private_members_changed()`),
  `CREATE FUNCTION private_group_arrived() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM count_private_groups(ARRAY(SELECT follower FROM follows WHERE followee = NEW.account AND active));
  RETURN NULL;
END $$`,
  `CREATE TRIGGER private_group_arrived AFTER INSERT ON groups FOR EACH ROW WHEN (NEW.private)
   EXECUTE FUNCTION private_group_arrived()`,
  `DO $$ BEGIN PERFORM count_private_groups(ARRAY(
     SELECT f.follower FROM groups g JOIN follows f ON f.followee = g.account AND f.active WHERE g.private)); END $$`
]

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  // This can deadlock with a writer. The savepoint releases the locks before the next attempt.
  const lock = Effect.andThen(
    sql`LOCK TABLE groups, accounts IN SHARE ROW EXCLUSIVE MODE`,
    sql`LOCK TABLE readers, follows`
  )
  yield* Effect.retry(sql.withTransaction(lock), { times: 10 })
  yield* Effect.forEach([...names, ...memberships], (text) => sql.unsafe(text), { discard: true })
})
