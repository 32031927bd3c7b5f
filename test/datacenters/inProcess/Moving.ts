/** The command `datacenters move`, in datacenters of this process. */
import { LinkDown, type Links } from "@rookery/datacenters/links/DatacenterLinks"
import * as Moves from "@rookery/datacenters/moves/Moves"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import type { Datacenter } from "./Deployment.ts"

export const move = (
  from: Datacenter,
  username: string,
  to: Datacenter,
  formerName = `${username}_${from.name}`,
  links?: Links["Service"],
  report = () => Effect.void
) =>
  from.run(Effect.flatMap(SqlClient.SqlClient, (sql) => {
    const { client, replication } = from.running()!
    const context = {
      ...replication,
      links: links ?? replication.links,
      sql,
      shardOf: client.directory.shardOf,
      announce: () => Effect.void
    }
    return Moves.run(context, { username, to: to.number, formerName, report })
  }))

/** Loses answers after the other datacenter has done the work. */
export const losingAnswers = (links: Links["Service"], isLost: (kind: string) => boolean): Links["Service"] => ({
  ...links,
  ask: (datacenter, kind, data, millis) =>
    Effect.filterOrFail(
      links.ask(datacenter, kind, data, millis),
      () => !isLost(kind),
      () => new LinkDown({ datacenter, reason: "timeout" })
    )
})
