/** Who gets in: approval, confirmation of addresses, invitations and blocks (docs/community/sign-up.md). */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * Only an account's own datacenter writes its row in `sign_ups`. The staff of any datacenter writes a decision, and the
 * account's datacenter carries it out. An account without a row is approved and confirmed. A pending account has
 * `disabled_at` set, so that all versions hide it. `email` is set only while it is pending.
 */
const signUps = [
  `CREATE TABLE sign_ups (
    account bigint PRIMARY KEY,
    approved boolean NOT NULL,
    confirmed boolean NOT NULL,
    pending boolean GENERATED ALWAYS AS (NOT (approved AND confirmed)) STORED,
    username text NOT NULL,
    email text,
    reason text NOT NULL DEFAULT '',
    invited_by bigint,
    ip inet,
    locale text NOT NULL DEFAULT 'en',
    created_at timestamptz NOT NULL DEFAULT now()
  )`,
  "CREATE INDEX sign_ups_pending ON sign_ups (account) WHERE pending",
  "CREATE INDEX sign_ups_with_ip ON sign_ups (created_at) WHERE ip IS NOT NULL",
  "CREATE TABLE sign_up_decisions (account bigint PRIMARY KEY, approved boolean NOT NULL)",
  "ALTER TABLE mails ADD COLUMN recipient text",
  "ALTER TABLE account_keys ADD COLUMN email text"
]

/**
 * Opens an account that waits for nothing more, unless it is suspended (`restrictions` of 0062_sanctions.ts). Outbox
 * rows of kind 7 make all fronts drop their copies.
 */
const opening = [
  `CREATE FUNCTION sign_up_completed() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    UPDATE accounts SET disabled_at = NULL
    WHERE id = NEW.account AND NOT remote AND NOT EXISTS (SELECT FROM account_removals WHERE account = NEW.account)
      AND NOT EXISTS (SELECT FROM restrictions WHERE account = NEW.account AND suspended_at IS NOT NULL);
    IF FOUND THEN UPDATE authors SET disabled = false WHERE account = NEW.account; END IF;
    IF NOT is_remote(NEW.account) THEN
      INSERT INTO outbox (owner, kind, payload, claimed_until)
      VALUES (NEW.account, 7, jsonb_build_object('accounts', jsonb_build_array(NEW.account::text)), clock_timestamp());
    END IF;
    RETURN NULL;
  END $$`,
  `CREATE TRIGGER completed AFTER UPDATE ON sign_ups FOR EACH ROW WHEN (OLD.pending AND NOT NEW.pending)
   EXECUTE FUNCTION sign_up_completed()`,
  `CREATE FUNCTION sign_up_stays_hidden() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    IF EXISTS (SELECT FROM sign_ups WHERE account = OLD.id AND pending) THEN NEW.disabled_at := OLD.disabled_at; END IF;
    RETURN NEW;
  END $$`,
  `CREATE TRIGGER stays_hidden BEFORE UPDATE OF disabled_at ON accounts FOR EACH ROW
   WHEN (OLD.disabled_at IS NOT NULL AND NEW.disabled_at IS NULL AND NOT NEW.remote)
   EXECUTE FUNCTION sign_up_stays_hidden()`
]

/** An address that nobody has confirmed may be a stranger's, so it gets no mail about the decision. */
const deciding = [
  `CREATE FUNCTION sign_up_decided() RETURNS trigger LANGUAGE plpgsql AS $$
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
    IF waiting.confirmed AND waiting.email IS NOT NULL THEN
      INSERT INTO mails (kind, login, language, recipient)
      VALUES (CASE WHEN NEW.approved THEN 'approved' ELSE 'rejected' END, waiting.username, waiting.locale, waiting.email);
    END IF;
    RETURN NULL;
  END $$`,
  `CREATE TRIGGER decided AFTER INSERT OR UPDATE ON sign_up_decisions FOR EACH ROW EXECUTE FUNCTION sign_up_decided()`
]

/** Each datacenter tells its own staff, and only about the first application in an empty queue. */
const announcing = [
  `CREATE FUNCTION sign_up_applied() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    IF (TG_OP = 'INSERT' OR NOT OLD.confirmed) AND NOT EXISTS (
      SELECT FROM sign_ups u WHERE pending AND confirmed AND account <> NEW.account
        AND NOT EXISTS (SELECT FROM sign_up_decisions d WHERE d.account = u.account)
    ) THEN
      INSERT INTO mails (kind, login, language) VALUES ('applied', '', '');
    END IF;
    RETURN NULL;
  END $$`,
  `CREATE TRIGGER applied AFTER INSERT OR UPDATE ON sign_ups FOR EACH ROW WHEN (NEW.confirmed AND NOT NEW.approved)
   EXECUTE FUNCTION sign_up_applied()`
]

/** Only the invitation's `datacenter` writes its uses, so that their number is exact. */
const invitations = [
  `CREATE TABLE invitations (
    id bigint PRIMARY KEY DEFAULT global_id(),
    code text NOT NULL,
    datacenter smallint NOT NULL DEFAULT own_datacenter(),
    account bigint NOT NULL,
    note text NOT NULL DEFAULT '',
    max_uses integer,
    revoked boolean NOT NULL DEFAULT false,
    created_at timestamptz NOT NULL DEFAULT now(),
    expires_at timestamptz
  )`,
  "CREATE INDEX invitations_code ON invitations (code)",
  "CREATE INDEX invitations_account ON invitations (account, id)",
  "CREATE TABLE invitation_uses (invitation bigint, account bigint, PRIMARY KEY (invitation, account))"
]

/** Nobody has seen a pending account, so its name is free again. The trigger's name sorts after `username_retired`. */
const removing = [
  `CREATE FUNCTION sign_up_withdrawn() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    DELETE FROM retired_usernames
    WHERE key = OLD.username_key AND account = OLD.id AND EXISTS (SELECT FROM sign_ups WHERE account = OLD.id AND pending);
    DELETE FROM sign_ups WHERE account = OLD.id;
    DELETE FROM sign_up_decisions WHERE account = OLD.id;
    DELETE FROM invitation_uses WHERE invitation IN (SELECT id FROM invitations WHERE account = OLD.id);
    DELETE FROM invitations WHERE account = OLD.id;
    RETURN NULL;
  END $$`,
  `CREATE TRIGGER withdrawn AFTER DELETE ON accounts FOR EACH ROW WHEN (NOT OLD.remote)
   EXECUTE FUNCTION sign_up_withdrawn()`
]

/** `email_domain_refusals` is not replicated: strangers cause its writes. */
const blocks = [
  `CREATE TABLE email_domain_blocks (
    id bigint PRIMARY KEY DEFAULT global_id(),
    domain text NOT NULL,
    allow_with_approval boolean NOT NULL DEFAULT false,
    created_at timestamptz NOT NULL DEFAULT now()
  )`,
  "CREATE INDEX email_domain_blocks_domain ON email_domain_blocks (domain)",
  `CREATE TABLE email_domain_refusals (
    block bigint, day date, network text, uses integer NOT NULL DEFAULT 1, PRIMARY KEY (block, day, network)
  )`,
  "CREATE TABLE canonical_email_blocks (id bigint PRIMARY KEY DEFAULT global_id(), hash text NOT NULL)",
  "CREATE INDEX canonical_email_blocks_hash ON canonical_email_blocks (hash)",
  `CREATE TABLE ip_blocks (
    id bigint PRIMARY KEY DEFAULT global_id(),
    ip cidr NOT NULL,
    severity text NOT NULL,
    comment text NOT NULL DEFAULT '',
    created_at timestamptz NOT NULL DEFAULT now(),
    expires_at timestamptz
  )`
]

const replicated = [
  "sign_ups",
  "sign_up_decisions",
  "invitations",
  "invitation_uses",
  "email_domain_blocks",
  "canonical_email_blocks",
  "ip_blocks"
].map((table) => `SELECT replicate_table('${table}')`)

const statements = [signUps, opening, deciding, announcing, invitations, removing, blocks, replicated].flat()

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
