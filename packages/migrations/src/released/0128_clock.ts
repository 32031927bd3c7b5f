/** What the server knows about its clock. Earlier releases ignore it. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE TABLE clock_state (
     single boolean PRIMARY KEY DEFAULT true CHECK (single),
     seen_at bigint NOT NULL,
     lead bigint NOT NULL DEFAULT 0,
     jumped_from bigint,
     jumped_to bigint,
     set_back_from bigint,
     set_back_to bigint,
     is_repaired boolean NOT NULL DEFAULT true
   )`,
  `CREATE FUNCTION id_lead(at bigint) RETURNS bigint LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN greatest(0, (
    SELECT seen_at + lead + least(greatest(at - seen_at, -600000), 600000) / 2 - at FROM clock_state WHERE lead > 0));
END $$`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
