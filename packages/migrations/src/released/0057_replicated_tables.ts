/**
 * Tables of which every datacenter has all rows (docs/development/replicated-tables.md), and the first of them: the
 * owner's options, the server's keys and the moderation log.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * `changed_at` (microseconds since 1970) and `origin` order the versions of a row in all datacenters. `position` orders
 * the changes of a table in this database. A key without a row in its table is a tombstone.
 */
const tables = [
  "CREATE TABLE replicated_tables (name text PRIMARY KEY, key_columns text[] NOT NULL, position bigint NOT NULL)",
  `CREATE TABLE replicated_rows (
    table_name text NOT NULL,
    key jsonb NOT NULL,
    changed_at bigint NOT NULL,
    origin smallint NOT NULL,
    position bigint NOT NULL,
    PRIMARY KEY (table_name, key)
  )`,
  "CREATE INDEX replicated_rows_position ON replicated_rows (table_name, position)",
  `CREATE TABLE replicated_cursors (
    datacenter smallint NOT NULL,
    table_name text NOT NULL,
    position bigint NOT NULL,
    PRIMARY KEY (datacenter, table_name)
  )`
]

/** A global id has the time of other ids, then 6 bits for the datacenter and 16 for a counter. It has no owner. */
const ids = [
  `CREATE FUNCTION own_datacenter() RETURNS smallint LANGUAGE sql STABLE AS
   'SELECT coalesce((SELECT number FROM gossip_datacenters WHERE own), 0::smallint)'`,
  "CREATE SEQUENCE global_ids",
  `CREATE FUNCTION global_id() RETURNS bigint LANGUAGE sql AS $$
   SELECT ((floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint - 1735689600000) << 22)
     | (own_datacenter()::bigint << 16) | (nextval('global_ids') & 65535) $$`
]

/**
 * Records a version of a row. Without `stamp` it is a change of this datacenter, which must win over the version that
 * it replaces even if that came from a clock that is ahead. The lock lasts until the commit, so positions become
 * visible in order. They follow the clock, so they also rise across a restore.
 */
const record = `
CREATE FUNCTION replicated_record(of_table text, row_key jsonb, stamp bigint, source smallint) RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
  micros bigint := extract(epoch FROM clock_timestamp()) * 1000000;
  next_position bigint;
BEGIN
  PERFORM pg_advisory_xact_lock(1919905643, 57);
  UPDATE replicated_tables SET position = greatest(position + 1, micros) WHERE name = of_table
  RETURNING position INTO next_position;
  INSERT INTO replicated_rows AS r VALUES (of_table, row_key, coalesce(stamp, micros), source, next_position)
  ON CONFLICT (table_name, key) DO UPDATE SET
    changed_at = coalesce(stamp, greatest(micros, r.changed_at + 1)), origin = source, position = next_position;
END $$`

/** The trigger is deferred, so that its lock is the last one that a transaction takes. Its arguments are the key. */
const changed = `
CREATE FUNCTION replicated_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  version jsonb;
BEGIN
  IF current_setting('rookery.applying', true) = TG_TABLE_NAME OR to_jsonb(OLD) = to_jsonb(NEW) THEN RETURN NULL; END IF;
  IF octet_length(to_jsonb(NEW)::text) > 250000 THEN
    RAISE EXCEPTION 'a row of % is too large to replicate', TG_TABLE_NAME;
  END IF;
  FOR version IN
    SELECT DISTINCT (SELECT jsonb_object_agg(c, whole -> c) FROM unnest(TG_ARGV) c)
    FROM (VALUES (to_jsonb(OLD)), (to_jsonb(NEW))) v (whole) WHERE whole IS NOT NULL
  LOOP
    PERFORM replicated_record(TG_TABLE_NAME, version, NULL, own_datacenter());
  END LOOP;
  RETURN NULL;
END $$`

/** Rows arrive in any order and from several writers, so nothing but the primary key may refuse one. */
const register = `
CREATE FUNCTION replicate_table(of_table text) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  id regclass := quote_ident(of_table);
  columns text[] := ARRAY(
    SELECT attname FROM pg_index JOIN pg_attribute ON attrelid = indrelid AND attnum = ANY (indkey)
    WHERE indrelid = id AND indisprimary ORDER BY attnum);
BEGIN
  IF columns = '{}' OR EXISTS (SELECT FROM pg_attribute WHERE attrelid = id AND attname = ANY (columns)
      AND (attidentity <> '' OR atttypid = 'timestamptz'::regtype)) THEN
    RAISE EXCEPTION '% needs a primary key without identity columns and times', of_table;
  END IF;
  IF EXISTS (SELECT FROM pg_index WHERE indrelid = id AND indisunique AND NOT indisprimary)
      OR EXISTS (SELECT FROM pg_constraint WHERE contype = 'f' AND conrelid = id) THEN
    RAISE EXCEPTION '% must have no foreign key and no second unique index', of_table;
  END IF;
  INSERT INTO replicated_tables VALUES (of_table, columns, 0);
  EXECUTE format('CREATE CONSTRAINT TRIGGER replicated AFTER INSERT OR UPDATE OR DELETE ON %I
    DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION replicated_changed(%s)',
    of_table, (SELECT string_agg(quote_literal(c), ', ') FROM unnest(columns) c));
  EXECUTE format('INSERT INTO replicated_rows
    SELECT $1, (SELECT jsonb_object_agg(c, to_jsonb(t) -> c) FROM unnest($2) c), 0, own_datacenter(), row_number() OVER ()
    FROM %I t', of_table) USING of_table, columns;
  UPDATE replicated_tables SET position = (SELECT count(*) FROM replicated_rows WHERE table_name = of_table)
  WHERE name = of_table;
END $$`

const options = [
  "CREATE TABLE server_options (name text PRIMARY KEY, value jsonb NOT NULL)",
  "SELECT replicate_table('server_options')",
  "CREATE TABLE server_secrets (id bigint PRIMARY KEY DEFAULT global_id(), name text NOT NULL, value text NOT NULL)",
  "SELECT replicate_table('server_secrets')"
]

/**
 * Actions that concern no account name their `subject` instead, such as a blocked domain. Each datacenter has numbered
 * its entries from 1, so those of later datacenters move.
 */
const log = [
  `ALTER TABLE moderation_log DROP CONSTRAINT moderation_log_action_check, ALTER account DROP NOT NULL,
     ADD COLUMN subject text NOT NULL DEFAULT '', ALTER id DROP IDENTITY`,
  "ALTER TABLE moderation_log ALTER id SET DEFAULT global_id()",
  "UPDATE moderation_log SET id = id + (own_datacenter()::bigint << 32) WHERE own_datacenter() > 0",
  "SELECT replicate_table('moderation_log')"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) =>
    Effect.forEach([...tables, ...ids, record, changed, register, ...options, ...log], (text) => sql.unsafe(text), {
      discard: true
    })
)
