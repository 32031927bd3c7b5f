/**
 * Tells people of deleted posts, lifted sanctions, appeals, roles and deleted groups. Kinds 21 to 25 are `admin.appeal`,
 * `appeal.rejection`, `sanction.lift`, `role.change` and `owned_group.deletion`. The causes are rows of replicated tables,
 * so each datacenter tells its own people. Rows that return after a week, as after a restore, tell nobody.
 *
 * Processes of 0.10 hide these notifications and the sanction `delete_statuses`. They leave the new kinds of mails
 * in the queue, but would drop a mail of the kind `sanction` that they cannot write.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const telling = [
  `CREATE FUNCTION people_behind(who bigint) RETURNS bigint[] LANGUAGE sql STABLE AS $$
   SELECT CASE WHEN EXISTS (SELECT FROM groups WHERE account = who)
     THEN ARRAY(SELECT account FROM group_roles WHERE group_id = who AND role = 'owner') ELSE ARRAY[who] END $$`,
  `CREATE FUNCTION mail_about(people bigint[], what text, subject bigint) RETURNS void LANGUAGE sql AS $$
   INSERT INTO mails (kind, login, language, about)
   SELECT what, a.username, coalesce(u.locale, a.default_language, 'en'), subject
   FROM accounts a LEFT JOIN sign_ups u ON u.account = a.id
   WHERE a.id = ANY (people) AND NOT a.remote AND a.email IS NOT NULL $$`
]

const sanctions = [
  `CREATE OR REPLACE FUNCTION sanction_imposed() RETURNS trigger LANGUAGE plpgsql AS $$
   DECLARE
     people bigint[] := people_behind(NEW.account);
   BEGIN
     PERFORM notify_about(people, 10, NEW.id, NEW.account, NULL);
     IF NEW.mail THEN
       PERFORM mail_about(people, CASE NEW.kind WHEN 'delete_statuses' THEN 'post-deleted' ELSE 'sanction' END, NEW.id);
     END IF;
     RETURN NULL;
   END $$`,
  `CREATE FUNCTION sanction_lifted() RETURNS trigger LANGUAGE plpgsql AS $$
   DECLARE
     people bigint[] := people_behind(NEW.account);
     together bigint[] := ARRAY(
       SELECT id FROM sanctions WHERE account = NEW.account AND kind = NEW.kind AND lifted_at = NEW.lifted_at);
   BEGIN
     IF NEW.id < ANY (together) THEN RETURN NULL; END IF;
     PERFORM notify_about(people, 23, NEW.id, NEW.account, NULL);
     IF NEW.mail OR EXISTS (SELECT FROM appeals WHERE sanction = ANY (together)) OR NEW.kind IN ('disable', 'suspend')
         AND NOT EXISTS (SELECT FROM account_batches WHERE id = NEW.batch AND action = 'undo') THEN
       PERFORM mail_about(people, 'sanction-lifted', NEW.id);
     END IF;
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER sanction_lifted AFTER UPDATE ON sanctions FOR EACH ROW
   WHEN (OLD.lifted_at IS NULL AND NEW.lifted_at > now() - interval '7 days') EXECUTE FUNCTION sanction_lifted()`
]

const appeals = [
  `CREATE FUNCTION appeal_arrived() RETURNS trigger LANGUAGE plpgsql AS $$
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
     PERFORM notify_about(people, 21, appealed, sender, NULL);
     IF NOT EXISTS (
       SELECT FROM appeals p JOIN sanctions s ON s.id = p.sanction
       WHERE p.state = 'pending' AND s.lifted_at IS NULL AND p.sanction <> appealed AND p.created_at > now() - interval '1 day'
     ) THEN
       PERFORM mail_about(people, 'appeal-waits', appealed);
     END IF;
     RETURN NULL;
   END $$`,
  "CREATE TRIGGER appeal_arrived AFTER INSERT ON appeals FOR EACH ROW EXECUTE FUNCTION appeal_arrived('sanction')",
  `CREATE TRIGGER appeal_arrived AFTER INSERT ON sanctions FOR EACH ROW
   WHEN (current_setting('rookery.applying', true) = 'sanctions') EXECUTE FUNCTION appeal_arrived('id')`,
  "DROP FUNCTION appeal_decided CASCADE",
  `CREATE FUNCTION appeal_rejected() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     PERFORM notify_about(ARRAY[account], 22, id, account, NULL), mail_about(ARRAY[account], 'sanction', id)
     FROM sanctions WHERE id = NEW.sanction;
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER appeal_rejected AFTER UPDATE ON appeals FOR EACH ROW
   WHEN (OLD.state <> NEW.state AND NEW.state = 'rejected') EXECUTE FUNCTION appeal_rejected()`,
  "DROP FUNCTION mail_sanction, notify_of_warning"
]

const log = [
  "DROP FUNCTION group_post_removed CASCADE",
  `CREATE FUNCTION post_moderated() RETURNS trigger LANGUAGE plpgsql AS $$
   DECLARE
     place bigint;
   BEGIN
     IF is_remote(NEW.post_id) OR current_setting('rookery.applying', true) = 'moderation_log' THEN RETURN NULL; END IF;
     SELECT (parts ->> 'group')::bigint INTO place FROM posts WHERE id = NEW.post_id;
     IF place IS NOT NULL AND NEW.actor IS NOT NULL AND (NOT EXISTS (SELECT FROM account_roles WHERE account = NEW.actor)
         OR EXISTS (SELECT FROM group_roles WHERE group_id = place AND account = NEW.actor)) THEN
       PERFORM record_group_event(place, 17, NEW.account, place);
     ELSE
       INSERT INTO sanctions (account, kind, actor, posts, notify, mail)
       SELECT id, 'delete_statuses', NEW.actor, ARRAY[NEW.post_id], true, disabled_at IS NULL AND NOT EXISTS (
         SELECT FROM sanctions WHERE account = NEW.account AND kind = 'delete_statuses' AND mail
           AND created_at > now() - interval '1 hour')
       FROM accounts WHERE id = NEW.account;
     END IF;
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER post_moderated AFTER INSERT ON moderation_log FOR EACH ROW
   WHEN (NEW.action = 'delete_post' AND NEW.actor IS DISTINCT FROM NEW.account) EXECUTE FUNCTION post_moderated()`,
  `CREATE FUNCTION tell_of_log_entry() RETURNS trigger LANGUAGE plpgsql AS $$
   DECLARE
     person bigint;
   BEGIN
     IF NEW.action = 'change_role' THEN
       PERFORM notify_about(ARRAY[NEW.account], 24, NEW.id, NEW.account, NULL);
       PERFORM mail_about(ARRAY[NEW.account], 'role-changed', NEW.id);
       RETURN NULL;
     END IF;
     FOR person IN SELECT account FROM group_roles
       WHERE group_id = NEW.account AND role = 'owner' AND account IS DISTINCT FROM NEW.actor
     LOOP
       PERFORM notify_about(ARRAY[person], 25, NEW.id, person, NULL);
       PERFORM mail_about(ARRAY[person], 'group-deleted', NEW.id);
     END LOOP;
     RETURN NULL;
   END $$`,
  `CREATE TRIGGER tell_of_log_entry AFTER INSERT ON moderation_log FOR EACH ROW
   WHEN (NEW.action IN ('change_role', 'delete_account', 'delete_group') AND NEW.actor IS DISTINCT FROM NEW.account
     AND NEW.at > now() - interval '7 days' AND (NEW.actor IS NOT NULL OR NEW.reason <> 'kept by a restore'))
   EXECUTE FUNCTION tell_of_log_entry()`
]

/**
 * The web app's subscriptions get the new kinds, with 20 for `scheduled_status.failure`, since it has no switches for
 * them. Appeals share the switch of reports (8).
 */
const push = `
  UPDATE push_subscriptions s
  SET alerts = alerts || CASE WHEN 8 = ANY (alerts) THEN '{20,21,22,23,24,25}' ELSE '{20,22,23,24,25}' END::smallint[]
  FROM oauth_tokens t JOIN oauth_apps a ON a.id = t.app_id WHERE t.token_hash = s.token_hash AND a.client_id = 'web'`

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) =>
    Effect.forEach([...telling, ...sanctions, ...appeals, ...log, push], (text) => sql.unsafe(text), { discard: true })
)
