/** Port: the names of all cells, and the state of this one's links to the others. Other sites count as cells here. */
import type { Summary } from "@rookery/domain/cluster/ClusterView"
import { Context, Effect } from "effect"

export interface Link {
  /** Its number in the answers of `ScatterGather`. */
  readonly datacenter: number
  readonly name: string
  /** When it went down, in milliseconds since 1970. Undefined while it is up. */
  readonly cutAt: number | undefined
  /** Its messages that this cell has not read, as of the last contact. Infinity if the number is unknown. */
  readonly incoming: number
  /** Asks the local NATS server how many messages wait for the other cell. */
  readonly outgoing: Effect.Effect<number | undefined>
}

export interface Cells {
  readonly own: string
  /** In the order of the topology, with this one. */
  readonly names: () => ReadonlyArray<string>
  readonly links: () => ReadonlyArray<Link>
  readonly ownerOf: (id: bigint) => string
  readonly split: Effect.Effect<Summary["split"], unknown>
}

/** The default is for a single datacenter, which has no name. */
export const Cells = Context.Reference<Cells>("@rookery/front/datacenters/Cells", {
  defaultValue: () => ({ own: "", names: () => [""], links: () => [], ownerOf: () => "", split: Effect.undefined })
})
