/** Sanctions, appeals, and roles in all datacenters. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

/**
 * The kind `delete` is a suspension that asks the account's datacenter to delete it. `rules` has the texts of the cited
 * rules, since a rule may change later. `restrictions` is derived: it has a row for each account with a sanction in
 * force, also if the account has not arrived here yet. `review_at` is when the next of these ends.
 */
const tables = [
  `CREATE TABLE sanctions (
    id bigint PRIMARY KEY DEFAULT global_id(),
    account bigint NOT NULL,
    kind text NOT NULL,
    actor bigint,
    text text NOT NULL DEFAULT '',
    report bigint,
    posts bigint[] NOT NULL DEFAULT '{}',
    rules text[] NOT NULL DEFAULT '{}',
    notify boolean NOT NULL DEFAULT false,
    mail boolean NOT NULL DEFAULT false,
    created_at timestamptz NOT NULL DEFAULT now(),
    ends_at timestamptz,
    lifted_at timestamptz
  )`,
  "CREATE INDEX sanctions_of_account ON sanctions (account, id)",
  `CREATE TABLE appeals (
    sanction bigint PRIMARY KEY,
    text text NOT NULL,
    state text NOT NULL DEFAULT 'pending',
    created_at timestamptz NOT NULL DEFAULT now(),
    decided_by bigint
  )`,
  "CREATE INDEX appeals_by_state ON appeals (state, sanction)",
  `CREATE TABLE restrictions (
    account bigint PRIMARY KEY,
    sensitized boolean NOT NULL DEFAULT false,
    limited boolean NOT NULL DEFAULT false,
    frozen boolean NOT NULL DEFAULT false,
    suspended_at timestamptz,
    review_at timestamptz
  )`,
  "CREATE INDEX restrictions_due ON restrictions (review_at) WHERE review_at IS NOT NULL",
  "CREATE TABLE account_roles (account bigint PRIMARY KEY, role text NOT NULL)",
  // Posts that the staff of another datacenter has deleted. The post's own datacenter carries it out.
  "CREATE TABLE post_removals (post bigint PRIMARY KEY, actor bigint NOT NULL, reason text NOT NULL)"
]

/** Earlier suspensions become sanctions, so that they can be appealed. Deletions and moves also set `disabled_at`. */
const existing = [
  `INSERT INTO sanctions (account, kind, created_at)
   SELECT id, 'suspend', disabled_at FROM accounts WHERE disabled_at IS NOT NULL AND NOT remote
     AND id NOT IN (SELECT account FROM account_removals) AND id NOT IN (SELECT successor FROM account_moves WHERE NOT finished)`,
  "INSERT INTO restrictions (account, suspended_at) SELECT account, created_at FROM sanctions",
  `INSERT INTO account_roles SELECT id, coalesce(role, 'admin') FROM accounts
   WHERE (admin OR role IS NOT NULL) AND NOT remote`
]

/**
 * Brings an account's restrictions up to date. The first statement makes concurrent calls take turns. Only the
 * account's own datacenter sets `disabled_at`. The outbox row makes fronts load the account and its tokens again.
 */
const settle = `
CREATE FUNCTION settle_sanctions(who bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  was restrictions;
  due restrictions;
BEGIN
  INSERT INTO restrictions (account) VALUES (who) ON CONFLICT (account) DO UPDATE SET account = who RETURNING * INTO was;
  SELECT who, coalesce(bool_or(kind = 'sensitive'), false), coalesce(bool_or(kind = 'silence'), false),
    coalesce(bool_or(kind = 'disable'), false), min(created_at) FILTER (WHERE kind IN ('suspend', 'delete')), min(ends_at)
  INTO due FROM sanctions
  WHERE account = who AND kind <> 'none' AND lifted_at IS NULL AND coalesce(ends_at > clock_timestamp(), true);
  IF due.sensitized OR due.limited OR due.frozen OR due.suspended_at IS NOT NULL THEN
    UPDATE restrictions SET sensitized = due.sensitized, limited = due.limited, frozen = due.frozen,
      suspended_at = due.suspended_at, review_at = due.review_at WHERE account = who;
  ELSE
    DELETE FROM restrictions WHERE account = who;
  END IF;
  IF (was.suspended_at IS NULL) <> (due.suspended_at IS NULL) THEN
    WITH changed AS (
      UPDATE accounts SET disabled_at = due.suspended_at
      WHERE id = who AND NOT remote AND (disabled_at IS NULL) <> (due.suspended_at IS NULL)
        AND (disabled_at IS NULL OR NOT EXISTS (SELECT FROM account_removals WHERE account = who))
      RETURNING disabled_at
    ) UPDATE authors SET disabled = changed.disabled_at IS NOT NULL FROM changed WHERE account = who;
  END IF;
  IF (was.sensitized, was.limited, was.frozen, was.suspended_at IS NULL)
      <> (due.sensitized, due.limited, due.frozen, due.suspended_at IS NULL) THEN
    INSERT INTO outbox (owner, kind, payload, claimed_until) VALUES (who, 7, '{}', clock_timestamp());
  END IF;
END $$`

/** These triggers also run for changes from other datacenters, and for those of the previous version. */
const sanctionTriggers = [
  `CREATE FUNCTION sanction_changed() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     IF NEW.kind = 'delete' THEN
       INSERT INTO account_removals (account) SELECT id FROM accounts WHERE id = NEW.account AND NOT remote
       ON CONFLICT DO NOTHING;
     END IF;
     PERFORM settle_sanctions(coalesce(NEW.account, OLD.account));
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER sanction_changed AFTER INSERT OR UPDATE OR DELETE ON sanctions
   FOR EACH ROW EXECUTE FUNCTION sanction_changed()`,
  `CREATE FUNCTION account_enabled() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     UPDATE sanctions SET lifted_at = now()
     WHERE account = NEW.id AND kind = 'suspend' AND lifted_at IS NULL AND coalesce(ends_at > clock_timestamp(), true);
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER account_enabled AFTER UPDATE OF disabled_at ON accounts FOR EACH ROW
   WHEN (OLD.disabled_at IS NOT NULL AND NEW.disabled_at IS NULL AND NOT NEW.remote) EXECUTE FUNCTION account_enabled()`,
  `CREATE FUNCTION account_record_erased() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     DELETE FROM appeals WHERE sanction IN (SELECT id FROM sanctions WHERE account = OLD.id);
     DELETE FROM sanctions WHERE account = OLD.id;
     DELETE FROM account_roles WHERE account = OLD.id;
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER account_record_erased AFTER DELETE ON accounts FOR EACH ROW WHEN (NOT OLD.remote)
   EXECUTE FUNCTION account_record_erased()`
]

/**
 * The account's own datacenter tells the person. A `sanction` mail has the sanction's id in `about`. Sanctions that
 * return after a restore are too old for that.
 */
const telling = [
  "ALTER TABLE mails ADD COLUMN about bigint",
  `CREATE FUNCTION mail_sanction(sanction bigint) RETURNS void LANGUAGE sql AS $$
   INSERT INTO mails (kind, login, language, about)
   SELECT 'sanction', a.username, coalesce(u.locale, a.default_language, 'en'), s.id
   FROM sanctions s JOIN accounts a ON a.id = s.account LEFT JOIN sign_ups u ON u.account = a.id
   WHERE s.id = sanction AND NOT a.remote AND a.email IS NOT NULL $$`,
  `CREATE FUNCTION sanction_imposed() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     PERFORM notify_of_warning(NEW.account, NEW.id);
     IF NEW.mail THEN PERFORM mail_sanction(NEW.id); END IF;
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER sanction_imposed AFTER INSERT ON sanctions FOR EACH ROW
   WHEN (NEW.notify AND NEW.created_at > now() - interval '7 days') EXECUTE FUNCTION sanction_imposed()`,
  `CREATE FUNCTION appeal_decided() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     PERFORM mail_sanction(NEW.sanction);
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER appeal_decided AFTER UPDATE ON appeals FOR EACH ROW
   WHEN (OLD.state <> NEW.state AND NEW.state <> 'pending') EXECUTE FUNCTION appeal_decided()`
]

/** `account_roles` and the columns of an own account follow each other. The previous version knows only the columns. */
const roleTriggers = [
  `CREATE FUNCTION role_stored() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     IF NEW.admin OR NEW.role IS NOT NULL THEN
       INSERT INTO account_roles AS r VALUES (NEW.id, coalesce(NEW.role, 'admin'))
       ON CONFLICT (account) DO UPDATE SET role = excluded.role WHERE r.role <> excluded.role;
     ELSE
       DELETE FROM account_roles WHERE account = NEW.id;
     END IF;
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER role_given AFTER INSERT ON accounts FOR EACH ROW
   WHEN (NEW.admin AND NOT NEW.remote) EXECUTE FUNCTION role_stored()`,
  `CREATE TRIGGER role_stored AFTER UPDATE OF admin, role ON accounts FOR EACH ROW
   WHEN ((OLD.admin, OLD.role) IS DISTINCT FROM (NEW.admin, NEW.role) AND NOT NEW.remote) EXECUTE FUNCTION role_stored()`,
  `CREATE FUNCTION role_changed() RETURNS trigger LANGUAGE plpgsql AS $$
   DECLARE
     who bigint := coalesce(NEW.account, OLD.account);
     wanted text := coalesce(NEW.role, 'none');
   BEGIN
     UPDATE accounts SET admin = wanted IN ('admin', 'owner'), role = CASE WHEN wanted IN ('moderator', 'owner') THEN wanted END
     WHERE id = who AND NOT remote AND coalesce(role, CASE WHEN admin THEN 'admin' ELSE 'none' END) <> wanted;
     INSERT INTO outbox (owner, kind, payload, claimed_until) VALUES (who, 7, '{}', clock_timestamp());
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER role_changed AFTER INSERT OR UPDATE OR DELETE ON account_roles
   FOR EACH ROW EXECUTE FUNCTION role_changed()`
]

/** What the notification policy says about a limited account: 0 accepts, 1 filters, 2 drops. It filters by default. */
const limitedVerdict = `
CREATE FUNCTION limited_verdict(hearer bigint, other bigint) RETURNS smallint LANGUAGE plpgsql STABLE AS $$
BEGIN
  IF EXISTS (SELECT FROM follows WHERE follower = hearer AND followee = other AND active)
      OR EXISTS (SELECT FROM notification_requests WHERE account = hearer AND from_account = other AND accepted) THEN
    RETURN 0;
  END IF;
  RETURN coalesce((SELECT limited_accounts FROM notification_policies WHERE account = hearer), 1);
END $$`

/** A limited account of another datacenter must ask before it follows, too. */
const decide = `
CREATE OR REPLACE FUNCTION gossip_decide(f bigint, e bigint) RETURNS void LANGUAGE plpgsql AS $$
DECLARE
  said smallint;
BEGIN
  IF NOT EXISTS (SELECT FROM remote_follows WHERE follower = f AND followee = e AND active AND answer_version < version) THEN
    RETURN;
  END IF;
  SELECT CASE
    WHEN a.disabled_at IS NOT NULL OR EXISTS (SELECT FROM blocks WHERE account = e AND target = f) THEN 3
    WHEN a.locked OR EXISTS (SELECT FROM restrictions WHERE account = f AND limited) THEN 1 ELSE 2 END INTO said
  FROM accounts a WHERE a.id = e;
  PERFORM gossip_answered(f, e, coalesce(said, 3)::smallint);
END $$`

const statements = [
  ...tables,
  ...existing,
  ...["sanctions", "appeals", "account_roles", "post_removals"].map((table) => `SELECT replicate_table('${table}')`),
  settle,
  ...sanctionTriggers,
  ...telling,
  ...roleTriggers,
  limitedVerdict,
  decide
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
