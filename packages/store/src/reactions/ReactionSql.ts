/** SQL about the emoji of likes. Arguments are SQL expressions. Triggers count the emoji (functions.sql). */
import { kindsMax } from "@rookery/domain/reactions/Reactions"
import { hasRow, uniqueLookup } from "../db/Lookups.ts"

/** What all spellings of an emoji have in common: it lacks U+FE0F. */
export const bare = (emoji: string): string => `replace(${emoji}, chr(65039), '')`

const emojiIn = (table: string, account: string, post: string, partial?: string): string =>
  `(SELECT l.emoji FROM ${uniqueLookup(table, { account, post_id: post }, partial)} l)`

/**
 * Not `IS NOT NULL`: if the statistics have seen no reaction, the planner would take the partial indexes to be empty, and
 * read all of the wrong one.
 */
const hasEmoji = "length(emoji) > 0"

/** The emoji of a like by somebody of this datacenter. NULL if there is none, which a small index tells. */
export const ownEmojiOf = (account: string, post: string): string => emojiIn("likes", account, post, hasEmoji)

/** The same for anybody's like of a post of this datacenter. */
export const emojiOf = (account: string, post: string): string =>
  `CASE WHEN is_remote(${account}) THEN ${emojiIn("remote_likes", account, post)} ELSE ${ownEmojiOf(account, post)} END`

const countsOf = (entries: string): string => `(SELECT jsonb_object_agg(emoji, total) FROM (
  SELECT emoji, sum(n) AS total FROM (${entries}) entries (emoji, n) GROUP BY emoji) sums)`

const ofOwnPeople = (post: string): string =>
  `SELECT emoji, 1 FROM likes WHERE post_id = ${post} AND emoji IS NOT NULL AND NOT is_remote(account)`

/** Counts the reactions of this datacenter's people. */
export const ownCounts = (post: string): string => countsOf(ofOwnPeople(post))

const reported = (post: string): string => `SELECT key, value::int FROM post_counts_elsewhere e, jsonb_each(e.reactions)
    WHERE e.post_id = ${post} AND is_remote(e.post_id) AND e.datacenter <> own_datacenter()`

/** What `post_counts.reactions` must be for a remote post. */
export const countsOfRemotePost = (post: string): string => countsOf(`${ofOwnPeople(post)} UNION ALL ${reported(post)}`)

/** What `post_counts.reactions` must be. The owner of a post has all its likes. The others add up reports. */
export const allCounts = (post: string): string =>
  countsOf(`${ofOwnPeople(post)}
    UNION ALL SELECT emoji, 1 FROM remote_likes WHERE post_id = ${post} AND emoji IS NOT NULL AND active AND place IS NOT NULL
    UNION ALL ${reported(post)}`)

/**
 * Selects those `(post_id, emoji)` of `wanted` for which their post has no room. Lower values of `place` come first.
 * Shortcodes, which are the names in ASCII, take no room once their emoji is deleted.
 */
export const surplusOf = (wanted: string): string => `
  SELECT post_id, emoji FROM (
    SELECT w.post_id, w.emoji, cardinality(k.names) + row_number() OVER (PARTITION BY w.post_id ORDER BY min(w.place)) AS kinds
    FROM ${wanted} w CROSS JOIN LATERAL (
      SELECT ARRAY(
        SELECT DISTINCT ${bare("name")}
        FROM jsonb_object_keys((SELECT reactions FROM post_counts WHERE post_id = w.post_id)) name
        WHERE octet_length(name) > length(name) OR ${hasRow("custom_emoji", "shortcode = name")}
      ) AS names OFFSET 0
    ) k
    WHERE w.emoji IS NOT NULL AND ${bare("w.emoji")} <> ALL(k.names) GROUP BY w.post_id, w.emoji, k.names
  ) added WHERE kinds > ${kindsMax}`
