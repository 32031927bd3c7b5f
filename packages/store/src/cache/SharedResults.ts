/**
 * Results of expensive queries that all fronts share. A lease lets one of them run the query, as in Nishtala et al.,
 * Scaling Memcache at Facebook (NSDI 2013). Results and leases can be lost at any moment.
 */
import { Context, type Effect } from "effect"
import type { StoreError } from "../StoreError.ts"

export interface SharedResult {
  readonly text: string
  readonly ageMillis: number
}

/** The right to load one key. Both methods end it. They do nothing if somebody else has got a lease since. */
export interface Lease {
  readonly save: (text: string) => Effect.Effect<void, StoreError>
  readonly release: Effect.Effect<void, StoreError>
}

export interface Lookup {
  /** The last result, which may be stale. */
  readonly result: SharedResult | undefined
  /** Set if there is no fresh result, and nobody else has the lease. */
  readonly lease: Lease | undefined
}

export interface Lifetimes {
  /** Age from which on a result is stale. */
  readonly freshMillis: number
  /** Age at which a result may be deleted. */
  readonly staleMillis: number
  readonly leaseMillis: number
}

export class SharedResults extends Context.Service<SharedResults, {
  readonly lookUp: (key: string, lifetimes: Lifetimes) => Effect.Effect<Lookup, StoreError>
}>()("rookery/store/SharedResults") {}
