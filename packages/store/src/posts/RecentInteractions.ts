/** Reads which of the newest posts people have liked, reposted, bookmarked and voted in. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { int8s } from "../db/Statement.ts"
import type { RecentInteractionsRow } from "./PostTypes.ts"

/** `order` is empty for votes, whose index has none. */
const postsIn = (table: string, limit: number, order = "ORDER BY post_id DESC"): string => `(
  SELECT string_agg(int8send(post_id), '' ORDER BY post_id)
  FROM (SELECT post_id FROM ${table} WHERE account = i.viewer ${order} LIMIT ${limit}) newest)`

/** The columns of a `RecentInteractionsRow` for `i.viewer`. */
export const columns = (limit: number): string => `i.viewer, ${postsIn("likes", limit)} AS liked,
  ${postsIn("reposts", limit)} AS reposted, ${postsIn("bookmarks", limit)} AS bookmarked,
  ${postsIn("poll_votes", limit, "")} AS voted, newest_reactions(i.viewer, ${limit}) AS emoji`

export const read = (
  sql: SqlClient.SqlClient,
  viewers: ReadonlyArray<AccountId>,
  limit: number
): Effect.Effect<ReadonlyArray<RecentInteractionsRow>, SqlError.SqlError> => sql<RecentInteractionsRow>`
    SELECT ${sql.literal(columns(limit))} FROM unnest(${int8s(viewers)}) AS i (viewer)`
