/**
 * Reserves usernames across datacenters. Reserve the name at the datacenter that decides it, create the account in its
 * own datacenter, then confirm. Clocks never decide who gets a name. If a reservation has expired, ask the datacenter
 * of that account. It either has the account or abandons it for good.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { AccountRow, NewAccount, TakenField } from "@rookery/store/accounts/AccountStore"
import type { StoreError } from "@rookery/store/StoreError"
import type { Effect } from "effect"

/**
 * `key` is the name in the form used for comparison. `datacenter` is the number of the datacenter that owns the
 * account.
 */
export interface UsernameReservation {
  readonly key: string
  readonly account: AccountId
  readonly datacenter: number
}

/**
 * `Taken`: another account has the name or is getting it. `Overdue`: another account's reservation has expired, or its
 * account is unknown here. Ask that account's datacenter, then `confirm` or `release`.
 */
export type ReservationResult = { readonly _tag: "Reserved" } | { readonly _tag: "Taken" } | {
  readonly _tag: "Overdue"
  readonly by: UsernameReservation
}

/** All methods take many names, at most 10,000, each name and account once. Results are in the same order. */
export interface UsernameReservationStore {
  /**
   * Reserves names at the datacenter that decides them. After `millis`, a reservation is overdue. Repeating a call
   * renews it.
   */
  readonly reserve: (
    reservations: ReadonlyArray<UsernameReservation>,
    millis: number
  ) => Effect.Effect<ReadonlyArray<ReservationResult>, StoreError>
  /** Makes the reservations permanent, once the accounts exist. */
  readonly confirm: (reservations: ReadonlyArray<UsernameReservation>) => Effect.Effect<void, StoreError>
  /** Frees the names of these accounts, reserved or confirmed. */
  readonly release: (reservations: ReadonlyArray<UsernameReservation>) => Effect.Effect<void, StoreError>
  /** Records in the account's datacenter that it will create the accounts. Returns the keys of the names. */
  readonly beginCreation: (
    accounts: ReadonlyArray<Pick<NewAccount, "id" | "username">>
  ) => Effect.Effect<ReadonlyArray<string>, StoreError>
  /** Creates an account after `beginCreation`. Returns `Abandoned` if the creation was abandoned meanwhile. */
  readonly create: (account: NewAccount) => Effect.Effect<AccountRow | TakenField | "Abandoned", StoreError>
  /**
   * Returns for each account whether it has this name, or had it when it was deleted. The other accounts can never be
   * created afterwards.
   */
  readonly existsOrAbandon: (
    reservations: ReadonlyArray<Pick<UsernameReservation, "account" | "key">>
  ) => Effect.Effect<ReadonlyArray<boolean>, StoreError>
}
