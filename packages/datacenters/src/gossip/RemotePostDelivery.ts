/**
 * Delivers remote posts to public and hashtag timelines, as fan-out does with local posts. They go to the cached
 * timelines and to the open streams.
 *
 * All of this is best effort, since the database has the posts. Cached timelines are reloaded when they are old, and
 * the next read of a timeline shows what a stream missed.
 */
import type { Bus } from "@rookery/bus/Bus"
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import * as Invalidations from "@rookery/entities/Invalidations"
import type { PublicTimelineDelivery } from "@rookery/entities/timelines/PublicTimelineDelivery"
import * as Jobs from "@rookery/observe/Jobs"
import { Clock, Effect, Queue } from "effect"
import type { RemotePostEvent } from "./GossipStore.ts"

/** Maximum waiting batches. Later ones are dropped. */
const waitingMax = 64

/**
 * Maximum posts of one batch that are delivered, those with hashtags first. After an outage, a batch may have ten
 * thousand.
 */
const postsMax = 500

/** Older posts come from an outage, and send no live event, except for direct messages. Milliseconds. */
const liveMillis = 60_000

const postsAtOnce = 64

/**
 * Selects the posts to deliver. Posts in many timelines come first, so hashtag timelines lose fewer than the busy
 * public timeline.
 */
const chosen = (posts: ReadonlyArray<RemotePostEvent>): ReadonlyArray<RemotePostEvent> =>
  posts.length <= postsMax
    ? posts
    : posts.toSorted((a, b) => b.timelines.length - a.timelines.length).slice(0, postsMax)

/** Number of recent posts whose timelines are remembered. */
const rememberedMax = 20_000

/**
 * A post without a row may be announced twice, and its deletion names no timelines. So this drops repeats of recent
 * posts, and adds their timelines and recipients to deletions.
 */
const makeDeduplicate = () => {
  const recent = new Map<PostId, RemotePostEvent>()
  return (event: RemotePostEvent): ReadonlyArray<RemotePostEvent> => {
    const known = recent.get(event.id)
    if (event.kind === "delete") {
      const timelines = [...new Set([...event.timelines, ...known?.timelines ?? []])]
      const recipients = event.recipients.length > 0 ? event.recipients : known?.recipients ?? []
      return timelines.length + recipients.length === 0 ? [] : [{ ...known, ...event, timelines, recipients }]
    }
    RecentKeys.put(recent, event.id, event, rememberedMax)
    return event.kind === "update" && known !== undefined ? [] : [event]
  }
}

const toStreams = (
  bus: Bus["Service"],
  { id, kind, recipients: people, timelines, ...author }: RemotePostEvent,
  now: number
) =>
  kind === "update" && people.length === 0 && Snowflake.millisOf(id) < now - liveMillis
    ? Effect.void
    : Invalidations.sendStreamEvent(bus, {
      kind,
      postId: String(id),
      ...author,
      topics: timelines,
      people: people.map(String)
    })

/** Starts the delivery, until the scope closes. Returns a function that queues posts and does not wait. */
export const make = (bus: Bus["Service"], publicTimelines: Pick<PublicTimelineDelivery, "toCaches">) =>
  Effect.gen(function*() {
    const waiting = yield* Queue.dropping<ReadonlyArray<RemotePostEvent>>(waitingMax)
    const deduplicate = makeDeduplicate()
    const deliver = (posts: ReadonlyArray<RemotePostEvent>) =>
      Effect.gen(function*() {
        const now = yield* Clock.currentTimeMillis
        const events = posts.flatMap(deduplicate)
        const messages = events.filter(({ recipients }) => recipients.length > 0)
        yield* Effect.forEach(messages, (one) => toStreams(bus, one, now), { discard: true })
        const selected = chosen(events.filter(({ recipients }) => recipients.length === 0))
        const cacheable = selected.filter((one) => one.kind !== "delete" && one.timelines.length > 0)
        const caching = Effect.forEach(cacheable, (one) => publicTimelines.toCaches(one.id, one.timelines), {
          concurrency: postsAtOnce,
          discard: true
        })
        const streaming = Effect.forEach(selected, (one) => toStreams(bus, one, now), { discard: true })
        // Nothing repeats these events, so streams must get them even if a timeline's shard is unavailable (I9).
        const cached = yield* Effect.exit(caching)
        yield* streaming
        yield* cached
      })
    const failure = "remote posts were not delivered to public timelines"
    yield* Jobs.start(
      { name: "remote-posts", everyMillis: 0, isQuiet: true, failure },
      Effect.flatMap(Jobs.idle(Queue.take(waiting)), deliver)
    )
    return (posts: ReadonlyArray<RemotePostEvent>): void => void Queue.offerUnsafe(waiting, posts)
  })
