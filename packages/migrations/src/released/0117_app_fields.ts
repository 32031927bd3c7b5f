/** The custom fields of accounts, and an app's own ids in the webhooks about deletions. */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const customFields = [
  // The text of a JSON object, since `jsonb` would reorder its keys.
  "ALTER TABLE accounts ADD COLUMN custom text",
  `CREATE OR REPLACE FUNCTION gossip_account(a accounts) RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_build_object('id', (a).id::text, 'version', (a).gossip_version, 'username', (a).username,
    'displayName', (a).display_name, 'note', (a).note, 'locked', (a).locked, 'bot', (a).bot, 'discoverable', (a).discoverable,
    'fields', (a).fields, 'avatar', (a).avatar, 'header', (a).header, 'suspended', (a).disabled_at IS NOT NULL, 'gone', false)
    || jsonb_strip_nulls(jsonb_build_object('custom', (a).custom))
    || CASE WHEN (a).indexable AND NOT (a).hide_collections AND (a).show_media AND (a).show_media_replies AND (a).show_featured
      AND (a).avatar_description = '' AND (a).header_description = '' THEN '{}' ELSE jsonb_build_object('settings', jsonb_build_object(
      'indexable', (a).indexable, 'hideCollections', (a).hide_collections, 'showMedia', (a).show_media,
      'showMediaReplies', (a).show_media_replies, 'showFeatured', (a).show_featured,
      'avatarDescription', (a).avatar_description, 'headerDescription', (a).header_description)) END
$$`,
  `CREATE TRIGGER webhook_account_custom AFTER UPDATE OF custom ON accounts FOR EACH ROW
   WHEN (NOT NEW.remote AND current_setting('rookery.importing', true) IS DISTINCT FROM 'on' AND OLD.custom IS DISTINCT FROM NEW.custom)
   EXECUTE FUNCTION webhook_account('group.updated')`
]

const idsOfDeleted = [
  "ALTER TABLE webhook_deliveries ADD COLUMN app_ids jsonb",
  `CREATE FUNCTION webhook_keep_app_ids() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.app_ids := nullif(jsonb_strip_nulls(
    jsonb_build_object('post', (SELECT parts -> 'externalId' FROM posts WHERE id = NEW.object)) || coalesce((
      SELECT jsonb_build_object('app', m.app::text, 'account', m.external_id)
      FROM app_accounts m JOIN webhooks h ON h.id = NEW.hook AND h.private WHERE m.account = NEW.actor), '{}')), '{}');
  RETURN NEW;
END $$`,
  `CREATE TRIGGER keep_app_ids BEFORE INSERT ON webhook_deliveries FOR EACH ROW
   WHEN (NEW.event = 'status.deleted' OR NEW.event = 'account.deleted') EXECUTE FUNCTION webhook_keep_app_ids()`,
  // Triggers run in the order of their names, and "webhook_account_deleted" still needs the id.
  "ALTER TRIGGER app_account_erased ON accounts RENAME TO withdrawn_from_app"
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach([...customFields, ...idsOfDeleted], (text) => sql.unsafe(text), { discard: true })
)
