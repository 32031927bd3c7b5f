/**
 * Lets a datacenter keep only the remote posts that its people need, and leave counters to their owners
 * (docs/decisions/0200, 0201). Nothing changes until a runner sets `rows_from`.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** A datacenter that is added later gets counters only if another one still does, or when it asks for them. */
const retention = [
  `CREATE FUNCTION gossip_sends_counts() RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN (SELECT bool_or(gets_all_counts) FROM gossip_datacenters WHERE NOT own) IS NOT FALSE;
END $$`,
  `ALTER TABLE gossip_datacenters ADD COLUMN gets_all_counts boolean NOT NULL DEFAULT true,
     ADD COLUMN answers_reads boolean, ADD COLUMN rows_from bigint, ADD COLUMN raised_at timestamptz,
     ADD COLUMN expired_to bigint NOT NULL DEFAULT 0`,
  "ALTER TABLE gossip_datacenters ALTER COLUMN gets_all_counts SET DEFAULT gossip_sends_counts()"
]

const likes = [
  "ALTER TABLE remote_likes ADD COLUMN place bigint, ADD COLUMN counted boolean NOT NULL DEFAULT false",
  "UPDATE remote_likes SET place = nextval('likes_id_seq') WHERE active AND is_remote(account)",
  "CREATE INDEX remote_likes_of_post ON remote_likes (post_id, place DESC) WHERE active AND place IS NOT NULL"
]

/** The owner counts the likes that it receives, until the first report of their datacenter takes their place. */
const isReported = (hasNewPosts: string): string => `(
    (SELECT gossip_sends_counts()) OR is_remote(n.post_id) AND (${hasNewPosts} OR EXISTS (
      SELECT FROM post_counts_elsewhere e WHERE e.post_id = n.post_id AND e.datacenter = (SELECT own_datacenter()) OFFSET 0)))`

const trigger = (
  name: string,
  body: string
): string => `CREATE OR REPLACE FUNCTION ${name}() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  ${body}
  RETURN NULL;
END $$`

const marks = [
  trigger(
    "gossip_counts_made",
    `INSERT INTO gossip_marks (kind, key) SELECT 0, n.post_id FROM new_rows n
  WHERE (n.likes, n.reposts, n.replies) <> (0, 0, 0) AND ${isReported("(n.reposts, n.replies) <> (0, 0)")}
  ORDER BY 2 ON CONFLICT DO NOTHING;`
  ),
  trigger(
    "gossip_counts_changed",
    `INSERT INTO gossip_marks (kind, key) SELECT 0, n.post_id FROM new_rows n JOIN old_rows o ON o.post_id = n.post_id
  WHERE (n.likes, n.reposts, n.replies) <> (o.likes, o.reposts, o.replies) AND ${
    isReported("(n.reposts, n.replies) <> (o.reposts, o.replies)")
  }
  ORDER BY 2 ON CONFLICT DO NOTHING;`
  ),
  trigger(
    "gossip_author_changed",
    `IF NOT gossip_sends_counts() THEN RETURN NULL; END IF;
  INSERT INTO gossip_marks (kind, key) SELECT 1, n.account FROM new_rows n JOIN old_rows o ON o.account = n.account
  WHERE NOT is_remote(n.account) AND (n.followers + n.followers_elsewhere, n.statuses) <>
    (o.followers + o.followers_elsewhere, o.statuses) ORDER BY 2 ON CONFLICT DO NOTHING;`
  ),
  trigger(
    "gossip_reader_changed",
    `IF NOT gossip_sends_counts() THEN RETURN NULL; END IF;
  INSERT INTO gossip_marks (kind, key) SELECT 2, n.account FROM new_rows n JOIN old_rows o ON o.account = n.account
  WHERE n.following <> o.following ORDER BY 2 ON CONFLICT DO NOTHING;`
  )
]

const isSparse = "EXISTS (SELECT FROM gossip_datacenters WHERE rows_from IS NOT NULL)"

/** `followed_at` is the id of the moment of the follow. Posts from `below` on are fetched already. */
const backfills = [
  `CREATE TABLE backfills (
     id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
     datacenter smallint NOT NULL,
     author bigint,
     tag text,
     followed_at bigint NOT NULL DEFAULT ((date_part('epoch', clock_timestamp()) * 1000)::bigint - 1735689600000) << 22,
     below bigint NOT NULL DEFAULT 9223372036854775807)`,
  "CREATE INDEX backfills_of_author ON backfills (author)",
  "CREATE INDEX backfills_of_datacenter ON backfills (datacenter, id)",
  "CREATE INDEX followed_tags_of_tag ON followed_tags (tag)",
  trigger(
    "backfill_author",
    `IF NOT is_remote(NEW.account) THEN RETURN NULL; END IF;
  INSERT INTO backfills (datacenter, author) SELECT number, NEW.account FROM gossip_datacenters
  WHERE number = home_of(NEW.account) AND answers_reads AND ${isSparse};`
  ),
  `CREATE TRIGGER backfill_author AFTER UPDATE OF followers ON authors FOR EACH ROW
   WHEN (old.followers = 0 AND new.followers > 0) EXECUTE FUNCTION backfill_author()`,
  trigger(
    "backfill_tag",
    `INSERT INTO backfills (datacenter, tag) SELECT number, NEW.tag FROM gossip_datacenters
  WHERE answers_reads AND ${isSparse}
    AND NOT EXISTS (SELECT FROM followed_tags f WHERE f.tag = NEW.tag AND f.id < NEW.id);`
  ),
  "CREATE TRIGGER backfill_tag AFTER INSERT ON followed_tags FOR EACH ROW EXECUTE FUNCTION backfill_tag()"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) =>
    Effect.forEach([...retention, ...likes, ...marks, ...backfills], (statement) => sql.unsafe(statement), {
      discard: true
    })
)
