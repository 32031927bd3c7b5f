/** The responses about the cluster, as masto's serializer hands them over. */
import type * as ClusterView from "@rookery/domain/cluster/ClusterView"
import type { CamelCase } from "../api/Admin.ts"

type Received<T> = T extends ReadonlyArray<infer Item> ? ReadonlyArray<Received<Item>>
  : T extends object ? { readonly [Name in keyof T as CamelCase<Name>]: Received<T[Name]> }
  : T

export type Health = ClusterView.Health
export type Phase = ClusterView.Phase
export type Cluster = Received<ClusterView.Cluster>
export type Cell = Cluster["cells"][number]
export type Details = Received<ClusterView.Details>
export type Process = Received<ClusterView.Process>
export type Server = Received<ClusterView.Server>
export type Link = Received<ClusterView.Link>
export type Way = Received<ClusterView.Way>
export type Delivery = Received<ClusterView.Delivery>
