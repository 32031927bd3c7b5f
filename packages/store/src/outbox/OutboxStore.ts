/**
 * Work that must follow a commit. The commit's transaction writes the row. A process claims it by state (`SKIP LOCKED`)
 * and deletes it when the work is done. If the process dies, its claim expires or is released.
 */
import type { AccountId, LocalNo, PostId } from "@rookery/domain/ids/Ids"
import { Context, type Effect } from "effect"
import type { EdgeRow } from "../relations/FollowStore.ts"
import type { WindowChange } from "../relations/RelationStore.ts"
import type { StoreError } from "../StoreError.ts"

/** `owner` is the account whose actor does the work. */
export type OutboxTask =
  | {
    readonly _tag: "Fanout"
    readonly postId: PostId
    readonly replyTo: PostId | null
    readonly repostOf: PostId | null
    readonly visibility: number
  }
  /** A deleted post. The counters of the post that it replied to or reposted have changed. */
  | {
    readonly _tag: "Removed"
    readonly postId: PostId
    readonly replyTo: PostId | null
    readonly repostOf: PostId | null
    readonly visibility: number | null
  }
  | { readonly _tag: "Edited"; readonly postId: PostId; readonly visibility: number | null }
  | { readonly _tag: "Edge"; readonly edge: EdgeRow }
  | { readonly _tag: "Transition"; readonly epoch: number }
  /** A block, mute or follow between the owner and another person changed. Their windows must change too. */
  | { readonly _tag: "Relation"; readonly windows: ReadonlyArray<WindowChange> }
  /**
   * The owner was suspended, their suspension ended, or they are being deleted. The fronts must know. A deletion names
   * the `posts` and the other `accounts` whose counters it changed.
   */
  | { readonly _tag: "Account"; readonly posts?: ReadonlyArray<PostId>; readonly accounts?: ReadonlyArray<AccountId> }
  /** The owner's account is no longer locked. Waiting follow requests are accepted. */
  | { readonly _tag: "Unlocked" }
  /** The owner has new notifications for their open streams. */
  | {
    readonly _tag: "Notify"
    readonly accountNo: LocalNo
    readonly shard: number
    readonly ids: ReadonlyArray<bigint>
  }

export interface OutboxRow {
  readonly id: bigint
  readonly owner: AccountId
  readonly task: OutboxTask
  /** Bitmap of the shards that are done: bit `shard & 7` of byte `shard >> 3`. Empty at first. */
  readonly progress: Uint8Array
  readonly attempts: number
  /** Milliseconds since 1970. */
  readonly createdAt: number
}

/** The shards that are done for a row. */
export type Progress = Pick<OutboxRow, "id" | "progress">

/** Wait before a failed row is retried, in milliseconds. It starts at `firstMillis` and doubles up to `maxMillis`. */
export interface RetryWait {
  readonly firstMillis: number
  readonly maxMillis: number
}

export class OutboxStore extends Context.Service<OutboxStore, {
  /**
   * Claims up to `limit` free rows for `claimMillis` and returns them in order. Takes half from the oldest and half
   * from the newest, so that new rows do not wait behind a backlog.
   */
  readonly claim: (limit: number, claimMillis: number) => Effect.Effect<ReadonlyArray<OutboxRow>, StoreError>
  /** Claims only notification rows, which have no driver at first. */
  readonly claimNotifications: (
    limit: number,
    claimMillis: number
  ) => Effect.Effect<ReadonlyArray<OutboxRow>, StoreError>
  /**
   * Renews the claims on given rows, at most 1,000. Returns the rows in the order of `ids`; undefined for those that
   * are done.
   */
  readonly claimByIds: (
    ids: ReadonlyArray<bigint>,
    claimMillis: number
  ) => Effect.Effect<ReadonlyArray<OutboxRow | undefined>, StoreError>
  /**
   * Ends the claims on rows whose owners live in these shards. Leaves out notification rows, since any process may
   * handle them.
   */
  readonly releaseClaims: (shards: ReadonlyArray<number>) => Effect.Effect<void, StoreError>
  /** Saves progress and renews the claims. At most 512 rows. */
  readonly saveProgress: (rows: ReadonlyArray<Progress>, claimMillis: number) => Effect.Effect<void, StoreError>
  /**
   * Saves the progress of failed rows and releases them. Each can be claimed again after a wait that doubles with every
   * attempt. At most 512 rows.
   */
  readonly releaseForRetry: (rows: ReadonlyArray<Progress>, wait: RetryWait) => Effect.Effect<void, StoreError>
  /** Deletes finished rows. At most 10,000. */
  readonly complete: (ids: ReadonlyArray<bigint>) => Effect.Effect<void, StoreError>
  /**
   * Number of unfinished rows, the age of the oldest in milliseconds, and the lowest post id whose fan-out is not
   * finished.
   */
  readonly backlog: Effect.Effect<
    { readonly rows: number; readonly oldestMillis: number; readonly lowestFanout: PostId | undefined },
    StoreError
  >
}>()("rookery/store/OutboxStore") {}
