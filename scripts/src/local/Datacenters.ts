/**
 * `npm run cluster` with `--cells` or `--datacenters`: runs several complete datacenters on this machine, optionally
 * with a slow or lossy network between them.
 */
import { cellsFolder, datacentersFolder } from "@rookery/cluster/admin/Database"
import * as DatacentersConsole from "@rookery/cluster/local/DatacentersConsole"
import * as DatacentersOperator from "@rookery/cluster/local/DatacentersOperator"
import * as LocalDatacenters from "@rookery/cluster/local/LocalDatacenters"
import { say } from "@rookery/cluster/local/OperatorConsole"
import type { Supervision } from "@rookery/cluster/servers/Supervise"
import { Effect } from "effect"
import { join } from "node:path"

export interface Options {
  readonly runners: number
  readonly fronts: number
  readonly datacenters: number
  /** Whether they are the cells of one site. */
  readonly areCells: boolean
  readonly latencyMillis: number
  readonly loss: number
  readonly folder: string
}

export interface Supervised extends Options {
  readonly supervision: Supervision
}

/** Runs until an operator stops it. */
export const run = Effect.fnUntraced(function*(options: Supervised) {
  const { folder } = options
  const local = yield* LocalDatacenters.make({
    ...options.areCells ? { folder: cellsFolder(folder), site: "local" } : { folder: datacentersFolder(folder) },
    datacenters: LocalDatacenters.namesOf(options.datacenters),
    latencyMillis: options.latencyMillis,
    loss: options.loss,
    supervision: options.supervision,
    onLine: (datacenter, member, line) => say(`[${datacenter} ${member}] ${line}`)
  })
  const names = local.datacenters.map(({ name }) => name)
  say(`Starting ${names.join(", ")}: PostgreSQL, Redis and NATS for each, then runners and fronts …`)
  const operatorConsole = yield* DatacentersConsole.start(local, folder)
  for (const datacenter of local.datacenters) {
    yield* datacenter.start({ runners: options.runners, fronts: options.fronts })
    yield* operatorConsole.announce
  }
  say(describe(local, options, join(folder, "cluster.json")))
  yield* operatorConsole.untilQuit
})

const describe = (local: LocalDatacenters.LocalDatacenters, { latencyMillis, loss }: Options, file: string): string => {
  const [first] = local.datacenters
  return [
    "",
    local.site ? "The cells run." : "The datacenters run.",
    DatacentersOperator.describe(local),
    `Between them: ${latencyMillis} ms one way, ${loss * 100} % of the packets lost. All addresses are in ${file}`,
    "",
    ...local.site ? [`Open ${local.site.url}, the address of all cells.`] : [],
    `To administer ${first!.name}: env $(cat ${first!.envFile}) npm run rookery -- status`,
    'Type "help" for a list of commands. Ctrl-C stops everything.',
    ""
  ].join("\n")
}
