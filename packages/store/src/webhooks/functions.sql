-- Queues an event for each hook that wants it. What is not known to be private here is checked at the delivery.
CREATE FUNCTION queue_webhooks(of_event text, is_private boolean, who bigint, object_id bigint) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO webhook_deliveries (hook, event, actor, object)
  SELECT id, of_event, who, object_id FROM webhooks WHERE enabled AND of_event = ANY (events) AND (private OR NOT is_private);
END $$;

-- Keeps an app's ids with the event of a deletion, since they may be erased before it is sent.
CREATE FUNCTION webhook_keep_app_ids() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.app_ids := nullif(jsonb_strip_nulls(
    jsonb_build_object('post', (SELECT parts -> 'externalId' FROM posts WHERE id = NEW.object)) || coalesce((
      SELECT jsonb_build_object('app', m.app::text, 'account', m.external_id)
      FROM (SELECT app, external_id FROM app_accounts WHERE account = NEW.actor
        UNION ALL SELECT app, external_id FROM app_groups WHERE account = NEW.object) m
      JOIN webhooks h ON h.id = NEW.hook AND h.private), '{}')), '{}');
  RETURN NEW;
END $$;
CREATE TRIGGER keep_app_ids BEFORE INSERT ON webhook_deliveries FOR EACH ROW
  WHEN (new.event = 'status.deleted' OR new.event = 'account.deleted' OR new.event = 'group.deleted') EXECUTE FUNCTION webhook_keep_app_ids();

-- Creates the triggers on new posts, likes and notifications while a hook needs them, so that other servers do not pay for
-- them. Only the recipient's datacenter has a notification, so it also reports those that replication has caused.
CREATE FUNCTION adjust_webhook_triggers(may_drop boolean) RETURNS void LANGUAGE plpgsql SET lock_timeout TO '3s' AS $$
DECLARE
  one record;
BEGIN
  FOR one IN
    SELECT *, EXISTS (SELECT FROM webhooks WHERE enabled AND event = ANY (events)) AS is_needed,
      EXISTS (SELECT FROM pg_trigger WHERE tgrelid = on_table::regclass AND tgname = name) AS is_there
    FROM (VALUES
      ('status.created', 'webhook_posted', 'posts', 'INSERT', 'NEW TABLE AS added', false),
      ('favourite.created', 'webhook_liked', 'likes', 'INSERT', 'NEW TABLE AS added', false),
      ('favourite.deleted', 'webhook_unliked', 'likes', 'DELETE', 'OLD TABLE AS removed', false),
      ('notification.created', 'webhook_notified', 'outbox', 'INSERT', 'NEW TABLE AS added', true)
    ) t (event, name, on_table, operation, referencing, follows_replication)
  LOOP
    CONTINUE WHEN one.is_needed = one.is_there OR (one.is_there AND NOT may_drop);
    SET LOCAL lock_timeout = '3s';
    EXECUTE format('LOCK TABLE ONLY %I IN SHARE UPDATE EXCLUSIVE MODE', one.on_table);
    IF one.is_needed THEN
      SET LOCAL lock_timeout = '1s';
      EXECUTE format($t$CREATE OR REPLACE TRIGGER %I AFTER %s ON %I REFERENCING %s FOR EACH STATEMENT
        WHEN (current_setting('rookery.importing', true) IS DISTINCT FROM 'on' %s)
        EXECUTE FUNCTION %1$I()$t$, one.name, one.operation, one.on_table, one.referencing,
        CASE WHEN NOT one.follows_replication THEN $t$AND current_setting('rookery.quiet', true) IS DISTINCT FROM 'on'$t$ END);
    ELSE
      SET LOCAL lock_timeout = '200ms';
      EXECUTE format('DROP TRIGGER %I ON %I', one.name, one.on_table);
    END IF;
  END LOOP;
END $$;

-- Creates the triggers that a new or changed hook needs, also if it came from another datacenter.
CREATE FUNCTION webhook_saved() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM adjust_webhook_triggers(false);
  RETURN NULL;
END $$;
CREATE TRIGGER webhook_saved AFTER INSERT OR UPDATE OF events, enabled ON webhooks FOR EACH ROW
  WHEN (new.enabled) EXECUTE FUNCTION webhook_saved();

-- Queues the events of a local account. One that is not pending is approved from its start. Argument: the event
-- if the account is a group. Triggers run in the order of their names, so "withdrawn" deletes the sign-up only later.
CREATE FUNCTION webhook_account() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_webhooks(TG_ARGV[0], private, NULL, account) FROM groups WHERE account = coalesce(NEW.id, OLD.id);
  IF FOUND THEN RETURN NULL; END IF;
  IF TG_OP = 'INSERT' THEN
    PERFORM queue_webhooks('account.created', NEW.disabled_at IS NOT NULL, NEW.id, NULL);
    IF NEW.disabled_at IS NULL THEN PERFORM queue_webhooks('account.approved', false, NEW.id, NULL); END IF;
  ELSIF TG_OP = 'UPDATE' THEN
    PERFORM queue_webhooks('account.updated', false, NEW.id, NULL);
  ELSE
    PERFORM queue_webhooks('account.deleted', EXISTS (SELECT FROM sign_ups WHERE account = OLD.id AND pending),
      OLD.id, NULL);
  END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER webhook_account_created AFTER INSERT ON accounts FOR EACH ROW
  WHEN (NOT new.remote AND current_setting('rookery.importing', true) IS DISTINCT FROM 'on'
    AND current_setting('rookery.quiet', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION webhook_account('group.created');
CREATE TRIGGER webhook_account_custom AFTER UPDATE OF custom ON accounts FOR EACH ROW
  WHEN (NOT new.remote AND current_setting('rookery.importing', true) IS DISTINCT FROM 'on' AND old.custom IS DISTINCT FROM new.custom)
  EXECUTE FUNCTION webhook_account('group.updated');
CREATE TRIGGER webhook_account_deleted AFTER DELETE ON accounts FOR EACH ROW
  WHEN (NOT old.remote) EXECUTE FUNCTION webhook_account('group.deleted');
CREATE TRIGGER webhook_account_updated AFTER UPDATE OF username, email, display_name, note, locked, bot, discoverable, indexable, hide_collections, fields, avatar, avatar_description, header, header_description, admin, role, disabled_at ON accounts
  FOR EACH ROW
  WHEN (NOT new.remote AND current_setting('rookery.importing', true) IS DISTINCT FROM 'on'
    AND (old.username IS DISTINCT FROM new.username OR old.email IS DISTINCT FROM new.email
    OR old.display_name IS DISTINCT FROM new.display_name OR old.note IS DISTINCT FROM new.note
    OR old.locked IS DISTINCT FROM new.locked OR old.bot IS DISTINCT FROM new.bot
    OR old.discoverable IS DISTINCT FROM new.discoverable OR old.indexable IS DISTINCT FROM new.indexable
    OR old.hide_collections IS DISTINCT FROM new.hide_collections OR old.fields IS DISTINCT FROM new.fields
    OR old.avatar IS DISTINCT FROM new.avatar OR old.avatar_description IS DISTINCT FROM new.avatar_description
    OR old.header IS DISTINCT FROM new.header OR old.header_description IS DISTINCT FROM new.header_description
    OR old.admin IS DISTINCT FROM new.admin OR old.role IS DISTINCT FROM new.role OR old.disabled_at IS DISTINCT FROM new.disabled_at))
  EXECUTE FUNCTION webhook_account('group.updated');

-- Queues the event of a local account that is no longer pending.
CREATE FUNCTION webhook_approved() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_webhooks('account.approved', false, NEW.account, NULL) WHERE NOT is_remote(NEW.account);
  RETURN NULL;
END $$;
CREATE TRIGGER webhook_approved AFTER UPDATE ON sign_ups FOR EACH ROW
  WHEN (old.pending AND NOT new.pending) EXECUTE FUNCTION webhook_approved();

-- Queues the events of new local posts. Its trigger comes from adjust_webhook_triggers.
CREATE FUNCTION webhook_posted() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_webhooks('status.created', NOT is_open(visibility), author, id) FROM added
  WHERE deleted_at IS NULL AND NOT is_remote(id);
  RETURN NULL;
END $$;

-- Queues the event of an edited or deleted local post.
CREATE FUNCTION webhook_post_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_webhooks(CASE WHEN NEW.deleted_at IS NULL THEN 'status.updated' ELSE 'status.deleted' END,
    NOT is_open(NEW.visibility), NEW.author, NEW.id)
  WHERE NOT is_remote(NEW.id);
  RETURN NULL;
END $$;
CREATE TRIGGER webhook_post_changed AFTER UPDATE OF edited_at, deleted_at ON posts FOR EACH ROW
  WHEN (old.deleted_at IS NULL AND current_setting('rookery.importing', true) IS DISTINCT FROM 'on'
    AND (old.edited_at IS DISTINCT FROM new.edited_at OR old.deleted_at IS DISTINCT FROM new.deleted_at))
  EXECUTE FUNCTION webhook_post_changed();
CREATE TRIGGER webhook_reply_policy AFTER UPDATE OF parts ON posts FOR EACH ROW
  WHEN ((old.parts -> 'replyPolicy') IS DISTINCT FROM (new.parts -> 'replyPolicy') AND new.deleted_at IS NULL
    AND NOT old.edited_at IS DISTINCT FROM new.edited_at) EXECUTE FUNCTION webhook_post_changed();

-- Queues the event of a local person's follow or membership that begins or ends.
CREATE FUNCTION webhook_follow() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW.active = coalesce(OLD.active, false) OR NOT EXISTS (SELECT FROM webhooks) OR is_remote(NEW.follower) THEN
    RETURN NULL;
  END IF;
  PERFORM queue_webhooks(CASE WHEN NEW.active THEN 'group.joined' ELSE 'group.left' END, private, NEW.follower, account)
  FROM groups WHERE account = NEW.followee;
  IF FOUND THEN RETURN NULL; END IF;
  PERFORM queue_webhooks(CASE WHEN NEW.active THEN 'follow.created' ELSE 'follow.deleted' END, false,
    NEW.follower, NEW.followee);
  RETURN NULL;
END $$;
CREATE TRIGGER webhook_follow AFTER INSERT OR UPDATE OF active ON follows FOR EACH ROW
  WHEN (current_setting('rookery.importing', true) IS DISTINCT FROM 'on') EXECUTE FUNCTION webhook_follow();

-- Queues the event of a local group whose rules, or ways of joining or posting, have changed.
CREATE FUNCTION webhook_group_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_webhooks('group.updated', NEW.private, NULL, NEW.account)
  FROM accounts WHERE id = NEW.account AND NOT remote;
  RETURN NULL;
END $$;
CREATE TRIGGER webhook_group_changed AFTER UPDATE ON groups FOR EACH ROW
  WHEN (old.joining IS DISTINCT FROM new.joining OR old.rules IS DISTINCT FROM new.rules OR old.posting <> new.posting)
  EXECUTE FUNCTION webhook_group_changed();

-- Queues the events of local people's likes. Its trigger comes from adjust_webhook_triggers.
CREATE FUNCTION webhook_liked() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_webhooks('favourite.created', false, account, post_id) FROM added WHERE NOT is_remote(account);
  RETURN NULL;
END $$;

-- The same for likes that are taken back.
CREATE FUNCTION webhook_unliked() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_webhooks('favourite.deleted', false, account, post_id) FROM removed WHERE NOT is_remote(account);
  RETURN NULL;
END $$;

-- Queues the new notifications of the users of apps, from the outbox rows of their live events. Its trigger comes from
-- adjust_webhook_triggers.
CREATE FUNCTION webhook_notified() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_webhooks('notification.created', true, n.person, n.id) FROM (
    SELECT owner, one::bigint FROM added, jsonb_array_elements_text(payload -> 'ids') one WHERE kind = :outbox.Notify
    UNION ALL
    SELECT split_part(one, ' ', 1)::bigint, split_part(one, ' ', 3)::bigint
    FROM added, jsonb_array_elements_text(payload -> 'items') one WHERE kind = :outbox.NotifyMany
  ) n (person, id) WHERE EXISTS (SELECT FROM app_accounts WHERE account = n.person OFFSET 0);
  RETURN NULL;
END $$;

-- Queues an event of a report, unless another datacenter made the change. Arguments: the event, the column of the id.
CREATE FUNCTION webhook_report() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_webhooks(TG_ARGV[0], true, NULL, (to_jsonb(NEW) ->> TG_ARGV[1])::bigint)
  WHERE current_setting('rookery.applying', true) IS DISTINCT FROM TG_TABLE_NAME;
  RETURN NULL;
END $$;
CREATE TRIGGER webhook_report_assigned AFTER INSERT OR UPDATE ON report_assignments FOR EACH ROW
  WHEN (current_setting('rookery.importing', true) IS DISTINCT FROM 'on')
  EXECUTE FUNCTION webhook_report('report.updated', 'report');
CREATE TRIGGER webhook_report_created AFTER INSERT ON reports FOR EACH ROW
  WHEN (current_setting('rookery.importing', true) IS DISTINCT FROM 'on')
  EXECUTE FUNCTION webhook_report('report.created', 'id');
CREATE TRIGGER webhook_report_updated AFTER UPDATE OF category, rules, resolved_at ON reports FOR EACH ROW
  WHEN (old.category IS DISTINCT FROM new.category OR old.rules IS DISTINCT FROM new.rules
    OR old.resolved_at IS DISTINCT FROM new.resolved_at) EXECUTE FUNCTION webhook_report('report.updated', 'id');

-- Mails the owners in this datacenter that a hook was turned off.
CREATE FUNCTION webhook_shut_off() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO mails (kind, login, language, recipient, about)
  SELECT 'webhook-off', a.username, coalesce(c.language, u.locale, a.default_language, 'en'), a.email, NEW.hook
  FROM account_roles r JOIN accounts a ON a.id = r.account
    LEFT JOIN mail_choices c ON c.account = a.id LEFT JOIN sign_ups u ON u.account = a.id
  WHERE r.role = 'owner' AND NOT a.remote AND a.disabled_at IS NULL AND a.email IS NOT NULL;
  RETURN NULL;
END $$;
CREATE TRIGGER webhook_shut_off AFTER INSERT ON webhook_shutoffs FOR EACH ROW
  WHEN (new.created_at > (now() - '1 day'::interval)) EXECUTE FUNCTION webhook_shut_off();
