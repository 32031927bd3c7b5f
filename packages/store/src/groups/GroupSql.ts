/** What statements about posts, timelines and follows need to know of groups. Arguments of type string are SQL. */
import type { SqlClient, Statement } from "effect/sql"
import { hasRow } from "../db/Lookups.ts"
import { groupOf, reachesFollowers } from "../posts/AudienceSql.ts"
import { ofAuthor } from "../timelines/AuthorIndexes.ts"

export const isGroup = (account: string): string => `EXISTS (SELECT FROM groups WHERE groups.account = ${account})`

/** Condition: the account is no group. Only people count as members, sign-ups or active users. */
export const isPerson = (account: string): string => `NOT ${isGroup(account)}`

/** Condition: an app owns the group, which therefore needs no person as its owner. */
export const isOfApp = (group: string): string => hasRow("app_groups", `app_groups.account = ${group}`)

export const isPrivateGroup = (account: string): string =>
  `EXISTS (SELECT FROM groups WHERE groups.account = ${account} AND groups.private)`

/**
 * Condition: a change of the post `id` is none of the business of those who follow `source`, its author. The tombstone
 * of a post without a row has version 0, and does not tell who could see the post.
 */
export const isKeptFromFollowers = (id: string, source: string): string =>
  `EXISTS (SELECT FROM posts kept WHERE kept.id = ${id} AND kept.author = ${source} AND kept.version > 0 AND NOT ${
    reachesFollowers("kept")
  })`

interface Delivery {
  /** A person or a group. */
  readonly source: string
  /** With it, all posts of the reader count as their own, and none as a group's. */
  readonly reader?: string
  /** `AND …` about the row `p` of `posts`, with its order and limit. */
  readonly rest: Statement.Fragment
}

/**
 * Selects the posts that an account delivers to its followers: `id`, `arrived`, and the account as `author` and
 * `author_no`. At most one of the parts has rows, so the order and the limit hold for the whole.
 */
export const deliveredBy = (sql: SqlClient.SqlClient, { reader, rest, source }: Delivery): Statement.Fragment => {
  const isOwn = reader === undefined ? "false" : `p.author = ${reader}`
  const select = (isByAuthor: Statement.Fragment) => sql`SELECT p.id, p.arrived, p.author, p.author_no FROM posts p
    WHERE ${isByAuthor} AND p.deleted_at IS NULL AND ${sql.literal(`(${reachesFollowers("p")} OR ${isOwn})`)} ${rest}`
  // Only the index of all posts has those of the reader, so one part then serves own and remote authors.
  const ofPerson = reader === undefined
    ? ofAuthor(sql, sql.literal(source), select)
    : select(sql.literal(`p.author = ${source}`))
  const ofGroup = `SELECT p.id, p.arrived, ${source}, (SELECT no FROM authors WHERE account = ${source}) FROM posts p
    WHERE ${isGroup(source)} AND ${groupOf("p")} = ${source} AND p.deleted_at IS NULL AND NOT (${isOwn})`
  return sql`(${ofPerson}) UNION ALL (${sql.literal(ofGroup)} ${rest})`
}

/** The account that delivers the row `post` by the rules of `deliveredBy`, or NULL. `reader` may be NULL. */
export const sourceOf = (post: string, reader: string): string =>
  `CASE WHEN ${post}.author = ${reader} OR ${reachesFollowers(post)} THEN ${post}.author ELSE ${groupOf(post)} END`

/** Condition: the account takes notifications about the row `post`, as far as a block or a mute of its group decides. */
export const hearsGroupOf = (account: string, post: string): string =>
  `(${post}.author = ${account} OR silences_group(${account}, ${groupOf(post)}) IS NOT TRUE)`
