/**
 * The change log that keeps the fronts' caches right. Triggers write and prune it, so it is complete and bounded beside
 * earlier releases and plain SQL too.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const anyWrite = "INSERT OR UPDATE OR DELETE"

/** The table, its events, the kind of change, the columns with the keys, and a condition. */
const logged: ReadonlyArray<readonly [string, string, string, ReadonlyArray<string>, string?]> = [
  ["accounts", "UPDATE OR DELETE", "account", ["id"]],
  ["accounts", "UPDATE OF username", "renamed", [], "OLD.username <> NEW.username AND NOT NEW.remote"],
  ["account_roles", anyWrite, "account", ["account"]],
  ["restrictions", anyWrite, "account", ["account"]],
  ["sign_ups", "UPDATE OR DELETE", "account", ["account"]],
  ["app_accounts", "UPDATE OR DELETE", "account", ["account"]],
  ["groups", "INSERT OR DELETE", "account", ["account"]],
  [
    "oauth_tokens",
    "UPDATE OF token_hash, app_id, account, scopes, revoked_at OR DELETE",
    "account",
    ["account"],
    "OLD.revoked_at IS NULL"
  ],
  [
    "oauth_tokens",
    "UPDATE OF token_hash, app_id, account, scopes, revoked_at OR DELETE",
    "token",
    ["token_hash"],
    "OLD.revoked_at IS NULL AND OLD.account IS NULL"
  ],
  ["authors", "UPDATE OF followers, followers_elsewhere", "counters", ["account"], "NOT is_remote(NEW.account)"],
  ["readers", "UPDATE OF following, private_groups", "counters", ["account"]],
  ["follows", "INSERT OR UPDATE OF follower, followee, active, reblogs, languages OR DELETE", "viewer", ["follower"]],
  ["blocks", anyWrite, "viewer", ["account", "target"]],
  ["mutes", anyWrite, "viewer", ["account"]],
  ["conversation_mutes", anyWrite, "viewer", ["account"]],
  ["filters", anyWrite, "viewer", ["account"]],
  ["followed_tags", "INSERT OR UPDATE OF account, tag OR DELETE", "viewer", ["account"]],
  ["list_members", anyWrite, "viewer", ["owner"]],
  ["polls", "UPDATE OF options, multiple, hide_totals, expires_at OR DELETE", "post", ["post_id"]],
  ["quotes", "UPDATE OR DELETE", "post", ["post_id", "quoted"]],
  ["pins", anyWrite, "post", ["post_id"]]
]

const statements = [
  // A sequence that the table owned would be unlogged too, and a backup could not read it on a replica.
  "CREATE SEQUENCE cache_change_ids",
  `CREATE UNLOGGED TABLE cache_changes (
    id bigint PRIMARY KEY DEFAULT nextval('cache_change_ids'),
    xid xid8 NOT NULL DEFAULT pg_current_xact_id(),
    kind text NOT NULL,
    key text NOT NULL
  )`,
  "CREATE INDEX cache_changes_by_xid ON cache_changes (xid)",
  `CREATE FUNCTION prune_cache_changes(up_to bigint) RETURNS void LANGUAGE sql SET enable_bitmapscan = off SET enable_seqscan = off AS $$
  WITH gone AS (
    DELETE FROM cache_changes WHERE id = ANY(ARRAY(
      SELECT id FROM cache_changes WHERE id BETWEEN 1 AND up_to ORDER BY id LIMIT 1000 FOR UPDATE SKIP LOCKED
    )) RETURNING xid
  )
  INSERT INTO cache_changes (kind, key) SELECT 'pruned', array_agg(DISTINCT xid)::text FROM gone HAVING count(*) > 0
$$`,
  `CREATE FUNCTION log_cache_change(what text, changed text) RETURNS void LANGUAGE plpgsql STRICT AS $$
DECLARE
  rows_max CONSTANT int := 50000;
  written int := coalesce(nullif(current_setting('rookery.cache_changes', true), ''), '0');
  newest bigint;
BEGIN
  IF written > rows_max OR current_setting('rookery.cache_change', true) = what || ' ' || changed THEN RETURN; END IF;
  PERFORM set_config('rookery.cache_changes', (written + 1)::text, true),
    set_config('rookery.cache_change', what || ' ' || changed, true);
  INSERT INTO cache_changes (kind, key) VALUES (CASE WHEN written < rows_max THEN what ELSE 'all' END, changed)
    RETURNING id INTO newest;
  -- At a stricter isolation level, a concurrent pruning would fail the writer's transaction.
  IF newest % 250 = 0 AND current_setting('transaction_isolation') = 'read committed' THEN
    PERFORM prune_cache_changes(newest - rows_max);
  END IF;
END $$`,
  `CREATE FUNCTION cache_changes_since(seen pg_snapshot, seen_at timestamptz) RETURNS TABLE (kind text, key text)
  LANGUAGE plpgsql STABLE STRICT SET enable_seqscan = off AS $$
BEGIN
  RETURN QUERY
  SELECT CASE c.kind WHEN 'pruned' THEN 'all' ELSE c.kind END, c.key FROM (
    SELECT * FROM cache_changes WHERE xid >= pg_snapshot_xmax(seen)
    UNION ALL SELECT * FROM cache_changes WHERE xid = ANY(ARRAY(SELECT pg_snapshot_xip(seen)))
  ) c WHERE CASE c.kind
    WHEN 'pruned' THEN EXISTS (SELECT FROM unnest(c.key::xid8[]) x WHERE NOT pg_visible_in_snapshot(x, seen)) ELSE true END
  UNION SELECT 'viewer', account::text FROM mutes WHERE expires_at > seen_at AND expires_at <= now();
END $$`,
  `CREATE FUNCTION cached_row_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE old_row jsonb; new_row jsonb; name text;
BEGIN
  -- Runners announce an import as a whole.
  IF TG_OP <> 'DELETE' AND current_setting('rookery.importing', true) = 'on' THEN RETURN NULL; END IF;
  old_row := to_jsonb(OLD) - 'gossip_version';
  new_row := to_jsonb(NEW) - 'gossip_version';
  IF old_row = new_row THEN RETURN NULL; END IF;
  IF TG_NARGS = 1 THEN PERFORM log_cache_change(TG_ARGV[0], ''); END IF;
  FOREACH name IN ARRAY TG_ARGV[1:] LOOP
    PERFORM log_cache_change(TG_ARGV[0], old_row ->> name),
      log_cache_change(TG_ARGV[0], nullif(new_row ->> name, old_row ->> name));
  END LOOP;
  RETURN NULL;
END $$`,
  `CREATE FUNCTION cached_post_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  -- The row of a remote post expires, while the post stays.
  IF TG_OP = 'DELETE' AND is_remote(OLD.id) THEN RETURN NULL; END IF;
  PERFORM log_cache_change('post', OLD.id::text);
  IF TG_OP = 'DELETE' OR NEW.deleted_at IS NOT NULL THEN
    PERFORM log_cache_change('counters', OLD.author::text), log_cache_change('counters', OLD.parts ->> 'group'),
      log_cache_change('post', coalesce(OLD.repost_of, OLD.reply_to)::text);
  END IF;
  RETURN NULL;
END $$`,
  `CREATE FUNCTION cached_username_changed() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  IF current_setting('rookery.importing', true) = 'on' THEN RETURN NULL; END IF;
  PERFORM log_cache_change('usernames', left(encode(sha256(convert_to(name, 'UTF8')), 'hex'), 3))
  FROM unnest(ARRAY[OLD.username_key, nullif(NEW.username_key, OLD.username_key)]) name;
  RETURN NULL;
END $$`,
  `CREATE FUNCTION cached_group_arrived() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  PERFORM log_cache_change('viewer', follower::text) FROM follows WHERE followee = NEW.account AND active;
  RETURN NULL;
END $$`,
  `CREATE TRIGGER cached_post AFTER UPDATE OR DELETE ON posts FOR EACH ROW WHEN (OLD.deleted_at IS NULL)
    EXECUTE FUNCTION cached_post_changed()`,
  `CREATE TRIGGER cached_username AFTER UPDATE OF username_key, disabled_at ON accounts FOR EACH ROW
    WHEN (OLD.username_key <> NEW.username_key OR OLD.disabled_at IS DISTINCT FROM NEW.disabled_at)
    EXECUTE FUNCTION cached_username_changed()`,
  "CREATE TRIGGER cached_usernames AFTER INSERT OR DELETE ON accounts FOR EACH ROW EXECUTE FUNCTION cached_username_changed()",
  "CREATE TRIGGER cached_viewer AFTER INSERT ON groups FOR EACH ROW EXECUTE FUNCTION cached_group_arrived()",
  "CREATE TRIGGER cached_all AFTER TRUNCATE ON oauth_tokens EXECUTE FUNCTION cached_row_changed('all')",
  ...logged.map((
    [table, events, kind, columns, condition]
  ) => `CREATE TRIGGER cached_${kind} AFTER ${events} ON ${table} FOR EACH ROW ${condition ? `WHEN (${condition})` : ""}
    EXECUTE FUNCTION cached_row_changed('${[kind, ...columns].join("', '")}')`)
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (text) => sql.unsafe(text), { discard: true })
)
