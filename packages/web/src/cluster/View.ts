/** The parts of the responses about the cluster. */
import type { Entity } from "../api/Api.ts"

export type Cluster = Entity<"Cluster">
export type Cell = Cluster["cells"][number]
export type Health = Cell["health"]
export type Details = NonNullable<Cluster["details"]>
export type Process = Details["processes"][number]
export type Phase = NonNullable<Process["phase"]>
export type Server = Details["servers"][number]
export type Link = Details["links"][number]
export type Way = Entity<"PostWay">
export type Delivery = NonNullable<Way["cells"][number]["delivery"]>
