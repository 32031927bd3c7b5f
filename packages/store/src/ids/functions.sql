-- The machine numbers that belong to accounts: those that are held for good, and have no rows for parts (LeaseStore.ts).
CREATE FUNCTION account_machines() RETURNS SETOF integer LANGUAGE sql STABLE AS $$
  SELECT m.machine::integer FROM machine_leases m WHERE m.holder = 'shared'
    AND NOT EXISTS (SELECT FROM machine_leases part WHERE part.machine = 1024 + m.machine * 16 OFFSET 0)
$$;
