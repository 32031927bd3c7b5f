/** State and settings that all gossip loops share. */
import { Context, Stream } from "effect"
import type { Topology } from "../Topology.ts"
import type { GossipStore } from "./GossipStore.ts"

/** Times are milliseconds. */
export interface GossipSettings {
  /**
   * `batchMillis` is the pause after a read that has found no changes to send. `idleMillis` is how long an
   * idle loop waits for a wake-up (WakeUps.ts). From a second on, it then reads only if the check for work finds rows.
   */
  readonly batchMillis: number
  readonly idleMillis: number
  /** How often changed counters are sent. */
  readonly countsMillis: number
  /** How often expired tombstones are deleted. */
  readonly sweepMillis: number
  /**
   * Age at which rows of remote posts expire. With 0, a datacenter that never had another value keeps all posts and
   * counters. Undefined: seven days in a new installation, and 0 after an upgrade.
   */
  readonly rowMillis: number | undefined
  /** Age at which tombstones expire. */
  readonly tombstoneMillis: number
  /** The length of a tick of repair (RepairRanges.ts). */
  readonly repairMillis: number
  /**
   * Pause between two steps of a full scan (FullScan.ts), for each origin. The fast one is for the scan after a crash, or
   * after a link was down.
   */
  readonly fullScanMillis: number
  readonly fastFullScanMillis: number
  /** Records younger than this are not compared, since their messages may still be on the way. */
  readonly graceMillis: number
  /** Posts older than this are not cached. */
  readonly copyAgeMillis: number
  /** Authors with at least this many local followers get their posts prefetched. */
  readonly prefetchFollowers: number
  /**
   * Posts older than `searchAgeMillis` are not added to the search index; 0 turns this off for all remote posts.
   * `searchTextMillis` is the time between two checks for posts without text.
   */
  readonly searchAgeMillis: number
  readonly searchTextMillis: number
}

export const defaults: GossipSettings = {
  batchMillis: 10,
  idleMillis: 100,
  countsMillis: 1_000,
  sweepMillis: 300_000,
  rowMillis: 0,
  tombstoneMillis: 40 * 86_400_000,
  repairMillis: 15_000,
  fullScanMillis: 5_000,
  fastFullScanMillis: 50,
  graceMillis: 10_000,
  copyAgeMillis: 90 * 86_400_000,
  prefetchFollowers: 100,
  searchAgeMillis: 90 * 86_400_000,
  searchTextMillis: 1_000
}

/** A server's writes wake the loops through the bus, so a server polls less than other users of `defaults`. */
export const serverDefaults: GossipSettings = { ...defaults, idleMillis: 1_000 }

/** In a cluster, it emits when a process may have ended between a commit and its invalidation. */
export const EndedProcesses = Context.Reference<Stream.Stream<unknown>>("@rookery/datacenters/EndedProcesses", {
  defaultValue: () => Stream.never
})

export interface GossipContext extends Pick<Topology, "copies" | "datacenters" | "links" | "restrictions"> {
  readonly gossip: GossipStore["Service"]
  readonly settings: GossipSettings
}
