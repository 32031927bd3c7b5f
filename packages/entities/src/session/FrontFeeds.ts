/**
 * Serves the feeds of live events that fronts open at the shards of this runner. If a front disappears with people
 * connected, it tells the other fronts where their streams must continue (decision 173).
 */
import type { Bus } from "@rookery/bus/internal/Bus"
import * as Logs from "@rookery/observe/internal/Logs"
import { closedStreamsPerMessage, StreamMoves, streamMovesSubject } from "@rookery/protocol/internal/BusMessages"
import type { Unavailable } from "@rookery/protocol/internal/Errors"
import { Array as Arr, Effect, Predicate, Queue, Schema, type Scope, Stream } from "effect"
import type { Runtime } from "../Runtime.ts"
import * as SentChunks from "./SentChunks.ts"
import * as SessionState from "./SessionState.ts"
import * as SharedFeed from "./SharedFeed.ts"

export interface FeedSource {
  readonly shard: number
  readonly sessions: SessionState.SessionTable
  /** False once the shard is leaving this runner. Then its feeds end although their fronts live. */
  readonly isOwned: () => boolean
  readonly bus: Pick<Bus["Service"], "publish">
}

/** Opens a feed until the scope closes. The request is the payload of `TimelineShard.Events`. */
export type OpenFeed = (
  source: FeedSource,
  request: { readonly front: string; readonly sharedBy?: string }
) => Effect.Effect<Stream.Stream<Uint8Array, Unavailable>, never, Scope.Scope>

type Signals = Queue.Dequeue<Uint8Array, Unavailable>

/**
 * The first chunk of every feed is empty. It tells the front to connect its people again, also when the cluster has
 * opened the feed by itself after a move.
 */
const feedOpened = Stream.make(new Uint8Array(0))

/** The feeds of a dead front end one after the other. Those of this many milliseconds are reported together. */
const collectMillis = 50

/** The cluster asks a stream for more only when the front has acknowledged the last chunk. */
const chunksOf = (feed: SharedFeed.SharedFeed, member: SharedFeed.Member, signals: Signals, now: () => number) => {
  let chunk: Uint8Array | undefined
  const next = Effect.suspend(() => {
    if (chunk !== undefined) SentChunks.acknowledge(feed.sent)
    return Effect.map(Queue.take(signals), () => chunk = SharedFeed.take(feed, member, now()))
  })
  return Stream.filter(Stream.fromEffectRepeat(next), Predicate.isNotUndefined)
}

export const make = ({ now, runFork }: Pick<Runtime, "now" | "runFork">): OpenFeed => {
  const feeds = new Map<string, SharedFeed.SharedFeed>()
  /** People of dead fronts who are not reported yet. */
  const cutOff = new Map<SharedFeed.SharedFeed, Array<ReadonlyArray<number>>>()

  const report = Effect.fnUntraced(function*(bus: FeedSource["bus"], feed: SharedFeed.SharedFeed, endedAt: number) {
    yield* Effect.sleep(collectMillis)
    const streams = SentChunks.closedStreams(feed.sent, cutOff.get(feed)!.flat(), endedAt)
    cutOff.delete(feed)
    for (const closed of Arr.chunksOf(streams, closedStreamsPerMessage)) {
      const text = yield* Schema.encodeEffect(StreamMoves)({ closed, resumed: [] })
      yield* bus.publish(streamMovesSubject, Buffer.from(text))
    }
  }, Effect.catch((error) => Effect.logWarning(Logs.names.streamsNotHandedOver, error)))

  const reportLater = (bus: FeedSource["bus"], feed: SharedFeed.SharedFeed, people: ReadonlyArray<number>): void => {
    const known = cutOff.get(feed)
    if (known !== undefined) return void known.push(people)
    cutOff.set(feed, [people])
    runFork(report(bus, feed, now()))
  }

  return Effect.fnUntraced(function*({ bus, isOwned, sessions, shard }, { front, sharedBy }) {
    const queue = yield* SessionState.open(sessions, front)
    // A feed that has been replaced already only needs to report its failure.
    if (sharedBy === undefined || sessions.feeds.get(front)?.queue !== queue) {
      yield* Effect.addFinalizer(() => Effect.sync(() => SessionState.close(sessions, front, queue)))
      return Stream.concat(feedOpened, Stream.fromQueue(queue))
    }
    const feed = feeds.get(sharedBy) ?? SharedFeed.make()
    feeds.set(sharedBy, feed)
    const member = SessionState.share(sessions, front, shard, feed)
    yield* Effect.addFinalizer(() =>
      Effect.sync(() => {
        const people = SessionState.close(sessions, front, queue)
        if (people.length > 0 && isOwned()) reportLater(bus, feed, people)
        if (feed.members.size === 0 && feeds.get(sharedBy) === feed) feeds.delete(sharedBy)
      })
    )
    return Stream.concat(feedOpened, chunksOf(feed, member, queue, now))
  }, Effect.uninterruptible)
}
