/** Splits a message of fan-out among the shards of this runner. */
import * as Slices from "@rookery/domain/structures/Slices"
import * as RunnerBatch from "@rookery/protocol/RunnerBatch"
import type { ShardDirectory } from "@rookery/protocol/ShardDirectory"
import { Cause, Effect } from "effect"
import type { PauseGuard } from "../PauseGuard.ts"
import * as Prefetch from "../userTimeline/Prefetch.ts"
import * as ShardWindows from "../userTimeline/ShardWindows.ts"

export interface Needs {
  readonly shards: ReadonlyMap<number, ShardWindows.ReadonlyShard>
  readonly guard: Pick<PauseGuard, "trusted">
  readonly directory: Pick<ShardDirectory, "holdsLock">
}

/** Batches up to this size are prefetched together with those of other shards. Each reader takes 4 bytes. */
const groupBytes = Prefetch.groupMax * 4

/** Prefetches the windows for the sections from `from` on. Returns where the group ends: `from` if the first is large. */
const prefetchGroup = ({ shards }: Needs, sections: ReadonlyArray<RunnerBatch.Section>, from: number): number => {
  let end = from
  for (let bytes = 0; end < sections.length; end++) {
    const { batch, shard } = sections[end]!
    bytes += batch.byteLength
    if (bytes > groupBytes) break
    const windows = shards.get(shard)
    if (windows !== undefined) ShardWindows.addToPrefetch(windows, batch)
  }
  Prefetch.run()
  return end
}

/**
 * The cluster has checked only the shard that got the message. The windows of another shard may still be here after its
 * lock is lost, until its actor has ended.
 */
const deliver = (
  { directory, guard, shards }: Needs,
  { batch, shard }: RunnerBatch.Section,
  isPrefetched: boolean
): number => {
  if (!guard.trusted()) return RunnerBatch.statuses.unavailable
  const windows = shards.get(shard)
  if (windows === undefined || !directory.holdsLock(shard)) return RunnerBatch.statuses.wrongRunner
  if (isPrefetched) ShardWindows.deliverPrefetched(windows, batch)
  else ShardWindows.deliverBatch(windows, batch)
  return RunnerBatch.statuses.delivered
}

/** Returns a function that applies the section with an index, and records its status. Call it in ascending order. */
const receiverOf = (
  runner: Needs,
  sections: ReadonlyArray<RunnerBatch.Section>,
  statuses: Uint8Array
): (index: number) => void => {
  let prefetchedTo = 0
  return (index) => {
    if (index >= prefetchedTo) prefetchedTo = prefetchGroup(runner, sections, index)
    statuses[index] = deliver(runner, sections[index]!, index < prefetchedTo)
  }
}

/** Slices begin only after this many milliseconds, since each further turn slows the fan-out of a busy runner. */
const unslicedMillis = 8

/**
 * Applies a `RunnerBatch`, and returns the status of each section. Fails on invalid bytes. A slow message continues in
 * slices: a pulled post visits every window of a shard if the runner does not pull the author, or is about to stop.
 */
export const receiveInSlices = (runner: Needs, message: Uint8Array): Effect.Effect<Uint8Array, Cause.UnknownError> =>
  Effect.suspend(() => {
    const sections = RunnerBatch.decode(message)
    const statuses = new Uint8Array(sections.length)
    const receiveAt = receiverOf(runner, sections, statuses)
    const slicesFrom = performance.now() + unslicedMillis
    const indexes = sections.keys()
    for (const index of indexes) {
      receiveAt(index)
      if (performance.now() >= slicesFrom) return Effect.as(Slices.forEach(indexes, receiveAt), statuses)
    }
    return Effect.succeed(statuses)
  }).pipe(Effect.catchDefect((defect) => Effect.fail(new Cause.UnknownError(defect))))
