/** Two complete datacenters for tests, with a latency of 20 ms between them. */
import type { LocalDatacenter } from "@rookery/cluster/local/LocalDatacenter"
import * as LocalDatacenters from "@rookery/cluster/local/LocalDatacenters"
import { UNSAFE_BUT_FAST } from "@rookery/cluster/servers/LocalServers"
import { Effect } from "effect"
import { join } from "node:path"
import * as Program from "../cluster/Program.ts"
import { preparePostgres } from "../cluster/Templates.ts"

/** Starts both with one runner and one front each, and waits until their links are up. */
export const twoDatacenters = Effect.fnUntraced(function*(env: Readonly<Record<string, string>> = {}) {
  const folder = yield* Program.folder
  const names = LocalDatacenters.namesOf(2)
  for (const name of names) yield* preparePostgres(join(folder, name, "postgres"))
  const datacenters = yield* LocalDatacenters.make({
    folder,
    datacenters: names,
    postgresSettings: UNSAFE_BUT_FAST,
    latencyMillis: 20,
    env: {
      LOG_LEVEL: "Warn",
      PASSWORD_GRANT: "true",
      RATE_LIMITS: "off",
      REQUEST_WAIT_MILLIS_MAX: "0",
      RATE_LIMIT_EXEMPT: "127.0.0.1",
      REPAIR_INTERVAL_MILLIS: "2000",
      REMOTE_PREFETCH_FOLLOWERS: "2",
      ...env
    },
    onLine: (datacenter, member, line) => {
      if (process.env["ROOKERY_LINES"] !== undefined) console.log(`${datacenter} ${member}: ${line}`)
    }
  })
  yield* Effect.forEach(names, (name) => datacenters.datacenter(name).start({ runners: 1, fronts: 1 }), {
    concurrency: 2
  })
  return datacenters
})

export const cut = ({ network }: LocalDatacenters.LocalDatacenters) => Effect.sync(() => network.cut("east", "west"))
export const heal = ({ network }: LocalDatacenters.LocalDatacenters) => Effect.sync(() => network.heal("east", "west"))

export const runnerOf = (datacenter: LocalDatacenter) =>
  datacenter.cluster()!.members().find(({ kind }) => kind === "runner")!.opsUrl

/** Reads a metric of a member. `name` includes the labels. 0 while the metric does not exist. */
export const metric = (url: string, name: string) =>
  Effect.map(
    Effect.tryPromise(async () => (await fetch(`${url}/metrics`)).text()),
    (text) => Number(text.split("\n").find((line) => line.startsWith(`${name} `))?.slice(name.length) ?? 0)
  )
