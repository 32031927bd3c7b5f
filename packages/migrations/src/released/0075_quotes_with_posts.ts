/**
 * Takes the database-wide lock out of the commits to replicated tables, and sends the quote and the link of a post with
 * its announcement (decision 189). Both fall back to the ways of `86ea595e` while one of its processes runs.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * `marked_holder` repeats `holder` if that process knows this migration. `reads_references` says whether all processes
 * of another datacenter and of this one do. It is NULL until that was true once: `cfd37728` may still run there.
 */
const columns = [
  "ALTER TABLE machine_leases ADD COLUMN marked_holder text",
  "ALTER TABLE gossip_datacenters ADD COLUMN reads_references boolean"
]

const earlierProcess = `
CREATE FUNCTION earlier_process_runs() RETURNS boolean LANGUAGE sql STABLE AS $$
  SELECT EXISTS (
    SELECT FROM machine_leases WHERE holder <> coalesce(marked_holder, '') AND expires_at > millis_of(now()))
$$`

/**
 * Position 0 means "not numbered yet". The lock lasts until the commit, so positions become visible in order. They follow
 * the clock, so they also rise across a restore. A locked row is being written again, and gets its number later.
 */
const number = `
CREATE FUNCTION replicated_number(of_table text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  latest bigint;
  waiting jsonb;
BEGIN
  PERFORM pg_advisory_xact_lock(1919905643, 57);
  SELECT greatest(position, (extract(epoch FROM clock_timestamp()) * 1000000)::bigint) INTO latest
  FROM replicated_tables WHERE name = of_table;
  FOR waiting IN
    SELECT key FROM replicated_rows WHERE table_name = of_table AND position = 0 ORDER BY changed_at FOR UPDATE SKIP LOCKED
  LOOP
    latest := latest + 1;
    UPDATE replicated_rows SET position = latest WHERE table_name = of_table AND key = waiting;
  END LOOP;
  IF FOUND THEN UPDATE replicated_tables SET position = latest WHERE name = of_table; END IF;
END $$`

const positions = `
CREATE FUNCTION replicated_positions() RETURNS SETOF replicated_tables LANGUAGE plpgsql AS $$
BEGIN
  PERFORM replicated_number(name) FROM replicated_tables t
  WHERE (SELECT position FROM replicated_rows WHERE table_name = t.name ORDER BY position LIMIT 1) = 0;
  RETURN QUERY SELECT * FROM replicated_tables;
END $$`

/** Earlier processes read positions without numbering the changes. */
const record = `
CREATE OR REPLACE FUNCTION replicated_record(of_table text, row_key jsonb, stamp bigint, source smallint) RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
  micros bigint := extract(epoch FROM clock_timestamp()) * 1000000;
BEGIN
  INSERT INTO replicated_rows AS r VALUES (of_table, row_key, coalesce(stamp, micros), source, 0)
  ON CONFLICT (table_name, key) DO UPDATE SET
    changed_at = coalesce(stamp, greatest(micros, r.changed_at + 1)), origin = source, position = 0;
  IF earlier_process_runs() THEN PERFORM replicated_number(of_table); END IF;
END $$`

/** After a rollback, no process may be left that would do this. */
const earlierStarted = [
  `CREATE FUNCTION earlier_process_started() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  UPDATE gossip_datacenters SET reads_references = false WHERE reads_references;
  PERFORM FROM replicated_positions();
  RETURN NULL;
END $$`,
  `CREATE TRIGGER earlier_process_started AFTER UPDATE OF holder ON machine_leases FOR EACH ROW
   WHEN (NEW.holder <> coalesce(NEW.marked_holder, '')) EXECUTE FUNCTION earlier_process_started()`
]

/** A row that was copied once stays a row of the replicated table, so that no late copy undoes a change. */
const isCopied = `
CREATE FUNCTION is_copied_by_table(of_table text, post bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN EXISTS (SELECT FROM gossip_datacenters WHERE NOT own AND reads_references IS NOT TRUE)
    OR EXISTS (SELECT FROM replicated_rows WHERE table_name = of_table AND key = jsonb_build_object('post_id', post));
END $$`

/** What gossip has brought is not copied again. */
const isOwnChange = "current_setting('rookery.quiet', true) IS DISTINCT FROM 'on'"

const recordIf = (
  name: string,
  events: string,
  table: string,
  condition: string
): string => `CREATE CONSTRAINT TRIGGER ${name} AFTER ${events} ON ${table} DEFERRABLE INITIALLY DEFERRED FOR EACH ROW
   WHEN (${condition}) EXECUTE FUNCTION replicated_changed('post_id')`

/** Revocations always go by the table: the quoted author decides them, and does not own the quoting post. */
const triggers = [
  "DROP TRIGGER replicated ON quotes",
  "DROP TRIGGER replicated ON post_links",
  recordIf(
    "replicated",
    "INSERT OR UPDATE",
    "quotes",
    `NEW.revoked OR (${isOwnChange} AND is_copied_by_table('quotes', NEW.post_id))`
  ),
  recordIf("replicated_deletion", "DELETE", "quotes", "is_copied_by_table('quotes', OLD.post_id)"),
  recordIf(
    "replicated",
    "INSERT OR UPDATE",
    "post_links",
    `${isOwnChange} AND is_copied_by_table('post_links', NEW.post_id)`
  ),
  recordIf(
    "replicated_deletion",
    "DELETE",
    "post_links",
    `${isOwnChange} AND is_copied_by_table('post_links', OLD.post_id)`
  )
]

/** A card comes with a later version of its post. `link: null` says that this version has none. */
const references = `
CREATE FUNCTION gossip_references(post bigint, version integer, visibility smallint) RETURNS jsonb
LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN coalesce((SELECT jsonb_build_object('quoted', quoted::text) FROM quotes WHERE post_id = post), '{}') || coalesce(
    (SELECT jsonb_build_object('link', jsonb_build_object('id', link::text, 'host', host)) FROM post_links WHERE post_id = post),
    CASE WHEN version > 1 AND visibility = 0 THEN '{"link": null}' ELSE '{}' END::jsonb);
END $$`

const mayAnnounce = `
CREATE FUNCTION gossip_has_references() RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN NOT EXISTS (SELECT FROM gossip_datacenters WHERE NOT own AND reads_references IS NULL);
END $$`

const post = `
CREATE OR REPLACE FUNCTION gossip_post(id bigint, author bigint, version integer, visibility smallint, sensitive boolean,
  reply_to bigint, reply_to_author bigint, repost_of bigint, conversation bigint, edited_at timestamptz, mentions jsonb,
  tags jsonb, pictures boolean) RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_build_object('id', id::text, 'author', author::text, 'version', version, 'visibility', visibility,
    'sensitive', sensitive, 'replyTo', reply_to::text, 'replyToAuthor', reply_to_author::text, 'repostOf', repost_of::text,
    'conversation', conversation::text, 'editedAt', coalesce(millis_of(edited_at), 0),
    'mentions', coalesce(jsonb_path_query_array(mentions, '$[*].id'), '[]'), 'tags', coalesce(tags, '[]'), 'pictures', pictures)
    || CASE WHEN repost_of IS NULL AND gossip_has_references() THEN gossip_references(id, version, visibility) ELSE '{}' END
$$`

/** Numbers of notifications and of outbox tasks. */
const [mention, update, quote, quotedUpdate] = [4, 5, 11, 12]
const [notifyTask, accountTask] = [5, 7]

/** Notification policies treat a quote like a mention, and an edit of a quoted post like other edits. */
const notifyEach = `
CREATE FUNCTION quote_notify_each(what integer, others bigint[], privates boolean[], hearers bigint[], objects bigint[])
RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  WITH noticed AS (
    INSERT INTO notifications AS n (account, kind, object, from_account, filtered)
    SELECT c.account, what, c.object, c.other, v.verdict = 1
    FROM unnest(hearers, objects, others, privates) AS c (account, object, other, private)
    CROSS JOIN LATERAL notice_verdict(
      c.account, c.other, CASE what WHEN ${quote} THEN ${mention} ELSE ${update} END::smallint, c.private) AS usual (verdict)
    CROSS JOIN LATERAL (SELECT greatest(usual.verdict, CASE
      WHEN what = ${quote} AND EXISTS (SELECT FROM restrictions r WHERE r.account = c.other AND r.limited)
      THEN limited_verdict(c.account, c.other) END)) AS v (verdict)
    WHERE v.verdict < 2 ORDER BY c.account, c.object
    ON CONFLICT (account, kind, object, from_account) DO UPDATE
      SET id = excluded.id, created_at = now(), arrived = pg_current_xact_id(), dismissed = false
      WHERE n.kind = ${quotedUpdate}
    RETURNING n.id, n.account, n.from_account, n.filtered
  ), requested AS (
    INSERT INTO notification_requests (account, from_account)
    SELECT DISTINCT account, from_account FROM noticed WHERE filtered ORDER BY 1, 2
    ON CONFLICT (account, from_account) DO UPDATE SET updated_at = now(), dismissed = false
  )
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT n.account, ${notifyTask}, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', n.ids), clock_timestamp()
  FROM (SELECT account, jsonb_agg(id::text ORDER BY id) AS ids FROM noticed WHERE NOT filtered GROUP BY account) n
  CROSS JOIN LATERAL (SELECT no, shard FROM accounts WHERE id = n.account LIMIT 1) a;
END $$`

const notify = `
CREATE OR REPLACE FUNCTION quote_notify(what integer, other bigint, private boolean, hearers bigint[], objects bigint[])
RETURNS void LANGUAGE sql AS $$
  SELECT quote_notify_each(what, array_fill(other, ARRAY[cardinality(hearers)]),
    array_fill(private, ARRAY[cardinality(hearers)]), hearers, objects)
$$`

/** The lock stops nobody but a runner that copies rows from another datacenter: a post and its row may arrive apart. */
const notifyOfQuotes = `
CREATE OR REPLACE FUNCTION notify_of_quotes(ids bigint[]) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  LOCK TABLE quotes IN ROW EXCLUSIVE MODE;
  PERFORM quote_notify_each(${quote}, array_agg(p.author), array_agg(p.visibility = 3), array_agg(o.author), array_agg(q.post_id))
  FROM quotes q
  CROSS JOIN LATERAL (SELECT author, visibility FROM posts WHERE id = q.post_id AND deleted_at IS NULL LIMIT 1) p
  CROSS JOIN LATERAL (SELECT author FROM posts WHERE id = q.quoted AND deleted_at IS NULL LIMIT 1) o
  WHERE q.post_id = ANY (ids) AND NOT q.revoked AND (p.visibility <= 1
    OR EXISTS (SELECT FROM post_mentions m WHERE m.account = o.author AND m.post_id = q.post_id OFFSET 0)
    OR (p.visibility = 2
      AND EXISTS (SELECT FROM follows f WHERE f.follower = o.author AND f.followee = p.author AND f.active OFFSET 0)))
  HAVING count(*) > 0;
END $$`

/** A batch of new quotes has one outbox row, which makes fronts drop the posts whose counts changed. */
const added = [
  `CREATE FUNCTION quotes_added() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  WITH counted AS (
    INSERT INTO quote_counts AS c SELECT quoted, count(*) FROM added WHERE is_open AND NOT revoked GROUP BY 1 ORDER BY 1
    ON CONFLICT (post_id) DO UPDATE SET quotes = c.quotes + excluded.quotes RETURNING post_id
  )
  INSERT INTO outbox (owner, kind, payload, claimed_until)
  SELECT min(p.author), ${accountTask}, jsonb_build_object('posts', jsonb_agg(post_id::text)), clock_timestamp()
  FROM counted CROSS JOIN LATERAL (SELECT author FROM posts WHERE id = post_id AND deleted_at IS NULL LIMIT 1) p
  HAVING count(*) > 0;
  PERFORM notify_of_quotes(array_agg(post_id)) FROM added HAVING count(*) > 0;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER quotes_added AFTER INSERT ON quotes REFERENCING NEW TABLE AS added FOR EACH STATEMENT
   EXECUTE FUNCTION quotes_added()`,
  "DROP TRIGGER quote_changed ON quotes",
  "CREATE TRIGGER quote_changed AFTER UPDATE OR DELETE ON quotes FOR EACH ROW EXECUTE FUNCTION quote_changed()",
  `CREATE TRIGGER quote_arrived_revoked AFTER INSERT ON quotes FOR EACH ROW WHEN (NEW.revoked)
   EXECUTE FUNCTION quote_changed()`
]

const statements = [
  ...columns,
  earlierProcess,
  number,
  positions,
  record,
  ...earlierStarted,
  isCopied,
  ...triggers,
  references,
  mayAnnounce,
  post,
  notifyEach,
  notify,
  notifyOfQuotes,
  ...added
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
