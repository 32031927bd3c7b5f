/** Accounts of all datacenters as the staff sees them, and their roles. */
import type { Role } from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Context, type Effect } from "effect"
import type { AuditInfo } from "../moderation/ModerationStore.ts"
import type { CursorQuery } from "../relations/FollowStore.ts"
import type { StoreError } from "../StoreError.ts"

/** What only the staff sees of an account. */
export interface AccountDetails {
  readonly id: AccountId
  /** Null for an account of another datacenter, unless its sign-up is pending. */
  readonly email: string | null
  readonly approved: boolean
  readonly confirmed: boolean
  /** The network address, language and reason of the sign-up. */
  readonly ip: string | null
  readonly locale: string | null
  readonly reason: string | null
  readonly invitedBy: AccountId | null
}

/** `active` is neither suspended nor pending. `disabled` is frozen, and `silenced` is limited. */
export const statuses = ["active", "pending", "disabled", "silenced", "suspended", "sensitized"] as const
export type AccountStatus = (typeof statuses)[number]

/** An account must meet all given conditions. Texts match the beginning, and ignore case. */
export interface AccountFilter {
  readonly statuses: ReadonlyArray<AccountStatus>
  readonly roles?: ReadonlyArray<Role> | undefined
  readonly username?: string | undefined
  readonly displayName?: string | undefined
  /** `@example.org` matches a whole domain. */
  readonly email?: string | undefined
  /** A valid address or network. */
  readonly ip?: string | undefined
  readonly invitedBy?: AccountId | undefined
}

/** `Outdated`: the account does not have the role `from`. */
export type RoleChange = "Changed" | "Outdated" | "LastOwner"

export class StaffStore extends Context.Service<StaffStore, {
  /** In any order, without unknown accounts. */
  readonly details: (ids: ReadonlyArray<AccountId>) => Effect.Effect<ReadonlyArray<AccountDetails>, StoreError>
  /** Newest first. */
  readonly find: (filter: AccountFilter, query: CursorQuery) => Effect.Effect<ReadonlyArray<AccountId>, StoreError>
  /** For an operator at the terminal, who may also dismiss the last owner. A new owner ends all set-up links. */
  readonly setRole: (account: AccountId, role: Role) => Effect.Effect<void, StoreError>
  /** Changes and logs the role of an account of any datacenter. It keeps the last owner. */
  readonly changeRole: (
    account: AccountId,
    change: { readonly from: Role; readonly to: Role },
    audit: AuditInfo
  ) => Effect.Effect<RoleChange, StoreError>
}>()("rookery/store/StaffStore") {}
