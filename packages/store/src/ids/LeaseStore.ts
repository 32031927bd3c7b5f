/** Leases of machine ids, which are part of minted ids. */
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

/** All times are milliseconds since 1970 by the database's clock. */
export interface MachineLease {
  readonly machine: number
  readonly holder: string
  readonly expiresAt: number
  /** This machine id may not mint ids above this time. */
  readonly highWater: number
  /** The high water of the previous holder. New ids start above it. */
  readonly startAbove: number
  readonly databaseNow: number
}

export class LeaseStore extends Context.Service<LeaseStore, {
  /** Leases a free or expired machine id between `first` and `last`. Returns undefined if all are in use. */
  readonly acquire: (
    block: { readonly first: number; readonly last: number },
    holder: string,
    leaseMillis: number,
    aheadMillis: number
  ) => Effect.Effect<MachineLease | undefined, StoreError>
  /** Extends the lease and its high water. Returns undefined if another holder has the lease. */
  readonly renew: (
    machine: number,
    holder: string,
    leaseMillis: number,
    aheadMillis: number
  ) => Effect.Effect<MachineLease | undefined, StoreError>
  /** Releases the machine id. Its high water stays. */
  readonly release: (machine: number, holder: string) => Effect.Effect<void, StoreError>
}>()("rookery/store/LeaseStore") {}
