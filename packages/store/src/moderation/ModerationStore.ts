/**
 * Reports, suspensions and the moderation log. Every action is logged in its own transaction. A suspended account has
 * `disabledAt` set (AccountStore.ts). Its data stays unchanged, but the visibility rules hide it until the suspension
 * ends.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { ModerationAction } from "@rookery/domain/moderation/Moderation"
import { Context, type Effect } from "effect"
import type { CursorQuery } from "../relations/FollowStore.ts"
import type { NewReport, Report, ReportFilter, ReportStore } from "../reports/ReportStore.ts"
import type { StoreError } from "../StoreError.ts"
import type { AuditInfo } from "./ModerationLog.ts"

/** @public Earlier releases declared these here. */
export type { AuditInfo, NewReport, Report, ReportFilter }

/** Account details that only moderators see. */
export interface ModeratedAccount {
  readonly id: AccountId
  readonly email: string | null
  readonly openReports: number
}

export interface LogEntry {
  readonly id: bigint
  readonly at: number
  readonly by: AccountId | null
  readonly action: ModerationAction
  /** Null for an action that concerns no account. */
  readonly account: AccountId | null
  /** What else the action concerns, such as a domain or the names of settings. It may be empty. */
  readonly subject: string
  readonly post: PostId | null
  readonly report: bigint | null
  readonly reason: string
}

/** `Same`: the account already had this state, and nothing was logged. */
export type SuspensionResult = "Changed" | "Same" | "NotFound"

export class ModerationStore extends Context.Service<
  ModerationStore,
  ReportStore & {
    /**
     * Suspends an account of any datacenter for good, as a sanction, or lifts its suspensions. Returns whether that
     * changed anything.
     */
    readonly setSuspension: (
      account: AccountId,
      suspended: boolean,
      audit: AuditInfo
    ) => Effect.Effect<boolean, StoreError>
    /**
     * Hides an account of this datacenter without a sanction, as before its deletion, or ends its suspension. Leaves an
     * outbox row that informs every front soon. The caller should also inform them at once.
     */
    readonly setSuspended: (
      account: AccountId,
      suspended: boolean,
      audit: AuditInfo
    ) => Effect.Effect<SuspensionResult, StoreError>
    /** Asks the datacenter that owns a post to delete it. That one writes the log. */
    readonly requestPostRemoval: (post: PostId, audit: AuditInfo) => Effect.Effect<void, StoreError>
    /** Returns the newest account first. `suspended` selects suspended accounts, the others, or (undefined) all. */
    readonly accounts: (suspended: boolean | undefined, query: CursorQuery) => Effect.Effect<
      ReadonlyArray<ModeratedAccount>,
      StoreError
    >
    readonly account: (id: AccountId) => Effect.Effect<ModeratedAccount | undefined, StoreError>
    /** Returns the newest entry first, for one account or for all. A `reader` gets none on the reports about them. */
    readonly log: (
      account: AccountId | undefined,
      query: CursorQuery,
      reader?: AccountId
    ) => Effect.Effect<ReadonlyArray<LogEntry>, StoreError>
  }
>()("rookery/store/ModerationStore") {}
