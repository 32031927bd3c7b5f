-- Queues a mail to this datacenter's staff when a surge starts a hold, but not when it widens one.
CREATE FUNCTION mail_surge() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF OLD.ends_at > now() THEN RETURN NULL; END IF;
  INSERT INTO mails (kind, login, language, recipient)
  SELECT 'sign-up-surge', a.username, coalesce(a.default_language, u.locale, 'en'), a.email
  FROM accounts a LEFT JOIN sign_ups u ON u.account = a.id
  WHERE a.id = ANY (staff_except('{}')) AND NOT a.remote AND a.email IS NOT NULL LIMIT 100;
  RETURN NULL;
END $$;
CREATE TRIGGER mail_surge AFTER INSERT OR UPDATE ON sign_up_hold FOR EACH ROW
  WHEN (new.actor IS NULL AND new.ends_at > now()) EXECUTE FUNCTION mail_surge();

-- Queues a mail to the staff when an application arrives and no other one waits. A surge has its own mail.
-- The first application after the staff has prolonged a surge's hold is mailed, even if those of the surge still wait.
-- Another cell's hold may arrive after the application, so with cells and open sign-up a crowd counts as a surge.
CREATE FUNCTION sign_up_applied() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    IF EXISTS (SELECT FROM sign_up_hold WHERE actor IS NULL AND ends_at > now()) AND spam_protection() THEN
      RETURN NULL;
    END IF;
    IF EXISTS (SELECT FROM gossip_datacenters WHERE NOT own) AND spam_protection() AND joined_in_crowd(NEW.account)
        AND NOT EXISTS (SELECT FROM sign_up_hold WHERE ends_at > now())
        AND NOT EXISTS (SELECT FROM server_options WHERE name = 'sign_up' AND value <> '"open"') THEN
      RETURN NULL;
    END IF;
    IF (TG_OP = 'INSERT' OR NOT OLD.confirmed) AND NOT EXISTS (
      SELECT FROM sign_ups u WHERE pending AND confirmed AND account <> NEW.account
        AND NOT EXISTS (SELECT FROM sign_up_decisions d WHERE d.account = u.account)
        AND u.created_at >= coalesce(
          (SELECT prolonged_at FROM sign_up_hold WHERE ends_at > now() AND prolonged_at <= NEW.created_at), '-infinity')
    ) THEN
      INSERT INTO mails (kind, login, language) VALUES ('applied', '', '');
    END IF;
    RETURN NULL;
  END $$;
CREATE TRIGGER applied AFTER INSERT OR UPDATE ON sign_ups FOR EACH ROW
  WHEN (new.confirmed AND NOT new.approved) EXECUTE FUNCTION sign_up_applied();

-- Carries out a decision from any datacenter, and queues the mail about it.
CREATE FUNCTION sign_up_decided() RETURNS trigger LANGUAGE plpgsql AS $$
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
  END $$;
CREATE TRIGGER decided AFTER INSERT OR UPDATE ON sign_up_decisions FOR EACH ROW EXECUTE FUNCTION sign_up_decided();

-- Opens an account that is no longer pending.
CREATE FUNCTION sign_up_completed() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    UPDATE accounts SET disabled_at = NULL
    WHERE id = NEW.account AND NOT remote AND NOT EXISTS (SELECT FROM account_removals WHERE account = NEW.account)
      AND NOT EXISTS (SELECT FROM restrictions WHERE account = NEW.account AND suspended_at IS NOT NULL);
    IF FOUND THEN UPDATE authors SET disabled = false WHERE account = NEW.account; END IF;
    IF NOT is_remote(NEW.account) THEN
      INSERT INTO outbox (owner, kind, payload, claimed_until)
      VALUES (NEW.account, :outbox.Account, jsonb_build_object('accounts', jsonb_build_array(NEW.account::text)), clock_timestamp());
    END IF;
    RETURN NULL;
  END $$;
CREATE TRIGGER completed AFTER UPDATE ON sign_ups FOR EACH ROW
  WHEN (old.pending AND NOT new.pending) EXECUTE FUNCTION sign_up_completed();

-- Notifies the staff of a new account, in one group for each 12 hours.
CREATE FUNCTION notify_of_sign_up() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     PERFORM notify_about(staff_except(ARRAY[NEW.account]), :notification.admin.sign_up, NEW.account, NEW.account,
       'admin.sign_up-' || floor(extract(epoch FROM now()) / 43200));
     RETURN NULL;
   END $$;
CREATE TRIGGER notify_of_late_sign_up AFTER UPDATE ON sign_ups FOR EACH ROW
  WHEN (old.pending AND NOT new.pending) EXECUTE FUNCTION notify_of_sign_up();
CREATE TRIGGER notify_of_sign_up AFTER INSERT ON sign_ups FOR EACH ROW
  WHEN (NOT new.pending) EXECUTE FUNCTION notify_of_sign_up();

-- Keeps a pending account disabled when a suspension is lifted.
CREATE FUNCTION sign_up_stays_hidden() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    IF EXISTS (SELECT FROM sign_ups WHERE account = OLD.id AND pending) THEN NEW.disabled_at := OLD.disabled_at; END IF;
    RETURN NEW;
  END $$;
CREATE TRIGGER stays_hidden BEFORE UPDATE OF disabled_at ON accounts FOR EACH ROW
  WHEN (old.disabled_at IS NOT NULL AND new.disabled_at IS NULL AND NOT new.remote) EXECUTE FUNCTION sign_up_stays_hidden();

-- Deletes the application and invitations of a deleted account. The name of a pending one is free again.
CREATE FUNCTION sign_up_withdrawn() RETURNS trigger LANGUAGE plpgsql AS $$
  BEGIN
    DELETE FROM retired_usernames
    WHERE key = OLD.username_key AND account = OLD.id AND EXISTS (SELECT FROM sign_ups WHERE account = OLD.id AND pending);
    DELETE FROM sign_ups WHERE account = OLD.id;
    DELETE FROM sign_up_decisions WHERE account = OLD.id;
    DELETE FROM invitation_uses WHERE invitation IN (SELECT id FROM invitations WHERE account = OLD.id);
    DELETE FROM invitations WHERE account = OLD.id;
    RETURN NULL;
  END $$;
CREATE TRIGGER withdrawn AFTER DELETE ON accounts FOR EACH ROW
  WHEN (NOT old.remote) EXECUTE FUNCTION sign_up_withdrawn();

-- The wait for a confirmation or an approval is no absence, although an app may have used the account before it.
CREATE FUNCTION begin_digests() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO mail_progress (account, digest_at) SELECT id, now() FROM accounts WHERE id = NEW.account
  ON CONFLICT (account) DO UPDATE SET digest_at = excluded.digest_at;
  RETURN NULL;
END $$;
CREATE TRIGGER begin_digests AFTER UPDATE ON sign_ups FOR EACH ROW
  WHEN (old.pending AND NOT new.pending) EXECUTE FUNCTION begin_digests();

-- The owner's option of that name.
CREATE FUNCTION spam_protection() RETURNS boolean LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN EXISTS (SELECT FROM server_options WHERE name = 'spam_protection' AND value = 'true');
END $$;

-- Whether an account of any datacenter has signed up lately, and nobody vouches for it. All others are established.
-- A remote account's posts can arrive before its sign-up, so a missing row exempts that account only after 30 seconds.
CREATE FUNCTION is_newcomer(who bigint) RETURNS boolean LANGUAGE plpgsql STABLE STRICT AS $$
DECLARE
  span CONSTANT interval := '72 hours';
  made_at timestamptz := to_timestamp(((who >> 22) + 1735689600000) / 1000.0);
  joined sign_ups;
BEGIN
  IF made_at <= now() - span THEN RETURN false; END IF;
  IF EXISTS (SELECT FROM account_roles WHERE account = who) THEN RETURN false; END IF;
  SELECT * INTO joined FROM sign_ups WHERE account = who;
  IF NOT FOUND THEN
    RETURN made_at > now() - interval '30 seconds' AND is_remote(who)
      AND NOT EXISTS (SELECT FROM app_accounts WHERE account = who) AND NOT EXISTS (SELECT FROM groups WHERE account = who);
  END IF;
  IF joined.vouched OR joined.created_at <= now() - span
      OR EXISTS (SELECT FROM sign_up_decisions WHERE account = who AND approved) THEN
    RETURN false;
  END IF;
  IF joined.invited_by IS NULL OR joined.group_only THEN RETURN true; END IF;
  RETURN NOT EXISTS (SELECT FROM account_roles WHERE account = joined.invited_by) AND (
    least(to_timestamp(((joined.invited_by >> 22) + 1735689600000) / 1000.0), (SELECT created_at FROM sign_ups WHERE account = joined.invited_by)) > joined.created_at - span
    OR EXISTS (SELECT FROM restrictions WHERE account = joined.invited_by AND (limited OR suspended_at IS NOT NULL)));
END $$;

-- Whether the server is too young to rely on established accounts.
CREATE FUNCTION server_is_young() RETURNS boolean LANGUAGE plpgsql STABLE AS $$
DECLARE
  oldest bigint := (SELECT min(id) FROM accounts);
BEGIN
  RETURN oldest IS NULL OR least(to_timestamp(((oldest >> 22) + 1735689600000) / 1000.0), (SELECT created_at FROM sign_ups WHERE account = oldest)) > now() - interval '144 hours';
END $$;

-- Whether more newcomers than a school class signed up at about the same time as this account.
CREATE FUNCTION joined_in_crowd(who bigint) RETURNS boolean LANGUAGE plpgsql STABLE STRICT AS $$
DECLARE
  six_hours CONSTANT bigint := 21600000::bigint << 22;
BEGIN
  RETURN is_crowd(ARRAY(
    SELECT account FROM (
      SELECT account, pending FROM sign_ups WHERE account BETWEEN who - six_hours AND who ORDER BY account DESC LIMIT 1000
    ) near WHERE NOT pending LIMIT 200)
    || ARRAY(
    SELECT account FROM (
      SELECT account, pending FROM sign_ups WHERE account BETWEEN who + 1 AND who + six_hours ORDER BY account ASC LIMIT 1000
    ) near WHERE NOT pending LIMIT 200));
END $$;

-- Whether a newcomer is neither pending nor suspended.
CREATE FUNCTION is_active_newcomer(who bigint) RETURNS boolean LANGUAGE plpgsql STABLE STRICT AS $$
BEGIN
  RETURN NOT EXISTS (SELECT FROM accounts WHERE id = who AND disabled_at IS NOT NULL) AND is_newcomer(who);
END $$;

-- Whether these accounts include more active newcomers than a school class. The threshold is below that of a surge,
-- whose hold admits no further accounts.
CREATE FUNCTION is_crowd(people bigint[]) RETURNS boolean LANGUAGE plpgsql STABLE STRICT AS $$
DECLARE
  class_size CONSTANT integer := 40;
BEGIN
  IF cardinality(people) <= class_size THEN RETURN false; END IF;
  RETURN EXISTS (SELECT FROM unnest(people) who WHERE is_active_newcomer(who) OFFSET class_size);
END $$;

-- The lowest account id of the current surge. Null unless the admitted accounts make a crowd, and the confirmed sign-ups
-- a surge. Those that the hold has stopped count, or one mistyped address would keep the number too low. The hour of
-- sign-ups may have ended just as the hold began, so the count covers half an hour more.
-- Under a moderator's hold, a surge lasts no longer than its hour of sign-ups and the six hours of its own hold.
CREATE FUNCTION surge_first_id() RETURNS bigint LANGUAGE plpgsql STABLE AS $$
DECLARE
  surge_size CONSTANT integer := 50;
  ninety_minutes CONSTANT bigint := 5400000::bigint << 22;
  lowest bigint := (
    SELECT (extract(epoch FROM surge_began_at) * 1000 - 1735689600000)::bigint << 22 FROM sign_up_hold
    WHERE ends_at > now() AND (actor IS NULL OR surge_began_at > now() - interval '7 hours'));
BEGIN
  IF lowest IS NULL OR NOT spam_protection() THEN RETURN NULL; END IF;
  IF NOT EXISTS (
    SELECT FROM (
      SELECT confirmed FROM sign_ups WHERE account BETWEEN lowest AND lowest + ninety_minutes ORDER BY account LIMIT 1000
    ) near WHERE confirmed OFFSET surge_size - 1
  ) THEN RETURN NULL; END IF;
  RETURN CASE WHEN is_crowd(ARRAY(
    SELECT account FROM (
      SELECT account, pending FROM sign_ups WHERE account >= lowest ORDER BY account ASC LIMIT 1000
    ) near WHERE NOT pending LIMIT 200)) THEN lowest END;
END $$;

-- Vouching is an approval without a mail. Each datacenter releases the posts that it holds for its own members.
CREATE FUNCTION queue_newcomer_release() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO newcomer_releases VALUES (NEW.account) ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;
CREATE TRIGGER queue_newcomer_release AFTER INSERT ON sign_up_decisions FOR EACH ROW
  WHEN (new.approved AND NOT new.mail) EXECUTE FUNCTION queue_newcomer_release();

-- Records that the server has had an owner. A new server takes no sign-ups before that.
CREATE FUNCTION owner_appointed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO server_options VALUES ('sign_up_started', 'true') ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;
CREATE TRIGGER owner_appointed AFTER INSERT OR UPDATE ON account_roles FOR EACH ROW
  WHEN (new.role = 'owner' AND NOT is_remote(new.account)) EXECUTE FUNCTION owner_appointed();
