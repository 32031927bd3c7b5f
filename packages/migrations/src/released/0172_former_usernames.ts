/** The names that accounts had before a rename. They stay taken, also after the account's deletion. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  `CREATE TABLE former_usernames (
    id bigint PRIMARY KEY DEFAULT global_id(),
    account bigint NOT NULL,
    username text NOT NULL,
    username_key text NOT NULL,
    redirects boolean NOT NULL
  )`,
  "CREATE INDEX former_usernames_by_key ON former_usernames (username_key)",
  "CREATE INDEX former_usernames_of_account ON former_usernames (account)",
  "SELECT replicate_table('former_usernames')",
  `CREATE TRIGGER cached_usernames AFTER INSERT OR UPDATE OR DELETE ON former_usernames
    FOR EACH ROW EXECUTE FUNCTION cached_username_changed()`,
  `CREATE OR REPLACE FUNCTION username_retired() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     WITH former AS (DELETE FROM former_usernames WHERE account = OLD.id RETURNING username_key, username)
     INSERT INTO retired_usernames (key, username, account)
     SELECT OLD.username_key, OLD.username, OLD.id UNION ALL SELECT username_key, username, OLD.id FROM former
     ON CONFLICT DO NOTHING;
     RETURN NULL;
   END $$`,
  `CREATE OR REPLACE FUNCTION username_taken() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     IF EXISTS (SELECT FROM retired_usernames WHERE key = NEW.username_key) THEN
       RAISE unique_violation USING CONSTRAINT = 'accounts_username_taken',
         MESSAGE = format('%s was the name of a deleted account; "rookery accounts free-name" frees it', NEW.username);
     END IF;
     IF EXISTS (SELECT FROM former_usernames WHERE username_key = NEW.username_key AND account <> NEW.id) THEN
       RAISE unique_violation USING CONSTRAINT = 'accounts_username_taken',
         MESSAGE = format('%s is a former name of another account', NEW.username);
     END IF;
     RETURN NULL;
   END $$`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
