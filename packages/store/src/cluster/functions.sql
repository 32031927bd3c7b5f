-- Fails if a ticket is revoked or being revoked. Otherwise its lock makes a revocation wait for this transaction.
-- The function is volatile and reads after locking, so it also sees revocations after the start of the calling statement.
CREATE FUNCTION check_tickets(tickets bigint[]) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  IF (SELECT bool_and(pg_try_advisory_xact_lock_shared(t)) FROM unnest(tickets) t) THEN
    IF NOT EXISTS (SELECT FROM revoked_writes WHERE ticket = ANY(tickets)) THEN RETURN true; END IF;
  END IF;
  RAISE EXCEPTION 'the sender has revoked this write';
END $$;
