/** Chooses the addresses of the cells that run on this machine, and says where a cell listens. */
import type { Datacenter } from "@rookery/config/Topology"
import { Effect } from "effect"
import { isIP } from "node:net"
import { findFreePort, isFree } from "../../local/FreePort.ts"
import { AdminError } from "../AdminError.ts"
import type { Wanted } from "./AddDatacenters.ts"

export type Addresses = Pick<Wanted, "fronts" | "leaf" | "media" | "nats">

type Datacenters = ReadonlyArray<Datacenter>

const loopback = "127.0.0.1"
const anyAddress = new Set(["0.0.0.0", "::"])

/** The host of the first of some URLs, without the brackets of IPv6. */
const hostOf = (urls: string): string =>
  URL.parse(urls.split(",")[0]!)?.hostname.replace("[", "").replace("]", "") ?? ""

const isLoopback = (host: string): boolean => host === "localhost" || host === "::1" || host.startsWith("127.")

/** Whether another machine could connect to this host. */
export const isReachable = (host: string): boolean => !isLoopback(host) && !anyAddress.has(host)

const withHost = (address: string, host: string): string =>
  Object.assign(new URL(address), { hostname: isIP(host) === 6 ? `[${host}]` : host }).href.replace(/\/$/, "")

const portIn = (url: string): number => Number(URL.parse(url)?.port || 80)

export const portOf = ({ fronts }: Datacenter): number => portIn(fronts![0]!)

/** Also those of cells that are stopped, and so leave them free. */
const portsOf = (all: Datacenters): ReadonlyArray<number> =>
  all.flatMap(({ fronts, nats }) => [...fronts!, nats!.url, nats!.leafUrl].map(portIn))

/** The addresses of a cell on this machine whose fronts listen at `url`. */
export const local = Effect.fnUntraced(function*(url: URL, others: Datacenters) {
  const taken = [...portsOf(others), portIn(url.href)]
  const free = Effect.repeat(findFreePort, { while: (port) => taken.includes(port) })
  const addresses: Addresses = {
    nats: `nats://${loopback}:${yield* free}`,
    leaf: `nats-leaf://${loopback}:${yield* free}`,
    fronts: [anyAddress.has(hostOf(url.href)) ? withHost(url.origin, loopback) : url.origin],
    media: undefined
  }
  return addresses
})

/** Leaves room for the ports at which the processes of `--fronts` serve their metrics. */
const portStep = 100
/** The default of `OPS_PORT` is this far above `PORT`. */
const opsAbove = 1_000

/** The addresses of one more cell on this machine. */
export const nextLocal = Effect.fnUntraced(function*(others: Datacenters, wanted: number | undefined) {
  const taken = new Set([...portsOf(others), ...others.map((one) => portOf(one) + opsAbove)])
  const lowest = Math.max(8_080, portOf(others[0]!))
  const ports = wanted === undefined ? Array.from({ length: 200 }, (_, i) => lowest + (i + 1) * portStep) : [wanted]
  for (const port of ports) {
    const needed = [port, port + opsAbove].filter((one) => one <= 65_535)
    if (needed.length === 0 || needed.some((one) => taken.has(one))) continue
    const free = yield* Effect.promise(() => Promise.all(needed.map(isFree)))
    if (!free.includes(false)) return yield* local(new URL(`http://${loopback}:${port}`), others)
  }
  const problem = wanted === undefined ? "no port is free" : `the port ${wanted} or ${wanted + opsAbove} is taken`
  return yield* new AdminError({ message: `${problem}: choose another with --port` })
})

/**
 * Once a cell is on another machine, those on this one need an address that it can reach. They all get `here`, or the
 * one that some of them have.
 */
export const expose = (
  all: Datacenters,
  isHere: (name: string) => boolean,
  here: string | undefined
): Effect.Effect<Datacenters, AdminError> => {
  const reachable = all.filter(({ nats }) => isReachable(hostOf(nats!.leafUrl)))
  const host = here ?? reachable.filter(({ name }) => isHere(name)).map(({ nats }) => hostOf(nats!.leafUrl))[0]
  if (host === undefined) {
    if (reachable.length === 0 || !all.some(({ name }) => isHere(name))) return Effect.succeed(all)
    const message = `${reachable[0]!.name} must reach this machine: add --here with its IP address`
    return Effect.fail(new AdminError({ message }))
  }
  return Effect.succeed(all.map((one) =>
    isHere(one.name)
      ? {
        ...one,
        nats: { ...one.nats!, leafUrl: withHost(one.nats!.leafUrl, host) },
        fronts: one.fronts!.map((url) => withHost(url, host))
      }
      : one
  ))
}

/** The IP addresses of all fronts, as far as the topology has them. They forward requests to each other. */
export const ofFronts = (all: Datacenters): ReadonlyArray<string> => [
  ...new Set(
    all.flatMap(({ fronts }) => fronts!.map(hostOf))
      .flatMap((host) => host === "localhost" ? [loopback, "::1"] : isIP(host) === 0 ? [] : [host])
  )
]

/** Whether `ofFronts` lacks some of this cell. */
export const hasNamedFronts = ({ fronts }: Datacenter): boolean =>
  fronts!.map(hostOf).some((host) => host !== "localhost" && isIP(host) === 0)

/**
 * The settings with which a cell listens where the others look for it. A URL without a port, or with TLS, leads to a load
 * balancer. A cell that others reach from elsewhere listens on all addresses, so that a proxy on its machine still works.
 */
export const listening = ({ fronts, nats }: Datacenter): { readonly HOST?: string; readonly PORT?: string } => {
  const { port, protocol } = new URL(fronts![0]!)
  return {
    ...protocol === "http:" && port !== "" && { PORT: port },
    ...isReachable(hostOf(nats!.leafUrl)) && { HOST: isIP(hostOf(fronts![0]!)) === 6 ? "::" : "0.0.0.0" }
  }
}

/** Whether a cell on this machine runs, and does so as a cell: only then has it started its NATS server. */
export const isRunning = ({ nats }: Datacenter): Effect.Effect<boolean> =>
  Effect.promise(async () => !await isFree(portIn(nats!.url)))
