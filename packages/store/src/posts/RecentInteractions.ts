/** Reads which of the newest posts people have liked, reposted, bookmarked and voted in. */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import type { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { int8s } from "../db/Statement.ts"
import type { RecentInteractionsRow } from "./PostTypes.ts"

/** `order` is empty for votes, whose index has none. */
const postsIn = (table: string, limit: number, order = "ORDER BY post_id DESC"): string => `(
  SELECT string_agg(int8send(post_id), '' ORDER BY post_id)
  FROM (SELECT post_id FROM ${table} WHERE account = i.viewer ${order} LIMIT ${limit}) newest)`

/** Only the index by account has this order. While nobody has reacted, that by post looks as cheap. */
const emojiOf = (limit: number): string => `(
  SELECT json_object_agg(post_id, emoji) FROM (
    SELECT post_id, emoji FROM likes WHERE account = ANY(ARRAY[i.viewer]) AND emoji IS NOT NULL
    ORDER BY account DESC, post_id DESC LIMIT ${limit}
  ) newest)`

/** The columns of a `RecentInteractionsRow` for `i.viewer`. */
export const columns = (limit: number): string => `i.viewer, ${postsIn("likes", limit)} AS liked,
  ${postsIn("reposts", limit)} AS reposted, ${postsIn("bookmarks", limit)} AS bookmarked,
  ${postsIn("poll_votes", limit, "")} AS voted, ${emojiOf(limit)} AS emoji`

export const read = (
  sql: SqlClient.SqlClient,
  viewers: ReadonlyArray<AccountId>,
  limit: number
): Effect.Effect<ReadonlyArray<RecentInteractionsRow>, SqlError.SqlError> => sql<RecentInteractionsRow>`
    SELECT ${sql.literal(columns(limit))} FROM unnest(${int8s(viewers)}) AS i (viewer)`
