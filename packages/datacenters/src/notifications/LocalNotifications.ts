/**
 * Notifies people here of what remote accounts did, in the transaction that applies it. The rules are the same as for
 * local accounts. Unknown, suspended and blocked accounts cause no notifications. When that ends, their earlier actions
 * are checked again.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Notification from "@rookery/domain/notifications/Notification"
import { int8s } from "@rookery/store/db/Statement"
import { namedMembers, unlessSilenced } from "@rookery/store/groups/GroupWrites"
import { notifyReposters, notifySubscribers } from "@rookery/store/notifications/Fanouts"
import {
  announceTogether,
  createNotifications,
  insertNotifications,
  notificationKind
} from "@rookery/store/notifications/NotificationWrites"
import { announcedOf, type ManyPayload } from "@rookery/store/outbox/OutboxTask"
import { insertConversations, storedAsAccepted } from "@rookery/store/posts/PublishMentionsAndTags"
import { notifyNamedPeople } from "@rookery/store/posts/PublishSteps"
import { Clock, Effect } from "effect"
import type { SqlClient, SqlError, Statement } from "effect/sql"
import type { ClaimedNotifications } from "../gossip/GossipTypes.ts"
import type { AppliedRelations } from "../postgres/ApplyEdges.ts"

type Sql<A> = Effect.Effect<A, SqlError.SqlError>

const pairs = (list: ReadonlyArray<readonly [bigint, bigint]>) =>
  [int8s(list.map(([one]) => one)), int8s(list.map(([, other]) => other))] as const

/** The CTEs of the publishing statement, for posts that exist already. */
const acceptedOf = (sql: SqlClient.SqlClient, posts: ReadonlyArray<PostId>): Statement.Fragment =>
  sql`${storedAsAccepted(sql, sql`${int8s(posts)}`)}, ${insertConversations(sql)}`

/**
 * The lowest id of a reply that notifies its parent's author without the name. An older one may have been imported, or
 * written when such replies notified nobody, or its notification may have expired.
 */
const firstRecentReply = Effect.map(Clock.currentTimeMillis, (now) => Snowflake.floorAt(now - 7 * 86_400_000))

/**
 * Notifies the people that the posts concern. With `fresh`, also notifies those who subscribed to the author or the group.
 */
const ofPosts = (sql: SqlClient.SqlClient, posts: ReadonlyArray<PostId>, fresh: boolean) =>
  posts.length === 0 ? Effect.void : Effect.flatMap(firstRecentReply, (repliesFrom) => {
    const named = notifyNamedPeople(sql, repliesFrom)
    const notified = fresh ? sql`${named} UNION ALL ${namedMembers(sql)}` : named
    return sql`WITH ${acceptedOf(sql, posts)}, ${
      insertNotifications(sql, unlessSilenced(sql, "accepted", notified), "accepted")
    }
      ${sql.literal(fresh ? notifySubscribers : "SELECT")}`
  })

const favourites = (sql: SqlClient.SqlClient) =>
  sql`SELECT p.author, ${notificationKind.favourite}::int, i.account, p.id, false FROM i JOIN posts p ON p.id = i.post_id AND p.deleted_at IS NULL`

type Pairs = Pick<AppliedRelations, "followed" | "liked" | "requested">

const ofPairs = (sql: SqlClient.SqlClient, { followed, liked, requested }: Pairs) => {
  const [followers, followees] = pairs(followed)
  const [askers, asked] = pairs(requested)
  const [likers, posts] = pairs(liked)
  if (followed.length + requested.length + liked.length === 0) return Effect.void
  return sql`
    WITH i AS MATERIALIZED (SELECT * FROM unnest(${likers}, ${posts}) AS l (account, post_id)), ${
      insertNotifications(
        sql,
        sql`
      SELECT followee, ${notificationKind.follow}::int, follower, 0::bigint, false FROM unnest(${followers}, ${followees}) AS f (follower, followee)
      UNION ALL
      SELECT target, ${notificationKind.follow_request}::int, account, 0::bigint, false FROM unnest(${askers}, ${asked}) AS q (account, target)
      UNION ALL ${favourites(sql)}`
      )
    } SELECT`
}

/** Notifies the authors of liked posts, with one outbox row for all. The caller gets its claim. */
export const ofLikes = (
  sql: SqlClient.SqlClient,
  liked: AppliedRelations["liked"]
): Sql<ClaimedNotifications | undefined> => {
  const [likers, posts] = pairs(liked)
  return liked.length === 0 ? Effect.undefined : Effect.map(
    sql<{ id: bigint; payload: ManyPayload }>`
      WITH i AS MATERIALIZED (SELECT * FROM unnest(${likers}, ${posts}) AS l (account, post_id)),
        ${createNotifications(sql, favourites(sql))}, ${announceTogether(sql)}
      SELECT id, payload FROM notifications_queued`,
    ([row]) => row && { outboxId: row.id, notifications: announcedOf(row.payload) }
  )
}

/**
 * Maximum number of an account's posts, and of its relations and likes, that are checked again. The latest come first.
 */
const againMax = 1_000

const notifyAgain = (sql: SqlClient.SqlClient, account: AccountId): Sql<void> =>
  Effect.gen(function*() {
    const repliesFrom = yield* firstRecentReply
    const posts = yield* sql<{ id: PostId }>`
      SELECT id FROM posts WHERE author = ${account} AND deleted_at IS NULL
        AND (repost_of IS NOT NULL OR mentions IS NOT NULL OR reply_to IS NOT NULL AND id >= ${repliesFrom})
      ORDER BY id DESC LIMIT ${againMax}`
    yield* ofPosts(sql, posts.map((row) => row.id), false)
    yield* sql`
      WITH i AS MATERIALIZED (
        SELECT account, post_id FROM remote_likes WHERE account = ${account} AND active ORDER BY post_id DESC LIMIT ${againMax}
      ), ${
        insertNotifications(
          sql,
          sql`
        (SELECT followee, ${notificationKind.follow}::int, follower, 0::bigint, false FROM follows
          WHERE follower = ${account} AND active ORDER BY follows.id DESC LIMIT ${againMax})
        UNION ALL
        (SELECT target, ${notificationKind.follow_request}::int, account, 0::bigint, false FROM follow_requests
          WHERE account = ${account} LIMIT ${againMax})
        UNION ALL ${favourites(sql)}`
        )
      } SELECT`
  })

export const create = (
  sql: SqlClient.SqlClient,
  posts: ReadonlyArray<PostId>,
  settled: Pairs,
  visibleAgain: ReadonlyArray<AccountId>
): Sql<void> =>
  Effect.gen(function*() {
    yield* ofPosts(sql, posts, true)
    yield* ofPairs(sql, settled)
    for (const account of visibleAgain) yield* notifyAgain(sql, account)
  })

/** Notifies those who have reposted or quoted these posts, for edits whose notifications have waited. */
export const ofEdits = (sql: SqlClient.SqlClient, posts: ReadonlyArray<PostId>): Sql<void> => {
  const changed = sql`changed AS MATERIALIZED (
    SELECT id, author, parts FROM posts WHERE id = ANY(${int8s(posts)}) AND deleted_at IS NULL)`
  return posts.length === 0 ? Effect.void : Effect.all([
    sql`WITH ${changed} ${sql.literal(notifyReposters)}`,
    sql`WITH ${changed} SELECT notify_audience(${
      Notification.numberOf("quoted_update")
    }::int, id, author, NULL) FROM changed`
  ], { discard: true })
}

/**
 * Notifies the people whom these posts quote, or the latest posts of these accounts. Rows of `quotes` from earlier
 * versions may have come first. Call it before `create`: it waits for a transaction that may notify the same
 * people.
 */
export const ofQuotes = (
  sql: SqlClient.SqlClient,
  posts: ReadonlyArray<PostId>,
  visibleAgain: ReadonlyArray<AccountId>
): Sql<void> =>
  posts.length + visibleAgain.length === 0 ? Effect.void : Effect.asVoid(sql`
    SELECT 1 FROM notify_of_quotes(${int8s(posts)} || ARRAY(
      SELECT p.id FROM unnest(${int8s(visibleAgain)}) AS a (id) CROSS JOIN LATERAL (
        SELECT id FROM posts WHERE author = a.id AND deleted_at IS NULL ORDER BY id DESC LIMIT ${againMax}
      ) p))`)
