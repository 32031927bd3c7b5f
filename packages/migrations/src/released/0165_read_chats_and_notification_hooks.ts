/**
 * A conversation remembers where its unread messages begin, so that it is read again when they are deleted. Webhooks get
 * the event `notification.created`.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const statements = [
  // Stored conversations get null, since nobody knows how many of their messages are unread.
  "ALTER TABLE conversations ADD COLUMN read_up_to bigint",
  "ALTER TABLE conversations ALTER COLUMN read_up_to SET DEFAULT 0",
  `CREATE FUNCTION track_unread_messages() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF NEW.last_post IS NULL THEN
    NEW.unread := false;
  ELSIF NOT OLD.unread OR OLD.last_post IS NULL THEN
    NEW.read_up_to := CASE WHEN NEW.last_post > coalesce(OLD.last_post, 0) THEN coalesce(OLD.last_post, 0) END;
  ELSIF NEW.last_post < OLD.last_post AND NEW.read_up_to IS NOT NULL THEN
    NEW.unread := NEW.last_post > NEW.read_up_to
      AND NOT EXISTS (SELECT FROM post_by_id(NEW.last_post) WHERE author = NEW.account);
  END IF;
  RETURN NEW;
END $$`,
  `CREATE TRIGGER track_unread_messages BEFORE UPDATE OF unread, last_post ON conversations FOR EACH ROW
    WHEN (NEW.unread) EXECUTE FUNCTION track_unread_messages()`,

  `CREATE FUNCTION webhook_notified() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM queue_webhooks('notification.created', true, n.person, n.id) FROM (
    SELECT owner, one::bigint FROM added, jsonb_array_elements_text(payload -> 'ids') one WHERE kind = 5
    UNION ALL
    SELECT split_part(one, ' ', 1)::bigint, split_part(one, ' ', 3)::bigint
    FROM added, jsonb_array_elements_text(payload -> 'items') one WHERE kind = 9
  ) n (person, id) WHERE EXISTS (SELECT FROM app_accounts WHERE account = n.person OFFSET 0);
  RETURN NULL;
END $$`,
  `CREATE OR REPLACE FUNCTION adjust_webhook_triggers(may_drop boolean) RETURNS void LANGUAGE plpgsql
  SET lock_timeout = '3s' AS $$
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
END $$`,
  // A datacenter that was upgraded earlier may have sent such a hook already.
  "SELECT FROM adjust_webhook_triggers(false)"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
