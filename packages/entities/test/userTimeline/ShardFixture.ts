/** A shard with readers, and deliveries of one author. */
import { onTestFinished } from "@effect/vitest"
import type * as WindowSlab from "@rookery/domain/structures/WindowSlab"
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"
import * as DeliveryBatch from "@rookery/protocol/DeliveryBatch"
import * as WordCodec from "@rookery/protocol/WordCodec"
import { Effect } from "effect"
import type { Channel } from "../../src/session/SessionState.ts"
import * as PulledAuthors from "../../src/timelines/PulledAuthors.ts"
import * as ShardWindows from "../../src/userTimeline/ShardWindows.ts"
import * as UserTimelineState from "../../src/userTimeline/UserTimelineState.ts"
import { drain } from "../session/Channels.ts"

export const author = 5
export const makeShard = (slab?: WindowSlab.Slab) => {
  const shard = ShardWindows.make(
    1,
    PulledAuthors.make({
      feedCacheEntriesMax: 8,
      readFeedCache: () => Effect.die("unused"),
      now: () => 0,
      runFork: () => {}
    }),
    slab
  )
  // Later files in this process read the gauge of resident timelines.
  onTestFinished(() => ShardWindows.clear(shard))
  return shard
}

export const addReader = (
  shard: ShardWindows.ShardWindows,
  no: number,
  followees: ReadonlyArray<number> = [author],
  floor = 0n
) => {
  const resident = UserTimelineState.make(no, BigInt(no), 8, 0, shard.slab)
  UserTimelineState.mergeLoaded(resident, {
    followees: Uint32Array.from([no, ...followees]).sort(),
    hidden: new Uint32Array(0),
    entries: [],
    floor,
    tags: []
  })
  ShardWindows.add(shard, resident)
  return resident
}

export const deliver = (
  shard: ShardWindows.ShardWindows,
  kind: keyof typeof DeliveryBatch.kinds,
  post: number,
  readers: ReadonlyArray<number> = [],
  hi = 0
) => {
  const out = WordCodec.writer()
  const header = { kind: DeliveryBatch.kinds[kind], lo: post, hi, authorNo: author, epoch: 1 }
  DeliveryBatch.append(out, header, Uint32Array.from(readers), 0, readers.length)
  ShardWindows.deliverBatch(shard, WordCodec.bytes(out))
}

export const ids = (resident: UserTimelineState.ResidentWindow): Array<number> =>
  Array.from({ length: resident.window.length }, (_, rank) => TimelineWindow.loAt(resident.window, rank))

export const pull = (shard: ShardWindows.ShardWindows, feedCache?: TimelineWindow.TimelineWindow) => {
  PulledAuthors.enter(shard.pulled, { author: 5n as never, authorNo: author as never, epoch: 1 })
  const pulled = shard.pulled.byNo.get(author)!
  pulled.feedCache = feedCache
  return pulled
}

/** Counts how many windows are read. */
export class CountedWindows extends Map<number, UserTimelineState.ResidentWindow> {
  looks = 0
  override get(no: number): UserTimelineState.ResidentWindow | undefined {
    this.looks++
    return super.get(no)
  }
  override values(): MapIterator<UserTimelineState.ResidentWindow> {
    this.looks += this.size
    return super.values()
  }
}

/** Returns the events that the front has received, as `[kind, post, people]`. */
export const received = (channel: Channel) =>
  Effect.map(drain(channel), (events) => events.map(({ kind, people, postId }) => [kind, Number(postId), people]))
