/**
 * Sanctions and appeals, for accounts of any datacenter. Triggers apply a sanction in each datacenter that it reaches
 * (0062_sanctions.ts), and leave an outbox row that informs the fronts. Every action is logged in its transaction.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { AppealState, Restriction, SanctionKind } from "@rookery/domain/sanctions/Sanctions"
import { Context, type Effect } from "effect"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import type { StoreError } from "../StoreError.ts"

interface Grounds {
  readonly account: AccountId
  readonly kind: SanctionKind
  /** The message to the person. */
  readonly text: string
  readonly report: bigint | null
  readonly posts: ReadonlyArray<PostId>
  /** The texts of the cited rules. */
  readonly rules: ReadonlyArray<string>
}

export interface NewSanction extends Grounds {
  /** Null for a sanction that does not end by itself. */
  readonly seconds: number | null
  /** Whether the person gets a mail, besides the notification. */
  readonly mail: boolean
}

export interface Appeal {
  readonly text: string
  readonly state: AppealState
  readonly createdAt: number
}

/** Times are milliseconds since 1970. */
export interface Sanction extends Grounds {
  readonly id: bigint
  /** Null for an operator at the terminal. */
  readonly by: AccountId | null
  readonly createdAt: number
  readonly endsAt: number | null
  readonly liftedAt: number | null
  /** Neither lifted nor ended. */
  readonly isActive: boolean
  readonly appeal: Appeal | null
}

export interface PostRemoval {
  readonly post: PostId
  readonly by: AccountId
  readonly reason: string
}

export class SanctionStore extends Context.Service<SanctionStore, {
  /** Also resolves the report. An account may have several sanctions of one kind; it is restricted until all end. */
  readonly impose: (sanction: NewSanction, audit: AuditInfo) => Effect.Effect<Sanction, StoreError>
  /** Lifts all sanctions of this kind. Returns whether there was one. */
  readonly lift: (account: AccountId, kind: Restriction, audit: AuditInfo) => Effect.Effect<boolean, StoreError>
  /** Suspends the account for good, and makes its datacenter delete it. */
  readonly erase: (account: AccountId, audit: AuditInfo) => Effect.Effect<void, StoreError>
  /** Applies the end of sanctions whose time is over, for at most `limit` accounts. Returns their number. */
  readonly expire: (limit: number) => Effect.Effect<number, StoreError>
  /** Returns posts of this datacenter that the staff of another one has deleted. */
  readonly postRemovals: (limit: number) => Effect.Effect<ReadonlyArray<PostRemoval>, StoreError>
  readonly completePostRemoval: (post: PostId) => Effect.Effect<void, StoreError>
  /** In any order, without unknown ones. */
  readonly byIds: (ids: ReadonlyArray<bigint>) => Effect.Effect<ReadonlyArray<Sanction>, StoreError>
  /** Newest first. */
  readonly ofAccount: (account: AccountId, query: CursorQuery) => Effect.Effect<ReadonlyArray<Sanction>, StoreError>
  /** The sanctions whose appeal has this state, newest first. */
  readonly appealed: (state: AppealState, query: CursorQuery) => Effect.Effect<ReadonlyArray<Sanction>, StoreError>
  /** Returns false if the sanction is no longer active, or has an appeal already. */
  readonly appeal: (sanction: bigint, text: string) => Effect.Effect<boolean, StoreError>
  /** An approval lifts the sanction. Returns false if no appeal is pending. */
  readonly decide: (sanction: bigint, isApproved: boolean, audit: AuditInfo) => Effect.Effect<boolean, StoreError>
}>()("rookery/store/SanctionStore") {}
