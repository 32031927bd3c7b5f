/** Stores what posts quote and link to. The triggers of `quotes` keep the counts, and notify. */
import { int4s, int8s, storable, texts } from "@rookery/store/db/Statement"
import { isOpen, isPublic } from "@rookery/store/posts/AudienceSql"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import type { ReplicatedPost, ReplicatedTombstone } from "../messages/ReplicatedChange.ts"

const idsOf = (changes: ReadonlyArray<ReplicatedPost | ReplicatedTombstone>) => int8s(changes.map(({ id }) => id))

/** A row that exists already may be revoked. */
const addQuotes = (sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedPost>) => sql`
    INSERT INTO quotes (post_id, quoted, is_open)
    SELECT i.id, i.quoted, ${sql.literal(isOpen("p"))}
    FROM unnest(${idsOf(changes)}, ${int8s(changes.map(({ quoted }) => quoted!))}) AS i (id, quoted)
    CROSS JOIN LATERAL (SELECT visibility FROM posts WHERE id = i.id AND deleted_at IS NULL LIMIT 1) p
    ORDER BY i.id ON CONFLICT DO NOTHING`

const setLinks = (sql: SqlClient.SqlClient, changes: ReadonlyArray<ReplicatedPost>) => sql`
    WITH latest AS MATERIALIZED (
      SELECT i.id, p.author, i.link, i.host FROM unnest(${idsOf(changes)},
        ${int4s(changes.map(({ version }) => version))}, ${int8s(changes.map(({ link }) => link?.id ?? null))},
        ${texts(changes.map(({ link }) => link ? storable(link.host) : null))}) AS i (id, version, link, host)
      CROSS JOIN LATERAL (
        SELECT author FROM posts
          WHERE id = i.id AND deleted_at IS NULL AND version <= i.version AND ${sql.literal(isPublic())} LIMIT 1
      ) p
    ), removed AS (
      DELETE FROM post_links WHERE post_id = ANY(ARRAY(SELECT id FROM latest WHERE link IS NULL))
    )
    INSERT INTO post_links AS l SELECT * FROM latest WHERE link IS NOT NULL ORDER BY id
    ON CONFLICT (post_id) DO UPDATE SET link = excluded.link, host = excluded.host WHERE l.link <> excluded.link`

/** A revocation may have brought the row of a quote whose post never arrived. */
const remove = (sql: SqlClient.SqlClient, tombstones: ReadonlyArray<ReplicatedTombstone>) => sql`
    WITH unquoted AS (DELETE FROM quotes WHERE post_id = ANY(${idsOf(tombstones)}))
    DELETE FROM post_links WHERE post_id = ANY(${idsOf(tombstones)})`

/**
 * Call it after the posts are stored. It also completes posts that an earlier version has stored without their quotes
 * and links.
 */
export const references = Effect.fnUntraced(function*(
  sql: SqlClient.SqlClient,
  posts: ReadonlyArray<ReplicatedPost>,
  tombstones: ReadonlyArray<ReplicatedTombstone>
) {
  const quoting = posts.filter(({ quoted }) => quoted !== undefined)
  const linking = posts.filter(({ link }) => link !== undefined)
  if (quoting.length > 0) yield* addQuotes(sql, quoting)
  if (linking.length > 0) yield* setLinks(sql, linking)
  if (tombstones.length > 0) yield* remove(sql, tombstones)
})
