/** Writes to the change log whose notifications have changed, so that fronts can cache unread counts and tell streams. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const anyWrite = "INSERT OR UPDATE OR DELETE"

/** Rows that decide what their owner's notifications show: the table, its events, the owners' columns, a condition. */
const owned: ReadonlyArray<readonly [string, string, ReadonlyArray<string>, string?]> = [
  ["blocks", "INSERT OR DELETE", ["account", "target"]],
  ["mutes", anyWrite, ["account"]],
  ["conversation_mutes", anyWrite, ["account"]],
  ["filters", anyWrite, ["account"]],
  ["group_roles", anyWrite, ["account"]],
  ["account_roles", anyWrite, ["account"]],
  ["login_methods", "INSERT OR DELETE", ["account"]],
  ["app_messages", "DELETE", ["account"]],
  ["scheduled_posts", "UPDATE OF attempt_at OR DELETE", ["account"], "OLD.attempt_at IS NULL"]
]

const trigger = (
  name: string,
  events: string,
  table: string,
  condition: string | undefined,
  call: string
): string => `CREATE TRIGGER cached_${name} AFTER ${events} ON ${table} FOR EACH ROW ${
  condition ? `WHEN (${condition})` : ""
}
    EXECUTE FUNCTION ${call}`

const statements = [
  `CREATE FUNCTION log_people(what text, people bigint[]) RETURNS void LANGUAGE plpgsql STRICT AS $$
BEGIN
  FOR i IN 1..cardinality(people) BY 50 LOOP
    PERFORM log_cache_change(what, array_to_string(people[i:i + 49], ' '));
  END LOOP;
END $$`,
  `CREATE FUNCTION log_notified_among(people bigint[]) RETURNS void LANGUAGE plpgsql SET enable_seqscan = off AS $$
BEGIN
  PERFORM log_people('notifications', array_agg(DISTINCT person)) FROM unnest(people) person
  WHERE EXISTS (SELECT FROM notifications WHERE account = person OFFSET 0);
END $$`,
  `CREATE FUNCTION notified_by(sender bigint, about bigint) RETURNS bigint[] LANGUAGE plpgsql
  SET enable_seqscan = off SET enable_bitmapscan = off SET jit = off AS $$
DECLARE
  rows_max CONSTANT int := 5000;
  people bigint[];
BEGIN
  IF NOT EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass('notifications_of_sender') AND indisvalid) THEN
    PERFORM log_cache_change('allNotifications', '');
    RETURN NULL;
  END IF;
  people := ARRAY(
    SELECT account FROM notifications WHERE from_account + 0 = sender AND (filtered OR NOT dismissed)
      AND object * (kind > 1)::int BETWEEN coalesce(about, -9223372036854775807) AND coalesce(about, 9223372036854775807)
    LIMIT rows_max);
  IF cardinality(people) = rows_max THEN PERFORM log_cache_change('allNotifications', ''); END IF;
  RETURN ARRAY(SELECT DISTINCT unnest(people));
END $$`,
  `CREATE FUNCTION cached_notifications_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF TG_OP = 'INSERT' THEN
    PERFORM log_people(CASE WHEN filtered THEN 'notifications' ELSE 'notified' END, array_agg(DISTINCT account))
    FROM added WHERE NOT dismissed GROUP BY filtered;
  ELSIF TG_OP = 'DELETE' THEN
    PERFORM log_people('notifications', array_agg(DISTINCT account)) FROM removed WHERE filtered OR NOT dismissed;
  ELSIF EXISTS (TABLE added) THEN
    PERFORM log_people('notifications', array_agg(DISTINCT account)) FROM (TABLE added UNION ALL TABLE removed) n
    WHERE filtered OR NOT dismissed;
  END IF;
  RETURN NULL;
END $$`,
  ...[
    ["added", "INSERT", "NEW TABLE AS added"],
    ["changed", "UPDATE", "NEW TABLE AS added OLD TABLE AS removed"],
    ["removed", "DELETE", "OLD TABLE AS removed"]
  ].map((
    [name, event, tables]
  ) => `CREATE TRIGGER cached_${name} AFTER ${event} ON notifications REFERENCING ${tables} FOR EACH STATEMENT
    EXECUTE FUNCTION cached_notifications_changed()`),

  `CREATE FUNCTION cached_hearer_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM log_notified_among(array_agg((to_jsonb(coalesce(NEW, OLD)) ->> name)::bigint)) FROM unnest(TG_ARGV) name;
  RETURN NULL;
END $$`,
  ...owned.map(([table, events, columns, condition]) =>
    trigger("notifications", events, table, condition, `cached_hearer_changed('${columns.join("', '")}')`)
  ),
  trigger(
    "notifications",
    "INSERT OR UPDATE",
    "markers",
    "NEW.timeline = 1",
    "cached_row_changed('notifications', 'account')"
  ),
  trigger("notifications_unread", "DELETE", "markers", "OLD.timeline = 1", "cached_hearer_changed('account')"),

  `CREATE FUNCTION cached_notified_follow() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off SET enable_sort = off AS $$
BEGIN
  IF NEW.active = coalesce(OLD.active, false) OR is_remote(NEW.follower) THEN RETURN NULL; END IF;
  IF EXISTS (SELECT FROM groups WHERE account = NEW.followee) OR EXISTS (
    SELECT FROM unnest('{5, 6, 7, 11}'::smallint[]) k, LATERAL (
      SELECT from_account FROM notifications WHERE account = NEW.follower AND kind = k ORDER BY object DESC LIMIT 500) n
    WHERE n.from_account = NEW.followee
  ) THEN
    PERFORM log_notified_among(ARRAY[NEW.follower]);
  END IF;
  RETURN NULL;
END $$`,
  trigger(
    "notifications",
    "INSERT OR UPDATE OF active",
    "follows",
    "current_setting('rookery.importing', true) IS DISTINCT FROM 'on'",
    "cached_notified_follow()"
  ),

  `CREATE FUNCTION cached_notified_post() RETURNS trigger LANGUAGE plpgsql SET enable_seqscan = off AS $$
DECLARE
  people bigint[] := notified_by(OLD.author, OLD.id);
BEGIN
  IF TG_OP = 'UPDATE' AND NEW.deleted_at IS NULL AND (NEW.author, NEW.visibility, NEW.mentions, NEW.conversation)
      IS NOT DISTINCT FROM (OLD.author, OLD.visibility, OLD.mentions, OLD.conversation) THEN
    people := ARRAY(SELECT p FROM unnest(people) p WHERE EXISTS (SELECT FROM filters WHERE account = p OFFSET 0));
  ELSIF EXISTS (
    SELECT FROM unnest('{0, 1, 12}'::smallint[]) k, LATERAL (
      SELECT FROM notifications WHERE account = OLD.author AND kind = k AND object = OLD.id ORDER BY from_account LIMIT 1) n
  ) THEN
    people := people || OLD.author;
  END IF;
  PERFORM log_people('notifications', people);
  RETURN NULL;
END $$`,
  trigger(
    "notifications",
    "UPDATE OR DELETE",
    "posts",
    "OLD.deleted_at IS NULL AND OLD.repost_of IS NULL",
    "cached_notified_post()"
  ),

  `CREATE FUNCTION cached_sender_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  changed bigint := to_jsonb(coalesce(NEW, OLD)) ->> TG_ARGV[0];
BEGIN
  PERFORM log_people('notifications', notified_by(changed, NULL));
  IF TG_OP = 'DELETE' THEN PERFORM log_notified_among(ARRAY(SELECT account FROM account_roles)); END IF;
  IF EXISTS (SELECT FROM group_events WHERE group_id = changed)
      OR TG_OP <> 'INSERT' AND EXISTS (SELECT FROM groups WHERE account = changed) THEN
    PERFORM log_cache_change('allNotifications', '');
  END IF;
  RETURN NULL;
END $$`,
  ...([
    ["sender_arrived", "INSERT", "authors", "is_remote(NEW.account)", "account"],
    ["sender", "UPDATE OF disabled", "authors", "OLD.disabled <> NEW.disabled", "account"],
    ["sender_deleted", "DELETE", "accounts", undefined, "id"],
    [
      "sender",
      "UPDATE OF disabled_at, gone, username",
      "accounts",
      "(OLD.disabled_at IS NULL) <> (NEW.disabled_at IS NULL) OR OLD.gone <> NEW.gone OR (OLD.username = '') <> (NEW.username = '')",
      "id"
    ]
  ] as const).map(([name, events, table, condition, column]) =>
    trigger(name, events, table, condition, `cached_sender_changed('${column}')`)
  ),

  `CREATE FUNCTION cached_subject_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  CASE TG_TABLE_NAME
  WHEN 'group_events' THEN
    PERFORM log_people('notifications', notified_by(OLD.sender, -OLD.id));
  WHEN 'reports' THEN
    PERFORM log_people('notifications', notified_by(sender, -OLD.id)) FROM unnest(ARRAY[OLD.reporter, OLD.target]) sender;
  WHEN 'group_reports' THEN
    PERFORM log_people('notifications', notified_by((SELECT reporter FROM reports WHERE id = OLD.report), -OLD.report));
  WHEN 'quotes' THEN
    PERFORM log_notified_among(array_agg(p.author)) FROM unnest(ARRAY[OLD.post_id, OLD.quoted]) post, post_by_id(post) p;
  WHEN 'server_options' THEN
    PERFORM log_notified_among(array_agg(account)) FROM account_roles
    WHERE coalesce(NEW.name, OLD.name) = 'staff_second_factor';
  END CASE;
  RETURN NULL;
END $$`,
  ...([
    ["group_events", "UPDATE OF withdrawn OR DELETE"],
    ["reports", "UPDATE OF resolved_at OR DELETE"],
    ["group_reports", "UPDATE OF resolved OR DELETE"],
    ["quotes", "UPDATE OF revoked", "OLD.revoked <> NEW.revoked"],
    ["server_options", anyWrite]
  ] as const).map(([table, events, condition]) =>
    trigger("notifications", events, table, condition, "cached_subject_changed()")
  ),

  `CREATE OR REPLACE FUNCTION cache_changes_since(seen pg_snapshot, seen_at timestamptz) RETURNS TABLE (kind text, key text)
  LANGUAGE plpgsql STABLE STRICT SET enable_seqscan = off AS $$
BEGIN
  RETURN QUERY
  SELECT CASE c.kind WHEN 'pruned' THEN 'all' ELSE c.kind END, c.key FROM (
    SELECT * FROM cache_changes WHERE xid >= pg_snapshot_xmax(seen)
    UNION ALL SELECT * FROM cache_changes WHERE xid = ANY(ARRAY(SELECT pg_snapshot_xip(seen)))
  ) c WHERE CASE c.kind
    WHEN 'pruned' THEN EXISTS (SELECT FROM unnest(c.key::xid8[]) x WHERE NOT pg_visible_in_snapshot(x, seen)) ELSE true END
  UNION SELECT unnest('{viewer, notifications}'::text[]), account::text FROM mutes
  WHERE expires_at > seen_at AND expires_at <= now();
END $$`
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
