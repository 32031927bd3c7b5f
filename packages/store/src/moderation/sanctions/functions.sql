-- Derives an account's restrictions and suspension from the sanctions in force.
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
        -- An account also stays closed while it is being deleted, or filled by a move.
        AND (disabled_at IS NULL OR NOT EXISTS (
          SELECT FROM account_removals WHERE account = who
          UNION ALL SELECT FROM account_moves WHERE successor = who AND NOT finished))
      RETURNING disabled_at
    ) UPDATE authors SET disabled = changed.disabled_at IS NOT NULL FROM changed WHERE account = who;
  END IF;
  IF (was.sensitized, was.limited, was.frozen, was.suspended_at IS NULL)
      <> (due.sensitized, due.limited, due.frozen, due.suspended_at IS NULL) THEN
    INSERT INTO outbox (owner, kind, payload, claimed_until) VALUES (who, :outbox.Account, '{}', clock_timestamp());
  END IF;
END $$;

-- Applies a sanction from any datacenter, and queues the removal of an account that it deletes.
CREATE FUNCTION sanction_changed() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     IF NEW.kind = 'delete' THEN
       INSERT INTO account_removals (account) SELECT id FROM accounts WHERE id = NEW.account AND NOT remote
       ON CONFLICT DO NOTHING;
     END IF;
     PERFORM settle_sanctions(coalesce(NEW.account, OLD.account));
     RETURN NULL;
   END $$;
CREATE TRIGGER sanction_changed AFTER INSERT OR DELETE OR UPDATE ON sanctions FOR EACH ROW EXECUTE FUNCTION sanction_changed();

-- Tells the people concerned of a new sanction.
CREATE FUNCTION sanction_imposed() RETURNS trigger LANGUAGE plpgsql AS $$
   DECLARE
     people bigint[] := people_behind(NEW.account);
   BEGIN
     PERFORM notify_about(people, :notification.moderation_warning, NEW.id, NEW.account, NULL);
     IF NEW.mail THEN
       PERFORM mail_about(people, CASE NEW.kind WHEN 'delete_statuses' THEN 'post-deleted' ELSE 'sanction' END, NEW.id);
     END IF;
     RETURN NULL;
   END $$;
CREATE TRIGGER sanction_imposed AFTER INSERT ON sanctions FOR EACH ROW
  WHEN (new.notify AND new.created_at > (now() - '7 days'::interval)) EXECUTE FUNCTION sanction_imposed();

-- Lifts the suspensions of an account that was enabled directly, as earlier releases do.
CREATE FUNCTION account_enabled() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     UPDATE sanctions SET lifted_at = now()
     WHERE account = NEW.id AND kind = 'suspend' AND lifted_at IS NULL AND coalesce(ends_at > clock_timestamp(), true);
     RETURN NULL;
   END $$;
CREATE TRIGGER account_enabled AFTER UPDATE OF disabled_at ON accounts FOR EACH ROW
  WHEN (old.disabled_at IS NOT NULL AND new.disabled_at IS NULL AND NOT new.remote) EXECUTE FUNCTION account_enabled();

-- Deletes the sanctions, appeals, kept texts and role of a deleted account.
CREATE FUNCTION account_record_erased() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     DELETE FROM appeals WHERE sanction IN (SELECT id FROM sanctions WHERE account = OLD.id);
     DELETE FROM sanction_posts WHERE sanction IN (SELECT id FROM sanctions WHERE account = OLD.id);
     DELETE FROM sanctions WHERE account = OLD.id;
     DELETE FROM account_roles WHERE account = OLD.id;
     RETURN NULL;
   END $$;
CREATE TRIGGER account_record_erased AFTER DELETE ON accounts FOR EACH ROW
  WHEN (NOT old.remote) EXECUTE FUNCTION account_record_erased();

-- Who is told of a sanction: the person, or the owners of a group.
CREATE FUNCTION people_behind(who bigint) RETURNS bigint[] LANGUAGE sql STABLE AS $$
   SELECT CASE WHEN EXISTS (SELECT FROM groups WHERE account = who)
     THEN ARRAY(SELECT account FROM group_roles WHERE group_id = who AND role = 'owner') ELSE ARRAY[who] END $$;

-- Queues a mail for those of the people whose accounts this datacenter owns.
CREATE FUNCTION mail_about(people bigint[], of_kind text, subject bigint) RETURNS void LANGUAGE sql AS $$
   INSERT INTO mails (kind, login, language, about)
   SELECT of_kind, a.username, coalesce(u.locale, a.default_language, 'en'), subject
   FROM accounts a LEFT JOIN sign_ups u ON u.account = a.id
   WHERE a.id = ANY (people) AND NOT a.remote AND a.email IS NOT NULL $$;

-- Tells of a lifted sanction, once for all of a kind that end together. Somebody who was locked out cannot read a
-- notification, and gets a mail, except when a batch is undone: its mails could fill the queue.
CREATE FUNCTION sanction_lifted() RETURNS trigger LANGUAGE plpgsql AS $$
   DECLARE
     people bigint[] := people_behind(NEW.account);
     together bigint[] := ARRAY(
       SELECT id FROM sanctions WHERE account = NEW.account AND kind = NEW.kind AND lifted_at = NEW.lifted_at);
   BEGIN
     IF NEW.id < ANY (together) THEN RETURN NULL; END IF;
     PERFORM notify_about(people, :notification.sanction.lift, NEW.id, NEW.account, NULL);
     IF NEW.mail OR EXISTS (SELECT FROM appeals WHERE sanction = ANY (together)) OR NEW.kind IN ('disable', 'suspend')
         AND NOT EXISTS (SELECT FROM account_batches WHERE id = NEW.batch AND action = 'undo') THEN
       PERFORM mail_about(people, 'sanction-lifted', NEW.id);
     END IF;
     RETURN NULL;
   END $$;
CREATE TRIGGER sanction_lifted AFTER UPDATE ON sanctions FOR EACH ROW
  WHEN (old.lifted_at IS NULL AND new.lifted_at > (now() - '7 days'::interval)) EXECUTE FUNCTION sanction_lifted();

-- Tells the staff who may decide an appeal (Roles.mayLift). From another datacenter, the sanction may arrive after its
-- appeal. Argument: the column with the sanction's id.
CREATE FUNCTION appeal_arrived() RETURNS trigger LANGUAGE plpgsql AS $$
   DECLARE
     ranks CONSTANT text[] := '{moderator,admin,owner}';
     appealed bigint := to_jsonb(NEW) ->> TG_ARGV[0];
     sender bigint;
     people bigint[];
   BEGIN
     SELECT s.account INTO sender FROM appeals p JOIN sanctions s ON s.id = p.sanction
     WHERE p.sanction = appealed AND p.state = 'pending' AND s.lifted_at IS NULL AND p.created_at > now() - interval '7 days';
     IF NOT FOUND THEN RETURN NULL; END IF;
     people := ARRAY(
       SELECT r.account FROM account_roles r LEFT JOIN account_roles own ON own.account = sender
       WHERE r.account = ANY (staff_except(ARRAY[sender]))
         AND (own.role IS NULL OR array_position(ranks, r.role) >= greatest(array_position(ranks, own.role), 2)));
     PERFORM notify_about(people, :notification.admin.appeal, appealed, sender, NULL);
     IF NOT EXISTS (
       SELECT FROM appeals p JOIN sanctions s ON s.id = p.sanction
       WHERE p.state = 'pending' AND s.lifted_at IS NULL AND p.sanction <> appealed AND p.created_at > now() - interval '1 day'
     ) THEN
       PERFORM mail_about(people, 'appeal-waits', appealed);
     END IF;
     RETURN NULL;
   END $$;
CREATE TRIGGER appeal_arrived AFTER INSERT ON appeals FOR EACH ROW EXECUTE FUNCTION appeal_arrived('sanction');
CREATE TRIGGER appeal_arrived AFTER INSERT ON sanctions FOR EACH ROW
  WHEN (current_setting('rookery.applying', true) = 'sanctions') EXECUTE FUNCTION appeal_arrived('id');

-- Tells the person. An approval is told by the lifting of its sanction.
CREATE FUNCTION appeal_rejected() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     PERFORM notify_about(ARRAY[account], :notification.appeal.rejection, id, account, NULL), mail_about(ARRAY[account], 'sanction', id)
     FROM sanctions WHERE id = NEW.sanction;
     RETURN NULL;
   END $$;
CREATE TRIGGER appeal_rejected AFTER UPDATE ON appeals FOR EACH ROW
  WHEN (old.state <> new.state AND new.state = 'rejected') EXECUTE FUNCTION appeal_rejected();
