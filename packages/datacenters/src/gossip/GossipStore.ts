/**
 * Replication between datacenters. Transactions write their changes (messages/ReplicatedChange.ts) into outgoing rows.
 * Changes from other datacenters can be applied in any order and any number of times, with the same result.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { PostHit } from "@rookery/store/search/SearchStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Context, type Effect } from "effect"
import type { ReplicatedChange } from "../messages/ReplicatedChange.ts"
import type { PostContent } from "../posts/PostContent.ts"

/** A batch of changes with a fixed id. Sending it again sends the same changes in the same order. */
export interface GossipBatch {
  readonly id: bigint
  /** Number of the target datacenter, or -1 for all others. */
  readonly destination: number
  /** At most `batchChangesMax`. */
  readonly changes: ReadonlyArray<ReplicatedChange>
}

export const batchChangesMax = 500

/**
 * A change of a remote post that open streams of public timelines (domain/timelines/PublicTimelines.ts) or
 * conversations must show.
 */
export interface RemotePostEvent {
  readonly id: PostId
  /** The author's local number. Only for posts with hashtags, whose followers need it. */
  readonly authorNo?: number
  readonly kind: "update" | "edit" | "delete"
  readonly timelines: ReadonlyArray<string>
  /** Accounts of this datacenter that a direct post mentions. */
  readonly recipients: ReadonlyArray<AccountId>
}

export interface AppliedChanges {
  /**
   * Posts that were not applied: they are so old that their tombstones may be deleted. Ask the owner with `postsOf` and
   * apply its answer as `confirmed`.
   */
  readonly unknownOldPosts: ReadonlyArray<PostId>
  /**
   * Accounts that the changes mention but this datacenter does not know. They become placeholders, hidden with all
   * their posts, until their profiles arrive.
   */
  readonly unknownAccounts: ReadonlyArray<AccountId>
  /** Posts that changed or were deleted here. Caches must drop them. */
  readonly changedPosts: ReadonlyArray<PostId>
  /** Posts that were created, changed or deleted by these changes. In any order. */
  readonly liveEvents: ReadonlyArray<RemotePostEvent>
  /** Accounts of this datacenter whose relation to another account changed. The fronts must reload them. */
  readonly relationsChanged: ReadonlyArray<AccountId>
  /** Whether the outbox has new rows, so that the caller can wake the sweeper or the notification drivers. */
  readonly hasOutboxRows: boolean
}

/**
 * Kinds of records that datacenters compare and repair. Posts, accounts and counters are sorted by id, the others by
 * bucket (0 to 65,535).
 */
export const gossipKinds = [
  "posts",
  "direct",
  "accounts",
  "counts",
  "accountCounts",
  "follows",
  "answers",
  "blocks",
  "likes",
  "polls"
] as const
export type GossipKind = (typeof gossipKinds)[number]

export const buckets = 65_536n

/** Records of `origin` that `asker` should have. `from` is inclusive, `to` exclusive. */
export interface GossipRange {
  readonly kind: GossipKind
  readonly origin: number
  readonly asker: number
  readonly from: bigint
  readonly to: bigint
  /** Milliseconds since 1970. Leaves out older tombstones, since some datacenters may have deleted them already. */
  readonly deletedAfter: number
  /** Includes all direct posts and their polls. Only for copies that go back to their owner. */
  readonly withAllDirect?: boolean
}

/**
 * `hash` is a 64-bit sum over the records. It is comparable between servers with the same major version of Postgres and
 * the same byte order.
 */
export interface GossipDigest {
  readonly count: number
  readonly hash: bigint
  /** False if the range has more rows than the limit. Then `count` and `hash` mean nothing: compare smaller ranges. */
  readonly isWhole: boolean
}

/** Key of a record in this datacenter. `other` is 0n unless the record belongs to a pair of accounts. */
export interface GossipKey {
  readonly key: bigint
  readonly other: bigint
}

/** A refused message: the reason, and its first `refusedBytesMax` bytes. */
export interface RefusedMessage {
  readonly id: bigint
  readonly origin: string
  readonly reason: string
  readonly data: Uint8Array
  /** Milliseconds since 1970. */
  readonly at: number
}

export const refusedBytesMax = 64 * 1024

/** A vote that the owner of the post has counted. `choices` is a sum as in domain/polls/Poll.ts. */
export interface CountedVote {
  readonly postId: PostId
  readonly account: AccountId
  readonly ballot: number
  readonly choices: number
}

export class GossipStore extends Context.Service<GossipStore, {
  /**
   * Writes the list of datacenters into the database, which starts the recording of changes. Idempotent. Fails if the
   * database knows one of the datacenters under another number.
   */
  readonly enable: Effect.Effect<void, StoreError>
  /**
   * Creates replicated changes for counters that changed, at most `limit` for posts and as many for accounts. Returns
   * how many. Call it every few seconds.
   */
  readonly replicateCounts: (limit: number) => Effect.Effect<number, StoreError>
  /**
   * Puts up to `limit` waiting rows into batches. Returns unsent batches, oldest first, at most `batchesMax`. Only one
   * process may send at a time.
   */
  readonly nextBatches: (limit: number, batchesMax: number) => Effect.Effect<ReadonlyArray<GossipBatch>, StoreError>
  /** Deletes batches that the stream has acknowledged. */
  readonly acknowledgeBatches: (batches: ReadonlyArray<bigint>) => Effect.Effect<void, StoreError>
  /** Number of unsent rows, and the age of the oldest in milliseconds. */
  readonly backlog: Effect.Effect<{ readonly rows: number; readonly oldestMillis: number }, StoreError>
  /**
   * Applies changes and writes their outbox rows in one transaction. Changes must have passed the decoder. `confirmed`
   * means that the owner was asked, so old posts are accepted too. At most 10,000 changes.
   */
  readonly apply: (
    origin: number,
    changes: ReadonlyArray<ReplicatedChange>,
    confirmed?: boolean
  ) => Effect.Effect<AppliedChanges, StoreError>
  /** Returns placeholders whose profiles have not arrived yet, above `after`, by id. */
  readonly placeholders: (
    after: AccountId | undefined,
    limit: number
  ) => Effect.Effect<ReadonlyArray<AccountId>, StoreError>
  /** Saves a message that could not be applied. Deletes the oldest saved ones beyond a limit. */
  readonly saveRefused: (origin: string, reason: string, data: Uint8Array) => Effect.Effect<void, StoreError>
  /** Latest first. No command calls it; it stays because release `cfd37728` exports it. */
  readonly refusedMessages: (limit: number) => Effect.Effect<ReadonlyArray<RefusedMessage>, StoreError>
  /**
   * Returns a digest of a range. The origin's own rows and a receiver's copies give the same one if they agree. Reads
   * at most `rowsMax` rows, counting those of other origins.
   */
  readonly digest: (range: GossipRange, rowsMax: number) => Effect.Effect<GossipDigest, StoreError>
  /** Returns the origin's records of a range as changes, in key order. */
  readonly changes: (range: GossipRange, limit: number) => Effect.Effect<ReadonlyArray<ReplicatedChange>, StoreError>
  /**
   * Returns the keys that this datacenter has in a range, in order. For keys that are missing in the origin's
   * `changes`, ask the origin with `postsOf`.
   */
  readonly keys: (range: GossipRange, limit: number) => Effect.Effect<ReadonlyArray<GossipKey>, StoreError>
  /**
   * Returns posts that this datacenter owns. A deleted or unknown post comes as a tombstone. Leaves out direct posts
   * that do not concern the asker, and unknown posts that are older than the first account. At most 1,000.
   */
  readonly postsOf: (
    ids: ReadonlyArray<PostId>,
    asker: number
  ) => Effect.Effect<ReadonlyArray<ReplicatedChange>, StoreError>
  /**
   * Returns profiles and counters of accounts that this datacenter owns. Deleted accounts come as `gone`. At most
   * 1,000.
   */
  readonly accountsOf: (ids: ReadonlyArray<AccountId>) => Effect.Effect<ReadonlyArray<ReplicatedChange>, StoreError>
  /** Returns polls of this datacenter with their current totals, and sends them to all others. At most 1,000. */
  readonly renewPolls: (ids: ReadonlyArray<PostId>) => Effect.Effect<ReadonlyArray<ReplicatedChange>, StoreError>
  /**
   * Stores votes of this datacenter's people in polls of other datacenters. Returns for each vote whether it is new
   * here. At most 1,000.
   */
  readonly saveVotes: (votes: ReadonlyArray<CountedVote>) => Effect.Effect<ReadonlyArray<boolean>, StoreError>
  /** Returns remote posts that are indexed without their text, from the id `since` on, newest first. */
  readonly postsWithoutText: (
    datacenter: number,
    since: bigint,
    limit: number
  ) => Effect.Effect<ReadonlyArray<PostHit>, StoreError>
  /**
   * Indexes texts that the owner of the posts sent. For posts in `unknown`, the owner has no text. Returns how many
   * posts got their text. At most 1,000.
   */
  readonly addTexts: (
    contents: ReadonlyArray<PostContent>,
    unknown: ReadonlyArray<PostId>
  ) => Effect.Effect<number, StoreError>
  /** Deletes expired tombstones that no thread refers to. Returns how many. Call it every few minutes. */
  readonly sweep: Effect.Effect<number, StoreError>
}>()("rookery/store/GossipStore") {}
