/** The feature level of each process and of each other datacenter (docs/development/compatibility.md). */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * New columns would make the migration lock tables that every write reads. A row of `lease_levels` counts only while its
 * `holder` has the lease: an earlier release that takes the lease over leaves the row as it is.
 */
const tables = [
  "CREATE TABLE lease_levels (machine integer PRIMARY KEY, holder text NOT NULL, level smallint NOT NULL)",
  "CREATE TABLE datacenter_levels (number smallint PRIMARY KEY, level smallint NOT NULL)"
]

/** Only 0.4 and later set `marked_holder`. The holder "shared" is no process. */
const processLevels = `
CREATE FUNCTION process_levels() RETURNS TABLE (holder text, level integer) LANGUAGE sql STABLE AS $$
  SELECT m.holder, coalesce(l.level, CASE WHEN m.holder = m.marked_holder THEN 1 ELSE 0 END)
  FROM machine_leases m LEFT JOIN lease_levels l USING (machine, holder)
  WHERE m.holder <> 'shared' AND m.expires_at > millis_of(now())
$$`

const processesHaveLevel = `
CREATE FUNCTION processes_have_level(wanted integer) RETURNS boolean LANGUAGE sql STABLE AS $$
  SELECT NOT EXISTS (SELECT FROM process_levels() WHERE level < wanted)
$$`

const earlierProcess = `
CREATE OR REPLACE FUNCTION earlier_process_runs() RETURNS boolean LANGUAGE sql STABLE AS $$
  SELECT NOT processes_have_level(1)
$$`

const record = `
CREATE OR REPLACE FUNCTION replicated_record(of_table text, row_key jsonb, stamp bigint, source smallint) RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
  micros bigint := extract(epoch FROM clock_timestamp()) * 1000000;
BEGIN
  INSERT INTO replicated_rows AS r VALUES (of_table, row_key, coalesce(stamp, micros), source, 0)
  ON CONFLICT (table_name, key) DO UPDATE SET
    changed_at = coalesce(stamp, greatest(micros, r.changed_at + 1)), origin = source, position = 0;
  IF NOT processes_have_level(1) THEN PERFORM replicated_number(of_table); END IF;
END $$`

export default Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.forEach(
    [...tables, processLevels, processesHaveLevel, earlierProcess, record],
    (statement) => sql.unsafe(statement),
    { discard: true }
  ))
