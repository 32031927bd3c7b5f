import { assert, describe, it } from "@effect/vitest"
import { jetstreamManager } from "@nats-io/jetstream"
import { connect, type NatsConnection } from "@nats-io/transport-node"
import { Effect, Layer, Schedule } from "effect"
import { connect as connectSocket } from "node:net"
import { toAll, toOne } from "../../src/links/DatacenterLinks.ts"
import * as LinkNames from "../../src/nats/LinkNames.ts"
import * as LinksNats from "../../src/nats/LinksNats.ts"
import { type Name, names, overNats, until } from "./LinksSetup.ts"
import { bytes, connected, describeWith, has, outgoing, reading } from "./LinksSuite.ts"

const consumersOfEast = ["west", "south"].flatMap(LinkNames.consumers).length

describeWith("Links over NATS servers", overNats, (test, setup) => {
  test("a half and a cell that does not know its split refuse each other, except for the steps of a split", () =>
    Effect.gen(function*() {
      const [restored, half] = [yield* setup().open("east"), yield* setup().open("south", "east>south")]
      const conflict = "east does not know that south was split from east: restore a backup from after the split"
      const handled: Array<string> = []
      for (const [asker, other] of [[restored, half], [half, restored]]) {
        for (const kind of ["digest", "split-step"]) {
          yield* other.answer(kind, (data) => Effect.sync(() => (handled.push(kind), data)))
        }
        yield* connected(asker, other.own)
        const ask = (kind) => asker.ask(other.own, kind, bytes("?"), 5_000)
        yield* Effect.retry(ask("split-step"), { schedule: Schedule.spaced(50), times: 100 })
        assert.strictEqual((yield* Effect.flip(ask("digest"))).reason, conflict)

        const conflicts = new Set()
        const texts = yield* reading(other, asker.own, (one) => (conflicts.add(one.conflict?.reason), one.ack))
        yield* asker.send([outgoing("a change", other.own)])
        yield* has(texts, "a change")
        assert.deepStrictEqual([...conflicts], [conflict])
      }
      assert.notInclude(handled, "digest")
    }))

  /** A connection to the server of `at`, with the credentials of `who` for the account of `origin`. */
  const intruder = (at: Name, origin: Name, who: Name) =>
    Effect.acquireRelease(
      Effect.promise(() => {
        const { password, user } = who === origin
          ? setup().servers.get(who)!.credentials.own
          : setup().servers.get(who)!.credentials.others[origin]!
        return connect({
          servers: setup().servers.get(at)!.url,
          user,
          pass: password,
          inboxPrefix: LinkNames.inboxPrefix(who),
          reconnect: false
        })
      }),
      (connection) => Effect.promise(() => connection.close())
    )

  /** Returns the server's error after `connection` attempts something forbidden. */
  const violation = (connection: NatsConnection, attempt: () => void) =>
    Effect.promise(async () => {
      const status = connection.status()
      attempt()
      for await (const event of status) if (event.type === "error") return String(event.error)
      return "closed"
    }).pipe(Effect.timeout("20 seconds"))

  /** Returns the state of the stream, once its owner has created all consumers. */
  const streamState = (owner: NatsConnection) =>
    Effect.tryPromise(async () => {
      const manager = await jetstreamManager(owner, { checkAPI: false })
      const [info, consumer] = [
        await manager.streams.info(LinkNames.stream),
        await manager.consumers.info(LinkNames.stream, "south_all")
      ]
      if (info.state.consumer_count < consumersOfEast) {
        throw new Error(`${info.state.consumer_count} consumers of ${consumersOfEast}`)
      }
      return { messages: info.state.last_seq, consumers: info.state.consumer_count, pending: consumer.num_pending }
    }).pipe(Effect.retry({ schedule: Schedule.spaced("50 millis"), times: 600 }))

  test("prevent readers from writing to another datacenter's stream, at its own server or over the leaf connection", () =>
    Effect.gen(function*() {
      const east = yield* setup().open("east")
      yield* Effect.eventually(east.send([{ id: "permissions-1", to: toAll, data: bytes("genuine") }]))
      const owner = yield* intruder("east", "east", "east")
      const before = yield* streamState(owner)
      const attempts = [
        LinkNames.toAll,
        LinkNames.toOne("south"),
        `$JS.API.STREAM.DELETE.${LinkNames.stream}`,
        `$JS.east.API.STREAM.PURGE.${LinkNames.stream}`,
        `$JS.east.API.CONSUMER.DELETE.${LinkNames.stream}.south_all`,
        `$JS.east.API.CONSUMER.DURABLE.CREATE.${LinkNames.stream}.mine`,
        LinkNames.api("east", "MSG.NEXT", "south_to"),
        `$JS.ACK.${LinkNames.stream}.south_all.1.1.1.1.0`,
        `${LinkNames.inboxPrefix("south")}.guess`
      ]
      for (const at of ["east", "west"] as const) {
        const west = yield* intruder(at, "east", "west")
        for (const subject of attempts) {
          assert.match(
            yield* violation(west, () => west.publish(subject, bytes("forged"))),
            /permissions violation/i,
            `${subject} at ${at}`
          )
        }
      }
      assert.deepStrictEqual(yield* streamState(owner), before)
    }))

  test("prevent readers from reading messages to others, and from logging in as others", () =>
    Effect.gen(function*() {
      const west = yield* intruder("east", "east", "west")
      for (const subject of [
        LinkNames.toAll,
        LinkNames.toOne("south"),
        ">",
        `${LinkNames.inboxPrefix("south")}.>`,
        LinkNames.question("east", "content")
      ]) {
        assert.match(yield* violation(west, () => void west.subscribe(subject)), /permissions violation/i, subject)
      }
      const { credentials, url } = setup().servers.get("west")!
      const layer = LinksNats.layer({
        url,
        name: "test",
        own: "west",
        others: ["east", "south"],
        users: { ...credentials, others: { ...credentials.others, east: { user: "east.west", password: "guess" } } }
      })
      const error = yield* Effect.flip(Layer.build(layer))
      assert.strictEqual(error._tag, "LinkError")
      assert.include(error.reason, "east.west")
      assert.notInclude(JSON.stringify(error), "guess")
    }))

  test("answer only to inboxes of known datacenters", () =>
    Effect.gen(function*() {
      const east = yield* setup().open("east")
      let asked = 0
      yield* east.answer("count", () => Effect.sync(() => {
        asked++
        return bytes("answer")
      }))
      const owner = yield* intruder("east", "east", "east")
      const before = yield* streamState(owner)
      const west = yield* intruder("east", "east", "west")
      for (const reply of [LinkNames.toAll, "_INBOX_atlantis.x", "_INBOX_.x"]) {
        west.publish(LinkNames.question("east", "count"), bytes("?"), { reply })
      }
      yield* Effect.promise(() => west.request(LinkNames.question("east", "count"), bytes("?"), { timeout: 20_000 }))
      assert.strictEqual(asked, 1)
      assert.deepStrictEqual(yield* streamState(owner), before)
    }))

  test("continue with unread messages after a server on either side restarts", () =>
    Effect.gen(function*() {
      const [east, west] = [yield* setup().open("east"), yield* setup().open("west")]
      const atWest = yield* reading(west, "east")
      const send = (text: string, ...more: ReadonlyArray<string>) =>
        Effect.eventually(
          east.send([text, ...more].map((each) => ({ id: `restart-${each}`, to: toOne("west"), data: bytes(each) })))
        )
      yield* send("first")
      yield* until("the first came", () => atWest.includes("first"))
      const streamId = yield* west.streamId!("east")
      yield* setup().stop("west")
      yield* send("reader-away-1", "reader-away-2")
      yield* setup().start("west")
      yield* until("both came", () => ["reader-away-1", "reader-away-2"].every((text) => atWest.includes(text)))
      assert.strictEqual(yield* west.streamId!("east"), streamId)
      yield* send("kept")
      yield* setup().stop("east")
      assert.strictEqual(
        (yield* Effect.flip(east.send([{ id: "restart-lost", to: toAll, data: bytes("lost") }])))._tag,
        "LinkError"
      )
      yield* until("west knows", () => !west.state("east").connected)
      yield* setup().start("east")
      yield* send("after")
      yield* until("both came", () => ["kept", "after"].every((text) => atWest.includes(text)))
      yield* until("west sees east", () => west.state("east").connected)
    }))

  test("continue after the stream is deleted", () =>
    Effect.gen(function*() {
      const [east, west] = [yield* setup().open("east"), yield* setup().open("west")]
      const atWest = yield* reading(west, "east")
      const owner = yield* intruder("east", "east", "east")
      yield* streamState(owner)
      const streamId = yield* Effect.eventually(west.streamId!("east"))
      yield* Effect.promise(async () =>
        (await jetstreamManager(owner, { checkAPI: false })).streams.delete(LinkNames.stream)
      )
      yield* Effect.eventually(east.send([{ id: "deleted", to: toAll, data: bytes("again") }]))
      yield* until("it came", () => atWest.includes("again"))
      assert.notStrictEqual(yield* west.streamId!("east"), streamId)
    }))

  test("do not announce addresses that bypass the proxies to other servers", () =>
    Effect.gen(function*() {
      const { leafPort } = setup().servers.get("east")!
      const greeting = yield* Effect.tryPromise(async () => {
        const socket = connectSocket(leafPort, "127.0.0.1").setTimeout(
          20_000,
          () => socket.destroy(new Error("no greeting"))
        )
        try {
          for await (const chunk of socket) return String(chunk)
          return "closed"
        } finally {
          socket.destroy()
        }
      })
      assert.match(greeting, /^INFO .*"leafnode_urls"/)
      assert.notInclude(greeting, `:${leafPort}`)
    }))

  test("stop messages and answers if they are cut in one direction", () =>
    Effect.gen(function*() {
      const [east, west] = [yield* setup().open("east"), yield* setup().open("west")]
      const atWest = yield* reading(west, "east")
      yield* until("west sees east", () => west.state("east").connected)
      setup().cut("west", "east", true)
      yield* until("west knows", () => !west.state("east").connected)
      yield* Effect.eventually(east.send([{ id: "one-way", to: toAll, data: bytes("one-way") }]))
      setup().heal("east", "west")
      yield* until("it came", () => atWest.includes("one-way"))
    }))

  test("fail at the start if there is no server", () =>
    Effect.gen(function*() {
      const users = { own: { user: "a", password: "b" }, others: {} }
      const layer = LinksNats.layer({ url: "nats://127.0.0.1:1", name: "test", own: "east", others: [], users })
      assert.strictEqual((yield* Effect.flip(Layer.build(layer)))._tag, "LinkError")
    }))
})

describe("linkNames", () => {
  it("finds the datacenter that owns a reply subject", () => {
    for (const name of [...names, "eu-1", "a_b"]) {
      assert.strictEqual(LinkNames.asker(`${LinkNames.inboxPrefix(name)}.XYZ.1`), name)
    }
    for (const reply of [undefined, "", "_INBOX.XYZ", "gossip.all", "x_INBOX_east.1", "_INBOX_east", "_INBOX_east.>"]) {
      assert.isUndefined(LinkNames.asker(reply))
    }
  })
})
