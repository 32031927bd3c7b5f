/** Splits a message of fan-out among the shards of this runner. */
import * as RunnerBatch from "@rookery/protocol/internal/RunnerBatch"
import type { ShardDirectory } from "@rookery/protocol/internal/ShardDirectory"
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

/** Applies a `RunnerBatch`, and returns the status of each section. Throws `RangeError` on invalid bytes. */
export const receive = (runner: Needs, message: Uint8Array): Uint8Array => {
  const sections = RunnerBatch.decode(message)
  const statuses = new Uint8Array(sections.length)
  let prefetchedTo = 0
  sections.forEach((section, i) => {
    if (i >= prefetchedTo) prefetchedTo = prefetchGroup(runner, sections, i)
    statuses[i] = deliver(runner, section, i < prefetchedTo)
  })
  return statuses
}
