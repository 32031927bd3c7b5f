/**
 * Serves the channels of live events that fronts open at the shards of this runner. If a front disappears with people
 * connected, it tells the other fronts where their streams must continue (decision 173).
 */
import type { Bus } from "@rookery/bus/Bus"
import * as Logs from "@rookery/observe/Logs"
import { closedStreamsPerMessage, StreamMoves, streamMovesSubject } from "@rookery/protocol/BusMessages"
import type { Unavailable } from "@rookery/protocol/Errors"
import { Array as Arr, Effect, Predicate, Queue, Schema, type Scope, Stream } from "effect"
import type { Runtime } from "../Runtime.ts"
import * as SentChunks from "./SentChunks.ts"
import * as SessionState from "./SessionState.ts"
import * as SharedChannel from "./SharedChannel.ts"

export interface ChannelSource {
  readonly shard: number
  readonly sessions: SessionState.SessionTable
  /** False once the shard is leaving this runner. Then its channels end although their fronts live. */
  readonly isOwned: () => boolean
  readonly bus: Pick<Bus["Service"], "publish">
}

/** Opens a channel until the scope closes. The request is the payload of `TimelineShard.Events`. */
export type OpenChannel = (
  source: ChannelSource,
  request: { readonly front: string; readonly sharedBy: string }
) => Effect.Effect<Stream.Stream<Uint8Array, Unavailable>, never, Scope.Scope>

/**
 * The first chunk of every channel is empty. It tells the front to connect its people again, also when the cluster has
 * opened the channel by itself after a move.
 */
const channelOpened = Stream.make(new Uint8Array(0))

/**
 * The channels of a dead front end one after the other. Channels that end within this many milliseconds are reported
 * together.
 */
const collectMillis = 50

/** The cluster asks a stream for more only when the front has acknowledged the last chunk. */
const chunksOf = ({ member, shared, signals }: SessionState.Channel, now: () => number) => {
  let chunk: Uint8Array | undefined
  const next = Effect.suspend(() => {
    if (chunk !== undefined) SentChunks.acknowledge(shared.sent)
    return Effect.map(Queue.take(signals), () => chunk = SharedChannel.take(shared, member, now()))
  })
  return Stream.filter(Stream.fromEffectRepeat(next), Predicate.isNotUndefined)
}

export const make = ({ now, runFork }: Pick<Runtime, "now" | "runFork">): OpenChannel => {
  const channels = new Map<string, SharedChannel.SharedChannel>()
  /** People who were connected to a dead front, and are not reported yet. */
  const cutOff = new Map<SharedChannel.SharedChannel, Array<ReadonlyArray<number>>>()

  const report = Effect.fnUntraced(
    function*(bus: ChannelSource["bus"], channel: SharedChannel.SharedChannel, endedAt: number) {
      yield* Effect.sleep(collectMillis)
      const streams = SentChunks.closedStreams(channel.sent, cutOff.get(channel)!.flat(), endedAt)
      cutOff.delete(channel)
      for (const closed of Arr.chunksOf(streams, closedStreamsPerMessage)) {
        const text = yield* Schema.encodeEffect(StreamMoves)({ closed, resumed: [] })
        yield* bus.publish(streamMovesSubject, Buffer.from(text))
        yield* Effect.yieldNow
      }
    },
    Effect.catch((error) => Effect.logWarning(Logs.names.streamsNotHandedOver, error))
  )

  const reportLater = (
    bus: ChannelSource["bus"],
    channel: SharedChannel.SharedChannel,
    people: ReadonlyArray<number>
  ): void => {
    const known = cutOff.get(channel)
    if (known !== undefined) return void known.push(people)
    cutOff.set(channel, [people])
    runFork(report(bus, channel, now()))
  }

  return Effect.fnUntraced(function*({ bus, isOwned, sessions, shard }, { front, sharedBy }) {
    const channel = channels.get(sharedBy) ?? SharedChannel.make()
    channels.set(sharedBy, channel)
    const own = yield* SessionState.open(sessions, front, shard, channel)
    yield* Effect.addFinalizer(() =>
      Effect.sync(() => {
        const people = SessionState.close(sessions, front, own)
        if (people.length > 0 && isOwned()) reportLater(bus, channel, people)
        if (channel.members.size === 0 && channels.get(sharedBy) === channel) channels.delete(sharedBy)
      })
    )
    return Stream.concat(channelOpened, chunksOf(own, now))
  }, Effect.uninterruptible)
}
