/** Converts rows that the sweep has not reached yet, before a change of the other half is applied to them. */
import { int8s, type Sql } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { lock, pairsOf } from "../../postgres/ApplyEdges.ts"
import type { ChangeSet } from "../../postgres/ChangeSet.ts"
import * as Counters from "./Counters.ts"
import * as Posts from "./Posts.ts"
import * as Relations from "./Relations.ts"
import { read, withoutTriggers } from "./SweepState.ts"

const among = (
  sql: SqlClient.SqlClient,
  columns: string,
  pairs: ReadonlyArray<readonly [bigint, bigint]>
) => sql`(${sql.literal(columns)}) IN (
    SELECT * FROM unnest(${int8s(pairs.map(([one]) => one))}, ${int8s(pairs.map(([, two]) => two))}))`

const follows = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, other: number, set: ChangeSet) {
  const pairs = pairsOf(set)
  if (pairs.length === 0) return
  yield* lock(sql, [...new Set(pairs.flat())])
  yield* Relations.recordFollows(sql, other, among(sql, "follower, followee", pairs))
})

/** For a rejoin from a backup of an unfinished sweep. Without its record, one side of a follow would end the follow. */
export const beforeAdopting = (sql: SqlClient.SqlClient, copies: ChangeSet): Sql<void> =>
  Effect.flatMap(read(sql), (state) => state === undefined ? Effect.void : follows(sql, state.other, copies))

/** Call it in the transaction that applies the changes, before anything else. Most changes need no conversion. */
export const beforeApplying = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, other: number, set: ChangeSet) {
  yield* follows(sql, other, set)
  if (set.Post.length > 0) {
    const unreduced = yield* Posts.unreducedAmong(sql, other, set.Post.map(({ id }) => id))
    if (unreduced.length > 0) yield* Posts.reduce(sql, other, unreduced.map(({ id }) => id))
  }
  if (set.Counts.length > 0) yield* Counters.bookOtherShare(sql, other, set.Counts.map(({ post }) => post), true)
  const likes = among(sql, "account, post_id", set.Like.map(({ account, post }) => [account, post]))
  if (set.Like.length > 0 && (yield* sql`SELECT FROM likes WHERE ${likes} LIMIT 1`).length > 0) {
    yield* withoutTriggers(sql, Relations.convertLikes(sql, other, likes))
  }
})
