/** Webhooks (docs/api/webhooks.md): the hooks, their deliveries, and the triggers that queue them. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { lockWriters } from "./lockWriters.ts"

/** `secrets` has the current secret, and after a space the one that it replaced at `rotated_at`. */
const hooks = `
CREATE TABLE webhooks (
  id bigint PRIMARY KEY DEFAULT global_id(),
  url text NOT NULL,
  description text NOT NULL,
  events text[] NOT NULL,
  private boolean NOT NULL,
  enabled boolean NOT NULL DEFAULT true,
  secrets text NOT NULL,
  rotated_at timestamptz,
  created_at timestamptz NOT NULL DEFAULT now()
)`

/**
 * `actor` is an account, and `object` a post, a report, a group or another account. Only pending rows have `due_at`. No foreign
 * key: every post would lock the hook's row.
 */
const deliveries = `
CREATE TABLE webhook_deliveries (
  id bigint PRIMARY KEY DEFAULT global_id(),
  hook bigint NOT NULL,
  event text NOT NULL,
  actor bigint,
  object bigint,
  happened_at timestamptz NOT NULL DEFAULT clock_timestamp(),
  state text NOT NULL DEFAULT 'pending',
  queued_at timestamptz NOT NULL DEFAULT now(),
  due_at timestamptz DEFAULT now(),
  attempts integer NOT NULL DEFAULT 0,
  attempted_at timestamptz,
  status smallint,
  reason text
) WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_threshold = 5000)`

const indexes = [
  "CREATE INDEX webhook_deliveries_due ON webhook_deliveries (hook, due_at) WHERE due_at IS NOT NULL",
  "CREATE INDEX webhook_deliveries_of_hook ON webhook_deliveries (hook, state, id)"
]

const queue = `
CREATE FUNCTION queue_webhooks(happened text, is_private boolean, who bigint, what bigint)
RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO webhook_deliveries (hook, event, actor, object)
  SELECT id, happened, who, what FROM webhooks WHERE enabled AND happened = ANY (events) AND (private OR NOT is_private);
END $$`

const triggerFunction = (name: string, body: string): string => `
CREATE FUNCTION ${name}() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN${body}
  RETURN NULL;
END $$`

const functions = [
  triggerFunction(
    "webhook_account",
    `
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
  END IF;`
  ),
  triggerFunction(
    "webhook_approved",
    `
  PERFORM queue_webhooks('account.approved', false, NEW.account, NULL) WHERE NOT is_remote(NEW.account);`
  ),
  triggerFunction(
    "webhook_posted",
    `
  PERFORM queue_webhooks('status.created', visibility > 1, author, id) FROM added
  WHERE deleted_at IS NULL AND NOT is_remote(id);`
  ),
  triggerFunction(
    "webhook_post_changed",
    `
  PERFORM queue_webhooks(CASE WHEN NEW.deleted_at IS NULL THEN 'status.updated' ELSE 'status.deleted' END,
    NEW.visibility > 1, NEW.author, NEW.id)
  WHERE NOT is_remote(NEW.id);`
  ),
  triggerFunction(
    "webhook_follow",
    `
  IF NEW.active = coalesce(OLD.active, false) OR NOT EXISTS (SELECT FROM webhooks) OR is_remote(NEW.follower) THEN
    RETURN NULL;
  END IF;
  PERFORM queue_webhooks(CASE WHEN NEW.active THEN 'group.joined' ELSE 'group.left' END, private, NEW.follower, account)
  FROM groups WHERE account = NEW.followee;
  IF FOUND THEN RETURN NULL; END IF;
  PERFORM queue_webhooks(CASE WHEN NEW.active THEN 'follow.created' ELSE 'follow.deleted' END, false,
    NEW.follower, NEW.followee);`
  ),
  triggerFunction(
    "webhook_group_changed",
    `
  PERFORM queue_webhooks('group.updated', NEW.private, NULL, NEW.account)
  FROM accounts WHERE id = NEW.account AND NOT remote;`
  ),
  triggerFunction(
    "webhook_liked",
    `
  PERFORM queue_webhooks('favourite.created', false, account, post_id) FROM added WHERE NOT is_remote(account);`
  ),
  triggerFunction(
    "webhook_unliked",
    `
  PERFORM queue_webhooks('favourite.deleted', false, account, post_id) FROM removed WHERE NOT is_remote(account);`
  ),
  triggerFunction(
    "webhook_report",
    `
  PERFORM queue_webhooks(TG_ARGV[0], true, NULL, (to_jsonb(NEW) ->> TG_ARGV[1])::bigint)
  WHERE current_setting('rookery.applying', true) IS DISTINCT FROM TG_TABLE_NAME;`
  )
]

const isOff = (setting: string): string => `current_setting('rookery.${setting}', true) IS DISTINCT FROM 'on'`
const notImported = isOff("importing")
/** Quiet transactions move rows, or copy them from other datacenters. */
const isNews = `${notImported} AND ${isOff("quiet")}`

const changeOf = (columns: ReadonlyArray<string>): string =>
  columns.map((column) => `OLD.${column} IS DISTINCT FROM NEW.${column}`).join(" OR ")

const profile = [
  ...["username", "email", "display_name", "note", "locked", "bot", "discoverable", "indexable", "hide_collections"],
  ...["fields", "avatar", "avatar_description", "header", "header_description", "admin", "role", "disabled_at"]
]
const reportState = ["category", "rules", "resolved_at"]

const forRows = (name: string, event: string, table: string, when: string, call: string): string =>
  `CREATE TRIGGER ${name} AFTER ${event} ON ${table} FOR EACH ROW WHEN (${when}) EXECUTE FUNCTION ${call}`

const triggers = [
  forRows(
    "webhook_account_created",
    "INSERT",
    "accounts",
    `NOT NEW.remote AND ${isNews}`,
    "webhook_account('group.created')"
  ),
  forRows(
    "webhook_account_updated",
    `UPDATE OF ${profile.join(", ")}`,
    "accounts",
    `NOT NEW.remote AND ${notImported} AND (${changeOf(profile)})`,
    "webhook_account('group.updated')"
  ),
  forRows("webhook_account_deleted", "DELETE", "accounts", "NOT OLD.remote", "webhook_account('group.deleted')"),
  forRows("webhook_group_changed", "UPDATE", "groups", changeOf(["joining", "rules"]), "webhook_group_changed()"),
  forRows("webhook_approved", "UPDATE", "sign_ups", "OLD.pending AND NOT NEW.pending", "webhook_approved()"),
  forRows(
    "webhook_post_changed",
    "UPDATE OF edited_at, deleted_at",
    "posts",
    `OLD.deleted_at IS NULL AND ${notImported} AND (${changeOf(["edited_at", "deleted_at"])})`,
    "webhook_post_changed()"
  ),
  // Also in quiet transactions: a follow begins when another datacenter accepts the request.
  forRows("webhook_follow", "INSERT OR UPDATE OF active", "follows", notImported, "webhook_follow()"),
  forRows("webhook_report_created", "INSERT", "reports", notImported, "webhook_report('report.created', 'id')"),
  forRows(
    "webhook_report_updated",
    `UPDATE OF ${reportState.join(", ")}`,
    "reports",
    changeOf(reportState),
    "webhook_report('report.updated', 'id')"
  ),
  forRows(
    "webhook_report_assigned",
    "INSERT OR UPDATE",
    "report_assignments",
    notImported,
    "webhook_report('report.updated', 'report')"
  )
]

/**
 * Creating and dropping a trigger make writers wait, so both have a time limit. The weaker lock before them cancels a
 * running autovacuum, and delays nobody. The function's own `SET` restores the caller's limit at its end.
 */
const hotTriggers = `
CREATE FUNCTION adjust_webhook_triggers(may_drop boolean) RETURNS void LANGUAGE plpgsql SET lock_timeout = '3s' AS $$
DECLARE
  one record;
BEGIN
  FOR one IN
    SELECT *, EXISTS (SELECT FROM webhooks WHERE enabled AND event = ANY (events)) AS is_needed,
      EXISTS (SELECT FROM pg_trigger WHERE tgrelid = on_table::regclass AND tgname = name) AS is_there
    FROM (VALUES
      ('status.created', 'webhook_posted', 'posts', 'INSERT', 'NEW TABLE AS added'),
      ('favourite.created', 'webhook_liked', 'likes', 'INSERT', 'NEW TABLE AS added'),
      ('favourite.deleted', 'webhook_unliked', 'likes', 'DELETE', 'OLD TABLE AS removed')
    ) t (event, name, on_table, operation, referencing)
  LOOP
    CONTINUE WHEN one.is_needed = one.is_there OR (one.is_there AND NOT may_drop);
    SET LOCAL lock_timeout = '3s';
    EXECUTE format('LOCK TABLE ONLY %I IN SHARE UPDATE EXCLUSIVE MODE', one.on_table);
    IF one.is_needed THEN
      SET LOCAL lock_timeout = '1s';
      EXECUTE format($t$CREATE OR REPLACE TRIGGER %I AFTER %s ON %I REFERENCING %s FOR EACH STATEMENT
        WHEN (${isNews})
        EXECUTE FUNCTION %1$I()$t$, one.name, one.operation, one.on_table, one.referencing);
    ELSE
      SET LOCAL lock_timeout = '200ms';
      EXECUTE format('DROP TRIGGER %I ON %I', one.name, one.on_table);
    END IF;
  END LOOP;
END $$`

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* lockWriters(sql)
  const statements = [
    hooks,
    deliveries,
    ...indexes,
    queue,
    ...functions,
    ...triggers,
    hotTriggers,
    triggerFunction("webhook_saved", "\n  PERFORM adjust_webhook_triggers(false);"),
    forRows("webhook_saved", "INSERT OR UPDATE OF events, enabled", "webhooks", "NEW.enabled", "webhook_saved()")
  ]
  for (const statement of statements) yield* sql.unsafe(statement)
  yield* sql`SELECT 1 FROM replicate_table('webhooks')`
})
