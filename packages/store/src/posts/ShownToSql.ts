/**
 * The rules of domain/posts/VisibilityRules.ts, and the reply rule of domain/timelines/TimelineRules.ts, as an SQL
 * condition. With it, a page can leave out thousands of hidden posts without loading them. The rules still run
 * afterwards. So this condition may let a hidden post through, but must never leave out a visible one.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { type DisplayContext, isOwnTimeline } from "@rookery/domain/posts/VisibilityRules"
import type { SqlClient, Statement } from "effect/sql"
import { isLimited, isSuspended } from "../moderation/sanctions/Restrictions.ts"
import { isMuteActive } from "../relations/RelationRules.ts"
import {
  follows,
  groupOf,
  hasRemoteRoot,
  isInAudience,
  isInGroup,
  isMember,
  isMessageOrInPrivateGroup,
  isOpen,
  isPublic,
  moderates
} from "./AudienceSql.ts"
import { postWith } from "./RecentPosts.ts"
import type { ShownTo } from "./ShownTo.ts"

/** Selects the accounts that the viewer mutes, by id or by local number. Like those below, a statement reads it once. */
const mutedBy = (sql: SqlClient.SqlClient, viewer: AccountId, column: "target" | "target_no"): Statement.Fragment =>
  sql`SELECT ${sql.literal(column)} FROM mutes m WHERE account = ${viewer} AND ${sql.literal(isMuteActive)}`

/** Selects the local numbers of the accounts that the viewer blocks or is blocked by. */
const blockedWith = (sql: SqlClient.SqlClient, viewer: AccountId): Statement.Fragment => sql`
    SELECT target_no FROM blocks WHERE account = ${viewer} UNION ALL SELECT account_no FROM blocks WHERE target = ${viewer}`

const enabled = (post: string) => `${post}.deleted_at IS NULL AND NOT ${isSuspended(`${post}.author`)}`

/** Condition: the viewer reads the row `post` inside its group. */
const isVisited = ({ visits }: ShownTo, post: string): string =>
  visits === "everyGroup" ? isInGroup(post) : `coalesce(${groupOf(post)} = viewer.visits, false)`

/** Returns `OR …`: the viewer reads the row `shown` inside a group that they moderate. */
const orOversees = (sql: SqlClient.SqlClient, to: ShownTo): Statement.Fragment => {
  const isModerator = moderates("viewer.id", groupOf("shown"))
  if (to.context === "named") return sql.literal(`OR ${isModerator}`)
  return sql.literal(to.visits === undefined ? "" : `OR (${isVisited(to, "shown")} AND ${isModerator})`)
}

/** Condition: the viewer may see a row of `posts`, and no mute hides it here. `original` is what `shown` reposts. */
const readable = (sql: SqlClient.SqlClient, to: ShownTo, post: "shown" | "original"): Statement.Fragment => {
  const { context, viewer } = to
  if (viewer === undefined) return sql.literal(`${enabled(post)} AND ${isOpen(post)}`)
  const [authorNo, group] = [sql.literal(`${post}.author_no`), sql.literal(groupOf(post))]
  // A person's profile shows their posts although they are muted.
  const isOwnProfile = context === "profile" && post === "shown" ? `NOT ${isVisited(to, post)}` : "false"
  const [authorUnmuted, groupUnmuted] = context === "named" ? [sql``, sql``] : [
    sql`AND (${sql.literal(isOwnProfile)} OR ${authorNo} NOT IN (${mutedBy(sql, viewer, "target_no")}))`,
    sql`AND (${sql.literal(isVisited(to, post))} OR ${group} NOT IN (${mutedBy(sql, viewer, "target")}))`
  ]
  return sql`${sql.literal(enabled(post))}
    AND ((${authorNo} NOT IN (${blockedWith(sql, viewer)}) ${authorUnmuted}) ${
      post === "shown" ? orOversees(sql, to) : sql``
    })
    AND (${group} IS NULL OR ${sql.literal(`${post}.author`)} = ${viewer}
      OR (${group} NOT IN (SELECT target FROM blocks WHERE account = ${viewer}) ${groupUnmuted}))
    AND ${sql.literal(isInAudience("viewer.id", post, hasRemoteRoot(post)))}`
}

/**
 * Condition: `value` is in a set of the viewer's, which the statement reads once, into a hash table. Without `IS TRUE`
 * the planner may make it a join, and walk the whole set for each post.
 */
const isIn = (sql: SqlClient.SqlClient, value: string, set: Statement.Fragment): Statement.Fragment =>
  sql`(${sql.literal(value)} IN (${set})) IS TRUE`

/** Condition: the post has a hashtag that the viewer follows. */
const isInFollowedTag = (sql: SqlClient.SqlClient, viewer: AccountId): Statement.Fragment => {
  const followed = sql`SELECT tag FROM followed_tags WHERE account = ${viewer}`
  return sql`(EXISTS (${followed}) AND EXISTS (
    SELECT FROM post_tags t WHERE t.post_id = shown.id AND ${sql.literal(isPublic("t"))} IS TRUE
      AND ${isIn(sql, "t.tag", followed)} OFFSET 0))`
}

/**
 * Condition: the post mentions nobody whom the viewer blocks or mutes. Mentions of people in other datacenters are
 * unknown here.
 */
const mentionsNobodyHidden = (sql: SqlClient.SqlClient, viewer: AccountId): Statement.Fragment => {
  const hidden = sql`SELECT target FROM blocks WHERE account = ${viewer} UNION ALL ${mutedBy(sql, viewer, "target")}`
  return sql`NOT (EXISTS (${hidden}) AND EXISTS (
    SELECT FROM post_mentions n WHERE n.post_id IN (shown.id, shown.repost_of) AND ${
      isIn(sql, "n.account", hidden)
    } OFFSET 0))`
}

const followedBy = (sql: SqlClient.SqlClient, viewer: AccountId): Statement.Fragment =>
  sql`SELECT followee FROM follows WHERE follower = ${viewer} AND active`

/** Condition: the post is no reply, or a reply to the author, to the viewer, or to somebody whom the viewer follows. */
const isWantedReply = (
  sql: SqlClient.SqlClient,
  viewer: AccountId
): Statement.Fragment => sql`(shown.reply_to_author IS NULL OR shown.reply_to_author IN (shown.author, ${viewer})
    OR ${isIn(sql, "shown.reply_to_author", followedBy(sql, viewer))})`

/**
 * Condition: the options of the viewer's follow allow the post. They may exclude reposts and languages, and a group
 * from the home timeline. The language of a remote post may be unknown here.
 */
const matchesFollowOptions = (
  sql: SqlClient.SqlClient,
  viewer: AccountId,
  place: DisplayContext
): Statement.Fragment => {
  const source = `coalesce(${groupOf("shown")}, shown.author)`
  const withOptions = sql`(${followedBy(sql, viewer)} AND NOT reblogs)
    UNION ALL (${followedBy(sql, viewer)} AND languages IS NOT NULL)`
  return sql`NOT (${isIn(sql, source, withOptions)} AND EXISTS (
    SELECT FROM follows f WHERE f.follower = ${viewer} AND f.followee = ${sql.literal(source)} AND (
      ((shown.repost_of IS NOT NULL OR (${place === "home"} AND f.followee <> shown.author)) AND NOT f.reblogs)
      OR (cardinality(f.languages) > 0 AND
        CASE WHEN shown.repost_of IS NULL THEN shown.language ELSE (SELECT original.language FROM post_by_id(shown.repost_of) original) END <> ALL(f.languages)))
    OFFSET 0))`
}

/**
 * Returns `AND …` with the rules of home timelines and lists. Each list chooses replies in its own way, so they are not
 * checked here.
 */
const belongsInOwn = (
  sql: SqlClient.SqlClient,
  viewer: AccountId,
  place: DisplayContext
): Statement.Fragment => sql`AND (shown.author = ${viewer} OR ((${sql.literal(groupOf("shown"))} IS NULL OR ${
  sql.literal(isMember("viewer.id", groupOf("shown")))
} OR ${place === "home" ? isInFollowedTag(sql, viewer) : sql`false`})
    AND ${mentionsNobodyHidden(sql, viewer)} AND ${
      place === "list" ? matchesFollowOptions(sql, viewer, place) : sql`(
    (${isWantedReply(sql, viewer)} AND ${matchesFollowOptions(sql, viewer, place)}) OR ${isInFollowedTag(sql, viewer)})`
    }))`

/** Returns `AND …`: the author is not limited, or the post is for this viewer all the same. */
const notWithheld = (sql: SqlClient.SqlClient, to: ShownTo): Statement.Fragment =>
  sql`AND (NOT ${sql.literal(isLimited("shown.author"))} ${
    to.viewer === undefined ?
      sql`` :
      sql`${orOversees(sql, to)} OR shown.author = viewer.id OR ${sql.literal(isMessageOrInPrivateGroup("shown"))} OR ${
        sql.literal(follows("viewer.id", "shown.author"))
      }`
  })`

const shownColumns = "id, author, author_no, visibility, deleted_at, parts, language, reply_to_author, repost_of"

/**
 * Returns `AND …`: the viewer may see the post whose id is in the column `id`. Empty without `to`. It uses scalar
 * subqueries, since with a join the planner may read all posts. Write `id` with its table, which must not be called
 * `shown`, `original` or `viewer`.
 */
export const onlyVisible = (sql: SqlClient.SqlClient, to: ShownTo | undefined, id: string): Statement.Fragment => {
  if (to === undefined) return sql``
  const { context: place, viewer, visits } = to
  const isOwn = isOwnTimeline(place)
  return sql`AND (
    SELECT ${readable(sql, to, "shown")} ${isOwn && viewer !== undefined ? belongsInOwn(sql, viewer, place) : sql``}
      ${place === "offered" ? notWithheld(sql, to) : sql``}
      AND (shown.repost_of IS NULL OR coalesce((SELECT ${
        readable(sql, to, "original")
      } FROM post_by_id(shown.repost_of) original), is_remote(shown.repost_of)))
    FROM ${sql.literal(postWith(id, shownColumns))} shown, (SELECT ${viewer ?? null}::bigint AS id, ${
      visits === "everyGroup" ? null : visits ?? null
    }::bigint AS visits) viewer
  )`
}
