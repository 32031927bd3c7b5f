/**
 * Request keys that start with `x:` hold an app's own id for a post, and never expire. They leave the index by which
 * the sweep finds old keys, and get one by which an import finds a post without knowing its author.
 *
 * Announcements say that a post was imported, so that other datacenters notify nobody either.
 */
import { Effect } from "effect"
import { SqlClient } from "effect/sql"

const references = `
CREATE OR REPLACE FUNCTION gossip_references(post bigint, version integer, visibility smallint) RETURNS jsonb
LANGUAGE plpgsql STABLE AS $$
BEGIN
  RETURN coalesce((SELECT jsonb_build_object('quoted', quoted::text) FROM quotes WHERE post_id = post), '{}') || coalesce(
    (SELECT jsonb_build_object('link', jsonb_build_object('id', link::text, 'host', host)) FROM post_links WHERE post_id = post),
    CASE WHEN version > 1 AND visibility = 0 THEN '{"link": null}' ELSE '{}' END::jsonb) || coalesce(
    (SELECT '{"imported": true}'::jsonb FROM posts WHERE id = post AND parts -> 'createdAt' IS NOT NULL), '{}');
END $$`

const statements = [
  "DROP INDEX write_keys_age",
  "CREATE INDEX write_keys_age ON write_keys (post_id) WHERE key NOT LIKE 'x:%'",
  "CREATE INDEX write_keys_external ON write_keys (key) WHERE key LIKE 'x:%'",
  references
]

export default Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.forEach(statements, (statement) => sql.unsafe(statement), { discard: true })
)
