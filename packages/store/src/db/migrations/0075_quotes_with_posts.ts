/**
 * Takes the database-wide lock out of the commits to replicated tables, and sends the quote and the link of a post with
 * its announcement (decision 195). Both fall back to the ways of `86ea595e` while one of its processes runs.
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

const earlierStarted = [
  `CREATE FUNCTION earlier_process_started() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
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
  post
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
