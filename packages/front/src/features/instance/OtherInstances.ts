/** Port: what other datacenters know about the server's owner and settings. */
import type { SavedSettings } from "@rookery/store/instance/InstanceStore"
import { Effect } from "effect"

export interface InstanceState {
  readonly hasOwner: boolean
  readonly settings: SavedSettings | null
}

export interface OtherInstances {
  /** Whether this datacenter gives out set-up links. Only one does, so that one database decides between two claims. */
  readonly givesSetupLinks: boolean
  /** Asks all other datacenters. Leaves out those that do not answer. */
  readonly ask: Effect.Effect<ReadonlyArray<InstanceState>>
  /** Like `ask`, but cheaper for the others, whose answers may be a second old. */
  readonly poll: OtherInstances["ask"]
}

/** For a single datacenter. */
export const none: OtherInstances = { givesSetupLinks: true, ask: Effect.succeed([]), poll: Effect.succeed([]) }
