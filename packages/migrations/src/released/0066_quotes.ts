/**
 * Quotes (docs/community/quotes.md). Other datacenters do not get the parts of a post with its announcement, so a
 * replicated table tells them what it quotes. Triggers do everything that follows from a row, whichever datacenter
 * wrote it.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * `is_open`: everybody may see the quoting post. The counts are not in `post_counts`, since each datacenter counts all
 * rows itself, and since statements lock that table in an order that a trigger cannot keep. A default policy of NULL
 * means public.
 */
const tables = [
  `CREATE TABLE quotes (
    post_id bigint PRIMARY KEY,
    quoted bigint NOT NULL,
    is_open boolean NOT NULL,
    revoked boolean NOT NULL DEFAULT false
  )`,
  "CREATE INDEX quotes_quoted ON quotes (quoted, post_id) WHERE NOT revoked",
  "SELECT replicate_table('quotes')",
  "CREATE TABLE quote_counts (post_id bigint PRIMARY KEY, quotes integer NOT NULL DEFAULT 0) WITH (fillfactor = 70)",
  "ALTER TABLE accounts ADD COLUMN default_quote_policy text"
]

/** Numbers of notifications, outbox tasks and changes of posts. */
const [mention, update, quote, quotedUpdate] = [4, 5, 11, 12]
const [editedTask, notifyTask, accountTask] = [2, 5, 7]
const editChange = 3
/** `posts.content` of a post of another datacenter. */
const remoteText = 1

/** Whether `viewer` may see the row `post`, apart from blocks. */
const sees = (viewer: string, post: string): string => `(${post}.visibility <= 1
  OR EXISTS (SELECT FROM post_mentions m WHERE m.account = ${viewer} AND m.post_id = ${post}.id)
  OR (${post}.visibility = 2
    AND EXISTS (SELECT FROM follows f WHERE f.follower = ${viewer} AND f.followee = ${post}.author AND f.active)))`

/** Notification policies treat a quote like a mention, and an edit of a quoted post like other edits. */
const notify = `
CREATE FUNCTION quote_notify(what integer, other bigint, private boolean, hearers bigint[], objects bigint[])
RETURNS void LANGUAGE sql AS $$
  WITH noticed AS (
    INSERT INTO notifications AS n (account, kind, object, from_account, filtered)
    SELECT c.account, what, c.object, other, v.verdict = 1 FROM unnest(hearers, objects) AS c (account, object)
    CROSS JOIN LATERAL notice_verdict(
      c.account, other, CASE what WHEN ${quote} THEN ${mention} ELSE ${update} END::smallint, private) AS usual (verdict)
    CROSS JOIN LATERAL (SELECT greatest(usual.verdict, CASE
      WHEN what = ${quote} AND EXISTS (SELECT FROM restrictions r WHERE r.account = other AND r.limited)
      THEN limited_verdict(c.account, other) END)) AS v (verdict)
    WHERE v.verdict < 2 ORDER BY c.account, c.object
    ON CONFLICT (account, kind, object, from_account) DO UPDATE
      SET id = excluded.id, created_at = now(), arrived = pg_current_xact_id(), dismissed = false
      WHERE n.kind = ${quotedUpdate}
    RETURNING n.id, n.account, n.filtered
  ), requested AS (
    INSERT INTO notification_requests (account, from_account) SELECT DISTINCT account, other FROM noticed WHERE filtered
    ON CONFLICT (account, from_account) DO UPDATE SET updated_at = now(), dismissed = false
  )
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT a.id, ${notifyTask}, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', jsonb_agg(n.id::text ORDER BY n.id)),
    clock_timestamp()
  FROM noticed n JOIN accounts a ON a.id = n.account WHERE NOT n.filtered GROUP BY a.id
$$`

/**
 * Notifies the authors whom these posts quote. A remote post and its row arrive in either order, so both call this. The
 * lock waits for rows that are arriving now.
 */
const notifyOfQuotes = `
CREATE FUNCTION notify_of_quotes(ids bigint[]) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  one record;
BEGIN
  LOCK TABLE quotes IN ROW EXCLUSIVE MODE;
  FOR one IN SELECT post_id, quoted FROM quotes WHERE post_id = ANY (ids) AND NOT revoked ORDER BY post_id LOOP
    PERFORM quote_notify(${quote}, p.author, p.visibility = 3, ARRAY[o.author], ARRAY[p.id]) FROM posts p, posts o
    WHERE p.id = one.post_id AND o.id = one.quoted AND p.deleted_at IS NULL AND o.deleted_at IS NULL
      AND ${sees("o.author", "p")};
  END LOOP;
END $$`

/** The outbox rows make fronts drop the post whose count changed, and send a revoked quote to open streams. */
const changed = `
CREATE FUNCTION quote_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  target bigint := coalesce(NEW.quoted, OLD.quoted);
  change integer := coalesce(NEW.is_open AND NOT NEW.revoked, false)::int - coalesce(OLD.is_open AND NOT OLD.revoked, false)::int;
BEGIN
  IF change <> 0 THEN
    INSERT INTO quote_counts AS c VALUES (target, change) ON CONFLICT (post_id) DO UPDATE SET quotes = c.quotes + change;
    INSERT INTO outbox (owner, kind, payload, claimed_until)
    SELECT author, ${accountTask}, jsonb_build_object('posts', jsonb_build_array(id::text)), clock_timestamp()
    FROM posts WHERE id = target AND deleted_at IS NULL;
  END IF;
  IF TG_OP = 'INSERT' THEN PERFORM notify_of_quotes(ARRAY[NEW.post_id]); END IF;
  IF NEW.revoked AND OLD.revoked IS NOT TRUE THEN
    UPDATE notifications n SET dismissed = true, withdrawn = true FROM posts o
    WHERE o.id = target AND n.account = o.author AND n.kind = ${quote} AND n.object = NEW.post_id;
    WITH quoting AS (
      SELECT id, author, visibility FROM posts WHERE id = NEW.post_id AND deleted_at IS NULL
    ), logged AS (
      INSERT INTO post_changes (post_id, author, kind) SELECT id, author, ${editChange} FROM quoting
    )
    INSERT INTO outbox (owner, kind, post_id, payload, claimed_until)
    SELECT author, ${editedTask}, id, jsonb_build_object('visibility', visibility), clock_timestamp() FROM quoting;
  END IF;
  RETURN NULL;
END $$`

/** Every datacenter deletes the row, since an owner that was restored from a backup may not have it yet. */
const deleted = `
CREATE FUNCTION quote_deleted() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM quotes WHERE post_id = OLD.id;
  RETURN NULL;
END $$`

/** Each datacenter notifies its own people, of the latest 10,000 quotes. The subqueries look up one post each. */
const edited = `
CREATE FUNCTION quoted_edited() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM quote_notify(${quotedUpdate}, NEW.author, false, array_agg(q.author), array_agg(q.post_id)) FROM (
    SELECT post_id, (SELECT author FROM posts p WHERE p.id = post_id AND p.deleted_at IS NULL) AS author FROM quotes
    WHERE quoted = NEW.id AND NOT revoked AND NOT is_remote(post_id) ORDER BY post_id DESC LIMIT 10000
  ) q WHERE q.author IS NOT NULL AND ${sees("q.author", "NEW")} HAVING count(*) > 0;
  RETURN NULL;
END $$`

const triggers = [
  "CREATE TRIGGER quote_changed AFTER INSERT OR UPDATE OR DELETE ON quotes FOR EACH ROW EXECUTE FUNCTION quote_changed()",
  `CREATE TRIGGER quote_deleted AFTER UPDATE OF deleted_at ON posts FOR EACH ROW
   WHEN ((OLD.parts -> 'quote' IS NOT NULL OR OLD.content = ${remoteText}) AND OLD.deleted_at IS NULL AND NEW.deleted_at IS NOT NULL)
   EXECUTE FUNCTION quote_deleted()`,
  `CREATE TRIGGER quoted_edited AFTER UPDATE OF edited_at ON posts FOR EACH ROW
   WHEN (NEW.edited_at > OLD.edited_at OR (OLD.edited_at IS NULL AND NEW.edited_at IS NOT NULL)) EXECUTE FUNCTION quoted_edited()`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) =>
    Effect.forEach(
      [...tables, notify, notifyOfQuotes, changed, deleted, edited, ...triggers],
      (text) => sql.unsafe(text),
      { discard: true }
    )
)
