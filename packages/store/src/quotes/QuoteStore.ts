/**
 * The quotes of posts, from all datacenters. Publishing and deleting a post add and remove them. The triggers in
 * `functions.sql` keep counts and notifications.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { boundsOf, type PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Context, Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { operations } from "../db/Statement.ts"
import { notificationKind } from "../notifications/NotificationWrites.ts"
import { isInAudience, isInGroup } from "../posts/AudienceSql.ts"
import type { WithShownTo } from "../posts/ShownTo.ts"
import { onlyVisible } from "../posts/ShownToSql.ts"

/** `condition` begins with `AND`, and is about the row `q` of `quotes`. */
const page = (sql: SqlClient.SqlClient, quoted: PostId, query: PageQuery, condition: Statement.Fragment) => {
  const { above, below, upwards } = boundsOf(query)
  const bounds = { after: above, before: below, upwards, limit: query.limit }
  return Effect.map(
    sql<{ id: PostId }>`
      SELECT q.post_id AS id FROM quotes q
      WHERE q.quoted = ${quoted} AND NOT q.revoked ${condition} AND ${pageBy(sql, "q.post_id", bounds)}`,
    (rows) => newestFirst(bounds, rows).map(({ id }) => id)
  )
}

/** A block ends follows. That somebody could once see a followers-only quote shows by their notification. */
const isKnownTo = (sql: SqlClient.SqlClient, account: AccountId): Statement.Fragment => sql`AND (
    SELECT p.deleted_at IS NULL AND NOT (SELECT disabled FROM authors WHERE account = p.author) AND (
      ${sql.literal(isInAudience("viewer.id", "p"))}
      OR NOT ${sql.literal(isInGroup("p"))} AND EXISTS (SELECT FROM notifications n
        WHERE n.account = viewer.id AND n.object = p.id
        AND n.kind IN (${notificationKind.mention}::smallint, ${notificationKind.quote}::smallint)))
    FROM posts p, (SELECT ${account}::bigint AS id) viewer WHERE p.id = q.post_id)`

export const make = Effect.map(SqlClient.SqlClient, (sql) =>
  operations("QuoteStore", {
    /** Detaches the quoted post for good. Idempotent. Returns false if `quoting` is not known to quote it. */
    revoke: (quoted: PostId, quoting: PostId) =>
      Effect.map(
        sql`UPDATE quotes SET revoked = true WHERE post_id = ${quoting} AND quoted = ${quoted} RETURNING 1`,
        (rows) => rows.length > 0
      ),
    /** Returns a page of the posts that quote `quoted`, newest first, without revoked quotes. */
    page: (quoted: PostId, query: PageQuery & WithShownTo) =>
      page(sql, quoted, query, onlyVisible(sql, query.shownTo, "q.post_id")),
    /** Like `page`, for the quoted author: it has all quotes that they can know of, despite blocks and mutes. */
    pageForAuthor: (quoted: PostId, author: AccountId, query: PageQuery) =>
      page(sql, quoted, query, isKnownTo(sql, author))
  }))

export class QuoteStore extends Context.Service<QuoteStore>()("rookery/store/QuoteStore", { make }) {}
