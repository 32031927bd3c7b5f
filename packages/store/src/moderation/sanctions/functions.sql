-- Generated from the migrations by "npm test -- test/releases/migrations -u". Edit only the comments, which it keeps.
-- This feature's SQL functions and their triggers. To change one, replace it in a new migration.

-- Derives an account's restrictions and suspension from the sanctions in force.
CREATE FUNCTION settle_sanctions(who bigint)
 RETURNS void
 LANGUAGE plpgsql
AS $function$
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
END $function$;

-- Applies a sanction from any datacenter, and queues the removal of an account that it deletes.
CREATE FUNCTION sanction_changed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     IF NEW.kind = 'delete' THEN
       INSERT INTO account_removals (account) SELECT id FROM accounts WHERE id = NEW.account AND NOT remote
       ON CONFLICT DO NOTHING;
     END IF;
     PERFORM settle_sanctions(coalesce(NEW.account, OLD.account));
     RETURN NULL;
   END $function$;
CREATE TRIGGER sanction_changed AFTER INSERT OR DELETE OR UPDATE ON sanctions FOR EACH ROW EXECUTE FUNCTION sanction_changed();

-- Tells the person of a new sanction.
CREATE FUNCTION sanction_imposed()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     PERFORM notify_of_warning(NEW.account, NEW.id);
     IF NEW.mail THEN PERFORM mail_sanction(NEW.id); END IF;
     RETURN NULL;
   END $function$;
CREATE TRIGGER sanction_imposed AFTER INSERT ON sanctions FOR EACH ROW WHEN (new.notify AND new.created_at > (now() - '7 days'::interval)) EXECUTE FUNCTION sanction_imposed();

-- Notifies a person of their sanction.
CREATE FUNCTION notify_of_warning(account bigint, warning bigint)
 RETURNS void
 LANGUAGE sql
AS $function$SELECT notify_about(ARRAY[account], 10, warning, account, NULL)$function$;

-- Queues the mail about a sanction, in the datacenter that owns the account.
CREATE FUNCTION mail_sanction(sanction bigint)
 RETURNS void
 LANGUAGE sql
AS $function$
   INSERT INTO mails (kind, login, language, about)
   SELECT 'sanction', a.username, coalesce(u.locale, a.default_language, 'en'), s.id
   FROM sanctions s JOIN accounts a ON a.id = s.account LEFT JOIN sign_ups u ON u.account = a.id
   WHERE s.id = sanction AND NOT a.remote AND a.email IS NOT NULL $function$;

-- Tells the person of the decision.
CREATE FUNCTION appeal_decided()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     PERFORM mail_sanction(NEW.sanction);
     RETURN NULL;
   END $function$;
CREATE TRIGGER appeal_decided AFTER UPDATE ON appeals FOR EACH ROW WHEN (old.state <> new.state AND new.state <> 'pending'::text) EXECUTE FUNCTION appeal_decided();

-- Lifts the suspensions of an account that was enabled directly, as earlier releases do.
CREATE FUNCTION account_enabled()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     UPDATE sanctions SET lifted_at = now()
     WHERE account = NEW.id AND kind = 'suspend' AND lifted_at IS NULL AND coalesce(ends_at > clock_timestamp(), true);
     RETURN NULL;
   END $function$;
CREATE TRIGGER account_enabled AFTER UPDATE OF disabled_at ON accounts FOR EACH ROW WHEN (old.disabled_at IS NOT NULL AND new.disabled_at IS NULL AND NOT new.remote) EXECUTE FUNCTION account_enabled();

-- Deletes the sanctions, appeals and role of a deleted account.
CREATE FUNCTION account_record_erased()
 RETURNS trigger
 LANGUAGE plpgsql
AS $function$
   BEGIN
     DELETE FROM appeals WHERE sanction IN (SELECT id FROM sanctions WHERE account = OLD.id);
     DELETE FROM sanctions WHERE account = OLD.id;
     DELETE FROM account_roles WHERE account = OLD.id;
     RETURN NULL;
   END $function$;
CREATE TRIGGER account_record_erased AFTER DELETE ON accounts FOR EACH ROW WHEN (NOT old.remote) EXECUTE FUNCTION account_record_erased();
