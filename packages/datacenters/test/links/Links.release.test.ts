import { assert } from "@effect/vitest"
import { Effect, Exit, Scope } from "effect"
import { toOne } from "../../src/links/DatacenterLinks.ts"
import { inFlightMax } from "../../src/links/LinkBounds.ts"
import { until } from "./LinksSetup.ts"
import { bytes, connected, describeWithEach, has, outgoing, reading, textOf } from "./LinksSuite.ts"

describeWithEach("Links", (test) => {
  test("deliver messages to all other datacenters or to one", (setup) =>
    Effect.gen(function*() {
      const [east, west, south] = [yield* setup.open("east"), yield* setup.open("west"), yield* setup.open("south")]
      const [atWest, atSouth] = [yield* reading(west, "east"), yield* reading(south, "east")]
      yield* east.send([outgoing("1-all"), outgoing("1-west", "west"), outgoing("1-south", "south")])
      yield* has(atWest, "1-all", "1-west")
      yield* has(atSouth, "1-all", "1-south")
      assert.notInclude(atWest, "1-south")
      assert.notInclude(atSouth, "1-west")
      yield* until("all is acknowledged", () => west.state("east").pending === 0)
    }))

  test("deliver a message once if it is sent twice with the same id", (setup) =>
    Effect.gen(function*() {
      const [east, west] = [yield* setup.open("east"), yield* setup.open("west")]
      const atWest = yield* reading(west, "east")
      const repeated = outgoing("2-once")
      yield* east.send([repeated])
      yield* east.send([repeated])
      yield* east.send([outgoing("2-after")])
      yield* has(atWest, "2-once", "2-after")
      assert.deepStrictEqual(atWest.filter((text) => text === "2-once"), ["2-once"])
    }))

  test("repeat unacknowledged messages and count the deliveries, but do not repeat refused ones", (setup) =>
    Effect.gen(function*() {
      const [east, west] = [yield* setup.open("east"), yield* setup.open("west")]
      const deliveries: Array<number> = []
      const atWest = yield* reading(west, "east", (arrival) => {
        const text = textOf(arrival.data)
        if (text === "3-refused") return arrival.refuse("of no use")
        if (text !== "3-slow") return arrival.ack
        deliveries.push(arrival.deliveries)
        return deliveries.length < 3 ? Effect.void : arrival.ack
      })
      yield* east.send([outgoing("3-refused"), outgoing("3-slow")])
      yield* until("it came three times", () => deliveries.length === 3)
      yield* until("nothing waits", () => west.state("east").pending === 0)
      assert.isAtLeast(deliveries[0]!, 1)
      assert.isTrue(deliveries[0]! < deliveries[1]! && deliveries[1]! < deliveries[2]!, deliveries.join(" "))
      assert.deepStrictEqual(atWest.filter((text) => text === "3-refused"), ["3-refused"])
    }))

  test("store messages while a reader is down, and those that it had not acknowledged before", (setup) =>
    Effect.gen(function*() {
      const east = yield* setup.open("east")
      const first = yield* Scope.make()
      const stopped = yield* Scope.provide(setup.open("west"), first)
      const seen = yield* Scope.provide(reading(stopped, "east", () => Effect.void), first)
      yield* east.send([outgoing("4-unfinished")])
      yield* has(seen, "4-unfinished")
      yield* Scope.close(first, Exit.void)
      yield* east.send([outgoing("4-stopped")])
      const back = yield* setup.open("west")
      yield* has(yield* reading(back, "east"), "4-unfinished", "4-stopped")
    }))

  test("continue when a sender restarts while its readers stay", (setup) =>
    Effect.gen(function*() {
      const west = yield* setup.open("west")
      const atWest = yield* reading(west, "east")
      for (const text of ["5-first", "5-second"]) {
        yield* Effect.scoped(Effect.flatMap(setup.open("east"), (east) => east.send([outgoing(text)])))
      }
      yield* has(atWest, "5-first", "5-second")
    }))

  test("distribute messages among the processes of a datacenter", (setup) =>
    Effect.gen(function*() {
      const east = yield* setup.open("east")
      const seen = [
        yield* reading(yield* setup.open("west"), "east"),
        yield* reading(yield* setup.open("west"), "east")
      ]
      const texts = Array.from({ length: 200 }, (_, i) => `6-${i}`)
      for (const text of texts) yield* east.send([outgoing(text)])
      yield* until("each came", () => texts.every((text) => seen.some((some) => some.includes(text))))
      assert.strictEqual(seen.flat().filter((text) => text.startsWith("6-")).length, texts.length)
    }))

  test("report a link that is cut, store messages meanwhile, and deliver them once it is healed", (setup) =>
    Effect.gen(function*() {
      const [east, west, south] = [yield* setup.open("east"), yield* setup.open("west"), yield* setup.open("south")]
      yield* east.answer("echo", Effect.succeed)
      const [atWest, atSouth] = [yield* reading(west, "east"), yield* reading(south, "east")]
      yield* connected(west, "east", "south")
      yield* connected(south, "east")
      setup.cut("east", "west")
      yield* until("west knows", () => !west.state("east").connected)
      yield* east.send([outgoing("7-cut"), outgoing("7-cut-west", "west")])
      yield* has(atSouth, "7-cut")
      const before = performance.now()
      const error = yield* Effect.flip(west.ask("east", "echo", bytes("?"), 20_000))
      assert.deepInclude(error, { _tag: "LinkDown", datacenter: "east", reason: "down" })
      assert.isBelow(performance.now() - before, 15_000)
      assert.notInclude(atWest, "7-cut")
      assert.isTrue(west.state("south").connected)
      setup.heal("east", "west")
      yield* has(atWest, "7-cut", "7-cut-west")
      yield* connected(west, "east")
      assert.strictEqual(textOf(yield* west.ask("east", "echo", bytes("!"), 20_000)), "!")
    }))

  test("continue after a stream was deleted and created again, without a restart of either side", (setup) =>
    Effect.gen(function*() {
      const [east, west] = [yield* setup.open("east"), yield* setup.open("west")]
      const atWest = yield* reading(west, "east")
      yield* east.send([outgoing("8-before")])
      yield* has(atWest, "8-before")
      yield* setup.wipe("east")
      yield* Effect.eventually(east.send([outgoing("8-after")]))
      yield* has(atWest, "8-after")
      yield* east.send([outgoing("8-west", "west")])
      yield* has(atWest, "8-west")
    }))

  test("reject invalid or too large messages before sending anything", (setup) =>
    Effect.gen(function*() {
      const [east] = [yield* setup.open("east")]
      const refusal = (messages: ReadonlyArray<ReturnType<typeof outgoing>>) =>
        Effect.map(Effect.flip(east.send(messages)), ({ reason }) => reason)
      assert.include(yield* refusal([{ ...outgoing("x"), data: new Uint8Array(64 * 1_024 + 1) }]), "65536 are allowed")
      assert.include(yield* refusal([{ ...outgoing("x"), id: "a b" }]), "no message id")
      assert.include(yield* refusal([{ ...outgoing("x"), to: toOne("atlantis") }]), "no other datacenter atlantis")
      assert.include(yield* refusal([{ ...outgoing("x"), to: toOne("east") }]), "no other datacenter east")
      assert.include(yield* refusal(Array.from({ length: 501 }, () => outgoing("x"))), "500 are allowed")
      const asked = (datacenter: string, kind: string, size: number) =>
        Effect.flip(east.ask(datacenter, kind, new Uint8Array(size), 1_000))
      assert.strictEqual((yield* asked("atlantis", "x", 1))._tag, "AskRefused")
      assert.strictEqual((yield* asked("west", "no.kind", 1))._tag, "AskRefused")
      assert.strictEqual((yield* asked("west", "x", 64 * 1_024 + 1))._tag, "AskRefused")
      assert.strictEqual((yield* Effect.flip(Effect.scoped(east.answer("*", Effect.succeed))))._tag, "LinkError")
      assert.throws(() => east.state("atlantis"), RangeError)
    }))

  test("limit the messages of a reader that acknowledges nothing", (setup) =>
    Effect.gen(function*() {
      const [east, west] = [yield* setup.open("east"), yield* setup.open("west")]
      const held = new Set<string>()
      const slow = yield* Scope.make()
      yield* Scope.provide(reading(west, "east", ({ data }) => Effect.sync(() => void held.add(textOf(data)))), slow)
      const texts = Array.from({ length: 1_400 }, (_, i) => `9-${i}`)
      for (const from of [0, 500, 1_000]) yield* east.send(texts.slice(from, from + 500).map((text) => outgoing(text)))
      yield* until("what may be held is held", () => held.size >= 96)
      yield* until("the rest waits", () => west.state("east").pending >= texts.length)
      assert.isAtMost(held.size, inFlightMax)
      yield* Scope.close(slow, Exit.void)
      const all = yield* reading(west, "east")
      yield* until("all came in the end", () => texts.every((text) => all.includes(text)))
    }))
})
