/**
 * Implements `TimelineShard`. It hosts the states of the `UserTimeline` and `Session` actors of one shard, and hands
 * them what arrives in batches.
 */
import { Bus } from "@rookery/bus/Bus"
import { awaitingLocks, Unavailable } from "@rookery/protocol/Errors"
import * as EventBatch from "@rookery/protocol/EventBatch"
import * as PageBatch from "@rookery/protocol/PageBatch"
import { type PublicTimelineQuery, TimelineShard } from "@rookery/protocol/TimelineShard"
import * as WordCodec from "@rookery/protocol/WordCodec"
import { PublicTimelineStore } from "@rookery/store/timelines/PublicTimelineStore"
import { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect, Stream } from "effect"
import { Entity, Sharding } from "effect/cluster"
import type { ActorClients } from "../ActorClients.ts"
import type { OutboxClaims } from "../outbox/OutboxClaims.ts"
import type { Runtime } from "../Runtime.ts"
import * as EventChannels from "../session/EventChannels.ts"
import * as SessionState from "../session/SessionState.ts"
import * as Modes from "../timelines/Modes.ts"
import * as PublicTimelineCache from "../timelines/PublicTimelineCache.ts"
import * as RunnerDeliveries from "../timelines/RunnerDeliveries.ts"
import { orUnavailable } from "../Unavailability.ts"
import * as FollowChanges from "./FollowChanges.ts"
import * as ShardWindows from "./ShardWindows.ts"
import type { TimelineMemory } from "./TimelineMemory.ts"
import * as TimelineReads from "./TimelineReads.ts"

type Needs =
  & Runtime
  & TimelineMemory
  & Pick<ActorClients, "directory">
  & Pick<OutboxClaims, "handOverOutboxRows">

/** Creates the windows of this shard. The runner holds them while the actor lives. */
const acquire = (runner: Needs, shardNo: number) =>
  Effect.acquireRelease(
    Effect.sync(() => {
      const shard = ShardWindows.make(shardNo, runner.pulled, runner.slab)
      runner.shards.set(shardNo, shard)
      return shard
    }),
    (shard) =>
      Effect.sync(() => {
        SessionState.closeAll(shard.sessions)
        ShardWindows.clear(shard)
        if (runner.shards.get(shardNo) === shard) runner.shards.delete(shardNo)
      })
  )

/** Maximum pages of public and hashtag timelines that one message reads in parallel. */
const publicTimelinePagesMax = 16

const untrusted = new Unavailable({ reason: "this runner's shard locks are uncertain" })
const unreadable = new Unavailable({ reason: awaitingLocks })

const onlyIf =
  (isAllowed: () => boolean, refusal: Unavailable) =>
  <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.Effect<A, E | Unavailable, R> =>
    Effect.suspend((): Effect.Effect<A, E | Unavailable, R> => isAllowed() ? effect : Effect.fail(refusal))

export const TimelineShardLive = (runner: Needs, openChannel = EventChannels.make(runner)) =>
  TimelineShard.toLayer(
    Effect.gen(function*() {
      const { entityId, shardId } = yield* Entity.CurrentAddress
      const { homePage, newestOf } = yield* TimelineStore
      const publicTimelineStore = yield* PublicTimelineStore
      // This actor lives for as long as the runner has the shard.
      yield* Effect.addFinalizer(() => runner.handOverOutboxRows)
      const shard = yield* acquire(runner, runner.directory.shardOf(entityId))

      const whenTrusted = onlyIf(runner.guard.trusted, untrusted)
      const whenReadable = onlyIf(runner.guard.mayRead, unreadable)

      const options: PublicTimelineCache.CacheOptions = {
        page: publicTimelineStore.page,
        maxAgeMillis: runner.settings.feedCacheMaxAgeMillis,
        now: runner.now,
        runFork: runner.runFork
      }
      const publicTimelinePage = ({ maxId, topic, ...query }: PublicTimelineQuery) =>
        PublicTimelineCache.read(shard.publicTimelines, options, topic, { ...query, maxId: maxId ?? undefined }).pipe(
          Effect.catch((error) => Effect.as(Effect.logDebug("a public timeline could not be read", error), null))
        )

      const [bus, sharding] = [yield* Bus, yield* Sharding.Sharding]
      const source = { shard: shard.shard, sessions: shard.sessions, bus, isOwned: () => sharding.hasShardId(shardId) }

      return TimelineShard.of({
        DeliverToRunner: ({ payload }) =>
          whenTrusted(Effect.mapBoth(RunnerDeliveries.receiveInSlices(runner, payload.batches), {
            onSuccess: (statuses) => ({ runner: runner.token, statuses }),
            onFailure: ({ cause }) => new Unavailable({ reason: String(cause) })
          })),
        Read: ({ payload }) =>
          whenReadable(
            Effect.suspend(() =>
              TimelineReads.readBatch(runner, shard, homePage, PageBatch.decodeRequests(payload.requests))
            ).pipe(Effect.map(PageBatch.encodeAnswers))
          ),
        ReadMemory: ({ payload: { load = false, ...payload } }) =>
          whenReadable(Effect.suspend(() => {
            const [shards, requests] = [WordCodec.words(payload.shards), PageBatch.decodeRequests(payload.requests)]
            const read = Effect.sync(() => ({
              runner: runner.token,
              answers: PageBatch.encodeAnswers(TimelineReads.readMemory(runner, shards, requests, load))
            }))
            return load ? Effect.andThen(TimelineReads.loadWindows(runner, shards, requests), whenReadable(read)) : read
          })),
        ApplyModes: ({ payload }) => orUnavailable(Modes.apply(runner, payload.modes)),
        ChangeRelation: ({ payload }) => orUnavailable(FollowChanges.applyRelation(runner, shard, newestOf, payload)),
        Backfill: ({ payload }) =>
          orUnavailable(
            FollowChanges.backfill(
              runner,
              shard,
              newestOf,
              payload.readerNo,
              { no: payload.followeeNo, id: payload.followee },
              payload.mode
            )
          ),
        Notify: ({ payload }) =>
          whenTrusted(Effect.sync(() => SessionState.notify(shard.sessions, EventBatch.decode(payload.events)))),
        Online: ({ payload }) =>
          whenTrusted(Effect.sync(() => {
            const online = WordCodec.words(payload.people).filter((no) => SessionState.isOnline(shard.sessions, no))
            return new Uint8Array(online.buffer)
          })),
        PublicTimelinePosts: ({ payload }) =>
          whenTrusted(Effect.sync(() => {
            for (const { postId, topics: timelines } of payload.posts) {
              PublicTimelineCache.publish(shard.publicTimelines, timelines, postId)
            }
          })),
        PublicTimelinePages: ({ payload }) =>
          whenReadable(Effect.forEach(payload.queries, publicTimelinePage, { concurrency: publicTimelinePagesMax })),
        Events: ({ payload }) => Stream.unwrap(whenTrusted(openChannel(source, payload)))
      })
    }),
    { concurrency: "unbounded", maxIdleTime: "Infinity", disableFatalDefects: true }
  )
