/** The network between datacenters: links in memory, or real NATS servers connected through proxies. */
import * as LinkedNats from "@rookery/cluster/local/LinkedNats"
import * as LinkNetwork from "@rookery/cluster/local/LinkNetwork"
import type { Links } from "@rookery/datacenters/links/DatacenterLinks"
import * as LinksMemory from "@rookery/datacenters/memory/LinksMemory"
import * as LinksNats from "@rookery/datacenters/nats/LinksNats"
import { Effect, Exit, type Layer, Scope } from "effect"
import { join } from "node:path"

export interface Network {
  /** Links for one run of a datacenter. */
  readonly links: (own: string) => Layer.Layer<Links, unknown>
  /** Stops all traffic from `from` to `to`, and also the other direction unless `oneWay` is set. */
  readonly cut: (from: string, to: string, oneWay?: boolean) => void
  /** Restores both directions. */
  readonly heal: (one: string, other: string) => void
  /** Deletes all data in a datacenter's NATS server. */
  readonly wipe: (origin: string) => Effect.Effect<void, unknown>
  /** Stops the server and starts it again. */
  readonly restart: (origin: string) => Effect.Effect<void, unknown>
  /** Latency in one direction, in milliseconds. Works only with real servers. */
  readonly setLatency: (millis: number) => void
}

export const inMemory = (names: ReadonlyArray<string>): Network => {
  const network = LinksMemory.make(names, { ackMillis: 1_000 })
  return {
    links: network.layer,
    cut: (from, to, oneWay = false) => {
      network.cut(from, to)
      if (!oneWay) network.cut(to, from)
    },
    heal: (one, other) => {
      network.heal(one, other)
      network.heal(other, one)
    },
    wipe: (origin) => Effect.sync(() => network.wipe(origin)),
    restart: () => Effect.void,
    setLatency: () => {}
  }
}

/** The servers run until the scope ends, and store their data below `folder`. */
export const overNats = (names: ReadonlyArray<string>, folder: string, latencyMillis = 0) =>
  Effect.gen(function*() {
    const outer = yield* Effect.scope
    const proxies = LinkNetwork.make({ datacenters: names, latencyMillis })
    const servers = yield* LinkedNats.make((name) => join(folder, name), proxies)
    const running = new Map<string, Scope.Closeable>()
    const start = (name: string) =>
      Effect.gen(function*() {
        const scope = yield* Scope.fork(outer)
        yield* Scope.provide(servers.get(name)!.start, scope)
        running.set(name, scope)
      })
    const stop = (name: string) => Scope.close(running.get(name)!, Exit.void)
    yield* Effect.forEach(names, start, { concurrency: "unbounded", discard: true })
    const network: Network = {
      links: (own) =>
        LinksNats.layer({
          url: servers.get(own)!.url,
          name: own,
          own,
          others: names.filter((name) => name !== own),
          users: servers.get(own)!.credentials
        }),
      cut: proxies.cut,
      heal: proxies.heal,
      wipe: (origin) => Effect.andThen(stop(origin), Effect.andThen(servers.get(origin)!.wipe, start(origin))),
      restart: (origin) => Effect.andThen(stop(origin), start(origin)),
      setLatency: (millis) => proxies.setConditions({ latencyMillis: millis })
    }
    return network
  })
