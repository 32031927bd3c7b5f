/** East has a NATS cluster of three servers, and west one server. All connections use TLS. */
import { assert, describe, it } from "@effect/vitest"
import { jetstreamManager } from "@nats-io/jetstream"
import { millis, type NatsConnection } from "@nats-io/transport-node"
import * as Connection from "@rookery/bus/nats/Connection"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import * as Certificates from "@rookery/testkit/Certificates"
import { Context, Effect, Layer, Schedule } from "effect"
import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { Links } from "../../src/links/Links.ts"
import * as LinkNames from "../../src/nats/LinkNames.ts"
import * as LinksNats from "../../src/nats/LinksNats.ts"
import * as ServerConfiguration from "../../src/nats/ServerConfiguration.ts"
import { ackMillis } from "./LinksSetup.ts"
import { has, outgoing, reading } from "./LinksSuite.ts"

const passwords = { east: { east: "ee", west: "ew" }, west: { east: "we", west: "ww" } }
type Name = keyof typeof passwords

const address = Effect.map(findFreePort, (port) => `127.0.0.1:${port}`)
const untilOk = Effect.retry({ schedule: Schedule.spaced("100 millis"), times: 600 })

const startServers = Effect.gen(function*() {
  const folder = yield* Effect.acquireRelease(
    Effect.promise(() => mkdtemp(join(tmpdir(), "rookery-nats-cluster-"))),
    (path) => Effect.promise(() => rm(path, { recursive: true, force: true }))
  )
  const authority = yield* Certificates.makeAuthority
  const { certFile, keyFile } = yield* authority.issue("127.0.0.1")
  const tls = { ca: authority.certFile, cert: certFile, key: keyFile }
  const [routes, leaves] = [yield* Effect.replicateEffect(address, 3), yield* Effect.replicateEffect(address, 3)]
  const westLeaf = yield* address
  const start = (
    name: string,
    leaf: string,
    links: Pick<ServerConfiguration.NatsLinks, "own" | "leafRemotes" | "cluster">
  ) => {
    const all = { ...links, datacenters: ["east", "west"], passwords, tls, leafListen: leaf, leafAdvertise: leaf }
    return NatsServer.start({ folder: join(folder, name), configuration: ServerConfiguration.make(all, ".") })
  }
  const east = yield* Effect.forEach(routes, (listen, i) =>
    start(`east${i}`, leaves[i]!, {
      own: "east",
      leafRemotes: { west: westLeaf },
      cluster: { serverName: `east${i}`, listen, routes, password: "route/password" }
    }), { concurrency: 3 })
  const west = yield* start("west", westLeaf, { own: "west", leafRemotes: { east: leaves.join(",") } })
  const urlOf = (servers: typeof east) => servers.map(({ port }) => `tls://127.0.0.1:${port}`).join(",")
  return { east, tls, urls: { east: urlOf(east), west: urlOf([west]) } }
})

const userOf = (origin: Name, reader: Name) => ({
  user: LinkNames.user(origin, reader),
  password: passwords[origin][reader]
})

const heartbeatMillis = 1_000

/** Waits until the stream and its consumers have two current replicas that answered after `since`. Returns the leader. */
const replicated = (owner: NatsConnection, since: number) =>
  untilOk(Effect.tryPromise(async () => {
    const asked = Date.now()
    const manager = await jetstreamManager(owner, { checkAPI: false, timeout: 1_000 })
    const consumers = LinkNames.consumers("west").map(({ name }) => manager.consumers.info(LinkNames.stream, name))
    const groups = await Promise.all([manager.streams.info(LinkNames.stream), ...consumers])
    for (const { cluster } of groups) {
      assert.lengthOf(cluster!.replicas!.filter(({ active, current }) => current && asked - millis(active) > since), 2)
    }
    return groups[0].cluster!.leader!
  }))

describe("a datacenter with a NATS cluster", () => {
  it.live(
    "replicates its stream, and loses no message when the stream's leader is killed",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const { east, tls, urls } = yield* startServers
        const open = (own: Name, other: Name, replicas?: number) =>
          Layer.build(LinksNats.layer({
            url: urls[own],
            name: "test",
            own,
            others: [other],
            users: { own: userOf(own, own), others: { [other]: userOf(other, own) } },
            tls,
            stream: { ackMillis, bytesMax: 16 * 1_024 ** 2, replicas }
          })).pipe(Effect.map(Context.get(Links)))

        // The stream begins with one replica, and has a message before it gets more.
        const first = outgoing("before the replicas")
        yield* Effect.scoped(Effect.flatMap(open("east", "west"), (links) => untilOk(links.send([first]))))
        const eastLinks = yield* open("east", "west", 3)
        const owner = yield* Connection.make({ url: urls.east, name: "test", ...userOf("east", "east"), tls }, String)
        yield* replicated(owner, 0)
        // NATS 2.9 calls a new replica current too early. If the leader dies then, its consumers never elect another.
        const leader = yield* replicated(owner, Date.now() + heartbeatMillis)
        const second = outgoing("before the kill")
        yield* untilOk(eastLinks.send([second]))

        const killed = east[Number(leader.at(-1))]!
        process.kill(killed.pid, "SIGKILL")
        yield* killed.process.ended
        const [third, answer] = [outgoing("after the kill"), outgoing("from west")]
        yield* untilOk(eastLinks.send([third]))
        const westLinks = yield* open("west", "east")
        const [atWest, atEast] = [yield* reading(westLinks, "east"), yield* reading(eastLinks, "west")]
        yield* untilOk(westLinks.send([answer]))
        yield* has(atWest, "before the replicas", "before the kill", "after the kill")
        yield* has(atEast, "from west")
        assert.strictEqual(new Set(atWest).size, 3)
      })),
    120_000
  )
})
