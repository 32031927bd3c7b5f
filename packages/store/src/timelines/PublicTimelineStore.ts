/**
 * Pages of public and hashtag timelines (domain/timelines/PublicTimelines.ts) from the database. Each page is a scan of
 * one index.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as PublicTimelines from "@rookery/domain/timelines/PublicTimelines"
import { boundsOf, type PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Clock, Context, Effect } from "effect"
import { SqlClient, type SqlError, type Statement } from "effect/sql"
import { int4s, int8s, type Stored, texts } from "../db/Statement.ts"
import { isGroup } from "../groups/GroupSql.ts"
import { tagUsages, type Usages } from "../hashtags/TagUsage.ts"
import { groupOf, isOnlyMe, isOpen, isOpenToFollowers, isPublic } from "../posts/AudienceSql.ts"
import * as Share from "../posts/Share.ts"
import type { WithShownTo } from "../posts/ShownTo.ts"
import { onlyVisible } from "../posts/ShownToSql.ts"
import { heavyRead } from "../replicas/Routing.ts"
import type { AuthorQuery } from "./TimelineTypes.ts"

export type { TagUsageDay, Usages } from "../hashtags/TagUsage.ts"

/** Restricts a page to posts with pictures, or to posts of this or of other sites. */
export interface PublicTimelinePageQuery extends PageQuery, WithShownTo {
  readonly onlyMedia?: boolean
  readonly origin?: "own" | "others" | undefined
  /** The numbers of the other datacenters that `origin` counts as own. */
  readonly cells?: ReadonlyArray<number>
}

/** Normalised tags. A post matches if it has one of `any`, each of `all` and none of `none`. */
export interface TagQuery extends PublicTimelinePageQuery {
  readonly any: ReadonlyArray<string>
  readonly all: ReadonlyArray<string>
  readonly none: ReadonlyArray<string>
}

/** The newest public posts with a hashtag above `sinceId`. */
export interface NewestOfTag extends Pick<PageQuery, "limit" | "sinceId"> {
  readonly tag: string
}

interface IdRow {
  readonly id: PostId
}

const newestFirst = (query: PageQuery, rows: Effect.Effect<ReadonlyArray<IdRow>, SqlError.SqlError>) =>
  Effect.map(rows, (found) => (query.minId > 0n ? found.toReversed() : found).map((row) => row.id))

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const order = (column: string, query: PageQuery) =>
    sql`ORDER BY ${sql.literal(`${column} ${query.minId > 0n ? "ASC" : "DESC"}`)} LIMIT ${query.limit}`

  /** Condition on the post id in column `post`. Empty unless the query asks for pictures. */
  const withMedia = (query: PublicTimelinePageQuery, post: string) =>
    sql.literal(
      query.onlyMedia === true ? `AND EXISTS (SELECT FROM posts o WHERE o.id = ${post} AND o.media IS NOT NULL)` : ""
    )

  /** Empty unless the query names an origin, so it costs nothing with a single datacenter. */
  const withOrigin = ({ cells = [], origin }: PublicTimelinePageQuery, id: string) =>
    origin === undefined
      ? sql``
      : sql`AND ${sql.literal(origin === "own" ? "" : "NOT")} ${Share.isAtSite(sql, id, cells)}`

  const publicPage = (query: PublicTimelinePageQuery) => {
    const { above, below } = boundsOf(query)
    return sql<IdRow>`
      SELECT id FROM posts
      WHERE deleted_at IS NULL AND ${sql.literal(isPublic())} AND repost_of IS NULL AND (reply_to IS NULL
        OR reply_to_author = author)
        AND id > ${above} AND id < ${below} ${sql.literal(query.onlyMedia === true ? "AND media IS NOT NULL" : "")}
        ${withOrigin(query, "id")} ${onlyVisible(sql, query.shownTo, "posts.id")}
      ${order("id", query)}`
  }

  const singleTagPage = (tag: string, query: PublicTimelinePageQuery) => {
    const { above, below } = boundsOf(query)
    return sql<IdRow>`
      SELECT post_id AS id FROM post_tags
      WHERE tag = ${tag} AND ${sql.literal(isPublic())} AND post_id > ${above} AND post_id < ${below} ${
        withMedia(query, "post_id")
      } ${withOrigin(query, "post_id")}
        ${onlyVisible(sql, query.shownTo, "post_tags.post_id")}
      ${order("post_id", query)}`
  }

  const newestOfTags = (wanted: ReadonlyArray<NewestOfTag>) =>
    Effect.map(
      sql<{ ids: ReadonlyArray<PostId> }>`
        SELECT ARRAY(
          SELECT post_id FROM post_tags t WHERE t.tag = i.tag AND ${sql.literal(isPublic("t"))} AND post_id > i.above
          ORDER BY post_id DESC LIMIT i.most
        ) AS ids
        FROM unnest(${texts(wanted.map(({ tag }) => tag))}, ${int8s(wanted.map(({ sinceId }) => sinceId))},
          ${int4s(wanted.map(({ limit }) => limit))}) WITH ORDINALITY AS i (tag, above, most, ord)
        ORDER BY i.ord`,
      (rows) => rows.map(({ ids }) => ids)
    )

  const tagPage = (query: TagQuery) => {
    const { above, below } = boundsOf(query)
    // A sparse datacenter stores only the followed hashtags of others' posts. Their owners know which ones they lack.
    const hasAllTags = sql.literal(query.none.length === 0 ? "" : `AND ${Share.isIn("unasked", "t.post_id")}`)
    return sql<IdRow>`
      SELECT DISTINCT id FROM unnest(${texts(query.any)}) AS wanted (tag) CROSS JOIN LATERAL (
        SELECT t.post_id AS id FROM post_tags t
        WHERE t.tag = wanted.tag AND ${sql.literal(isPublic("t"))} AND t.post_id > ${above} AND t.post_id < ${below}
          ${hasAllTags} ${withMedia(query, "t.post_id")} ${withOrigin(query, "t.post_id")}
          AND (
            SELECT array_agg(o.tag) @> ${texts(query.all)} AND NOT array_agg(o.tag) && ${texts(query.none)}
            FROM post_tags o WHERE o.post_id = t.post_id)
          ${onlyVisible(sql, query.shownTo, "t.post_id")}
        ${order("id", query)}
      ) pages ${order("id", query)}`
  }

  const authorTagPage = (author: AccountId, tag: string, query: AuthorQuery) => {
    const { above, below } = boundsOf(query)
    const where = (source: Statement.Fragment) => sql`(
      SELECT t.post_id AS id FROM post_tags t JOIN posts p ON p.id = t.post_id
      WHERE ${source} AND t.tag = ${tag} AND t.post_id > ${above} AND t.post_id < ${below}
        AND (NOT ${query.excludeReplies} OR p.reply_to IS NULL OR p.reply_to_author = p.author)
        ${withMedia(query, "t.post_id")} ${onlyVisible(sql, query.shownTo, "t.post_id")}
      ${order("t.post_id", query)})`
    const mayBeAuthor = query.shownTo === undefined || query.shownTo.viewer === author
    const withPrivate = mayBeAuthor ? `(${isOpenToFollowers("t")} OR ${isOnlyMe("p")})` : isOpenToFollowers("t")
    const ofPerson = sql`t.author = ${author} AND ${sql.literal(query.includePrivate ? withPrivate : isOpen("t"))}`
    const ofGroup = sql`${sql.literal(groupOf("p"))} = ${author} AND p.deleted_at IS NULL
      AND ${sql.literal(query.includePrivate ? "true" : isOpen("t"))}`
    return Effect.flatMap(
      sql`SELECT FROM accounts a WHERE id = ${author} AND ${sql.literal(isGroup("a.id"))}`,
      (groups) => sql<IdRow>`${where(groups.length > 0 ? ofGroup : ofPerson)}`
    )
  }

  return {
    /** Returns a page of a timeline, newest first. A short page is the end. */
    page: (timeline: string, query: PublicTimelinePageQuery): Stored<ReadonlyArray<PostId>> => {
      const tag = PublicTimelines.tagOf(timeline)
      return heavyRead(
        sql,
        "PublicTimelineStore.page",
        newestFirst(query, tag === undefined ? publicPage(query) : singleTagPage(tag, query))
      )
    },
    /** Returns a list for each request, in order, with the newest post first. */
    newestOfTags: (wanted: ReadonlyArray<NewestOfTag>): Stored<ReadonlyArray<ReadonlyArray<PostId>>> =>
      heavyRead(sql, "PublicTimelineStore.newestOfTags", newestOfTags(wanted)),
    /** Returns a page of posts that match several tags. */
    tagPage: (query: TagQuery): Stored<ReadonlyArray<PostId>> =>
      heavyRead(sql, "PublicTimelineStore.tagPage", newestFirst(query, tagPage(query))),
    /** Returns an author's posts with a tag. */
    authorTagPage: (author: AccountId, tag: string, query: AuthorQuery): Stored<ReadonlyArray<PostId>> =>
      heavyRead(sql, "PublicTimelineStore.authorTagPage", newestFirst(query, authorTagPage(author, tag, query))),
    /**
     * Returns the last seven days of each tag, today first. For a very popular tag, counts only its newest 100,000
     * posts. At most 100 tags.
     */
    tagUsage: (
      tags: ReadonlyArray<string>,
      share?: Share.Share
    ): Stored<Usages> =>
      heavyRead(
        sql,
        "PublicTimelineStore.tagUsage",
        Effect.flatMap(Clock.currentTimeMillis, (now) => tagUsages(sql, tags, now, share))
      )
  }
})

export class PublicTimelineStore
  extends Context.Service<PublicTimelineStore>()("rookery/store/PublicTimelineStore", { make })
{}
