/** Reports in all datacenters, with what moderators add to them; kept content; keyword rules; staff notifications. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * Each datacenter has numbered its reports from 1, so those of later datacenters move, as their log entries did. A
 * report now outlives the accounts that it names. An `automatic` one comes from keyword rules. The log's deferred
 * trigger runs at once, since a table with pending triggers cannot be altered by a later migration.
 */
const reports = [
  `ALTER TABLE reports DROP CONSTRAINT reports_reporter_fkey, DROP CONSTRAINT reports_target_fkey, ALTER id DROP IDENTITY,
     ADD COLUMN rules bigint[] NOT NULL DEFAULT '{}', ADD COLUMN automatic boolean NOT NULL DEFAULT false,
     ADD COLUMN updated_at timestamptz`,
  "ALTER TABLE reports ALTER id SET DEFAULT global_id()",
  "UPDATE reports SET id = id + (own_datacenter()::bigint << 32) WHERE own_datacenter() > 0",
  "SET CONSTRAINTS replicated IMMEDIATE",
  `UPDATE moderation_log l SET report = report + (own_datacenter()::bigint << 32)
   WHERE own_datacenter() > 0 AND report < (1::bigint << 32) AND EXISTS (SELECT FROM replicated_rows r
     WHERE r.table_name = 'moderation_log' AND r.key = jsonb_build_object('id', l.id) AND r.origin = own_datacenter())`,
  "SET CONSTRAINTS replicated DEFERRED",
  "SELECT replicate_table('reports')",
  `CREATE FUNCTION is_own_report(id bigint) RETURNS boolean LANGUAGE sql STABLE AS
   'SELECT CASE WHEN id >> 38 = 0 THEN id >> 32 ELSE (id >> 16) & 63 END = own_datacenter()'`
]

/** An assignment has its own row, so that it cannot undo a resolution in another datacenter. */
const handling = [
  "CREATE TABLE report_assignments (report bigint PRIMARY KEY, account bigint, at timestamptz NOT NULL DEFAULT now())",
  "SELECT replicate_table('report_assignments')",
  `CREATE TABLE report_notes (
     id bigint PRIMARY KEY DEFAULT global_id(),
     report bigint NOT NULL,
     author bigint NOT NULL,
     text text NOT NULL,
     created_at timestamptz NOT NULL DEFAULT now()
   )`,
  "CREATE INDEX report_notes_of_report ON report_notes (report, id)",
  "SELECT replicate_table('report_notes')"
]

/**
 * `report_evidence` has JSON in UTF-8, cut into `parts` that fit into a replicated row. `item` is a post, or 0 for the
 * profile. `report_files` names the media objects that it shows; `secret` signs their URLs. `kept_files` is local:
 * where the media sweep has put such an object instead of deleting it.
 */
const evidence = [
  `CREATE TABLE report_evidence (
     report bigint NOT NULL,
     item bigint NOT NULL,
     part smallint NOT NULL,
     parts smallint NOT NULL,
     content bytea NOT NULL,
     PRIMARY KEY (report, item, part)
   )`,
  "SELECT replicate_table('report_evidence')",
  `CREATE TABLE report_files (
     report bigint NOT NULL,
     key text NOT NULL,
     secret uuid NOT NULL DEFAULT gen_random_uuid(),
     PRIMARY KEY (report, key)
   )`,
  "CREATE INDEX report_files_by_key ON report_files (key)",
  "SELECT replicate_table('report_files')",
  "CREATE TABLE kept_files (key text PRIMARY KEY, copy text NOT NULL UNIQUE)"
]

/**
 * `keyword_progress` has one row: posts and edits up to `(arrived, post_id)` are checked, and no unchecked post has an
 * id below `floor`. Nothing is checked without rules, so the first rule starts from the present.
 */
const keywords = [
  "CREATE TABLE keyword_rules (id bigint PRIMARY KEY DEFAULT global_id(), keyword text NOT NULL, whole_word boolean NOT NULL)",
  "SELECT replicate_table('keyword_rules')",
  "CREATE TABLE keyword_progress (arrived xid8 NOT NULL, post_id bigint NOT NULL, floor bigint NOT NULL, at timestamptz NOT NULL)",
  "INSERT INTO keyword_progress VALUES ('0', 0, 0, now())",
  `CREATE FUNCTION keyword_restart() RETURNS void LANGUAGE sql AS $$
   UPDATE keyword_progress SET arrived = pg_snapshot_xmax(pg_current_snapshot()), post_id = 0, at = now(),
     floor = (millis_of(now() - interval '1 minute') - 1735689600000) << 22 $$`,
  `CREATE FUNCTION keyword_added() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     IF NOT EXISTS (SELECT FROM keyword_rules) THEN PERFORM keyword_restart(); END IF;
     RETURN NEW;
   END $$`,
  "CREATE TRIGGER keyword_added BEFORE INSERT ON keyword_rules FOR EACH ROW EXECUTE FUNCTION keyword_added()"
]

/**
 * Kinds 8, 9 and 10 are `admin.report`, `admin.sign_up` and `moderation_warning`. Triggers of replicated tables create
 * them, so each datacenter notifies its own people. Blocks, mutes and policies do not apply. `object` is negative,
 * which hides them from earlier versions.
 */
const notifications = [
  "CREATE INDEX IF NOT EXISTS accounts_staff ON accounts (id) WHERE admin OR role IS NOT NULL",
  `CREATE FUNCTION notify_about(people bigint[], what integer, subject bigint, sender bigint, of_group text) RETURNS void
   LANGUAGE sql AS $$
     WITH made AS (
       INSERT INTO notifications (account, kind, object, from_account, group_key)
       SELECT id, what, -subject, sender, of_group FROM accounts WHERE id = ANY (people) AND NOT remote ORDER BY id
       ON CONFLICT DO NOTHING RETURNING id, account
     )
     INSERT INTO outbox (owner, kind, payload, claimed_until)
     SELECT a.id, 5, jsonb_build_object('no', a.no, 'shard', a.shard, 'ids', jsonb_build_array(made.id::text)), clock_timestamp()
     FROM made JOIN accounts a ON a.id = made.account $$`,
  `CREATE FUNCTION staff_except(people bigint[]) RETURNS bigint[] LANGUAGE sql STABLE AS $$
     SELECT ARRAY(SELECT id FROM accounts WHERE (admin OR role IS NOT NULL) AND disabled_at IS NULL AND id <> ALL (people)) $$`,
  `CREATE FUNCTION notify_of_warning(account bigint, warning bigint) RETURNS void LANGUAGE sql AS
   'SELECT notify_about(ARRAY[account], 10, warning, account, NULL)'`,
  `CREATE FUNCTION notify_of_report() RETURNS trigger LANGUAGE plpgsql AS $$
   DECLARE
     sender bigint := coalesce(NEW.reporter, NEW.target);
   BEGIN
     PERFORM notify_about(staff_except(ARRAY[NEW.target, sender]), 8, NEW.id, sender, NULL);
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER notify_of_report AFTER INSERT ON reports FOR EACH ROW WHEN (NEW.resolved_at IS NULL)
   EXECUTE FUNCTION notify_of_report()`,
  `CREATE FUNCTION notify_of_sign_up() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     PERFORM notify_about(staff_except(ARRAY[NEW.account]), 9, NEW.account, NEW.account,
       'admin.sign_up-' || floor(extract(epoch FROM now()) / 43200));
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER notify_of_sign_up AFTER INSERT ON sign_ups FOR EACH ROW WHEN (NOT NEW.pending)
   EXECUTE FUNCTION notify_of_sign_up()`,
  `CREATE TRIGGER notify_of_late_sign_up AFTER UPDATE ON sign_ups FOR EACH ROW WHEN (OLD.pending AND NOT NEW.pending)
   EXECUTE FUNCTION notify_of_sign_up()`,
  `CREATE FUNCTION shows_staff_notification(hearer bigint, what smallint, subject bigint, sender bigint) RETURNS boolean
   LANGUAGE plpgsql STABLE AS $$
   BEGIN
     RETURN what = 10 OR (EXISTS (SELECT FROM accounts WHERE id = hearer AND (admin OR role IS NOT NULL))
       AND (has_second_factor(hearer) OR NOT needs_second_factor(hearer))
       AND EXISTS (SELECT FROM accounts WHERE id = sender AND NOT gone AND username <> '')
       AND (what <> 8 OR EXISTS (SELECT FROM reports r JOIN accounts a ON a.id = r.target WHERE r.id = subject)));
   END $$`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) =>
    Effect.forEach([...reports, ...handling, ...evidence, ...keywords, ...notifications], (text) => sql.unsafe(text), {
      discard: true
    })
)
