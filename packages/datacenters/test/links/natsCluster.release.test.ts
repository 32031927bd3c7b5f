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
import { Links } from "../../src/links/DatacenterLinks.ts"
import * as LinkNames from "../../src/nats/LinkNames.ts"
import * as LinksNats from "../../src/nats/LinksNats.ts"
import * as ServerConfiguration from "../../src/nats/ServerConfiguration.ts"
import { ackMillis } from "./LinksSetup.ts"
import { has, outgoing, reading, textOf } from "./LinksSuite.ts"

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
  const start = Effect.fnUntraced(function*(
    name: string,
    leaf: string,
    links: Pick<ServerConfiguration.NatsLinks, "own" | "leafRemotes" | "cluster">
  ) {
    const all = { ...links, datacenters: ["east", "west"], passwords, tls, leafListen: leaf, leafAdvertise: leaf }
    const monitor = yield* address
    const configuration = `${ServerConfiguration.make(all, ".")}http: "${monitor}"\n`
    return { ...yield* NatsServer.start({ folder: join(folder, name), configuration }), monitor }
  })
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

/**
 * Waits until a server itself has `count` messages. NATS 2.9 calls a new replica current before that, for 10 s if the
 * replica's first request for the messages is lost.
 */
const stores = (monitor: string, count: number) =>
  untilOk(Effect.tryPromise(async () => {
    const { messages } = await (await fetch(`http://${monitor}/jsz`)).json()
    assert.strictEqual(messages, count)
  }))

const consumers = LinkNames.consumers("west").map(({ name }) => name)

/** Waits until the stream and its consumers have two current replicas that answer again. Returns their leaders. */
const replicated = (owner: NatsConnection) => {
  const since = Date.now()
  return untilOk(Effect.tryPromise(async () => {
    const asked = Date.now()
    const manager = await jetstreamManager(owner, { checkAPI: false, timeout: 1_000 })
    const infos = consumers.map((name) => manager.consumers.info(LinkNames.stream, name))
    const groups = await Promise.all([manager.streams.info(LinkNames.stream), ...infos])
    for (const { cluster } of groups) {
      assert.lengthOf(cluster!.replicas!.filter(({ active, current }) => current && asked - millis(active) > since), 2)
    }
    return groups.map(({ cluster }) => cluster!.leader!)
  }))
}

const awaitsAcks = (owner: NatsConnection, consumer: string, count: number) =>
  untilOk(Effect.tryPromise(async () => {
    const manager = await jetstreamManager(owner, { checkAPI: false, timeout: 1_000 })
    assert.strictEqual((await manager.consumers.info(LinkNames.stream, consumer)).num_ack_pending, count)
  }))

/**
 * Lets the consumers' leaders step down, as `docs/operations/nats.md` asks after replicas were added. Goes on until one
 * server leads them and the stream, so that its death hits all. Returns that server.
 */
const electAgain = Effect.fnUntraced(function*(owner: NatsConnection) {
  for (let waiting = consumers;;) {
    for (const name of waiting) {
      yield* untilOk(Effect.tryPromise(async () => {
        const answer = await owner.request(`$JS.API.CONSUMER.LEADER.STEPDOWN.${LinkNames.stream}.${name}`)
        assert.isTrue(answer.json().success)
      }))
    }
    const [ofStream, ...ofConsumers] = yield* replicated(owner)
    waiting = consumers.filter((_, i) => ofConsumers[i] !== ofStream)
    if (waiting.length === 0) return ofStream!
  }
})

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

        // The stream begins with one replica, and has a message for each consumer before it gets more.
        const first = [outgoing("before the replicas"), outgoing("only for west", "west")]
        yield* Effect.scoped(Effect.flatMap(open("east", "west"), (links) => untilOk(links.send(first))))
        const eastLinks = yield* open("east", "west", 3)
        const owner = yield* Connection.make({ url: urls.east, name: "test", ...userOf("east", "east"), tls }, String)
        yield* replicated(owner)
        yield* untilOk(eastLinks.send([outgoing("before the kill"), outgoing("acknowledged")]))
        yield* Effect.forEach(east, ({ monitor }) => stores(monitor, 4))
        const leader = yield* electAgain(owner)

        // West gets all four messages, but acknowledges only one. The others must come again after the kill.
        const early = ["before the replicas", "only for west", "before the kill"]
        const westLinks = yield* open("west", "east")
        yield* Effect.scoped(Effect.gen(function*() {
          const texts = yield* reading(
            westLinks,
            "east",
            ({ ack, data }) => textOf(data) === "acknowledged" ? ack : Effect.void
          )
          yield* has(texts, ...early, "acknowledged")
        }))
        yield* awaitsAcks(owner, "west_all", 2)
        yield* replicated(owner)

        const killed = east[Number(leader.at(-1))]!
        process.kill(killed.pid, "SIGKILL")
        yield* killed.process.ended
        const [third, answer] = [outgoing("after the kill"), outgoing("from west")]
        yield* untilOk(eastLinks.send([third]))
        const [atWest, atEast] = [yield* reading(westLinks, "east"), yield* reading(eastLinks, "west")]
        yield* untilOk(westLinks.send([answer]))
        yield* has(atWest, ...early, "after the kill")
        yield* has(atEast, "from west")
        assert.sameMembers([...new Set(atWest)], [...early, "after the kill"])
      })),
    120_000
  )
})
