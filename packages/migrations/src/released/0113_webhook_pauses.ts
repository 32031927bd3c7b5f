/** Webhooks that wait because their receiver asked for it, and those that the server has turned off. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** Each datacenter has its own pauses. Shutoffs are replicated, so that the owner's datacenter sends the mail. */
const statements = [
  "CREATE TABLE webhook_pauses (hook bigint PRIMARY KEY, ends_at timestamptz NOT NULL)",
  "CREATE TABLE webhook_shutoffs (hook bigint PRIMARY KEY, created_at timestamptz NOT NULL DEFAULT now())",
  "SELECT replicate_table('webhook_shutoffs')",
  `CREATE FUNCTION webhook_shut_off() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO mails (kind, login, language, recipient, about)
  SELECT 'webhook-off', a.username, coalesce(c.language, u.locale, a.default_language, 'en'), a.email, NEW.hook
  FROM account_roles r JOIN accounts a ON a.id = r.account
    LEFT JOIN mail_choices c ON c.account = a.id LEFT JOIN sign_ups u ON u.account = a.id
  WHERE r.role = 'owner' AND NOT a.remote AND a.disabled_at IS NULL AND a.email IS NOT NULL;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER webhook_shut_off AFTER INSERT ON webhook_shutoffs FOR EACH ROW
    WHEN (NEW.created_at > now() - interval '1 day') EXECUTE FUNCTION webhook_shut_off()`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
