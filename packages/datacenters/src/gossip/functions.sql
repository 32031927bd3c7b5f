-- Tells the database the topology, unless topology_problem finds one.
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
  -- 0.11 deletes the old posts of every datacenter that has answers_reads.
  UPDATE gossip_datacenters SET answers_reads = NULL WHERE own AND answers_reads;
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
END $$;

-- Says why a topology would take ids from this database: a problem, a colon, and what to do. Null if it would not.
CREATE FUNCTION topology_problem(me smallint, machines smallint[], former jsonb) RETURNS text LANGUAGE plpgsql STABLE AS $$
DECLARE
  added former_machines;
  lost record;
BEGIN
  -- Only a further split, and so a datacenter that is new here, can take the numbers that a split has handed over.
  IF EXISTS (
    SELECT FROM unnest((SELECT value FROM cluster_settings WHERE name = 'splitMachines')::integer[]) m, gossip_datacenters d
    WHERE d.own AND machines[m + 1] <> d.homes[m + 1] AND machines[m + 1] < (SELECT count(*) FROM gossip_datacenters)
  ) THEN
    RETURN 'the topology takes back machine numbers that a split has handed over, so their accounts and posts would be lost: use the topology from after the split';
  END IF;
  FOR added IN SELECT * FROM jsonb_populate_recordset(NULL::former_machines, former) EXCEPT SELECT * FROM former_machines LOOP
    IF added.until > millis_of(clock_timestamp()) THEN RETURN '"until" of "formerMachines" is in the future: give a time that has passed'; END IF;
    CONTINUE WHEN added.datacenter = me OR NOT EXISTS (SELECT FROM used_machines() WHERE machine BETWEEN added.first AND added.last);
    IF EXISTS (
      SELECT FROM (SELECT id FROM accounts WHERE NOT remote UNION ALL SELECT id FROM posts WHERE content <> :textLocation.remote) own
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
END $$;

-- The machine numbers that this database has used, each with a time that none of its ids is after.
-- Every process uses the account machines, until they are given up.
CREATE FUNCTION used_machines() RETURNS TABLE(machine integer, used_until bigint) LANGUAGE sql STABLE AS $$
  WITH leased (machine, until) AS (
    SELECT CASE WHEN machine < 1024 THEN machine ELSE (machine - 1024) / 16 END,
      greatest(high_water, CASE WHEN holder <> 'shared' AND expires_at > millis_of(now()) THEN expires_at END)
    FROM machine_leases WHERE high_water > 1
  )
  SELECT machine, max(until) FROM (
    TABLE leased UNION ALL
    SELECT a, least(l.until, (SELECT f.until FROM former_machines f WHERE a BETWEEN f.first AND f.last AND is_remote(id_at(l.until, a))))
    FROM account_machines() a, (SELECT max(until) AS until FROM leased HAVING count(*) > 0) l
  ) used GROUP BY 1
$$;

-- Returns the first id of a machine at a time in milliseconds since 1970.
CREATE FUNCTION id_at(millis bigint, machine integer) RETURNS bigint LANGUAGE sql IMMUTABLE AS $$
  SELECT (greatest(millis - 1735689600000, 0) << 22) | (machine << 12)
$$;

-- Saves the topology, replaces home_of and is_remote, and adds the triggers that record changes for other datacenters.
CREATE FUNCTION gossip_start(names text[], me smallint, machines smallint[]) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  known gossip_datacenters;
BEGIN
  LOCK TABLE gossip_datacenters IN SHARE ROW EXCLUSIVE MODE;
  IF cardinality(machines) <> 1024 THEN RAISE EXCEPTION 'there are 1024 machines, not %', cardinality(machines); END IF;
  FOR known IN SELECT * FROM gossip_datacenters LOOP
    IF known.name IS DISTINCT FROM names[known.number + 1] OR known.own <> (known.number = me) THEN
      RAISE EXCEPTION 'this database knows datacenter % as %', known.number, known.name;
    END IF;
  END LOOP;
  IF (SELECT count(*) FROM gossip_datacenters WHERE homes = machines) = cardinality(names) THEN RETURN; END IF;
  INSERT INTO gossip_datacenters (number, name, own, homes)
  SELECT i - 1, names[i], i - 1 = me, machines FROM generate_subscripts(names, 1) i
  ON CONFLICT (number) DO UPDATE SET homes = excluded.homes;
  EXECUTE format('CREATE OR REPLACE FUNCTION home_of(id bigint) RETURNS smallint LANGUAGE sql IMMUTABLE AS %L',
    format('SELECT nullif((%L::smallint[])[((id >> 12) & 1023) + 1], -1)', machines));
  EXECUTE format('CREATE OR REPLACE FUNCTION is_remote(id bigint) RETURNS boolean LANGUAGE sql IMMUTABLE AS %L',
    format('SELECT (%L::boolean[])[((id >> 12) & 1023) + 1]', ARRAY(SELECT m <> me FROM unnest(machines) WITH ORDINALITY u (m, o) ORDER BY o)));
  IF EXISTS (SELECT FROM pg_trigger WHERE tgname = 'gossip_posted') THEN RETURN; END IF;
  EXECUTE 'CREATE TRIGGER gossip_posted AFTER INSERT ON posts REFERENCING NEW TABLE AS new_rows FOR EACH STATEMENT
     WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_posted()';
  EXECUTE 'CREATE TRIGGER gossip_post_changed AFTER UPDATE ON posts REFERENCING OLD TABLE AS old_rows NEW TABLE AS new_rows FOR EACH STATEMENT
     WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_post_changed()';
  EXECUTE 'CREATE TRIGGER gossip_edge_changed AFTER INSERT OR DELETE OR UPDATE OF active ON follows FOR EACH ROW WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_edge_changed()';
  EXECUTE 'CREATE TRIGGER gossip_asked AFTER INSERT ON follow_requests FOR EACH ROW WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_asked()';
  EXECUTE 'CREATE CONSTRAINT TRIGGER gossip_unasked AFTER DELETE ON follow_requests DEFERRABLE INITIALLY DEFERRED
     FOR EACH ROW WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_unasked()';
  EXECUTE 'CREATE TRIGGER gossip_blocked AFTER INSERT OR DELETE ON blocks FOR EACH ROW WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_blocked()';
  EXECUTE 'CREATE TRIGGER gossip_liked AFTER INSERT ON likes REFERENCING NEW TABLE AS rows FOR EACH STATEMENT
     WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_liked()';
  EXECUTE 'CREATE TRIGGER gossip_unliked AFTER DELETE ON likes REFERENCING OLD TABLE AS rows FOR EACH STATEMENT
     WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_liked()';
  EXECUTE 'CREATE TRIGGER gossip_counts_made AFTER INSERT ON post_counts REFERENCING NEW TABLE AS new_rows FOR EACH STATEMENT
     WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_counts_made()';
  EXECUTE 'CREATE TRIGGER gossip_counts_changed AFTER UPDATE ON post_counts REFERENCING OLD TABLE AS old_rows NEW TABLE AS new_rows FOR EACH STATEMENT
     WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_counts_changed()';
  EXECUTE 'CREATE TRIGGER gossip_author_changed AFTER UPDATE ON authors REFERENCING OLD TABLE AS old_rows NEW TABLE AS new_rows FOR EACH STATEMENT
     WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_author_changed()';
  EXECUTE 'CREATE TRIGGER gossip_reader_changed AFTER UPDATE ON readers REFERENCING OLD TABLE AS old_rows NEW TABLE AS new_rows FOR EACH STATEMENT
     WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_reader_changed()';
  EXECUTE 'CREATE TRIGGER gossip_profile_version BEFORE INSERT OR UPDATE OF username, display_name, note, locked, bot, discoverable, fields, avatar, header, disabled_at ON accounts FOR EACH ROW WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_profile_version()';
  EXECUTE 'CREATE TRIGGER gossip_profile AFTER INSERT OR UPDATE OF username, display_name, note, locked, bot, discoverable, fields, avatar, header, disabled_at ON accounts FOR EACH ROW WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_profile()';
  EXECUTE 'CREATE TRIGGER gossip_profile_gone AFTER DELETE ON accounts FOR EACH ROW WHEN (current_setting(''rookery.quiet'', true) IS DISTINCT FROM ''on'') EXECUTE FUNCTION gossip_profile_gone()';
END $$;

-- Returns the number of this datacenter.
CREATE FUNCTION own_datacenter() RETURNS smallint LANGUAGE sql STABLE AS $$SELECT coalesce((SELECT number FROM gossip_datacenters WHERE own), 0::smallint)$$;

-- Returns the datacenter that owns an id. This is the form for one datacenter: see gossip_enable.
CREATE FUNCTION home_of(id bigint) RETURNS smallint LANGUAGE sql IMMUTABLE AS $$SELECT 0::smallint$$;

-- Whether another datacenter owns an id. This is the form for one datacenter: see gossip_enable.
CREATE FUNCTION is_remote(id bigint) RETURNS boolean LANGUAGE sql IMMUTABLE AS $$SELECT false$$;

-- Queues a change for one datacenter, or for all with -1.
CREATE FUNCTION gossip_put(destination smallint, kind smallint, key bigint, payload jsonb) RETURNS void LANGUAGE sql AS $$
  INSERT INTO gossip_outbox (destination, kind, key, payload)
  SELECT gossip_put.destination, gossip_put.kind, gossip_put.key, gossip_put.payload
  WHERE gossip_put.destination IS NOT NULL
$$;
