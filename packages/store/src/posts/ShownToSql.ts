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

/** Condition: the post has a hashtag that the viewer follows. */
const isInFollowedTag = (sql: SqlClient.SqlClient, viewer: AccountId): Statement.Fragment => sql`EXISTS (
    SELECT FROM followed_tags g JOIN post_tags t ON t.post_id = shown.id AND t.tag = g.tag
      AND ${sql.literal(isPublic("t"))} WHERE g.account = ${viewer})`

/**
 * Condition: the post mentions nobody whom the viewer blocks or mutes. Mentions of people in other datacenters are
 * unknown here.
 */
const mentionsNobodyHidden = (sql: SqlClient.SqlClient, viewer: AccountId): Statement.Fragment => sql`NOT EXISTS (
    SELECT FROM post_mentions n WHERE n.post_id IN (shown.id, shown.repost_of) AND n.account IN (
      SELECT target FROM blocks WHERE account = ${viewer}
      UNION ALL SELECT target FROM mutes m WHERE account = ${viewer} AND ${sql.literal(isMuteActive)}))`

/** Condition: the post is no reply, or a reply to the author, to the viewer, or to somebody whom the viewer follows. */
const isWantedReply = (
  sql: SqlClient.SqlClient,
  viewer: AccountId
): Statement.Fragment => sql`(shown.reply_to_author IS NULL OR shown.reply_to_author IN (shown.author, ${viewer}) OR EXISTS (
    SELECT FROM follows f WHERE f.follower = ${viewer} AND f.followee = shown.reply_to_author AND f.active))`

/**
 * Condition: the options of the viewer's follow allow the post. They may exclude reposts and languages, and a group
 * from the home timeline. The language of a remote post may be unknown here.
 */
const matchesFollowOptions = (
  sql: SqlClient.SqlClient,
  viewer: AccountId,
  place: DisplayContext
): Statement.Fragment => sql`NOT EXISTS (
    SELECT FROM follows f WHERE f.follower = ${viewer} AND f.followee = coalesce(${
      sql.literal(groupOf("shown"))
    }, shown.author) AND f.active AND (
      ((shown.repost_of IS NOT NULL OR (${place === "home"} AND f.followee <> shown.author)) AND NOT f.reblogs)
      OR (cardinality(f.languages) > 0 AND
        CASE WHEN shown.repost_of IS NULL THEN shown.language ELSE (SELECT original.language FROM post_by_id(shown.repost_of) original) END <> ALL(f.languages))))`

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
      sql`${orOversees(sql, to)} OR shown.author = viewer.id OR ${
        sql.literal(isMessageOrInPrivateGroup("shown"))
      } OR EXISTS (
      SELECT FROM follows f WHERE f.follower = viewer.id AND f.followee = shown.author AND f.active)`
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
