/**
 * Loads the windows of many readers into the CPU cache before posts are delivered to them. It changes nothing.
 *
 * This is group prefetching (Chen, Ailamaki, Gibbons, Mowry: Improving Hash Join Performance through Prefetching, ICDE
 * 2004). A delivery follows a chain of pointers, and with many windows each step is a cache miss. Loops that take one
 * step for all readers of a group have many misses in progress at the same time.
 */
import * as TimelineWindow from "@rookery/domain/timelines/TimelineWindow"
import type { ReadonlyWindow, ResidentWindow } from "./UserTimelineState.ts"
import * as UserTimelineState from "./UserTimelineState.ts"

/**
 * Maximum readers in a group. A delivery touches some 600 bytes for each reader, so a group fits into the cache of one
 * core.
 */
export const groupMax = 512

/** A record with more readers than this is a group of its own. */
export const smallRecordMax = 64

/**
 * The current group. All shards of the process share it, since it is filled and run within one turn of the event loop.
 */
const residents: Array<ResidentWindow> = []
const followees: Array<Uint32Array> = []
const authors = new Uint32Array(groupMax)
let pending = 0

const nobody = new Uint32Array(1)

/** Combines all loaded values. Without a use, the compiler would remove the loads. */
let seen = 0

/** First step: the readers' objects. */
const objects = (): void => {
  for (let i = 0; i < pending; i++) {
    const resident = residents[i]!
    followees[i] = resident.followees ?? nobody
    seen ^= resident.dirty ? 1 : 0
  }
}

/** Second step: the objects that they point to. */
const parts = (): void => {
  for (let i = 0; i < pending; i++) {
    const { floorHi, floorLoSigned, length, words } = residents[i]!.window
    seen ^= floorHi ^ floorLoSigned ^ length ^ words.length ^ followees[i]!.length
  }
}

/** Third step: the array elements that the delivery reads and writes. */
const contents = (): void => {
  for (let i = 0; i < pending; i++) {
    const { window } = residents[i]!
    const numbers = followees[i]!
    seen ^= numbers[UserTimelineState.guess(numbers, authors[i]!)]! ^ TimelineWindow.loAt(window, window.length - 1)
  }
}

/** Loads the memory that the group's deliveries will touch, and empties the group. */
export const run = (): void => {
  if (pending === 0) return
  objects()
  parts()
  contents()
  pending = 0
}

/** Adds the readers `numbers[from…to)` of a shard, who will get a post of this author. A full group runs at once. */
export const add = (
  byNo: ReadonlyMap<number, ReadonlyWindow>,
  authorNo: number,
  numbers: Uint32Array,
  from: number,
  to: number
): void => {
  for (let i = from; i < to; i++) {
    const resident = byNo.get(numbers[i]!)
    if (resident === undefined) continue
    residents[pending] = resident as ResidentWindow
    authors[pending] = authorNo
    if (++pending === groupMax) run()
  }
}
