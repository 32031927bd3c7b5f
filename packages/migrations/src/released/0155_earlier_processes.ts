/** Drops what only processes before 0.10 needed. `rookery migrate` refuses while one of them runs. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** `CASCADE` drops each function's trigger. */
const unused = [
  `DROP FUNCTION earlier_process_started, post_tag_written, tag_counted, post_words_written, outdated_words_written CASCADE`,
  "DROP FUNCTION earlier_process_runs, gossip_enable(text[], smallint, smallint[])",
  "DROP TABLE gossip_batches"
]

/**
 * A datacenter that has never answered counts as 0.10, whose processes still read these columns. A lower level may be
 * from before all datacenters stopped for the upgrade. If it is still true, the next heartbeat saves it again.
 */
const otherDatacenters = [
  "ALTER TABLE gossip_datacenters ALTER reads_references SET DEFAULT true, ALTER answers_reads SET DEFAULT true",
  "UPDATE gossip_datacenters SET reads_references = true, answers_reads = true WHERE NOT own",
  "DELETE FROM datacenter_levels WHERE level < 6"
]

/** The new defaults are not for the own row: expiry deletes the old posts of every datacenter that answers reads. */
const enable = `
CREATE OR REPLACE FUNCTION gossip_enable(names text[], me smallint, machines smallint[], former jsonb) RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
  problem text;
  is_known boolean;
  one former_machines;
  owner text := format('(%L::smallint[])[((id >> 12) & 1023) + 1]', machines);
BEGIN
  LOCK TABLE gossip_datacenters IN SHARE ROW EXCLUSIVE MODE;
  problem := topology_problem(me, machines, former);
  IF problem IS NOT NULL THEN RAISE EXCEPTION '%', problem; END IF;
  is_known := (SELECT count(*) FROM gossip_datacenters WHERE homes = machines) = cardinality(names);
  PERFORM gossip_start(names, me, machines);
  UPDATE gossip_datacenters SET reads_references = NULL, answers_reads = NULL WHERE own AND answers_reads;
  IF former = coalesce((SELECT jsonb_agg(f ORDER BY datacenter) FROM former_machines f), '[]') AND (is_known OR former = '[]') THEN RETURN; END IF;
  DELETE FROM former_machines;
  FOR one IN INSERT INTO former_machines SELECT * FROM jsonb_populate_recordset(NULL::former_machines, former) RETURNING * LOOP
    owner := format('CASE WHEN id < %s AND ((id >> 12) & 1023) BETWEEN %s AND %s THEN %s::smallint ELSE %s END',
      id_at(one.until + 1, 0), one.first, one.last, one.datacenter, owner);
  END LOOP;
  EXECUTE format('CREATE OR REPLACE FUNCTION home_of(id bigint) RETURNS smallint LANGUAGE sql IMMUTABLE AS %L',
    format('SELECT nullif(%s, -1)', owner));
  EXECUTE format('CREATE OR REPLACE FUNCTION is_remote(id bigint) RETURNS boolean LANGUAGE sql IMMUTABLE AS %L',
    format('SELECT %s <> %s', owner, me));
END $$`

// These four functions lose their checks of the feature level.
const record = `
CREATE OR REPLACE FUNCTION replicated_record(of_table text, row_key jsonb, stamp bigint, source smallint) RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
  micros bigint := extract(epoch FROM clock_timestamp()) * 1000000;
BEGIN
  INSERT INTO replicated_rows AS r VALUES (of_table, row_key, coalesce(stamp, micros), source, 0)
  ON CONFLICT (table_name, key) DO UPDATE SET
    changed_at = coalesce(stamp, greatest(micros, r.changed_at + 1)), origin = source, position = 0;
END $$`

const markSeen = `
CREATE OR REPLACE FUNCTION for_you_mark_seen(reader bigint, marked bigint[], oldest bigint, most integer) RETURNS void
LANGUAGE plpgsql AS $$
DECLARE
  part_size CONSTANT integer := 100;
  added bigint[];
BEGIN
  added := ARRAY(
    SELECT post FROM unnest(marked) post
    WHERE post NOT IN (SELECT unnest(post_ids) FROM for_you_seen_parts WHERE account = reader));
  IF added = '{}' THEN RETURN; END IF;
  UPDATE for_you_seen_parts SET post_ids = added || post_ids
  WHERE account = reader AND id = (SELECT max(id) FROM for_you_seen_parts WHERE account = reader)
    AND cardinality(post_ids) < part_size;
  IF FOUND THEN RETURN; END IF;
  DELETE FROM for_you_seen WHERE account = reader AND oldest > ALL(post_ids);
  DELETE FROM for_you_seen_parts WHERE account = reader AND (oldest > ALL(post_ids) OR id <= (
    SELECT id FROM for_you_seen_parts WHERE account = reader ORDER BY id DESC OFFSET most / part_size LIMIT 1));
  INSERT INTO for_you_seen_parts (account, post_ids) VALUES (reader, added);
END $$`

const notify = `
CREATE OR REPLACE FUNCTION notify_of_important_post() RETURNS trigger
LANGUAGE plpgsql AS $$
BEGIN
  IF is_remote(NEW.group_id) AND is_remote(NEW.post_id) THEN
    INSERT INTO waiting_markings VALUES (NEW.id) ON CONFLICT DO NOTHING;
  ELSE
    PERFORM notify_of_marking(NEW);
  END IF;
  RETURN NULL;
END $$`

const topologyProblem = `
CREATE OR REPLACE FUNCTION topology_problem(me smallint, machines smallint[], former jsonb) RETURNS text
LANGUAGE plpgsql STABLE AS $$
DECLARE
  added former_machines;
  lost record;
BEGIN
  FOR added IN SELECT * FROM jsonb_populate_recordset(NULL::former_machines, former) EXCEPT SELECT * FROM former_machines LOOP
    IF added.until > millis_of(clock_timestamp()) THEN RETURN '"until" of "formerMachines" is in the future: give a time that has passed'; END IF;
    CONTINUE WHEN added.datacenter = me OR NOT EXISTS (SELECT FROM used_machines() WHERE machine BETWEEN added.first AND added.last);
    IF EXISTS (
      SELECT FROM (SELECT id FROM accounts WHERE NOT remote UNION ALL SELECT id FROM posts WHERE content <> 1) own
      WHERE id < id_at(added.until + 1, 0) AND ((id >> 12) & 1023) BETWEEN added.first AND added.last AND NOT is_remote(id)
    ) THEN
      RETURN 'the "formerMachines" of another datacenter include accounts or posts of this one: give them an earlier "until"';
    END IF;
  END LOOP;
  SELECT min(machine) AS first, max(machine) AS last, max(used_until) AS until INTO lost FROM used_machines() u
  WHERE NOT is_remote(id_at(used_until, machine)) AND machines[machine + 1] <> me AND NOT EXISTS (
    SELECT FROM jsonb_populate_recordset(NULL::former_machines, former) f
    WHERE f.datacenter = me AND u.machine BETWEEN f.first AND f.last AND u.used_until <= f.until);
  IF lost.first IS NULL THEN RETURN NULL; END IF;
  RETURN format(
    'the topology gives away machine numbers from %s to %s that this database has used, so their accounts and posts would be lost: '
    'keep them in its "machines", or stop its processes and give it "formerMachines" with these numbers and an "until" of %s or later',
    lost.first, lost.last, to_char(to_timestamp(lost.until / 1000 + 1) AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"'));
END $$`

export default Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.forEach(
    [...unused, ...otherDatacenters, enable, record, markSeen, notify, topologyProblem],
    (statement) => sql.unsafe(statement),
    { discard: true }
  ))
