/** When another datacenter counts as unavailable, and which requests are then sent. */
import { assert, it } from "@effect/vitest"
import { ScatterGather } from "@rookery/front/datacenters/ScatterGather"
import * as AllCells from "@rookery/front/features/cluster/AllCells"
import { Effect, Fiber, Logger, References, Schema } from "effect"
import { TestClock } from "effect/testing"
import * as Datacenters from "../../src/Datacenters.ts"
import { ask } from "../../src/links/DatacenterCalls.ts"
import { AskRefused, LinkDown } from "../../src/links/DatacenterLinks.ts"
import * as FrontScatterGather from "../../src/links/FrontScatterGather.ts"
import * as Probes from "../../src/links/Probes.ts"
import { frontRead, kind, runnerRead } from "../../src/messages/JsonMessage.ts"
import { names } from "../../src/messages/requests/ReplicationRequests.ts"
import * as RemoteContents from "../../src/posts/RemoteContents.ts"
import * as Topology from "../../src/Topology.ts"

const entries = ["east", "west", "south"].map((name, i) => ({ name, machines: { first: i, last: i } }))
const [west, south] = [1, 2]
const [page, profile, write] = [runnerRead("page", {}, {}), frontRead("profile", {}, {}), kind("write", {}, {})]
const [runnersProbe, frontsProbe] = ["followees", "address"]
const ofFronts = new Set([frontsProbe, "profile"])

/** `fault` says what `west` does with a kind of request: "timeout", "refuse", "nobody", "late", or undefined. */
const start = Effect.fnUntraced(function*(fault = () => undefined) {
  const cell = { fault, lateMillis: 2_000, sent: [] }
  const answer = new TextEncoder().encode(JSON.stringify({ accounts: [], known: false }))
  const links = {
    state: () => ({ connected: true }),
    answer: () => Effect.void,
    ask: Effect.fnUntraced(function*(datacenter, name, _, millis) {
      if (datacenter !== "west") return answer
      cell.sent.push(name)
      const reason = cell.fault(name)
      if (reason === "timeout") yield* Effect.sleep(millis)
      if (reason === undefined) return answer
      if (reason === "late") {
        yield* Effect.sleep(Math.min(millis, cell.lateMillis))
        return millis > cell.lateMillis ? answer : yield* new LinkDown({ datacenter, reason: "timeout" })
      }
      return yield* reason === "refuse" ? new AskRefused({ datacenter, reason }) : new LinkDown({ datacenter, reason })
    })
  }
  const topology = yield* Probes.watch({ datacenters: Datacenters.make(entries, "east"), links })
  yield* TestClock.adjust(1)
  const outcome = (of, to = west, millis = 1_500) =>
    Effect.match(ask(topology, to, of, {}, millis), { onSuccess: () => "ok", onFailure: ({ reason }) => reason })
  const count = (name) => cell.sent.filter((one) => one === name).length
  return Object.assign(cell, { topology, outcome, count })
})

/** Starts `read` ten times a second, and returns all outcomes. */
const during = Effect.fnUntraced(function*(seconds, read) {
  const fibers = yield* Effect.replicateEffect(
    Effect.tap(Effect.forkChild(read, { startImmediately: true }), TestClock.adjust(100)),
    10 * seconds
  )
  yield* TestClock.adjust(1_500)
  return yield* Fiber.joinAll(fibers)
})

it.effect("a read that hangs reveals an outage within two seconds, which ends the reads that wait", () =>
  Effect.gen(function*() {
    const cell = yield* start()
    cell.fault = () => "timeout"
    const waiting = yield* Effect.forkChild(cell.outcome(page, west, 60_000), { startImmediately: true })
    yield* TestClock.adjust(2_001)
    assert.isTrue(Topology.isCutOff(cell.topology, west))
    assert.strictEqual(yield* Fiber.join(waiting), "down")
    assert.strictEqual(yield* cell.outcome(page, south), "ok")
  }))

it.effect("runners and fronts have separate outages, which show without any read", () =>
  Effect.gen(function*() {
    const cell = yield* start((name) => ofFronts.has(name) ? undefined : "timeout")
    yield* TestClock.adjust(10_000)
    assert.deepStrictEqual(yield* Effect.all([cell.outcome(page), cell.outcome(profile)]), ["down", "ok"])
    cell.fault = (name) => ofFronts.has(name) ? "refuse" : undefined
    yield* TestClock.adjust(10_000)
    assert.deepStrictEqual(yield* Effect.all([cell.outcome(page), cell.outcome(profile)]), ["ok", "down"])
  }))

it.effect("an outage's start and end are logged once for each role, but no start or stop of a process", () => {
  const lines = []
  const logger = Logger.make(({ fiber, logLevel, message }) => {
    const { datacenter, reason = "-", role } = fiber.getRef(References.CurrentLogAnnotations)
    lines.push(`${[logLevel, datacenter, role, reason].map(String).join(" ")}: ${String(message)}`)
  })
  return Effect.gen(function*() {
    yield* Effect.scoped(Effect.gen(function*() {
      const cell = yield* start(() => "nobody")
      const linesAfter = (fault) => {
        cell.fault = fault
        return Effect.map(TestClock.adjust(15_000), () => lines.splice(0))
      }
      assert.deepStrictEqual(yield* linesAfter(() => undefined), [])
      assert.sameMembers(yield* linesAfter(() => "timeout"), [
        "Warn west runners no answer: another datacenter is unavailable",
        "Warn west fronts no answer: another datacenter is unavailable"
      ])
      assert.deepStrictEqual(yield* linesAfter(() => "refuse"), [])
      assert.deepStrictEqual(yield* linesAfter((name) => ofFronts.has(name) ? "refuse" : undefined), [
        "Info west runners -: another datacenter is available again"
      ])
      assert.deepStrictEqual(yield* linesAfter(() => "nobody"), [
        "Info west runners no link or no process: another datacenter is unavailable"
      ])
      assert.include(
        yield* linesAfter(() => "timeout"),
        "Warn west runners no answer: another datacenter is unavailable"
      )
    }))
    assert.deepStrictEqual(lines, [])
  }).pipe(Effect.provide(Logger.layer([logger])))
})

it.effect("a slow or refused query disables nothing, and causes few probes", () =>
  Effect.gen(function*() {
    const cell = yield* start((name) => ({ page: "timeout", profile: "refuse" })[name])
    const outcomes = yield* during(10, Effect.all([cell.outcome(page), cell.outcome(profile)]))
    assert.sameMembers([...new Set(outcomes.flat())], ["timeout", "refuse"])
    assert.isAtMost(cell.count(runnersProbe), 20)
  }))

it.effect("an outage soon after a slow probe shows as quickly as any other", () =>
  Effect.gen(function*() {
    const cell = yield* start()
    cell.lateMillis = 1_200
    cell.fault = () => "late"
    yield* cell.topology.health(west, "runners").probeDue.open
    yield* TestClock.adjust(2_200)
    cell.fault = () => "timeout"
    yield* Effect.forkChild(cell.outcome(page), { startImmediately: true })
    yield* TestClock.adjust(2_001)
    assert.isTrue(Topology.isCutOff(cell.topology, west))
  }))

it.effect("one frozen runner of two disables nothing, even if the other takes a second to answer", () =>
  Effect.gen(function*() {
    const cell = yield* start()
    let turn = 0
    cell.lateMillis = 1_020
    cell.fault = (name) => name === runnersProbe && turn++ % 2 === 0 ? "timeout" : "late"
    yield* cell.topology.health(west, "runners").probeDue.open
    yield* TestClock.adjust(1_501)
    assert.isFalse(Topology.isCutOff(cell.topology, west))
  }))

it.effect("one frozen front of two disables nothing, even if it gets ten requests in a row", () =>
  Effect.gen(function*() {
    const turns = { [frontsProbe]: 0, profile: 0 }
    const cell = yield* start((name) => ofFronts.has(name) && turns[name]++ % 20 < 10 ? "timeout" : undefined)
    const outcomes = yield* during(20, cell.outcome(profile))
    assert.deepStrictEqual(["ok", "timeout"].map((one) => outcomes.filter((is) => is === one).length), [100, 100])
  }))

it.effect("writes try during an outage, and only a probe ends it", () =>
  Effect.gen(function*() {
    const cell = yield* start((name) => name === runnersProbe || name === frontsProbe ? "timeout" : undefined)
    const { share } = FrontScatterGather.make(cell.topology)
    const codecs = { request: Schema.Struct({}), answer: Schema.Struct({}) }
    const question = yield* share({ name: "question", ...codecs }, Effect.succeed)
    const command = yield* share({ name: "command", isWrite: true, ...codecs }, Effect.succeed)
    yield* TestClock.adjust(10_000)
    const all = [write, page, profile].map((one) => cell.outcome(one))
    yield* during(10, Effect.all([...all, question.all({}), command.all({})]))
    assert.deepStrictEqual(["write", "command", "page", "profile", "question"].map(cell.count), [100, 100, 0, 0, 0])
    cell.fault = () => undefined
    yield* TestClock.adjust(2_000)
    assert.deepStrictEqual(yield* Effect.all(all), ["ok", "ok", "ok"])
  }))

it.effect("a datacenter that lacks a kind of request, or has just started, is asked at once", () =>
  Effect.gen(function*() {
    const cell = yield* start(() => "nobody")
    yield* TestClock.adjust(10_000)
    assert.isTrue(Topology.isDown(cell.topology, west))
    cell.fault = (name) => name === "page" ? "nobody" : undefined
    assert.deepStrictEqual(yield* Effect.all([cell.outcome(page), cell.outcome(profile)]), ["nobody", "ok"])
    yield* during(5, cell.outcome(page))
    assert.isFalse(Topology.isDown(cell.topology, west))
  }))

it.effect("fronts whose database fails are not frozen, since they still serve cached pages", () =>
  Effect.gen(function*() {
    const cell = yield* start(() => "refuse")
    const { isFrozen } = cell.topology.health(west, "fronts")
    yield* TestClock.adjust(20_000)
    assert.isFalse(isFrozen())
    cell.fault = () => "timeout"
    yield* TestClock.adjust(6_400)
    assert.isFalse(isFrozen(), "a link that has been cut may not show yet")
    yield* TestClock.adjust(1_400)
    assert.isTrue(isFrozen())
  }))

it.effect("busy fronts still get the reads that can wait for them, such as those of a log-in", () =>
  Effect.gen(function*() {
    const cell = yield* start()
    const { isFrozen } = cell.topology.health(west, "fronts")
    const read = Effect.all([Effect.sync(isFrozen), cell.outcome(profile, west, 3_000)])
    cell.fault = () => "late"
    yield* Effect.forkChild(Effect.forever(Effect.delay(read, 100)))
    const reads = yield* Effect.forkChild(Effect.replicateEffect(Effect.delay(read, 100), 10))
    yield* TestClock.adjust(22_000)
    assert.deepStrictEqual(yield* Fiber.join(reads), Array.from({ length: 10 }, () => [false, "ok"]))
    cell.fault = () => "timeout"
    yield* TestClock.adjust(20_000)
    assert.isTrue(isFrozen())
  }))

it.effect("the cluster page asks fronts whose database fails, but not frozen ones", () =>
  Effect.gen(function*() {
    const cell = yield* start((name) => name === "survey" ? undefined : "refuse")
    const question = { name: "survey", request: Schema.Struct({}), answer: Schema.Struct({}) }
    const survey = yield* AllCells.share(question, Effect.succeed).pipe(
      Effect.provideService(ScatterGather, FrontScatterGather.make(cell.topology))
    )
    yield* TestClock.adjust(10_000)
    yield* survey({})
    assert.strictEqual(cell.count("survey"), 1)
    cell.fault = (name) => name === "survey" ? undefined : "timeout"
    yield* TestClock.adjust(10_000)
    yield* survey({})
    assert.strictEqual(cell.count("survey"), 1)
  }))

it.effect("the check of a scheduled reply tries during an outage, since a reply without it goes out", () =>
  Effect.gen(function*() {
    const cell = yield* start(() => "refuse")
    yield* TestClock.adjust(10_000)
    assert.isTrue(Topology.isCutOff(cell.topology, west))
    yield* Effect.flip(RemoteContents.current(cell.topology, west, 1n))
    assert.strictEqual(cell.count(names.content), 1)
  }))
