/**
 * Runs several complete datacenters on this machine. Each is a real cluster with its own Postgres, Redis and NATS. All
 * traffic between two datacenters, both links and forwarded requests, goes through proxies with latency, packet loss
 * and cuts. Nothing restarts unless `supervision` is set, and everything ends with the scope.
 */
import { Effect } from "effect"
import { join } from "node:path"
import * as LinkedNats from "./LinkedNats.ts"
import * as LinkNetwork from "./LinkNetwork.ts"
import type * as LocalCluster from "./LocalCluster.ts"
import * as LocalDatacenter from "./LocalDatacenter.ts"
import * as LocalSite from "./LocalSite.ts"

export interface Options extends Pick<LocalCluster.Options, "folder" | "postgresSettings" | "env" | "supervision"> {
  /** In the order of the topology. See {@link namesOf}. */
  readonly datacenters: ReadonlyArray<string>
  /** Makes them the cells of this site, to which more can be added. */
  readonly site?: string | undefined
  /** Between any two datacenters, one way, in milliseconds. Default: 0. */
  readonly latencyMillis?: number | undefined
  /** Share of lost packets between any two datacenters, 0…1. Default: 0. */
  readonly loss?: number | undefined
  readonly random?: (() => number) | undefined
  /** Settings for the members of one datacenter. They override `env`. */
  readonly envOf?: ((datacenter: string) => Readonly<Record<string, string>>) | undefined
  /** A folder with another version of Rookery, for the members of one datacenter. Default: this version. */
  readonly checkoutOf?: ((datacenter: string) => string | undefined) | undefined
  /** Receives every output line of every member. */
  readonly onLine?: ((datacenter: string, member: string, line: string) => void) | undefined
}

export interface LocalDatacenters {
  /** The list grows when a cell is linked. */
  readonly datacenters: ReadonlyArray<LocalDatacenter.LocalDatacenter>
  /** Only with a site. */
  readonly site: LocalSite.LocalSite | undefined
  /** Throws `RangeError` if there is no datacenter with this name. */
  readonly datacenter: (name: string) => LocalDatacenter.LocalDatacenter
  /** Cuts and restores the links between datacenters. */
  readonly network: LinkNetwork.LinkNetwork
}

const wellKnown = ["east", "west", "south", "north"]
export const datacentersMax = 8

/** Returns `east`, `west`, `south`, `north`, `dc5` … */
export const namesOf = (count: number): ReadonlyArray<string> =>
  Array.from({ length: count }, (_, i) => wellKnown[i] ?? `dc${i + 1}`)

/** Splits the machine numbers evenly. */
const machinesOf = (index: number, count: number) => ({
  first: Math.floor((index * 1_024) / count),
  last: Math.floor(((index + 1) * 1_024) / count) - 1
})

/** Prepares all datacenters without starting them. */
export const make = Effect.fnUntraced(function*(options: Options) {
  const { envOf, folder, onLine, postgresSettings = {}, site } = options
  const wanted = options.datacenters
  // The cells that can be added get their ports and proxies from the start.
  const names = site === undefined
    ? wanted
    : [...new Set([...wanted, ...namesOf(datacentersMax)])].slice(0, datacentersMax)
  const network = LinkNetwork.make({
    datacenters: names,
    latencyMillis: options.latencyMillis,
    loss: options.loss,
    random: options.random
  })
  const plain = names.map((name, i) => ({ name, machines: machinesOf(i, names.length) }))
  const { count, planned } = site === undefined
    ? { count: names.length, planned: plain }
    : yield* LocalSite.plan(join(folder, names[0]!, "topology.json"), site, plain, wanted.length)
  const entries = planned.slice(0, count)
  const linked = names.slice(0, count)
  const nats = yield* LinkedNats.make((name) => join(folder, name, "nats"), network, options.supervision, linked)
  const shared: LocalDatacenter.SharedParts = { entries, network, postgresSettings, nats, all: new Map() }
  const cells = site === undefined ? undefined : yield* LocalSite.make({ shared, planned, entries, linked, onLine })
  const siteEnv = cells === undefined ? {} : { PUBLIC_URL: cells.url }
  for (const name of names) {
    shared.all.set(
      name,
      yield* LocalDatacenter.make(shared, name, {
        folder: join(folder, name),
        checkout: options.checkoutOf?.(name),
        supervision: options.supervision,
        env: { ...siteEnv, ...options.env, ...envOf?.(name) },
        onLine: (member, line) => onLine?.(name, member, line)
      })
    )
  }
  yield* Effect.forEach(linked, (name) => shared.all.get(name)!.prepare, { discard: true })
  const result: LocalDatacenters = {
    get datacenters() {
      return linked.map((name) => shared.all.get(name)!)
    },
    site: cells,
    datacenter: (name) => {
      const found = shared.all.get(name)
      if (found === undefined) throw new RangeError(`there is no datacenter ${name}`)
      return found
    },
    network
  }
  return result
})
