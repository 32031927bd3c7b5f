/**
 * Finds the live events of the last moments for many people in one query. It has the same sources as
 * `StreamEventStore.ts`.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import type { SqlClient } from "effect/sql"
import { float8s, int8s } from "../db/Statement.ts"
import { hashOfTag } from "../erasure/PostErasure.ts"
import { deliveredBy, isKeptFromFollowers } from "../groups/GroupSql.ts"
import { visibleCondition } from "../notifications/NotificationRows.ts"
import { isNarrowing } from "../posts/audience/Narrowing.ts"
import { isPublic } from "../posts/AudienceSql.ts"
import { changeKinds } from "../posts/PostChanges.ts"
import { posting } from "./PostingSources.ts"
import { type EventsSince, type RecentEvent, streamEventKinds } from "./StreamEventTypes.ts"

const idMillis = `(p.id / ${Snowflake.floorAt(Snowflake.millisOf(0n) + 1)} + ${Snowflake.millisOf(0n)})::float8`
/** When the post `p` was written, in milliseconds since 1970. While ids have a lead, their time runs at half speed. */
const postMillis = `CASE r.lead WHEN 0 THEN ${idMillis} ELSE 2 * (${idMillis} - r.lead) - r.since END`
const millisOf = (column: string) => `floor(extract(epoch FROM ${column}) * 1000)::float8`

export const recentEvents = (
  sql: SqlClient.SqlClient,
  people: ReadonlyArray<EventsSince>,
  limit: number
) => sql<RecentEvent>`
    WITH changes AS MATERIALIZED (
      SELECT c.kind, c.post_id, c.author, c.created_at, ${
        sql.literal(isKeptFromFollowers("c.post_id", "c.author"))
      } AS is_kept, ${sql.literal(isNarrowing("c"))} AS is_narrowing,
        coalesce(c.tags, ARRAY(SELECT t.tag FROM post_tags t
          WHERE t.post_id = c.post_id AND ${sql.literal(isPublic("t"))})) AS tags
      FROM post_changes c
      WHERE c.created_at >= to_timestamp(${Math.min(...people.map(({ since }) => since))}::float8 / 1000)
        AND c.kind <> ${changeKinds.quiet}
    )
    SELECT r.account, e.kind, e.id, e.millis
    FROM (SELECT account, since, lead, floor + (lead << 22) AS floor FROM unnest(
      ${int8s(people.map(({ account }) => account))},
      ${float8s(people.map(({ since }) => since))},
      ${int8s(people.map(({ since }) => Snowflake.floorAt(since)))}
    ) AS asked (account, since, floor), id_lead(since::bigint) AS lead) r
    CROSS JOIN LATERAL (
      WITH sources AS MATERIALIZED (
        SELECT followee AS author, ${
          sql.literal(millisOf("created_at"))
        } AS followed FROM follows WHERE follower = r.account AND active
        UNION ALL SELECT r.account, 0
      ), ${posting(sql, sql`r.floor`)}, tags AS MATERIALIZED (
        SELECT tag FROM followed_tags WHERE account = r.account
      )
      SELECT kind, id, max(millis) AS millis FROM (
        SELECT ${streamEventKinds.update}::int AS kind, p.id, ${sql.literal(postMillis)} AS millis
        FROM posting a CROSS JOIN LATERAL (
          ${
            deliveredBy(sql, {
              source: "a.author",
              reader: "r.account",
              rest: sql`AND p.id >= r.floor ORDER BY p.id DESC LIMIT ${limit}`
            })
          }
        ) p
        WHERE ${sql.literal(postMillis)} >= a.followed
        UNION ALL
        SELECT ${streamEventKinds.update}::int, p.id, ${sql.literal(postMillis)}
        FROM tags CROSS JOIN LATERAL (
          SELECT post_id AS id FROM post_tags WHERE tag = tags.tag AND ${sql.literal(isPublic())}
            AND post_id >= r.floor ORDER BY post_id DESC LIMIT ${limit}
        ) p
        UNION ALL
        SELECT CASE WHEN c.is_narrowing AND c.author <> r.account AND (c.is_kept OR c.author NOT IN (SELECT author FROM sources))
          THEN ${changeKinds.delete}::int ELSE c.kind END, c.post_id, ${
            sql.literal(millisOf("c.created_at"))
          } FROM changes c
        WHERE c.author = r.account OR ((c.is_narrowing OR NOT c.is_kept) AND c.author IN (SELECT author FROM sources)) OR c.tags && ARRAY(
          SELECT unnest(ARRAY[tag, ${sql.literal(hashOfTag("tag"))}]) FROM tags)
        UNION ALL
        SELECT ${streamEventKinds.notification}::int, n.id, ${sql.literal(millisOf("n.created_at"))}
        FROM (SELECT * FROM notifications WHERE account = r.account ORDER BY id DESC LIMIT ${limit}) n
        WHERE n.created_at BETWEEN to_timestamp(r.since / 1000) AND clock_timestamp()
          AND NOT n.filtered AND ${sql.literal(visibleCondition)}
      ) found
      WHERE millis >= r.since GROUP BY kind, id ORDER BY 3 DESC LIMIT ${limit}
    ) e
    ORDER BY e.millis, e.kind, e.id`
