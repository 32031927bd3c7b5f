/**
 * Sends the edit of a post to the `user` streams of the people whom it mentions, since their apps show it among the
 * notifications. Fan-out reaches only those who have the post in their home timeline. Every front hears of every edit,
 * also of remote posts (`StreamChanges.ts`).
 */
import { PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import type { NotificationStore } from "@rookery/store/notifications/NotificationStore"
import { Effect, Option, Schedule, Semaphore } from "effect"
import { audienceOf, type Hydrated } from "../../read/Hydration.ts"
import * as Rules from "../../read/Rules.ts"
import type { Account } from "../auth/Identity.ts"
import { isInFollowedTag } from "../hashtags/ByTag.ts"
import * as People from "../streaming/People.ts"
import * as PostSender from "../streaming/PostSender.ts"
import * as Subscriptions from "../streaming/Subscriptions.ts"

interface Needs extends PostSender.Needs, Rules.Relations {
  readonly notifications: Pick<NotificationStore["Service"], "mentionedReaders">
  readonly people: People.People
}

/** Whether the person gets the edit as an event of their home timeline. */
const comesByHome = Effect.fnUntraced(function*({ blocksAndMutes }: Needs, viewer: Account, item: Hydrated) {
  if (item.group === undefined && !Audience.reachesFollowers(audienceOf(item))) return false
  const isFollowed = yield* blocksAndMutes.followees(viewer.id)
  const hasSource = isFollowed((item.group ?? item.author).row.id) ||
    isInFollowedTag(yield* blocksAndMutes.of(viewer, () => Rules.authorsOf(item)), item)
  return hasSource && (yield* Rules.mayReceive(blocksAndMutes, viewer, item, true))
})

const destinationOf = (deps: Needs, author: bigint, post: PostId): PostSender.Destination => ({
  streams: () => ["user"],
  // The attempt may have loaded a later edit than the announced one, with other mentions.
  recipients: (clients) =>
    Effect.map(
      deps.notifications.mentionedReaders(author, post),
      (readers) => clients.filter(({ account }) => readers.includes(account.id))
    ),
  rule: Effect.fnUntraced(function*(viewer, item) {
    // Filters do not hide edits, since the client may already show the post.
    const shown = yield* Rules.visible(deps, viewer, [item], "named", null)
    return shown.length > 0 && !(yield* comesByHome(deps, viewer, item))
  })
})

/** `EventRetries` keeps only events whose clients are known. These retries also last about two minutes. */
const firstRetryMillis = 500
const laterRetries = { schedule: Schedule.exponential(2 * firstRetryMillis), times: 7 }

/** Bounds the edits that wait for those retries in this process, such as remote edits while Postgres is unavailable. */
const retrySlots = Semaphore.makeUnsafe(1_000)

const withRetries = <A, E>(read: Effect.Effect<A, E>): Effect.Effect<A, E> =>
  Effect.catch(read, (error) =>
    Effect.flatMap(
      retrySlots.withPermitsIfAvailable(1)(Effect.delay(Effect.retry(read, laterRetries), firstRetryMillis)),
      (found) => Option.isSome(found) ? Effect.succeed(found.value) : Effect.fail(error)
    ))

/** The edit of a group's post is announced under its author and under its group. Only the former finds readers. */
export const send = Effect.fnUntraced(function*(deps: Needs, author: bigint, id: bigint) {
  if (deps.people.byId.size === 0) return
  const post = PostId.make(id)
  const readers = yield* withRetries(deps.notifications.mentionedReaders(author, post))
  const clients = readers.flatMap((reader) => deps.people.byId.get(reader) ?? []).flatMap(People.clientsOf)
    .filter((client) => client.wake === undefined && Subscriptions.listens(client, "user"))
  yield* deps.retries.send(clients, PostSender.attempt(deps, "edit", post, destinationOf(deps, author, post)))
}, Effect.catch((error) => Effect.logWarning("an edit was not sent to the people whom its post mentions", error)))
