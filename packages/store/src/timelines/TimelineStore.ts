/**
 * Home and author timelines read from the database. This is the truth from which windows are built. Postgres has pages,
 * and data for windows and author feed caches.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { boundsOf, type Entry, type PageQuery } from "@rookery/domain/timelines/TimelinePage"
import { Context, Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import { uniqueLookup } from "../db/Lookups.ts"
import { bools, int4s, int8s, type Stored, texts } from "../db/Statement.ts"
import { deliveredBy } from "../groups/GroupSql.ts"
import { groupOf, isOnlyMe, isOpen, isOpenToFollowers, isPublic } from "../posts/AudienceSql.ts"
import { postWith } from "../posts/RecentPosts.ts"
import type { ShownTo } from "../posts/ShownTo.ts"
import { onlyVisible } from "../posts/ShownToSql.ts"
import { blockedBetween, followeesInHome } from "../relations/RelationRules.ts"
import { heavyRead } from "../replicas/Routing.ts"
import { ofAuthor } from "./AuthorIndexes.ts"
import * as RecentIdReads from "./RecentIdReads.ts"
import * as ShownPages from "./ShownPages.ts"
import * as SourcePages from "./SourcePages.ts"
import type { AuthorPageRequest, AuthorQuery, HomeQuery } from "./TimelineTypes.ts"
import { loadWindows } from "./WindowLoad.ts"

export type { Changes, Position } from "./RecentIdReads.ts"
export * from "./TimelineTypes.ts"

const direction = (upwards: boolean): string => upwards ? "ASC" : "DESC"

/**
 * Condition that hides reposts of deleted posts and of suspended authors. It is a scalar subquery, so that it runs only
 * for the few reposts. A remote original may have no row here.
 */
const isRepostVisible = `(p.repost_of IS NULL OR coalesce(
  (SELECT o.deleted_at IS NULL AND NOT w.disabled FROM ${postWith("p.repost_of", "author, deleted_at")} o,
    LATERAL (SELECT disabled FROM authors WHERE account = o.author OFFSET 0) w),
  is_remote(p.repost_of)))`

/** Hides only reposts of deleted posts. For ids that fronts cache, since nothing tells them when a suspension ends. */
const isRepostLive = `(p.repost_of IS NULL OR coalesce(
  (SELECT o.deleted_at IS NULL FROM ${postWith("p.repost_of", "deleted_at")} o), is_remote(p.repost_of)))`

/** Condition: the post `p` is on its author's profile, for strangers or `withPrivate` for followers and the author. */
const onProfile = (withPrivate: boolean): string =>
  withPrivate ? `(${isOpenToFollowers("p")} OR ${isOnlyMe("p")})` : isOpen("p")

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  /** `authors_disabled` finds the suspended followees in one pass, however many other accounts are suspended. */
  const sourcesOf = (reader: AccountId): SourcePages.Sources => ({
    accounts: sql`
      WITH followed AS MATERIALIZED (${followeesInHome(sql, reader)})
      SELECT followee FROM followed WHERE followee NOT IN (
        SELECT account FROM authors WHERE disabled AND account = ANY(ARRAY(SELECT followee FROM followed)))
      UNION ALL SELECT ${reader}`,
    reader,
    condition: sql.literal(`AND ${isRepostVisible}`)
  })

  /** Adds the posts of followed hashtags to the followees' entries. Both have the nearest entry first. */
  const withTags = (reader: AccountId, query: PageQuery, tags: ReadonlyArray<string>, page: ReadonlyArray<Entry>) => {
    const { above, below, upwards } = boundsOf(query)
    const edge = page.length < query.limit ? undefined : page.at(-1)!.id
    const [from, to] = upwards ? [above, edge ?? below] : [edge ?? above, below]
    const order = sql`ORDER BY id ${sql.literal(direction(upwards))} LIMIT ${query.limit}`
    return sql<Entry>`
      SELECT id, max(no) AS "authorNo" FROM (
        SELECT * FROM unnest(${int8s(page.map(({ id }) => id))}, ${int4s(page.map(({ authorNo }) => authorNo))})
        UNION ALL
        SELECT e.id, 0 FROM unnest(${texts(tags)}) AS f (tag) CROSS JOIN LATERAL (
          SELECT t.post_id AS id FROM post_tags t
          WHERE t.tag = f.tag AND ${sql.literal(isPublic("t"))} AND t.post_id > ${from} AND t.post_id < ${to}
            AND t.author NOT IN (SELECT account FROM list_members WHERE owner = ${reader} AND account <> ${reader} AND exclusive)
          ${order}
        ) e
      ) every (id, no) GROUP BY id ${order}`
  }

  const homePage = (reader: AccountId, query: HomeQuery) => {
    const { tags = [] } = query
    return ShownPages.page(sql, query, (part) => {
      const page = SourcePages.page(sql, sourcesOf(reader), part)
      return tags.length === 0 ? page : Effect.flatMap(page, (entries) => withTags(reader, part, tags, entries))
    })
  }

  /**
   * Reads pages in one statement. All must have the same direction, and all or none include followers-only posts, since
   * each case has its own index. Replies to oneself do not count as replies here.
   */
  const pagesOf = (
    upwards: boolean,
    withPrivate: boolean,
    requests: ReadonlyArray<AuthorPageRequest>,
    reposts: string
  ) => {
    const bounds = requests.map(({ query }) => boundsOf(query))
    const flags = (flag: (query: AuthorQuery) => boolean) => bools(requests.map(({ query }) => flag(query)))
    const idsWhere = (condition: Statement.Fragment) => sql`
          SELECT p.id FROM posts p
          WHERE ${condition} AND p.deleted_at IS NULL AND p.id > i.above AND p.id < i.below
            AND (p.reply_to IS NULL OR p.reply_to_author = p.author OR NOT i.without_replies)
            AND (p.repost_of IS NULL OR NOT i.without_reposts) AND ${sql.literal(reposts)}
            AND (p.media IS NOT NULL OR NOT i.only_media)
          ORDER BY p.id ${sql.literal(direction(upwards))} LIMIT i.most`
    const ofPerson = (isByAuthor: Statement.Fragment) =>
      idsWhere(sql`${isByAuthor} AND ${sql.literal(onProfile(withPrivate))}`)
    return Effect.map(
      sql<{ ids: ReadonlyArray<PostId> }>`
        SELECT CASE WHEN EXISTS (SELECT FROM groups g WHERE g.account = i.author AND (${withPrivate} OR NOT g.private))
          THEN array(${idsWhere(sql.literal(`${groupOf("p")} = i.author`))})
          ELSE array(${ofAuthor(sql, sql`i.author`, ofPerson)}) END AS ids
        FROM unnest(${int8s(requests.map((request) => request.author))}, ${int8s(bounds.map((of) => of.above))},
            ${int8s(bounds.map((of) => of.below))}, ${int4s(requests.map(({ query }) => query.limit))},
            ${flags((query) => query.excludeReplies)}, ${flags((query) => query.excludeReposts)},
            ${flags((query) => query.onlyMedia === true)}) WITH ORDINALITY
          AS i (author, above, below, most, without_replies, without_reposts, only_media, ord)
        ORDER BY i.ord`,
      (rows) => rows.map(({ ids }) => upwards ? ids.toReversed() : ids)
    )
  }

  const authorPages = (upwards: boolean, requests: ReadonlyArray<AuthorPageRequest>, reposts = isRepostVisible) => {
    const [open, all] = [false, true].map((withPrivate) =>
      requests.filter(({ query }) => query.includePrivate === withPrivate)
    )
    if (open!.length === 0 || all!.length === 0) return pagesOf(upwards, open!.length === 0, requests, reposts)
    return Effect.map(
      Effect.all([pagesOf(upwards, false, open!, reposts), pagesOf(upwards, true, all!, reposts)], { concurrency: 2 }),
      ([openPages, allPages]) => {
        const next = { open: 0, all: 0 }
        return requests.map(({ query }) => query.includePrivate ? allPages[next.all++]! : openPages[next.open++]!)
      }
    )
  }

  /**
   * Reads whether all posts of the author are hidden from the viewer, and whether the viewer may see followers-only
   * posts. `isPrivateGroup` is null for a person.
   */
  const relationTo = (author: AccountId, { viewer }: ShownTo) =>
    Effect.map(
      sql<{ isHidden: boolean; isFollower: boolean; isPrivateGroup: boolean | null }>`
        SELECT ${blockedBetween(sql, "i.viewer", "i.author")} AS "isHidden", ${viewer === author}
          OR EXISTS (SELECT FROM follows WHERE follower = i.viewer AND followee = i.author AND active) AS "isFollower",
          (SELECT private FROM groups WHERE account = i.author) AS "isPrivateGroup"
        FROM (SELECT ${viewer ?? null}::bigint AS viewer, ${author}::bigint AS author) i`,
      ([row]) => row!
    )

  /**
   * Reads a page as one viewer sees it. Without a follow, that is public and unlisted posts, and followers-only posts
   * that mention them.
   */
  const authorPageFor = (author: AccountId, query: AuthorQuery, to: ShownTo) => {
    const { above, below, upwards } = boundsOf(query)
    const order = sql`ORDER BY id ${sql.literal(direction(upwards))} LIMIT ${query.limit}`
    const conditions = sql`
      p.deleted_at IS NULL AND p.id > ${above} AND p.id < ${below}
      ${sql.literal(query.excludeReplies ? "AND (p.reply_to IS NULL OR p.reply_to_author = p.author)" : "")}
      ${sql.literal(query.excludeReposts ? "AND p.repost_of IS NULL" : "")}
      ${sql.literal(query.onlyMedia === true ? "AND p.media IS NOT NULL" : "")} ${onlyVisible(sql, to, "p.id")}`
    // Others would look up each of the author's "only me" posts, only to drop it.
    const forFollower = to.viewer === author ? onProfile(true) : isOpenToFollowers("p")
    const own = (withPrivate: boolean) =>
      ofAuthor(sql, sql`${author}::bigint`, (isByAuthor) => sql`
        SELECT p.id FROM posts p WHERE ${isByAuthor} AND ${sql.literal(withPrivate ? forFollower : onProfile(false))}
          AND ${conditions} ${order}`)
    const mentioning = sql`
      SELECT p.id FROM private_mentions m JOIN posts p ON p.id = m.post_id
      WHERE m.account = ${
        to.viewer ?? null
      } AND m.author = ${author} AND m.post_id > ${above} AND m.post_id < ${below} AND ${conditions} ${order}`
    return Effect.gen(function*() {
      const { isFollower, isHidden, isPrivateGroup } = yield* relationTo(author, to)
      if (isPrivateGroup === null ? isHidden : isPrivateGroup && !isFollower) return []
      const rows = yield* isPrivateGroup !== null
        ? sql<{ id: PostId }>`SELECT p.id FROM posts p WHERE ${
          sql.literal(groupOf("p"))
        } = ${author} AND ${conditions} ${order}`
        : isFollower || to.viewer === undefined
        ? sql<{ id: PostId }>`${own(isFollower)}`
        : sql<{ id: PostId }>`SELECT id FROM ((${own(false)}) UNION (${mentioning})) found ${order}`
      return (upwards ? rows.toReversed() : rows).map((row) => row.id)
    })
  }

  const newestOf = (authors: ReadonlyArray<{ readonly author: AccountId; readonly since: bigint }>, limit: number) =>
    Effect.map(
      sql<{ author: AccountId; ids: ReadonlyArray<PostId> | null }>`
        SELECT i.author, (
          SELECT array_agg(id ORDER BY id DESC) FROM (
            ${
              deliveredBy(sql, { source: "i.author", rest: sql`AND p.id >= i.since ORDER BY p.id DESC LIMIT ${limit}` })
            }
          ) newest
        ) AS ids
        FROM unnest(${int8s(authors.map((row) => row.author))}, ${int8s(authors.map((row) => row.since))})
          AS i (author, since)`,
      (rows) => new Map(rows.map((row) => [row.author, row.ids ?? []]))
    )

  return {
    /**
     * Loads the windows of many readers together: the newest posts of their followees and their own, not older than
     * `since`. If older posts have arrived from other datacenters after the time of `since`, it reads back to them.
     * Returns at most `entriesMax` entries a reader, and may stop at `perAuthorMax` of an author; cutting raises the
     * floor. Leaves out unknown readers. At most 256 readers.
     */
    loadWindows: loadWindows(sql),
    /** Reads the next `count` posts of all authors, downwards. Deleted ones count too, but are left out. */
    idsBelow: (below: bigint, count: number): Stored<RecentIdReads.OlderIds> =>
      heavyRead(sql, "TimelineStore.idsBelow", RecentIdReads.idsBelow(sql, below, count)),
    /** Reads whom the readers follow and hide, and the recent changes of all posts. Leaves out unknown readers. */
    readersAndChanges: (
      readers: ReadonlyArray<AccountId>,
      query: RecentIdReads.ChangesQuery
    ): Stored<RecentIdReads.ReadersAndChanges> =>
      heavyRead(sql, "TimelineStore.readersAndChanges", RecentIdReads.readersAndChanges(sql, readers, query)),
    /**
     * Reads a page of a home timeline. Returns the newest first. A short page is the end. `authorNo` is 0 for posts that
     * are there only because of a hashtag.
     */
    homePage: (reader: AccountId, query: HomeQuery): Stored<ReadonlyArray<Entry>> =>
      heavyRead(sql, "TimelineStore.homePage", homePage(reader, query)),
    /**
     * Returns the oldest reposts of a post by the reader, and by the people whose reposts the reader follows. A post can have
     * any number of reposts, so it reads no more of them than the reader has follows. If there are more, it looks up each follow.
     */
    followedReposts: (reader: AccountId, post: bigint, limit: number): Stored<ReadonlyArray<PostId>> =>
      heavyRead(
        sql,
        "TimelineStore.followedReposts",
        Effect.map(
          sql<{ id: PostId }>`
            WITH followed AS MATERIALIZED (
              SELECT followee FROM follows WHERE follower = ${reader} AND active AND reblogs UNION ALL SELECT ${reader}
            ), reposters AS MATERIALIZED (
              SELECT account FROM reposts WHERE post_id = ANY(ARRAY[${post}::bigint])
              ORDER BY post_id, wrapper DESC LIMIT (SELECT count(*) FROM followed)
            )
            SELECT r.wrapper AS id FROM (
              SELECT followee FROM followed
              WHERE (SELECT count(*) FROM reposters) = (SELECT count(*) FROM followed) OR followee IN (TABLE reposters) OFFSET 0
            ) f, (SELECT ${post}::bigint AS id) p,
              LATERAL ${sql.literal(uniqueLookup("reposts", { account: "f.followee", post_id: "p.id" }))} r
            ORDER BY r.wrapper LIMIT ${limit}`,
          (rows) => rows.map(({ id }) => id)
        )
      ),
    /** Returns a page of an author's timeline, newest first. */
    authorPage: (author: AccountId, query: AuthorQuery): Stored<ReadonlyArray<PostId>> =>
      heavyRead(
        sql,
        "TimelineStore.authorPage",
        query.shownTo === undefined
          ? Effect.map(authorPages(query.minId > 0n, [{ author, query }]), ([ids]) => ids!)
          : authorPageFor(author, query, query.shownTo)
      ),
    /**
     * Returns a page for each request, in order, also with reposts of suspended authors. `minId` must be 0, and `shownTo`
     * must be missing.
     */
    authorPages: (requests: ReadonlyArray<AuthorPageRequest>): Stored<ReadonlyArray<ReadonlyArray<PostId>>> =>
      heavyRead(sql, "TimelineStore.authorPages", authorPages(false, requests, isRepostLive)),
    /**
     * Returns the newest post ids of each author that followers can see. Newest first, at most `limit` an author, not
     * older than `since`.
     */
    newestOf: (
      authors: ReadonlyArray<{ readonly author: AccountId; readonly since: bigint }>,
      limit: number
    ): Stored<ReadonlyMap<AccountId, ReadonlyArray<PostId>>> =>
      heavyRead(sql, "TimelineStore.newestOf", newestOf(authors, limit))
  }
})

export class TimelineStore extends Context.Service<TimelineStore>()("rookery/store/TimelineStore", { make }) {}
