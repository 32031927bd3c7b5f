/**
 * Followed hashtags. Each runner keeps the newest posts of the hashtags that its readers follow. Home timelines merge
 * them in, as they do with the posts of pulled authors.
 *
 * New posts come over the bus, in the messages for streams of hashtags. If one is lost, the next reads find the post in
 * Postgres. A runner without such readers does not listen.
 */
import { Bus } from "@rookery/bus/Bus"
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import * as PublicTimelines from "@rookery/domain/timelines/PublicTimelines"
import type { TimelineWindow } from "@rookery/domain/timelines/TimelineWindow"
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import * as Batcher from "@rookery/protocol/Batcher"
import {
  decodePublicTimelineEvent,
  type PublicTimelineEvent,
  publicTimelineSubject
} from "@rookery/protocol/BusMessages"
import { kinds } from "@rookery/protocol/EventBatch"
import type { StoreError } from "@rookery/store/StoreError"
import { PublicTimelineStore } from "@rookery/store/timelines/PublicTimelineStore"
import { Effect, Latch, Stream } from "effect"
import * as PublicTimelineCache from "../timelines/PublicTimelineCache.ts"
import * as ShardWindows from "../userTimeline/ShardWindows.ts"

/** Maximum hashtags in memory, with up to 5 kB each. The least recently read are dropped first. */
const tagsMax = 5_000

/** Hashtags in one statement. That is more than a person can follow. */
const batchMax = 256

/** Maximum waiting messages. Further ones are dropped. */
const waitingMax = 4_096

/** Number of recent posts that are remembered, since fan-out may announce a post twice. */
const recentMax = 4_096

export interface FollowedTags {
  readonly cache: PublicTimelineCache.PublicTimelineCache
  readonly options: PublicTimelineCache.CacheOptions
  /** Opens when the first reader who follows a hashtag arrives. */
  readonly isNeeded: Latch.Latch
}

interface Needs {
  readonly followedTags: FollowedTags
  readonly shards: ReadonlyMap<number, ShardWindows.ReadonlyShard>
}

export const withOptions = (options: PublicTimelineCache.CacheOptions): FollowedTags => ({
  cache: PublicTimelineCache.make(tagsMax),
  options,
  isNeeded: Latch.makeUnsafe()
})

/** Loads and renewals share statements. They ask only for the newest posts of a hashtag. */
export const make = (options: Omit<PublicTimelineCache.CacheOptions, "page">) =>
  Effect.gen(function*() {
    const reads = yield* Batcher.make({ batchMax, inFlightMax: 2, send: (yield* PublicTimelineStore).newestOfTags })
    return withOptions({
      ...options,
      page: (timeline, { limit, sinceId }) => reads.request({ tag: PublicTimelines.tagOf(timeline)!, limit, sinceId })
    })
  })

/** Adds the newest posts of the tags to `sources`. Returns false if some must be loaded first. */
export const addSources = (
  { cache, options }: FollowedTags,
  tags: ReadonlyArray<string>,
  sources: Array<TimelineWindow>
): boolean => {
  let isComplete = true
  for (const tag of tags) {
    const window = PublicTimelineCache.windowOf(cache, options, PublicTimelines.ofTag(tag))
    if (window === undefined) isComplete = false
    else sources.push(window)
  }
  return isComplete
}

export const ensureLoaded = (
  { cache, options }: FollowedTags,
  tags: ReadonlyArray<string>
): Effect.Effect<void, StoreError> =>
  Effect.forEach(tags, (tag) => PublicTimelineCache.ensureLoaded(cache, options, PublicTimelines.ofTag(tag)), {
    concurrency: batchMax,
    discard: true
  })

/** Whether the message names a hashtag timeline. Most posts have no hashtag, and this is much cheaper than decoding. */
const namesTag = (data: Buffer): boolean => data.includes(`"${PublicTimelines.ofTag("")}`)

const apply = (
  runner: Needs,
  recent: Set<bigint>,
  { authorNo, kind, postId, topics: timelines }: PublicTimelineEvent
): void => {
  const id = BigInt(postId)
  const { cache } = runner.followedTags
  if (kind === "delete") PublicTimelineCache.remove(cache, timelines, id)
  else PublicTimelineCache.publish(cache, timelines, id)
  // A post that only left a feed comes without its author.
  if (authorNo === undefined) return
  const isRepeat = RecentKeys.isRepeat(recent, id, recentMax)
  if (isRepeat && kind === "update") return
  const tags = timelines.flatMap((timeline) => PublicTimelines.tagOf(timeline) ?? [])
  for (const shard of runner.shards.values()) {
    ShardWindows.announceToTagReaders(shard, tags, { kind: kinds[kind], id, authorNo })
  }
}

/** Clears the cache whenever messages may have been lost. */
const listenOnce = (runner: Needs, bus: Bus["Service"]) =>
  Effect.scoped(Effect.gen(function*() {
    const { cache, isNeeded } = runner.followedTags
    yield* Jobs.idle(isNeeded.await)
    const recent = new Set<bigint>()
    const deliveries = yield* bus.subscribe(publicTimelineSubject, { bufferMax: waitingMax })
    PublicTimelineCache.clear(cache)
    yield* Stream.runForEach(deliveries, (delivery) => {
      if (delivery._tag !== "Message") return Effect.sync(() => PublicTimelineCache.clear(cache))
      const data = Buffer.from(delivery.data.buffer, delivery.data.byteOffset, delivery.data.byteLength)
      if (!namesTag(data)) return Effect.void
      return Effect.matchEffect(decodePublicTimelineEvent(data.toString("utf8")), {
        onSuccess: (event) => Effect.sync(() => apply(runner, recent, event)),
        onFailure: (error) => Effect.logWarning(Logs.names.busMessageBroken, error)
      })
    }).pipe(Jobs.listening)
  }))

/** Receives new posts of hashtags, once a reader follows one. Runs until the scope closes. */
export const listen = (runner: Needs) =>
  Effect.flatMap(
    Bus,
    (bus) => Jobs.start({ name: "followed-hashtags", everyMillis: 500, isQuiet: true }, listenOnce(runner, bus))
  )
