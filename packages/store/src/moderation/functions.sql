-- Copies an account's role into the replicated table.
CREATE FUNCTION role_stored() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     IF NEW.admin OR NEW.role IS NOT NULL THEN
       INSERT INTO account_roles AS r VALUES (NEW.id, coalesce(NEW.role, 'admin'))
       ON CONFLICT (account) DO UPDATE SET role = excluded.role WHERE r.role <> excluded.role;
     ELSE
       DELETE FROM account_roles WHERE account = NEW.id;
     END IF;
     RETURN NULL;
   END $$;
CREATE TRIGGER role_given AFTER INSERT ON accounts FOR EACH ROW
  WHEN (new.admin AND NOT new.remote) EXECUTE FUNCTION role_stored();
CREATE TRIGGER role_stored AFTER UPDATE OF admin, role ON accounts FOR EACH ROW
  WHEN ((old.admin IS DISTINCT FROM new.admin OR old.role IS DISTINCT FROM new.role) AND NOT new.remote)
  EXECUTE FUNCTION role_stored();

-- Applies a role that was given in any datacenter to the account.
CREATE FUNCTION role_changed() RETURNS trigger LANGUAGE plpgsql AS $$
   DECLARE
     who bigint := coalesce(NEW.account, OLD.account);
     wanted text := coalesce(NEW.role, 'none');
   BEGIN
     UPDATE accounts SET admin = wanted IN ('admin', 'owner'), role = CASE WHEN wanted IN ('moderator', 'owner') THEN wanted END
     WHERE id = who AND NOT remote AND coalesce(role, CASE WHEN admin THEN 'admin' ELSE 'none' END) <> wanted;
     INSERT INTO outbox (owner, kind, payload, claimed_until) VALUES (who, :outbox.Account, '{}', clock_timestamp());
     RETURN NULL;
   END $$;
CREATE TRIGGER role_changed AFTER INSERT OR DELETE OR UPDATE ON account_roles FOR EACH ROW EXECUTE FUNCTION role_changed();

-- Returns the staff, without these people and without suspended accounts.
CREATE FUNCTION staff_except(people bigint[]) RETURNS bigint[] LANGUAGE sql STABLE AS $$
     SELECT ARRAY(SELECT id FROM accounts WHERE (admin OR role IS NOT NULL) AND disabled_at IS NULL AND id <> ALL (people)) $$;

-- Tells the author of a deleted post, in the post's datacenter: as an event of the group if one of its moderators has
-- acted, and otherwise as a sanction, which can be appealed.
CREATE FUNCTION post_moderated() RETURNS trigger LANGUAGE plpgsql AS $$
   DECLARE
     of_group bigint;
   BEGIN
     IF is_remote(NEW.post_id) OR current_setting('rookery.applying', true) = 'moderation_log' THEN RETURN NULL; END IF;
     SELECT (parts ->> 'group')::bigint INTO of_group FROM posts WHERE id = NEW.post_id;
     IF of_group IS NOT NULL AND NEW.actor IS NOT NULL AND (NOT EXISTS (SELECT FROM account_roles WHERE account = NEW.actor)
         OR EXISTS (SELECT FROM group_roles WHERE group_id = of_group AND account = NEW.actor)) THEN
       PERFORM record_group_event(of_group, :notification.group.post_removal, NEW.account, of_group);
     ELSE
       INSERT INTO sanctions (account, kind, actor, posts, notify, mail)
       SELECT id, 'delete_statuses', NEW.actor, ARRAY[NEW.post_id], true, disabled_at IS NULL AND NOT EXISTS (
         SELECT FROM sanctions WHERE account = NEW.account AND kind = 'delete_statuses' AND mail
           AND created_at > now() - interval '1 hour')
       FROM accounts WHERE id = NEW.account;
     END IF;
     RETURN NULL;
   END $$;
CREATE TRIGGER post_moderated AFTER INSERT ON moderation_log FOR EACH ROW
  WHEN (new.action = 'delete_post' AND new.actor IS DISTINCT FROM new.account) EXECUTE FUNCTION post_moderated();

-- Tells a person of their new role, or the owners of a group of its deletion.
CREATE FUNCTION notify_of_log_entry() RETURNS trigger LANGUAGE plpgsql AS $$
   DECLARE
     person bigint;
   BEGIN
     IF NEW.action = 'change_role' THEN
       PERFORM notify_about(ARRAY[NEW.account], :notification.role.change, NEW.id, NEW.account, NULL);
       PERFORM mail_about(ARRAY[NEW.account], 'role-changed', NEW.id);
       RETURN NULL;
     END IF;
     FOR person IN SELECT account FROM group_roles
       WHERE group_id = NEW.account AND role = 'owner' AND account IS DISTINCT FROM NEW.actor
     LOOP
       PERFORM notify_about(ARRAY[person], :notification.owned_group.deletion, NEW.id, person, NULL);
       PERFORM mail_about(ARRAY[person], 'group-deleted', NEW.id);
     END LOOP;
     RETURN NULL;
   END $$;
CREATE TRIGGER notify_of_log_entry AFTER INSERT ON moderation_log FOR EACH ROW
  WHEN ((new.action = ANY (ARRAY['change_role', 'delete_account', 'delete_group']))
    AND new.actor IS DISTINCT FROM new.account AND new.at > (now() - '7 days'::interval))
  EXECUTE FUNCTION notify_of_log_entry();
