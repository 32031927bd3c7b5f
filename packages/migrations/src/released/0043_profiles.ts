/**
 * Settings of profiles, featured hashtags, names of deleted accounts, the app that wrote a post, and the activity of
 * each week.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { lowestIdAt } from "./lowestIdAt.ts"

/** Lists are sorted and paged by `id`. */
const featuredTags = `
CREATE TABLE featured_tags (
  account bigint NOT NULL REFERENCES accounts ON DELETE CASCADE,
  tag text NOT NULL,
  id bigint GENERATED ALWAYS AS IDENTITY,
  PRIMARY KEY (account, tag)
)`

/** Names of deleted accounts. Nobody gets them until an operator frees them. `key` is the form for comparison. */
const retired = [
  `CREATE TABLE retired_usernames (
     key text PRIMARY KEY,
     username text NOT NULL,
     account bigint NOT NULL,
     retired_at timestamptz NOT NULL DEFAULT now()
   )`,
  "CREATE INDEX retired_usernames_of_account ON retired_usernames (account)",
  `CREATE FUNCTION username_retired() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     INSERT INTO retired_usernames (key, username, account) VALUES (OLD.username_key, OLD.username, OLD.id) ON CONFLICT DO NOTHING;
     RETURN NULL;
   END $$`,
  "CREATE TRIGGER username_retired AFTER DELETE ON accounts FOR EACH ROW WHEN (NOT OLD.remote) EXECUTE FUNCTION username_retired()",
  // It runs after the insert, which waits for a deletion under way. So it sees the name that this deletion retired.
  `CREATE FUNCTION username_taken() RETURNS trigger LANGUAGE plpgsql AS $$
   BEGIN
     IF EXISTS (SELECT FROM retired_usernames WHERE key = NEW.username_key) THEN
       RAISE unique_violation USING CONSTRAINT = 'accounts_username_taken',
         MESSAGE = format('%s was the name of a deleted account; "rookery accounts free-name" frees it', NEW.username);
     END IF;
     RETURN NULL;
   END $$`,
  "CREATE TRIGGER username_taken AFTER INSERT ON accounts FOR EACH ROW WHEN (NOT NEW.remote) EXECUTE FUNCTION username_taken()"
]

/**
 * The number of posts that were written here in each week, deleted ones included. Posts up to `counted_to` are counted
 * (activity.ts).
 */
const activity = [
  "CREATE TABLE activity_weeks (week bigint PRIMARY KEY, posts bigint NOT NULL)",
  "CREATE TABLE activity_progress (counted_to bigint NOT NULL)",
  "CREATE INDEX oauth_tokens_created ON oauth_tokens USING brin (created_at)"
]

/**
 * Describes a profile for other datacenters, as in gossip/facts.ts. Settings are left out if they have their default
 * values: a datacenter with an earlier version does not understand them.
 */
const replicated = `
CREATE OR REPLACE FUNCTION gossip_account(a accounts) RETURNS jsonb LANGUAGE sql STABLE AS $$
  SELECT jsonb_build_object('id', (a).id::text, 'version', (a).gossip_version, 'username', (a).username,
    'displayName', (a).display_name, 'note', (a).note, 'locked', (a).locked, 'bot', (a).bot, 'discoverable', (a).discoverable,
    'fields', (a).fields, 'avatar', (a).avatar, 'header', (a).header, 'suspended', (a).disabled_at IS NOT NULL, 'gone', false)
    || CASE WHEN (a).indexable AND NOT (a).hide_collections AND (a).show_media AND (a).show_media_replies AND (a).show_featured
      AND (a).avatar_description = '' AND (a).header_description = '' THEN '{}' ELSE jsonb_build_object('settings', jsonb_build_object(
      'indexable', (a).indexable, 'hideCollections', (a).hide_collections, 'showMedia', (a).show_media,
      'showMediaReplies', (a).show_media_replies, 'showFeatured', (a).show_featured,
      'avatarDescription', (a).avatar_description, 'headerDescription', (a).header_description)) END
$$`

/** Adding columns locks the table, so it comes last. The index is for search, which leaves out such authors. */
const settings = [
  `ALTER TABLE accounts
     ADD COLUMN indexable boolean NOT NULL DEFAULT true,
     ADD COLUMN hide_collections boolean NOT NULL DEFAULT false,
     ADD COLUMN show_media boolean NOT NULL DEFAULT true,
     ADD COLUMN show_media_replies boolean NOT NULL DEFAULT true,
     ADD COLUMN show_featured boolean NOT NULL DEFAULT true,
     ADD COLUMN avatar_description text NOT NULL DEFAULT '',
     ADD COLUMN header_description text NOT NULL DEFAULT '',
     ADD COLUMN attribution_domains text[] NOT NULL DEFAULT '{}'`,
  "CREATE INDEX accounts_not_indexable ON accounts (id) WHERE NOT indexable",
  replicated
]

const weekMillis = 7 * 86_400_000

export default Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* Effect.forEach([featuredTags, ...retired, ...activity, ...settings], (text) => sql.unsafe(text), {
    discard: true
  })
  // Clients show twelve weeks.
  yield* sql`INSERT INTO activity_progress (counted_to) VALUES (${lowestIdAt(Date.now() - 13 * weekMillis)})`
})
