/**
 * Port: lets people read their own writes (I6) if another datacenter carries them out. Call it after the commit and
 * before caches are dropped. It ends at once for an account of this datacenter, or if the owner is unavailable, and
 * otherwise within seconds. It never fails, since replication brings the change in any case.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { Context, Effect } from "effect"

export interface Propagation {
  /** Ends when the account's owner has applied the decisions made here, and their effects are here. */
  readonly account: (id: AccountId) => Effect.Effect<void>
  /** Ends when the owner of `other` has the follows between the two as they are here, and its counters are here. */
  readonly relation: (me: AccountId, other: AccountId) => Effect.Effect<void>
}

/** The default is for a single datacenter. */
export const Propagation = Context.Reference<Propagation>("@rookery/front/datacenters/Propagation", {
  defaultValue: () => ({ account: () => Effect.void, relation: () => Effect.void })
})
