/** Port: whether the other datacenters work. It answers from memory, and knows of an outage within seconds. */
import { Context } from "effect"

export interface Availability {
  /** Whether one is cut off, or its runners or its database do not answer. */
  readonly lacksData: (among: "site" | "all") => boolean
  /** Also true if only its fronts do not answer, so that its members cannot use it. */
  readonly isAnyDown: () => boolean
  readonly namesOfDown: () => ReadonlyArray<string>
}

/** The default is for a single datacenter. */
export const Availability = Context.Reference<Availability>("@rookery/front/datacenters/Availability", {
  defaultValue: () => ({ lacksData: () => false, isAnyDown: () => false, namesOfDown: () => [] })
})
