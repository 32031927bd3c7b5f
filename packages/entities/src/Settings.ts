/** Settings of the actors. Times are in milliseconds. */
import * as Score from "@rookery/domain/forYou/Score"
import * as Limits from "@rookery/domain/Limits"
import * as FanoutMode from "@rookery/domain/timelines/FanoutMode"
import type * as RecentEngagement from "@rookery/graph/forYou/RecentEngagement"
import * as PulledAuthors from "./timelines/PulledAuthors.ts"
import * as RecentIdIndex from "./timelines/RecentIdIndex.ts"

export interface Settings extends Partial<RecentEngagement.Settings & PulledAuthors.Settings & RecentIdIndex.Settings> {
  readonly threshold: FanoutMode.Threshold
  /** Maximum entries of a window, and of an author feed cache. */
  readonly windowEntriesMax: number
  /**
   * Entries that a window loads for its first read. A page of 40 also needs the 40 entries below it, to hide repeated
   * reposts, and some more for hidden posts.
   */
  readonly firstLoadEntries: number
  /** Maximum posts of one author that a window load reads. */
  readonly loadPostsPerAuthorMax: number
  /** Maximum windows in a runner's memory. Beyond it, the least recently read are evicted. */
  readonly residentTimelinesMax: number
  /**
   * People who are not online and have not read their timeline for this long are inactive. An overloaded runner delivers
   * nothing to them.
   */
  readonly awayMillis: number
  /** How often a runner checks whether it is overloaded. */
  readonly awayCheckMillis: number
  /** Memory for cached follower sets, in bytes. An author who posts again needs no new load. */
  readonly followerCacheBytesMax: number
  /** Memory for lists of the follow graph, in bytes. */
  readonly graphBytesMax: number
  /** If a cached hashtag or public timeline is older than this, the next read starts an update in the background. */
  readonly feedCacheMaxAgeMillis: number
  /** How often a runner looks up the fan-out modes that it has missed. */
  readonly modesIntervalMillis: number
  /** How often a runner checks for bulk imports. After one, it drops its caches. */
  readonly importsIntervalMillis: number
  /**
   * After a pause longer than this, a runner drops its caches and refuses reads for up to `confirmMillis`. Must be below the
   * expiration of shard locks.
   */
  readonly pauseMaxMillis: number
  /** How long shard locks count as uncertain after a pause. Must cover at least two lock refreshes. */
  readonly confirmMillis: number
  /** How long a claim on an outbox row lasts. It ends early if the owner's shard moves. */
  readonly claimMillis: number
  /** Shortest wait before a failed outbox row is retried. It doubles each time. */
  readonly retryMillis: number
  /**
   * Longest wait before a failed outbox row is retried. Once a fault is over, a follower gets the post after this time
   * and one sweep at most.
   */
  readonly retryMillisMax: number
  /** How often a runner looks for outbox rows that no runner processes. */
  readonly sweepMillis: number
  /** How often changed windows are written to the snapshot store. */
  readonly snapshotMillis: number
  /**
   * The longest time that a delivery to another runner may wait for others to share its message. It waits only while
   * this runner exceeds its budget of messages, and never with 0.
   */
  readonly lingerMillis: number
  /** Timeout of one message to another actor. */
  readonly messageTimeoutMillis: number
  /** Maximum bytes in the delivery queue of one shard. */
  readonly queueBytesMax: number
  /** Maximum fan-outs that a runner processes at the same time. The rest wait in the outbox. */
  readonly fanoutsMax: number
}

export const defaults: Required<Settings> = {
  ...PulledAuthors.defaults,
  ...RecentIdIndex.defaults,
  forYou: Score.defaults,
  engagementBytesMax: 256 * 1024 * 1024,
  engagementMaxAgeMillis: 500,
  threshold: FanoutMode.defaultThreshold,
  windowEntriesMax: Limits.windowEntriesMax,
  firstLoadEntries: 96,
  loadPostsPerAuthorMax: Limits.loadPostsPerAuthorMax,
  residentTimelinesMax: 200_000,
  awayMillis: 3_600_000,
  awayCheckMillis: 5_000,
  followerCacheBytesMax: 64 * 1024 * 1024,
  graphBytesMax: 256 * 1024 * 1024,
  feedCacheMaxAgeMillis: 3_000,
  modesIntervalMillis: 2_000,
  importsIntervalMillis: 2_000,
  pauseMaxMillis: 2_500,
  confirmMillis: 4_000,
  claimMillis: 15_000,
  retryMillis: 500,
  retryMillisMax: 4_000,
  sweepMillis: 1_000,
  snapshotMillis: 30_000,
  lingerMillis: 500,
  messageTimeoutMillis: 5_000,
  queueBytesMax: 8 * 1024 * 1024,
  fanoutsMax: 20_000
}
