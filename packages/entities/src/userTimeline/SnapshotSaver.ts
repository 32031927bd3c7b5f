/**
 * Writes changed windows to the snapshot store, so that an evicted window can be loaded again with one small query. A
 * snapshot is complete only below the id up to which all fan-outs had finished before the copy.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import * as Slices from "@rookery/domain/structures/Slices"
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import * as Jobs from "@rookery/observe/Jobs"
import { snapshotFailures } from "@rookery/observe/Metrics"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { SnapshotStore, type WindowSnapshot } from "@rookery/store/timelines/SnapshotStore"
import { Effect } from "effect"
import type { Runtime } from "../Runtime.ts"
import type { ShardWindows } from "./ShardWindows.ts"
import type { TimelineMemory } from "./TimelineMemory.ts"
import { floorOf, noteSnapshot, pulledOf, type ResidentWindow } from "./UserTimelineState.ts"

type Needs = Runtime & Pick<TimelineMemory, "guard" | "pulled" | "shards">

/** Windows in one write. The runner does nothing else while it copies them, so readers notice large batches. */
const batchMax = 8
/**
 * After a write, the saver pauses for this many times its duration, since snapshots are the least urgent work of a
 * runner.
 */
const restFactor = 9
/** Writes share one `completeBelow` for this long. An older one only makes the next load read a little more. */
const boundMillis = 5_000

/**
 * Returns the id below which all fan-outs are finished, and no open transaction can add posts. Read it BEFORE copying
 * windows.
 */
const completeBelow = (now: number) =>
  Effect.gen(function*() {
    const { lowestFanout } = yield* (yield* OutboxStore).backlog
    const settled = Snowflake.floorAt(now - Limits.overlapMillis)
    return lowestFanout !== undefined && lowestFanout < settled ? lowestFanout : settled
  })

const snapshotOf = (resident: ResidentWindow, below: bigint): WindowSnapshot => ({
  followVersion: resident.followVersion,
  floor: floorOf(resident.window),
  completeBelow: below,
  entries: EntryBytes.pack(resident.window)
})

/**
 * Whether a snapshot of the window would be complete. It is not if the reader follows pulled authors, if a backfill is
 * running, or if a mute will end by itself. The end of a mute adds posts without a new follow version.
 */
const isWhole = (runner: Needs, resident: ResidentWindow): boolean =>
  resident.followees !== undefined && resident.filling === 0 && resident.hiddenUntil === Number.POSITIVE_INFINITY &&
  pulledOf(resident, runner.pulled).length === 0

interface DirtyWindow {
  readonly shard: ShardWindows
  readonly resident: ResidentWindow
}

/**
 * Returns undefined if the snapshots of all windows would have more than `entriesMax` entries. A store in this process
 * helps after a restart, if it can hold most windows. Otherwise each round would mainly replace its own copies, and a
 * restart brings so many readers that `RecentIdIndex.ts` builds their windows anyway.
 */
const dirtyWindows = (runner: Needs, entriesMax = Infinity): Effect.Effect<ReadonlyArray<DirtyWindow> | undefined> => {
  const dirty: Array<DirtyWindow> = []
  let entries = 0
  const collect = (shard: ShardWindows): void => {
    if (entries > entriesMax) return
    for (const resident of shard.byNo.values()) {
      if (!isWhole(runner, resident)) continue
      entries += resident.window.length
      if (resident.dirty) dirty.push({ shard, resident })
    }
  }
  return Effect.map(Slices.forEach(runner.shards.values(), collect), () => entries > entriesMax ? undefined : dirty)
}

/** Whether the window is still in memory. A dropped window gets no more deliveries, so its copy may be incomplete. */
const isResident = (runner: Needs, { resident, shard }: DirtyWindow): boolean =>
  runner.shards.get(shard.shard) === shard && shard.byNo.get(resident.readerNo) === resident

const saveBatch = (runner: Needs, batch: ReadonlyArray<DirtyWindow>, below: bigint) =>
  Effect.gen(function*() {
    const snapshots = yield* SnapshotStore
    // Without its locks, this runner may have missed deliveries.
    if (!runner.guard.trusted()) return
    const copies = batch
      .filter((window) => window.resident.dirty && isResident(runner, window) && isWhole(runner, window.resident))
      .map(({ resident }) => {
        noteSnapshot(resident)
        return { reader: AccountId.make(resident.reader), snapshot: snapshotOf(resident, below) }
      })
    if (copies.length > 0) yield* snapshots.saveWindows(copies)
  })

/** Saves all windows that have changed. Pauses between writes keep the load on the runner small. */
export const save = (runner: Needs) =>
  Effect.gen(function*() {
    const { clear = Effect.void, residentEntriesMax } = yield* SnapshotStore
    const dirty = yield* dirtyWindows(runner, residentEntriesMax)
    // The snapshots from the time with fewer windows would only age, in about 60 MB.
    if (dirty === undefined) return yield* clear
    let bound = { below: 0n, readAt: Number.NEGATIVE_INFINITY }
    for (let at = 0; at < dirty.length; at += batchMax) {
      const startedAt = runner.now()
      if (startedAt - bound.readAt > boundMillis) bound = { below: yield* completeBelow(startedAt), readAt: startedAt }
      yield* saveBatch(runner, dirty.slice(at, at + batchMax), bound.below)
      yield* Jobs.progress
      yield* Effect.sleep(restFactor * (runner.now() - startedAt))
    }
  })

export const start = (runner: Needs) =>
  Jobs.start({
    name: "snapshots",
    everyMillis: runner.settings.snapshotMillis,
    isDelayed: true,
    failure: "window snapshots could not be saved"
  }, Effect.tapError(save(runner), () => Effect.sync(() => snapshotFailures.value++)))
