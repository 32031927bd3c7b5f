-- Makes an id for a row of a replicated table: it sorts by time, and no other datacenter makes the same.
CREATE FUNCTION global_id() RETURNS bigint LANGUAGE sql AS $$
   SELECT ((floor(extract(epoch FROM clock_timestamp()) * 1000)::bigint - 1735689600000) << 22)
     | (own_datacenter()::bigint << 16) | (nextval('global_ids') & 65535) $$;

-- Converts a time to milliseconds since 1970.
CREATE FUNCTION millis_of(at timestamptz) RETURNS bigint LANGUAGE sql IMMUTABLE AS $$
  SELECT floor(extract(epoch FROM at) * 1000)::bigint
$$;

-- For a statement that writes rows by their ctid. Fails as a conflict if it has missed one, so that the store retries.
CREATE FUNCTION check_none_missed(wanted bigint, written bigint) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  IF written < wanted THEN RAISE serialization_failure USING MESSAGE = 'another transaction has changed a row'; END IF;
  RETURN true;
END $$;

-- Makes a table replicated, with the rows that it has. Migrations call it.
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
END $$;

-- Records the keys of a changed row at the commit, unless the change came from another datacenter.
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
END $$;

-- Records the time of a row's change. The next reader gives it a position, so the writer needs no lock.
CREATE FUNCTION replicated_record(of_table text, row_key jsonb, stamp bigint, source smallint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  micros bigint := extract(epoch FROM clock_timestamp()) * 1000000;
BEGIN
  INSERT INTO replicated_rows AS r VALUES (of_table, row_key, coalesce(stamp, micros), source, 0)
  ON CONFLICT (table_name, key) DO UPDATE SET
    changed_at = coalesce(stamp, greatest(micros, r.changed_at + 1)), origin = source, position = 0;
END $$;

-- Numbers the committed changes of a table. Its lock makes positions visible in order.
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
END $$;

-- Whether a change of any table waits for its position.
CREATE FUNCTION replicated_has_unnumbered() RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  -- After an upgrade, a runner builds the partial index. Until then, one lookup would read the whole table.
  IF NOT EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass('replicated_rows_unnumbered') AND indisvalid) THEN
    RETURN EXISTS (SELECT FROM replicated_tables t
      WHERE (SELECT position FROM replicated_rows WHERE table_name = t.name ORDER BY 1 LIMIT 1) = 0);
  END IF;
  -- The order selects the partial index.
  RETURN (SELECT changed_at FROM replicated_rows WHERE position = 0 ORDER BY 1 LIMIT 1) IS NOT NULL;
END $$;

-- Numbers all committed changes, and returns the tables with their positions.
CREATE FUNCTION replicated_positions() RETURNS SETOF replicated_tables LANGUAGE plpgsql AS $$
BEGIN
  IF replicated_has_unnumbered() THEN
    PERFORM replicated_number(name) FROM replicated_tables t
    WHERE (SELECT position FROM replicated_rows WHERE table_name = t.name ORDER BY position LIMIT 1) = 0;
  END IF;
  RETURN QUERY SELECT * FROM replicated_tables;
END $$;

-- The running processes, which are those that hold a machine number, with their feature levels.
CREATE FUNCTION process_levels() RETURNS TABLE(holder text, level integer) LANGUAGE sql STABLE AS $$
  SELECT m.holder, coalesce(l.level, 0)
  FROM machine_leases m LEFT JOIN lease_levels l USING (machine, holder)
  WHERE m.holder <> 'shared' AND m.expires_at > millis_of(now())
$$;

-- Whether every running process has at least this feature level.
CREATE FUNCTION processes_have_level(wanted integer) RETURNS boolean LANGUAGE sql STABLE AS $$
  SELECT NOT EXISTS (SELECT FROM process_levels() WHERE level < wanted)
$$;

-- Whether the quote or the link of a post has travelled as a row of a replicated table. Its changes then do too.
CREATE FUNCTION is_copied_by_table(of_table text, post bigint) RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN EXISTS (SELECT FROM replicated_rows WHERE table_name = of_table AND key = jsonb_build_object('post_id', post));
END $$;
