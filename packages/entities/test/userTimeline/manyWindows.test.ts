/** Work on all windows of a large runner leaves turns to requests, and timelines stay right meanwhile. */
import { assert, it, onTestFinished, vi } from "@effect/vitest"
import * as Slices from "@rookery/domain/structures/Slices"
import * as WindowSlab from "@rookery/domain/structures/WindowSlab"
import { residentTimelines } from "@rookery/observe/Metrics"
import * as DeliveryBatch from "@rookery/protocol/DeliveryBatch"
import * as RunnerBatch from "@rookery/protocol/RunnerBatch"
import * as WordCodec from "@rookery/protocol/WordCodec"
import { OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { SnapshotStore } from "@rookery/store/timelines/SnapshotStore"
import { largestStep } from "@rookery/testkit/runner/Steps"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Effect, Fiber } from "effect"
import * as DeliveryTransport from "../../src/author/DeliveryTransport.ts"
import * as SessionState from "../../src/session/SessionState.ts"
import { defaults } from "../../src/Settings.ts"
import * as Modes from "../../src/timelines/Modes.ts"
import * as PulledAuthors from "../../src/timelines/PulledAuthors.ts"
import * as Residency from "../../src/userTimeline/Residency.ts"
import * as ShardWindows from "../../src/userTimeline/ShardWindows.ts"
import * as SnapshotSaver from "../../src/userTimeline/SnapshotSaver.ts"
import * as UserTimelineState from "../../src/userTimeline/UserTimelineState.ts"
import { openChannel } from "../session/Channels.ts"
import { addReader, author, deliver, ids, pull } from "./ShardFixture.ts"

const shardCount = 10
const isOnline = (no) => no % 3 === 0

/** Readers have numbers from 100, and a higher number has read later. Loads never end. */
const makeRunner = Effect.fnUntraced(function*(count) {
  const scope = yield* Effect.scope
  const base = { now: () => 1_000_000, runFork: (effect) => Fiber.runIn(Effect.runFork(effect), scope) }
  const readFeedCache = () => Effect.succeed({ ids: [2n, 1n], floor: 0n })
  const pulled = PulledAuthors.make({ ...base, feedCacheEntriesMax: 8, readFeedCache })
  const slab = WindowSlab.make()
  const shards = new Map(Array.from({ length: shardCount }, (_, n) => [n, ShardWindows.make(n, pulled, slab)]))
  onTestFinished(() => shards.forEach((shard) => (SessionState.closeAll(shard.sessions), ShardWindows.clear(shard))))
  for (const { sessions } of shards.values()) yield* openChannel(sessions, "front")
  const shardOf = (no) => shards.get(no % shardCount)
  const windows = Array.from({ length: count }, (_, i) => {
    const no = 100 + i
    const resident = addReader(shardOf(no), no)
    UserTimelineState.noteRead(resident, no)
    if (isOnline(no)) SessionState.connect(shardOf(no).sessions, no, "front")
    return resident
  })
  const loads = []
  const runner = {
    ...base,
    pulled,
    shards,
    slab,
    settings: { ...defaults, residentTimelinesMax: residentTimelines.value },
    guard: { trusted: () => true },
    loader: { load: (reader) => (loads.push(Number(reader)), Effect.never) }
  }
  const isResident = (resident) => shardOf(resident.readerNo).byNo.get(resident.readerNo) === resident
  return { isResident, loads, runner, shardOf, windows }
})

it.live("an import invalidates all windows at once, and frees and reloads them in slices", () =>
  Effect.gen(function*() {
    const { isResident, loads, runner, windows } = yield* makeRunner(12_000)
    const online = windows.map(({ readerNo }) => readerNo).filter(isOnline)
    const released = () => windows.filter(({ window }) => window.floorHi > 0).length
    const reload = Effect.gen(function*() {
      Residency.reloadAll(runner)
      assert.isFalse(windows.some((resident) => isResident(resident) && !Residency.isOutdated(runner, resident)))
      yield* eventually(Effect.sync(released), (count) => count === windows.length)
    })
    // The last slice of one loop and the first of the next share a turn.
    assert.isAtMost(yield* largestStep(released, reload), 2 * Slices.itemsMax)
    assert.deepStrictEqual(loads.toSorted((a, b) => a - b), online)
    assert.strictEqual(runner.settings.residentTimelinesMax - residentTimelines.value, windows.length - online.length)
  }))

it.live("a read of an invalidated window waits for its load, also before the window's turn", () =>
  Effect.gen(function*() {
    const { runner, shardOf } = yield* makeRunner(12_000)
    Residency.reloadAll(runner)
    for (const no of [11_999, 12_000]) assert.isDefined(Residency.touch(runner, shardOf(no), no, BigInt(no)).loading)
  }))

it.live("evictions keep the limit in small steps, and take the least recently read of offline readers", () =>
  Effect.gen(function*() {
    const { isResident, runner, shardOf, windows } = yield* makeRunner(30_000)
    for (let no = 100_000; no < 102_000; no++) {
      Residency.touch(runner, shardOf(no), no, BigInt(no))
      assert.closeTo(runner.settings.residentTimelinesMax - residentTimelines.value, 100, 100)
    }
    const evicted = windows.filter((resident) => !isResident(resident)).map(({ readerNo }) => readerNo)
    assert.isFalse(evicted.some(isOnline))
    assert.isBelow(Math.max(...evicted), windows.length / 4)
  }))

it.live("a change to push copies the feed cache in slices, and loses no post that arrives meanwhile (I8)", () =>
  Effect.gen(function*() {
    const { runner, shardOf, windows } = yield* makeRunner(12_000)
    pull(shardOf(0))
    const copied = () => windows.filter((resident) => ids(resident).includes(1)).length
    const change = Modes.apply(runner, [{ author: 5n, authorNo: author, epoch: 2, mode: "push" }])
    const twice = Effect.gen(function*() {
      const first = yield* Effect.forkChild(change)
      while (copied() === 0) yield* Effect.yieldNow
      assert.isTrue(runner.pulled.byNo.has(author), "reads still merge the feed cache")
      for (const shard of runner.shards.values()) deliver(shard, "refresh", 3)
      yield* Fiber.interrupt(first)
      yield* change
    })
    assert.isAtMost(yield* largestStep(copied, twice), Slices.itemsMax)
    assert.isFalse(runner.pulled.byNo.has(author))
    assert.deepStrictEqual([...new Set(windows.map((resident) => ids(resident).join()))], ["1,2,3"])
  }))

/** Sends a pulled post to all shards in one message. The runner no longer pulls the author, so it visits each window. */
const sendLatePost = (runner, millisPerShard, holdsLock = () => true) =>
  Effect.suspend(() => {
    let now = performance.now()
    const clock = vi.spyOn(performance, "now").mockImplementation(() => now)
    onTestFinished(() => clock.mockRestore())
    const out = WordCodec.writer()
    const header = { kind: DeliveryBatch.kinds.refresh, lo: 3, hi: 0, authorNo: author, epoch: 1 }
    DeliveryBatch.append(out, header, new Uint32Array(0), 0, 0)
    const message = RunnerBatch.encode([...runner.shards.keys()].map((shard) => ({ shard, out })))
    const directory = { holdsLock: (shard) => (now += millisPerShard, holdsLock(shard)) }
    return DeliveryTransport.make({ ...runner, directory }, 1_000).sendToRunner(0, message)
  })

it.live("a late post of a formerly pulled author reaches the shards in slices, and the answer waits for all", () =>
  Effect.gen(function*() {
    const { runner, windows } = yield* makeRunner(1_000)
    const reached = () => windows.filter((resident) => ids(resident).includes(3)).length
    assert.isAtMost(yield* largestStep(reached, sendLatePost(runner, 20)), 2 * windows.length / shardCount)
    assert.strictEqual(reached(), windows.length)
  }))

it.live("a shard whose lock is lost between two slices gets no delivery", () =>
  Effect.gen(function*() {
    const { runner, windows } = yield* makeRunner(shardCount)
    let isLost = false
    setImmediate(() => isLost = true)
    const { statuses } = yield* sendLatePost(runner, 20, (shard) => !isLost || shard !== shardCount - 1)
    const { delivered, wrongRunner } = RunnerBatch.statuses
    assert.deepStrictEqual([...statuses], [...Array(shardCount - 1).fill(delivered), wrongRunner])
    assert.deepStrictEqual(ids(windows.at(-1)), [])
  }))

it.live("a message of a few milliseconds is delivered in one turn", () =>
  Effect.gen(function*() {
    const { runner, windows } = yield* makeRunner(shardCount)
    const reached = () => windows.filter((resident) => ids(resident).includes(3)).length
    assert.strictEqual(yield* largestStep(reached, sendLatePost(runner, 0.5)), shardCount)
  }))

it.live.each([
  { residentEntriesMax: undefined, expected: 20 },
  { residentEntriesMax: 20, expected: 20 },
  { residentEntriesMax: 19, expected: 0 },
  { residentEntriesMax: 10, incomplete: 10, expected: 10 },
  { residentEntriesMax: 10, unchanged: 10, expected: 0 }
])(
  "snapshots of 20 windows with one entry are saved unless the store would keep too few: %o",
  ({ expected, incomplete = 0, residentEntriesMax, unchanged = 0 }) =>
    Effect.gen(function*() {
      const { runner, windows } = yield* makeRunner(20)
      for (const resident of windows) UserTimelineState.deliver(resident, 0, 1, author)
      for (const resident of windows.slice(0, incomplete)) resident.filling = 1
      windows.slice(0, unchanged).forEach(UserTimelineState.noteSnapshot)
      const saved = []
      let isCleared = false
      yield* SnapshotSaver.save(runner).pipe(
        Effect.provideService(OutboxStore, { backlog: Effect.succeed({}) }),
        Effect.provideService(SnapshotStore, {
          residentEntriesMax,
          clear: Effect.sync(() => isCleared = true),
          saveWindows: (copies) => Effect.sync(() => saved.push(...copies))
        })
      )
      assert.lengthOf(saved, expected)
      assert.strictEqual(isCleared, expected === 0, "earlier snapshots would only take memory")
    })
)
