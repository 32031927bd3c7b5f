/** Decisions about many accounts at once, and the hold on sign-ups during a surge. Earlier releases ignore both. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/** Any datacenter changes a batch's action. Its progress has a row of its own, which only one datacenter writes. */
const batches = [
  `CREATE TABLE account_batches (
    id bigint PRIMARY KEY DEFAULT global_id(),
    accounts bigint[] NOT NULL,
    size integer NOT NULL,
    revision bigint NOT NULL DEFAULT global_id(),
    action text NOT NULL,
    actor bigint NOT NULL,
    role text NOT NULL,
    reason text NOT NULL,
    created_at timestamptz NOT NULL DEFAULT now()
  )`,
  `CREATE TABLE account_batch_progress (
    batch bigint PRIMARY KEY,
    revision bigint NOT NULL,
    action text NOT NULL,
    processed integer NOT NULL,
    changed integer NOT NULL
  )`,
  "SELECT replicate_table('account_batches')",
  "SELECT replicate_table('account_batch_progress')",
  "ALTER TABLE sanctions ADD COLUMN batch bigint",
  "ALTER TABLE sign_up_decisions ADD COLUMN mail boolean NOT NULL DEFAULT true",
  `CREATE OR REPLACE FUNCTION sign_up_decided() RETURNS trigger LANGUAGE plpgsql AS $$
  DECLARE
    waiting sign_ups;
  BEGIN
    IF is_remote(NEW.account) THEN RETURN NULL; END IF;
    SELECT * INTO waiting FROM sign_ups WHERE account = NEW.account AND pending FOR UPDATE;
    IF NOT FOUND OR EXISTS (SELECT FROM account_removals WHERE account = NEW.account) THEN RETURN NULL; END IF;
    IF NEW.approved THEN
      UPDATE sign_ups SET approved = true, email = CASE WHEN NOT confirmed THEN email END WHERE account = NEW.account;
    ELSE
      INSERT INTO account_removals (account) SELECT id FROM accounts WHERE id = NEW.account;
    END IF;
    IF NEW.mail AND waiting.confirmed AND waiting.email IS NOT NULL THEN
      INSERT INTO mails (kind, login, language, recipient)
      VALUES (CASE WHEN NEW.approved THEN 'approved' ELSE 'rejected' END, waiting.username, waiting.locale, waiting.email);
    END IF;
    RETURN NULL;
  END $$`
]

/** With a single row, datacenters that notice the same surge agree on one hold. */
const hold = [
  `CREATE TABLE sign_up_hold (
    single boolean PRIMARY KEY DEFAULT true CHECK (single),
    networks cidr[] NOT NULL DEFAULT '{}',
    actor bigint,
    surge_began_at timestamptz,
    ends_at timestamptz NOT NULL
  )`,
  "SELECT replicate_table('sign_up_hold')",
  `CREATE FUNCTION mail_surge() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF OLD.ends_at > now() THEN RETURN NULL; END IF;
  INSERT INTO mails (kind, login, language, recipient)
  SELECT 'sign-up-surge', a.username, coalesce(a.default_language, u.locale, 'en'), a.email
  FROM accounts a LEFT JOIN sign_ups u ON u.account = a.id
  WHERE a.id = ANY (staff_except('{}')) AND NOT a.remote AND a.email IS NOT NULL LIMIT 100;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER mail_surge AFTER INSERT OR UPDATE ON sign_up_hold FOR EACH ROW
    WHEN (NEW.actor IS NULL AND NEW.ends_at > now()) EXECUTE FUNCTION mail_surge()`,
  `CREATE OR REPLACE FUNCTION sign_up_applied() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    IF EXISTS (SELECT FROM sign_up_hold WHERE surge_began_at IS NOT NULL AND ends_at > now()) AND spam_protection() THEN
      RETURN NULL;
    END IF;
    IF (TG_OP = 'INSERT' OR NOT OLD.confirmed) AND NOT EXISTS (
      SELECT FROM sign_ups u WHERE pending AND confirmed AND account <> NEW.account
        AND NOT EXISTS (SELECT FROM sign_up_decisions d WHERE d.account = u.account)
    ) THEN
      INSERT INTO mails (kind, login, language) VALUES ('applied', '', '');
    END IF;
    RETURN NULL;
  END $$`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach([...batches, ...hold], (text) => sql.unsafe(text), { discard: true })
)
