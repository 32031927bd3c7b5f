/** What background work needs in order to look at changes instead of whole tables. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  "CREATE TABLE sweep_positions (name text PRIMARY KEY, page integer NOT NULL)",
  "ALTER TABLE mail_search ADD COLUMN checked_to timestamptz",
  "CREATE TABLE ended_groups (account bigint PRIMARY KEY, ended_at timestamptz NOT NULL DEFAULT now())",
  `CREATE FUNCTION group_ended() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO ended_groups SELECT account FROM groups WHERE account = OLD.id ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$`,
  "CREATE TRIGGER group_deleted AFTER DELETE ON accounts FOR EACH ROW EXECUTE FUNCTION group_ended()",
  `CREATE TRIGGER group_gone AFTER UPDATE OF gone ON accounts
    FOR EACH ROW WHEN (NEW.gone AND NOT OLD.gone) EXECUTE FUNCTION group_ended()`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
