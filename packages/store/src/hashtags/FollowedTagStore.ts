/** Hashtags and feeds that people follow. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import { Context, Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { newestFirst, pageBy } from "../db/Paging.ts"
import { operations, type Sql, storable } from "../db/Statement.ts"
import { isFeed } from "../feeds/FeedSql.ts"
import * as Undos from "../imports/Undos.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import { reloadWindow } from "../timelines/WindowReload.ts"

/**
 * - `Changed`: committed. `outboxId` is the row that updates the account's window.
 * - `Same`: nothing to change.
 * - `Full`: the account follows `Limits.followedTagsMax` hashtags.
 */
export type FollowTagResult =
  | { readonly _tag: "Changed"; readonly outboxId: bigint }
  | { readonly _tag: "Same" }
  | { readonly _tag: "Full" }

const full: FollowTagResult = { _tag: "Full" }
const same: FollowTagResult = { _tag: "Same" }

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const follow = (account: AccountId, tag: string): Effect.Effect<boolean | "Full", SqlError.SqlError> =>
    Effect.gen(function*() {
      const [row] = yield* sql<{ others: bigint; isFollowed: boolean }>`
        SELECT count(*) AS others, coalesce(bool_or(tag = ${tag}), false) AS "isFollowed" FROM followed_tags WHERE account = ${account}`
      if (row!.isFollowed) return false
      if (Number(row!.others) >= Limits.followedTagsMax) return "Full"
      yield* sql`INSERT INTO followed_tags (account, tag) VALUES (${account}, ${tag})`
      return true
    })

  const unfollow = (account: AccountId, tag: string) =>
    Effect.map(
      sql`
        WITH ended AS (DELETE FROM followed_tags WHERE account = ${account} AND tag = ${tag} RETURNING account, tag),
          feeds AS (SELECT * FROM ended WHERE ${sql.literal(isFeed("tag"))}),
          ${sql.literal(Undos.record("feed_follow", "feeds", "tag"))}
        SELECT FROM ended`,
      (rows) => rows.length > 0
    )

  /** Locks the reader row first, so that the count stays valid until the commit. */
  const set = (account: AccountId, tag: string, following: boolean) =>
    sql.withTransaction(Effect.gen(function*() {
      yield* sql`SELECT FROM readers WHERE account = ${account} FOR UPDATE`
      const changed = yield* following ? follow(account, tag) : unfollow(account, tag)
      if (changed === "Full") return full
      const outboxId = changed ? yield* reloadWindow(sql, account) : undefined
      return outboxId === undefined ? same : { _tag: "Changed", outboxId } as const
    }))

  /** Returns the latest followed tag first. */
  const listWhere =
    (condition: string) =>
    (
      account: AccountId,
      query: CursorQuery
    ): Sql<ReadonlyArray<{ readonly tag: string; readonly cursor: bigint }>> =>
      Effect.map(
        sql<
          { tag: string; cursor: bigint }
        >`SELECT tag, id AS cursor FROM followed_tags WHERE account = ${account} AND ${sql.literal(condition)} AND ${
          pageBy(sql, "id", query)
        }`,
        (rows) => newestFirst(query, rows)
      )

  return operations("FollowedTagStore", {
    /** Follows or unfollows a normalised tag. */
    set: (account: AccountId, tag: string, following: boolean): Sql<FollowTagResult> =>
      set(account, storable(tag), following),
    has: (account: AccountId, tag: string): Sql<boolean> =>
      Effect.map(sql`SELECT FROM followed_tags WHERE account = ${account} AND tag = ${tag}`, (rows) => rows.length > 0),
    list: listWhere(`NOT ${isFeed("tag")}`),
    feeds: listWhere(isFeed("tag"))
  })
})

export class FollowedTagStore extends Context.Service<FollowedTagStore>()("rookery/store/FollowedTagStore", { make }) {}
