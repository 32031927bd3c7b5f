/**
 * Each account's filters (domain/filters/Filters.ts). They are read and written as a whole, since they are few and
 * always used together.
 */
import type { Filter } from "@rookery/domain/filters/Filters"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

export interface FilterList {
  /** Rises with every change; 0 if the account never had a filter. */
  readonly version: number
  /** The oldest first. */
  readonly filters: ReadonlyArray<Filter>
}

export class FilterStore extends Context.Service<FilterStore, {
  /** Returns the filters of each account, in order. */
  readonly read: (accounts: ReadonlyArray<AccountId>) => Effect.Effect<ReadonlyArray<FilterList>, StoreError>
  /** Replaces all filters of an account. Returns false if `version` is not the current one: then read again. */
  readonly replace: (
    account: AccountId,
    version: number,
    filters: ReadonlyArray<Filter>
  ) => Effect.Effect<boolean, StoreError>
}>()("rookery/store/FilterStore") {}
