/** A topology may not take ids from the datacenter that stores them (docs/operations/datacenters.md#machine-numbers). */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** The `formerMachines` of the topology. `until` is in milliseconds since 1970. */
const former = `
CREATE TABLE former_machines (
  datacenter smallint PRIMARY KEY,
  first smallint NOT NULL,
  last smallint NOT NULL,
  until bigint NOT NULL
)`

const idAt = `
CREATE FUNCTION id_at(millis bigint, machine integer) RETURNS bigint LANGUAGE sql IMMUTABLE AS $$
  SELECT (greatest(millis - 1735689600000, 0) << 22) | (machine << 12)
$$`

/** Rows from 1024 on are the 16 parts of shared numbers. Sharing alone sets the high water to 1. */
const used = `
CREATE FUNCTION used_machines() RETURNS TABLE (machine integer, used_until bigint) LANGUAGE sql STABLE AS $$
  SELECT CASE WHEN machine < 1024 THEN machine ELSE (machine - 1024) / 16 END,
    max(greatest(high_water, CASE WHEN holder <> 'shared' AND expires_at > millis_of(now()) THEN expires_at END))
  FROM machine_leases WHERE high_water > 1 GROUP BY 1
$$`

/** Numbers that an earlier topology gave away do not count, so that such a datacenter still starts. */
const problem = `
CREATE FUNCTION topology_problem(me smallint, machines smallint[], former jsonb) RETURNS text LANGUAGE plpgsql STABLE AS $$
DECLARE
  added former_machines;
  lost record;
BEGIN
  FOR added IN SELECT * FROM jsonb_populate_recordset(NULL::former_machines, former) EXCEPT SELECT * FROM former_machines LOOP
    IF added.until > millis_of(clock_timestamp()) THEN RETURN '"until" of "formerMachines" is in the future: give a time that has passed'; END IF;
    IF NOT processes_have_level(2) THEN RETURN 'a process of 0.4 or earlier runs, which ignores "formerMachines": upgrade it first'; END IF;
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

const enable = `
CREATE FUNCTION gossip_enable(names text[], me smallint, machines smallint[], former jsonb) RETURNS void LANGUAGE plpgsql AS $$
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

const enableForReleases = `
CREATE FUNCTION gossip_enable(names text[], me smallint, machines smallint[]) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  IF EXISTS (SELECT FROM former_machines) THEN RAISE EXCEPTION 'the topology has "formerMachines", which needs Rookery 0.5 or later'; END IF;
  PERFORM gossip_enable(names, me, machines, '[]');
END $$`

const rename = "ALTER FUNCTION gossip_enable RENAME TO gossip_start"

export default Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.forEach(
    [former, idAt, used, problem, rename, enable, enableForReleases],
    (statement) => sql.unsafe(statement),
    { discard: true }
  ))
