/** Starts the demo's cells: each has its own Postgres, Redis and NATS, a runner and a front. */
import { settings as allSettings } from "@rookery/config/Settings"
import * as Topology from "@rookery/config/Topology"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Deferred, Effect } from "effect"
import { availableParallelism } from "node:os"
import { join } from "node:path"
import { AdminError } from "../../admin/AdminError.ts"
import type { LocalDatacenter } from "../../local/LocalDatacenter.ts"
import * as LocalDatacenters from "../../local/LocalDatacenters.ts"
import { say } from "../../local/OperatorConsole.ts"
import * as LinkFlow from "../../servers/LinkFlow.ts"
import * as LinkProxy from "../../servers/LinkProxy.ts"
import { UNSAFE_BUT_FAST } from "../../servers/LocalServers.ts"
import * as Setup from "../Setup.ts"
import * as Readers from "./Readers.ts"

/** Long enough to watch the shards move. */
const handoverMillis = 4_000

/**
 * Members inherit the environment, which may name the bucket or the mail server of a real server. Only the choice of
 * Postgres's programs stays, since it belongs to the machine.
 */
const forgetSettings = (): void => {
  for (const { name } of Object.values(allSettings)) {
    if (name !== allSettings.postgresPrograms.name) delete process.env[name]
  }
}

/**
 * Leads to the first cell, which is the owner's, so that they see the page while other cells are cut off. Without a
 * front there, it leads to the next.
 */
const startEntrance = (port: number, local: () => LocalDatacenters.LocalDatacenters | undefined) => {
  const target = () => {
    const members = local()?.datacenters.flatMap((cell) => cell.cluster()?.members() ?? [])
    const front = members?.find(({ kind }) => kind === "front")
    return front && { host: "127.0.0.1", port: Number(new URL(front.url).port) }
  }
  const conditions = { forth: LinkFlow.makeDirection(0, 0), back: LinkFlow.makeDirection(0, 0) }
  return Effect.map(LinkProxy.start({ target, conditions, port }), (proxy) => `http://127.0.0.1:${proxy.port}`)
}

interface Options {
  readonly cells: number
  readonly folder: string
  readonly port: number
  readonly env: Readonly<Record<string, string>>
}

/** Everything stops with the scope. */
export const start = Effect.fnUntraced(function*({ cells, env, folder, port }: Options) {
  forgetSettings()
  let made: LocalDatacenters.LocalDatacenters | undefined
  const url = yield* startEntrance(port, () => made)
  const setupLink = yield* Deferred.make<string>()
  const names = LocalDatacenters.namesOf(cells)
  const local = made = yield* LocalDatacenters.make({
    folder,
    site: "demo",
    datacenters: names,
    postgresSettings: UNSAFE_BUT_FAST,
    env: {
      ...Setup.settings,
      ...env,
      PUBLIC_URL: url,
      PASSWORD_GRANT: "true",
      LOG_FORMAT: "pretty",
      FANOUT_PUSH_THRESHOLD: `${Readers.threshold}`,
      HANDOVER_MILLIS: `${handoverMillis}`
    },
    envOf: (name) => ({ DATA_DIR: join(folder, name) }),
    onLine: (cell, member, line) => {
      const link = line.split('"').find((part) => part.startsWith(`${url}/setup?`))
      if (link !== undefined) Deferred.doneUnsafe(setupLink, Effect.succeed(link))
      else if (member !== "migrate" && line.split(" ")[1] !== "INFO") say(`[${cell} ${member}] ${line}`)
    }
  })
  let ready = 0
  const startCell = Effect.fnUntraced(function*(cell: LocalDatacenter) {
    say(`Starting the cell ${cell.name} …`)
    yield* cell.start({ runners: 1, fronts: 1 })
    say(`The cell ${cell.name} is ready (${++ready} of ${cells}).`)
  })
  // A cell starts one program after the other, so it uses about one core. Each program has a time limit.
  yield* Effect.forEach(local.datacenters, startCell, { concurrency: availableParallelism(), discard: true })
  const { datacenters } = yield* Topology.load(join(folder, names[0]!, "topology.json"))
  const cellOf = (account: string): string => {
    const machine = Snowflake.machineOf(BigInt(account))
    const { name } = datacenters.find(({ machines }) => machines.first <= machine && machine <= machines.last)!
    return local.datacenter(name).frontsUrl
  }
  return {
    local,
    url,
    cellOf,
    setupLink: yield* Effect.timeoutOrElse(Deferred.await(setupLink), {
      duration: "60 seconds",
      orElse: () => Effect.fail(new AdminError({ message: `the front of ${names[0]} has made no setup link` }))
    })
  }
})
