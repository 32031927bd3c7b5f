/** Implements the ports `Cells` and `Availability` of fronts. */
import type { Availability } from "@rookery/front/datacenters/Availability"
import type { Cells } from "@rookery/front/datacenters/Cells"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { sweepProgress } from "../split/data/Progress.ts"
import * as Topology from "../Topology.ts"

export const make = (topology: Topology.Linked, sql: SqlClient.SqlClient): Cells => {
  const { datacenters, links } = topology
  return {
    own: links.own,
    names: () => datacenters.names,
    ownerOf: (id) => Topology.nameOf(topology, Topology.remoteOwnerOf(topology, id) ?? datacenters.own),
    split: Effect.map(Effect.provideService(sweepProgress, SqlClient.SqlClient, sql), (sweep) => {
      const other = sweep?.other ?? datacenters.splits?.find(({ to }) => to === datacenters.own)?.from
      return other === undefined
        ? undefined
        : { other: Topology.nameOf(topology, other), swept: sweep?.shareOfAll ?? 1 }
    }),
    links: () =>
      Topology.others(topology).map((datacenter) => {
        const name = Topology.nameOf(topology, datacenter)
        const { connected, pending, since } = links.state(name)
        return {
          datacenter,
          name,
          cutAt: connected ? undefined : since,
          incoming: pending,
          // Ignores the error, since the cluster page reports an unavailable NATS separately.
          outgoing: Effect.suspend(() => links.waitingFor?.(name) ?? Effect.undefined).pipe(
            Effect.orElseSucceed(() => undefined)
          )
        }
      })
  }
}

export const availability = (topology: Topology.Linked): Availability => {
  const lacksData = (one: number) => Topology.isDown(topology, one, ["runners"])
  const down = () => Topology.others(topology).filter((one) => Topology.isDown(topology, one))
  return {
    lacksData: (among) => (among === "site" ? Topology.otherCells : Topology.others)(topology).some(lacksData),
    isAnyDown: () => down().length > 0,
    namesOfDown: () => down().map((one) => Topology.nameOf(topology, one))
  }
}
