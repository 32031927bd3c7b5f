/**
 * Runs the NATS servers of several datacenters on this machine. They are linked through proxies, and each has its own
 * users and passwords.
 */
import type { LinkCredentials } from "@rookery/config/LinkCredentials"
import * as LinkNames from "@rookery/datacenters/nats/LinkNames"
import * as ServerConfiguration from "@rookery/datacenters/nats/ServerConfiguration"
import { Effect, type Scope } from "effect"
import { rm } from "node:fs/promises"
import { join } from "node:path"
import * as NatsServer from "../servers/NatsServer.ts"
import * as Password from "../servers/Password.ts"
import type { ServerError } from "../servers/ServerProcess.ts"
import type { Supervision } from "../servers/Supervise.ts"
import { findFreePort } from "./FreePort.ts"
import type { LinkNetwork } from "./LinkNetwork.ts"

export interface LinkedNats {
  readonly name: string
  readonly port: number
  readonly leafPort: number
  /** URL for the links, without a login. */
  readonly url: string
  /** The same with the login of the bus. */
  readonly busUrl: string
  /** URL for the servers of other datacenters. On this machine they connect through proxies instead. */
  readonly leafUrl: string
  /** For the datacenters that are linked at the moment. */
  readonly credentials: LinkCredentials
  /** Starts the server until the scope ends. It uses the same ports every time. */
  readonly start: Effect.Effect<NatsServer.NatsServer, ServerError, Scope.Scope>
  /** Deletes all stored data. Call it only while the server is stopped. */
  readonly wipe: Effect.Effect<void>
}

/**
 * Nothing listens at this address. Each server reaches each other one through a separate proxy, so no single address
 * can be advertised to all.
 */
const refusing = "127.0.0.1:1"

/**
 * Prepares the servers without starting them. The proxies between them run until the scope ends. A server knows the
 * datacenters that are in `linked` when it starts.
 */
export const make = Effect.fnUntraced(
  function*(
    folderOf: (datacenter: string) => string,
    network: LinkNetwork,
    supervision?: Supervision,
    linked: ReadonlyArray<string> = network.datacenters
  ) {
    const { datacenters } = network
    const passwords = Object.fromEntries(datacenters.map((origin) => [
      origin,
      Object.fromEntries(datacenters.map((reader) => [reader, Password.random()]))
    ]))
    const ports = new Map<string, { readonly port: number; readonly leafPort: number }>()
    for (const name of datacenters) ports.set(name, { port: yield* findFreePort, leafPort: yield* findFreePort })
    const plan = { linked, passwords, ports, folderOf, network, supervision }
    return new Map(
      yield* Effect.forEach(datacenters, (name) => Effect.map(makeOne(plan, name), (one) => [name, one] as const))
    )
  }
)

interface Plan {
  readonly linked: ReadonlyArray<string>
  readonly passwords: ServerConfiguration.NatsLinks["passwords"]
  readonly ports: ReadonlyMap<string, { readonly port: number; readonly leafPort: number }>
  readonly folderOf: (datacenter: string) => string
  readonly network: LinkNetwork
  readonly supervision: Supervision | undefined
}

const makeOne = Effect.fnUntraced(function*(plan: Plan, own: string) {
  const { leafPort, port } = plan.ports.get(own)!
  const leafRemotes: Record<string, string> = {}
  for (const origin of plan.network.datacenters.filter((name) => name !== own)) {
    const target = () => ({ host: "127.0.0.1", port: plan.ports.get(origin)!.leafPort })
    leafRemotes[origin] = `127.0.0.1:${(yield* plan.network.proxy(own, origin, target)).port}`
  }
  const busUser = { user: "bus", password: Password.random() }
  const links = (): ServerConfiguration.NatsLinks => ({
    own,
    datacenters: plan.linked,
    passwords: plan.passwords,
    leafListen: `127.0.0.1:${leafPort}`,
    leafAdvertise: refusing,
    leafRemotes: Object.fromEntries(Object.entries(leafRemotes).filter(([origin]) => plan.linked.includes(origin))),
    busUser
  })
  const folder = plan.folderOf(own)
  const one: LinkedNats = {
    name: own,
    port,
    leafPort,
    url: `nats://127.0.0.1:${port}`,
    busUrl: `nats://${busUser.user}:${busUser.password}@127.0.0.1:${port}`,
    leafUrl: `nats-leaf://127.0.0.1:${leafPort}`,
    get credentials() {
      return credentialsOf(plan, own)
    },
    start: Effect.suspend(() =>
      NatsServer.start({ folder, port, configuration: ServerConfiguration.make(links(), ".") }, plan.supervision)
    ),
    wipe: Effect.promise(() => rm(join(folder, "jetstream"), { recursive: true, force: true }))
  }
  return one
})

const credentialsOf = ({ linked, passwords }: Plan, own: string): LinkCredentials => {
  const userIn = (origin: string) => ({ user: LinkNames.user(origin, own), password: passwords[origin]![own]! })
  const others = linked.filter((name) => name !== own)
  return { own: userIn(own), others: Object.fromEntries(others.map((origin) => [origin, userIn(origin)])) }
}
