/**
 * An app's own notifications (kind 19, `app.message`), and Web Push for its accounts. Both stay in the datacenter of the
 * account. Earlier versions ask `shows_staff_notification` about the kind, which hides it.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** `key` makes a repeated request harmless. `custom` is the text of a JSON object. */
const messages = [
  `CREATE TABLE app_messages (
    id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
    app bigint NOT NULL,
    key text NOT NULL,
    text text NOT NULL,
    url text,
    custom text,
    created_at timestamptz NOT NULL DEFAULT now(),
    UNIQUE (account, key)
  )`,
  "CREATE INDEX app_messages_of_account ON app_messages (account, id)",
  "CREATE INDEX app_messages_age ON app_messages (created_at)"
]

/** A subscription with a key has no token, so a trigger takes the place of the foreign key to the tokens. */
const subscriptions = [
  `ALTER TABLE push_subscriptions DROP CONSTRAINT push_subscriptions_token_hash_fkey,
    ADD COLUMN app_key text REFERENCES app_keys ON DELETE CASCADE,
    ADD FOREIGN KEY (account) REFERENCES accounts ON DELETE CASCADE`,
  "CREATE INDEX push_subscriptions_of_key ON push_subscriptions (app_key) WHERE app_key IS NOT NULL",
  `CREATE OR REPLACE FUNCTION end_push_subscription() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  DELETE FROM push_subscriptions WHERE token_hash = OLD.token_hash;
  RETURN NULL;
END $$`,
  "CREATE TRIGGER token_deleted AFTER DELETE ON oauth_tokens FOR EACH ROW EXECUTE FUNCTION end_push_subscription()"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach([...messages, ...subscriptions], (text) => sql.unsafe(text), { discard: true })
)
