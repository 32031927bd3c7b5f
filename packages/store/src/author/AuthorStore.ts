/** State of an Author actor besides its posts: delivery mode, follower set, row version. */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import type { Mode, Override } from "@rookery/domain/timelines/FanoutMode"
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

export interface ModeRow {
  readonly author: AccountId
  readonly authorNo: LocalNo
  readonly mode: Mode
  readonly epoch: number
}

export interface AuthorRow extends ModeRow {
  /**
   * Version of this row. It rises when the author publishes a post or the mode changes. Postgres refuses such a write
   * if the actor expects an older version.
   */
  readonly version: number
  readonly override: Override
  /** The target of a transition, while `mode` is `both`. */
  readonly heading: "push" | "pull"
  /** Sequence number of the newest change of the follower set. */
  readonly edgeSequence: number
  readonly followers: number
}

/** The followers of an author and the matching `edgeSequence`, read in one snapshot. */
export interface FollowerRows {
  readonly author: AccountId
  readonly edgeSequence: number
  /** Local numbers of the followers, and the shard of each at the same index. In any order. */
  readonly numbers: Uint32Array
  readonly shards: Uint16Array
}

export class AuthorStore extends Context.Service<AuthorStore, {
  readonly load: (author: AccountId) => Effect.Effect<AuthorRow | undefined, StoreError>
  /** Loads many authors, in any order, without unknown ones. */
  readonly loadMany: (authors: ReadonlyArray<AccountId>) => Effect.Effect<ReadonlyArray<AuthorRow>, StoreError>
  /** Returns the followers in this datacenter of some authors. In any order, without unknown authors. */
  readonly followersOf: (authors: ReadonlyArray<AccountId>) => Effect.Effect<ReadonlyArray<FollowerRows>, StoreError>
  /**
   * Writes mode, heading and override, and raises the epoch. Mode `both` also leaves a `transition` outbox row. Returns
   * undefined if `version` is stale.
   */
  readonly setMode: (
    author: AccountId,
    version: number,
    change: { readonly mode: Mode; readonly heading: "push" | "pull"; readonly override: Override }
  ) => Effect.Effect<{ readonly row: AuthorRow; readonly outboxId: bigint | undefined } | undefined, StoreError>
  /** All authors that are not in mode `push`. Runners read them at the start and again from time to time. */
  readonly notInPushMode: Effect.Effect<ReadonlyArray<ModeRow>, StoreError>
  /**
   * Rises with every batch of rows that an import writes without the actors, in commit order, and when an operator
   * rebuilds all timelines.
   */
  readonly importVersion: Effect.Effect<bigint, StoreError>
}>()("rookery/store/AuthorStore") {}
