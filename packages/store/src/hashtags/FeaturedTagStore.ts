/**
 * Hashtags that people feature on their profiles. Posts are counted when somebody looks, so that publishing has nothing
 * to do for them.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as PastIds from "@rookery/domain/ids/PastIds"
import * as Limits from "@rookery/domain/Limits"
import { Context, Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import { operations, type Sql } from "../db/Statement.ts"
import { isFeed } from "../feeds/FeedSql.ts"
import { isOpen } from "../posts/AudienceSql.ts"

/** A featured hashtag, with the author's public and unlisted posts that have it. */
export interface FeaturedTag {
  readonly id: bigint
  /** Normalised. */
  readonly tag: string
  readonly posts: number
  /** When the last of these posts was written, in milliseconds since 1970. */
  readonly lastPostAt: number | null
}

/** Number of latest posts whose hashtags are suggested. */
const suggestedFrom = 1_000

interface Row {
  readonly id: bigint
  readonly tag: string
  readonly posts: bigint
  readonly last: PostId | null
}

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const listed = (which: Statement.Fragment) =>
    Effect.map(
      sql<Row>`
        SELECT f.id, f.tag, used.posts, used.last FROM featured_tags f CROSS JOIN LATERAL (
          SELECT count(*) AS posts, max(post_id) AS last FROM post_tags t
            WHERE t.author = f.account AND t.tag = f.tag AND ${sql.literal(isOpen("t"))}
        ) used WHERE ${which} ORDER BY used.posts DESC, f.id`,
      (rows) =>
        rows.map(({ id, last, posts, tag }): FeaturedTag => ({
          id,
          tag,
          posts: Number(posts),
          lastPostAt: last === null ? null : PastIds.millisOf(last)
        }))
    )

  /**
   * Idempotent. `Full`: the account already features `Limits.featuredTagsMax` others, however many requests come at the
   * same time. Locks the author row first, so that the count below stays valid until the commit.
   */
  const feature = (account: AccountId, tag: string): Sql<FeaturedTag | "Full"> =>
    sql.withTransaction(Effect.gen(function*() {
      yield* sql`SELECT FROM authors WHERE account = ${account} FOR UPDATE`
      const [others] = yield* sql<
        { count: bigint }
      >`SELECT count(*) AS count FROM featured_tags WHERE account = ${account} AND tag <> ${tag}`
      if (others!.count >= Limits.featuredTagsMax) return "Full"
      yield* sql`INSERT INTO featured_tags (account, tag) VALUES (${account}, ${tag}) ON CONFLICT DO NOTHING`
      return (yield* listed(sql`f.account = ${account} AND f.tag = ${tag}`))[0]!
    }))

  /** Returns hashtags that the account used lately and does not feature, the most used one first. */
  const suggestions = (account: AccountId, limit: number): Sql<ReadonlyArray<string>> =>
    Effect.map(
      sql<{ tag: string }>`
        SELECT t.tag FROM (
          SELECT id FROM posts WHERE author = ${account} AND deleted_at IS NULL ORDER BY id DESC LIMIT ${suggestedFrom}
        ) p JOIN post_tags t ON t.post_id = p.id AND NOT ${sql.literal(isFeed("t.tag"))}
        WHERE NOT EXISTS (SELECT FROM featured_tags f WHERE f.account = ${account} AND f.tag = t.tag)
        GROUP BY t.tag ORDER BY count(*) DESC, max(p.id) DESC LIMIT ${limit}`,
      (rows) => rows.map((row) => row.tag)
    )

  return operations("FeaturedTagStore", {
    /** The most used one first. */
    list: (account: AccountId): Sql<ReadonlyArray<FeaturedTag>> => listed(sql`f.account = ${account}`),
    feature,
    /** Returns false if the account does not feature the hashtag. */
    unfeature: (account: AccountId, which: { readonly id: bigint } | { readonly tag: string }) =>
      Effect.map(
        sql`DELETE FROM featured_tags WHERE account = ${account} AND ${
          "id" in which ? sql`id = ${which.id}` : sql`tag = ${which.tag}`
        } RETURNING 1`,
        (rows) => rows.length > 0
      ),
    suggestions
  })
})

export class FeaturedTagStore extends Context.Service<FeaturedTagStore>()("rookery/store/FeaturedTagStore", { make }) {}
