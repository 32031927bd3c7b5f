/** Three datacenters for tests of the links: in memory, and on real NATS servers that are linked through proxies. */
import * as LinkedNats from "@rookery/cluster/local/LinkedNats"
import * as LinkNetwork from "@rookery/cluster/local/LinkNetwork"
import { WaitExpired } from "@rookery/testkit/runner/Waiting"
import { Context, Effect, Exit, Layer, Schedule, Scope } from "effect"
import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { Links } from "../../src/links/DatacenterLinks.ts"
import * as LinksMemory from "../../src/memory/LinksMemory.ts"
import * as LinksNats from "../../src/nats/LinksNats.ts"

export type LinksService = Links["Service"]

export const names = ["east", "west", "south"] as const
export type Name = (typeof names)[number]

/** Short, so that unacknowledged messages are repeated soon. */
export const ackMillis = 1_000

export interface LinksSetup {
  /** Starts a process of the datacenter, until the scope closes. */
  readonly open: (own: Name) => Effect.Effect<LinksService, unknown, Scope.Scope>
  readonly cut: (from: Name, to: Name, oneWay?: boolean) => void
  readonly heal: (one: Name, other: Name) => void
  /** Deletes all data of the datacenter's server. */
  readonly wipe: (name: Name) => Effect.Effect<void, unknown>
}

const build = (layer: Layer.Layer<Links, unknown>) =>
  Effect.map(Layer.build(layer), (context) => Context.get(context, Links))

export const inMemory: Effect.Effect<LinksSetup> = Effect.sync(() => {
  const network = LinksMemory.make(names, { ackMillis })
  return {
    open: (own) => build(Layer.fresh(network.layer(own))),
    cut: (from, to, oneWay = false) => {
      network.cut(from, to)
      if (!oneWay) network.cut(to, from)
    },
    heal: (one, other) => {
      network.heal(one, other)
      network.heal(other, one)
    },
    wipe: (name) => Effect.sync(() => network.wipe(name))
  }
})

const temporaryFolder = Effect.acquireRelease(
  Effect.promise(() => mkdtemp(join(tmpdir(), "rookery-links-"))),
  (path) => Effect.promise(() => rm(path, { recursive: true, force: true }))
)

export interface NatsLinksSetup extends LinksSetup {
  /** `splits` are those that the process knows. */
  readonly open: (own: Name, splits?: string) => Effect.Effect<LinksService, unknown, Scope.Scope>
  readonly network: LinkNetwork.LinkNetwork
  readonly servers: ReadonlyMap<string, LinkedNats.LinkedNats>
  readonly stop: (name: Name) => Effect.Effect<void>
  readonly start: (name: Name) => Effect.Effect<void, unknown>
}

/** Starts real servers, which run until the scope closes. */
export const overNats: Effect.Effect<NatsLinksSetup, unknown, Scope.Scope> = Effect.gen(function*() {
  const folder = yield* temporaryFolder
  const network = LinkNetwork.make({ datacenters: names, latencyMillis: 5 })
  const servers = yield* LinkedNats.make((name) => join(folder, name), network)
  const scope = yield* Effect.scope
  const running = new Map<string, Scope.Closeable>()
  const start = Effect.fnUntraced(function*(name: Name) {
    const own = yield* Scope.fork(scope)
    running.set(name, own)
    yield* Scope.provide(servers.get(name)!.start, own)
  })
  const stop = (name: Name) => Scope.close(running.get(name)!, Exit.void)
  yield* Effect.forEach(names, start, { concurrency: "unbounded" })
  const open = (own: Name, splits = "") => {
    const { credentials, url } = servers.get(own)!
    return build(LinksNats.layer({
      url,
      name: "test",
      own,
      others: names.filter((name) => name !== own),
      splits: () => splits,
      users: credentials,
      stream: { ackMillis, bytesMax: 64 * 1_024 ** 2 }
    }))
  }
  return {
    open,
    cut: network.cut,
    heal: network.heal,
    wipe: (name) => Effect.andThen(stop(name), Effect.andThen(servers.get(name)!.wipe, start(name))),
    network,
    servers,
    stop,
    start
  }
})

/** Waits until `holds` returns true. Fails after 30 s. If `what` is a function, it describes the state at that time. */
export const until = (what: string | (() => string), holds: () => boolean): Effect.Effect<void> =>
  Effect.suspend(() => holds() ? Effect.void : Effect.fail("not yet")).pipe(
    Effect.retry({ schedule: Schedule.spaced("50 millis"), times: 600 }),
    Effect.catch(() => Effect.die(new WaitExpired(`${typeof what === "string" ? what : what()}: not within 30 s`)))
  )
