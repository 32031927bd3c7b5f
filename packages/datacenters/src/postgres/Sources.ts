/** What a transaction must know about the accounts that deliver remote posts: their authors, or their groups. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { hasRow } from "@rookery/store/db/Lookups"
import { int8s, type Sql } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { sourceOf } from "../messages/ReplicatedChange.ts"
import type { ChangeSet } from "./ChangeSet.ts"

export interface Source {
  readonly no: number
  /** Followers in this datacenter. */
  readonly followers: number
  /** Whether somebody here follows the account, or has it in a list. */
  readonly isFollowed: boolean
  /** Whether somebody here has asked to be notified of its posts. */
  readonly hasSubscribers: boolean
  /**
   * The id below which a waiting backfill covers the posts, or 0. Only a fan-out adds posts to the feed caches of pulled
   * authors, so their backfills do not count.
   */
  readonly backfilledTo: bigint
}

export type Sources = ReadonlyMap<AccountId, Source>

/** Call it after the follows of the same changes are applied. Runs no statement without posts and tombstones. */
export const read = (sql: SqlClient.SqlClient, { Post, Tombstone }: ChangeSet): Sql<Sources> =>
  Post.length + Tombstone.length === 0 ? Effect.succeed(new Map()) : Effect.map(
    sql<Source & { account: AccountId }>`
      SELECT account, no, followers,
        followers > 0 OR ${sql.literal(hasRow("list_members", "account = a.account"))} AS "isFollowed",
        followers > 0 AND ${
          sql.literal(hasRow("follows", "followee = a.account AND active AND notify"))
        } AS "hasSubscribers",
        (SELECT coalesce(max(followed_at), 0) FROM backfills WHERE author = a.account AND a.mode = 0) AS "backfilledTo"
      FROM authors a WHERE account = ANY(${int8s([...Post, ...Tombstone].map(sourceOf))})`,
    (rows) => new Map(rows.map((row) => [row.account, row]))
  )
