/** Lets the sender of a write revoke it. Earlier releases neither revoke nor check. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  "CREATE TABLE revoked_writes (ticket bigint PRIMARY KEY, place bigserial UNIQUE)",
  `CREATE FUNCTION check_tickets(tickets bigint[]) RETURNS boolean LANGUAGE plpgsql AS $$
BEGIN
  IF (SELECT bool_and(pg_try_advisory_xact_lock_shared(t)) FROM unnest(tickets) t) THEN
    IF NOT EXISTS (SELECT FROM revoked_writes WHERE ticket = ANY(tickets)) THEN RETURN true; END IF;
  END IF;
  RAISE EXCEPTION 'the sender has revoked this write';
END $$`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
