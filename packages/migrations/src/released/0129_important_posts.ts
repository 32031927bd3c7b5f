/**
 * Important posts of groups. A row of `important_posts` is one marking. The table is replicated, so each datacenter
 * notifies its own people, and keeps their acknowledgements. The notifications have the kind `status` (6), which
 * Mastodon's apps and earlier versions know.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** An ended marking stays for a day, to count for the group's limit. */
const tables = [
  `CREATE TABLE important_posts (
    id bigint PRIMARY KEY DEFAULT global_id(),
    group_id bigint NOT NULL,
    post_id bigint NOT NULL,
    author bigint NOT NULL,
    marked_by bigint NOT NULL,
    ended boolean NOT NULL DEFAULT false,
    created_at timestamptz NOT NULL DEFAULT now()
  )`,
  "CREATE INDEX important_posts_of_group ON important_posts (group_id)",
  "CREATE INDEX important_posts_of_post ON important_posts (post_id)",
  "CREATE INDEX important_posts_ended ON important_posts (created_at) WHERE ended",
  "SELECT replicate_table('important_posts')",
  `CREATE TABLE acknowledgements (
    account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
    marking bigint NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now(),
    PRIMARY KEY (account, marking)
  )`,
  "CREATE INDEX acknowledgements_of_marking ON acknowledgements (marking)"
]

const markingOf = `
CREATE FUNCTION marking_of(post bigint) RETURNS bigint LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN (SELECT max(id) FROM important_posts WHERE post_id = post AND NOT ended);
END $$`

/** A datacenter gets older markings when it is added. They are no news any more. */
const notify = [
  `CREATE FUNCTION notify_of_important_post() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  people bigint[] := ARRAY(
    SELECT follower FROM follows
    WHERE followee = NEW.group_id AND active AND follower <> NEW.marked_by AND NOT is_remote(follower)
      AND NOT silences_group(follower, NEW.group_id)
      AND (hears(follower, NEW.author) OR NOT EXISTS (SELECT FROM authors WHERE account = NEW.author)));
BEGIN
  WITH renewed AS (
    UPDATE notifications n SET id = DEFAULT, created_at = now(), arrived = pg_current_xact_id(), dismissed = false,
      merged = CASE WHEN n.kind = 6 OR 6 = ANY (n.merged) THEN n.merged ELSE n.merged || 6::smallint END
    WHERE n.account = ANY (people) AND n.kind IN (4, 6, 11) AND n.object = NEW.post_id AND n.from_account = NEW.author
      AND NOT n.withdrawn AND NOT n.filtered
    RETURNING n.id, n.account
  ), made AS (
    INSERT INTO notifications (account, kind, object, from_account)
    SELECT person, 6, NEW.post_id, NEW.author FROM unnest(people) person
    WHERE person NOT IN (SELECT account FROM renewed) ORDER BY person
    ON CONFLICT DO NOTHING RETURNING id, account
  )
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT a.id, 5, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', jsonb_build_array(n.id::text)), clock_timestamp()
  FROM (TABLE renewed UNION ALL TABLE made) n JOIN accounts a ON a.id = n.account;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER notify_of_important_post AFTER INSERT ON important_posts FOR EACH ROW
    WHEN (NOT NEW.ended AND NEW.created_at > now() - interval '7 days') EXECUTE FUNCTION notify_of_important_post()`
]

/** A pin also goes by a ban, and by processes of earlier versions. */
const ends = [
  `CREATE FUNCTION group_unpinned() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(NEW.account) THEN RETURN NULL; END IF;
  UPDATE important_posts SET ended = true WHERE group_id = NEW.account AND NOT ended AND post_id <> ALL (NEW.pins);
  RETURN NULL;
END $$`,
  `CREATE TRIGGER group_unpinned AFTER UPDATE OF pins ON groups FOR EACH ROW WHEN (NOT NEW.pins @> OLD.pins)
    EXECUTE FUNCTION group_unpinned()`,
  `CREATE FUNCTION marking_ended() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM acknowledgements WHERE marking = OLD.id;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER marking_ended AFTER UPDATE OF ended ON important_posts FOR EACH ROW WHEN (NEW.ended)
    EXECUTE FUNCTION marking_ended()`,
  "CREATE TRIGGER marking_deleted AFTER DELETE ON important_posts FOR EACH ROW EXECUTE FUNCTION marking_ended()"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach([...tables, markingOf, ...notify, ...ends], (text) => sql.unsafe(text), { discard: true })
)
