import { assert, describe, it } from "@effect/vitest"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as EntryBytes from "@rookery/domain/timelines/EntryBytes"
import { Effect, Redacted, Schedule } from "effect"
import { Redis } from "ioredis"
import { randomBytes } from "node:crypto"
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs"
import { type AddressInfo, connect, createServer, type Socket } from "node:net"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { inject } from "vitest"
import { SnapshotStore, type WindowSnapshot } from "../../src/timelines/SnapshotStore.ts"
import * as SnapshotStoreMemory from "../../src/timelines/SnapshotStoreMemory.ts"
import * as SnapshotStoreRedis from "../../src/timelines/SnapshotStoreRedis.ts"

const keyPrefix = `test ${randomBytes(6).toString("hex")} `
const inRedis = (ttlSeconds: number, url = inject("redisUrl")) =>
  SnapshotStoreRedis.layer({ url: Redacted.make(url), keyPrefix, ttlSeconds })
const inMemory = (ttlSeconds: number) => SnapshotStoreMemory.layer({ entriesMax: 10_000, ttlSeconds })

const reader = 77n as AccountId

const newest = Snowflake.make(Date.UTC(2026, 0, 1), 1_023, 4_095)
const entries = (count: number) =>
  Array.from({ length: count }, (_, i) => ({ id: newest - BigInt(i), authorNo: 0xffff_ffff - i }))

const window = (count: number, followVersion = 3): WindowSnapshot => ({
  followVersion,
  floor: newest - 5_000n,
  completeBelow: newest + 1n,
  entries: EntryBytes.of(entries(count))
})

const isGone = (effect: Effect.Effect<unknown, unknown>) =>
  Effect.repeat(effect, { until: (value) => value === undefined, schedule: Schedule.spaced("50 millis") }).pipe(
    Effect.timeout("5 seconds")
  )

it.effect("a cleared store in memory has no snapshots, and room for new ones", () =>
  Effect.gen(function*() {
    const store = yield* SnapshotStore
    yield* store.saveWindows([{ reader, snapshot: window(10_000) }])
    yield* store.clear
    assert.isUndefined(yield* store.loadWindow(reader))
    yield* store.saveWindows([{ reader, snapshot: window(10_000) }])
    assert.isDefined(yield* store.loadWindow(reader))
  }).pipe(Effect.provide(inMemory(60))))

describe("snapshots in memory with a file", () => {
  it.live("are there in the next run, unless the file is damaged", () =>
    Effect.gen(function*() {
      const folder = yield* Effect.acquireRelease(
        Effect.sync(() => mkdtempDisposableSync(join(tmpdir(), "snapshots-"))),
        (made) => Effect.sync(() => made.remove())
      )
      const file = join(folder.path, "snapshots.bin")
      const run = Effect.provide(SnapshotStoreMemory.layer({ entriesMax: 10_000, ttlSeconds: 60, file }))
      const load = run(SnapshotStore.use((store) => store.loadWindow(reader)))
      yield* run(SnapshotStore.use((store) => store.saveWindows([{ reader, snapshot: window(100) }])))
      assert.deepStrictEqual(yield* load, window(100))
      const bytes = readFileSync(file)
      bytes[600]! ^= 1
      writeFileSync(file, bytes)
      assert.isUndefined(yield* load)
    }))
})

describe.each([{ name: "Redis", store: inRedis }, { name: "memory", store: inMemory }])(
  "SnapshotStore in $name",
  ({ store }) => {
    it.live("returns windows as they were saved", () =>
      Effect.gen(function*() {
        const snapshots = yield* SnapshotStore
        yield* snapshots.ping
        assert.isUndefined(yield* snapshots.loadWindow(reader))
        const many = Array.from({ length: 130 }, (_, i) => ({
          reader: BigInt(i + 1) as AccountId,
          snapshot: window(i % 40)
        }))
        yield* snapshots.saveWindows([...many, { reader, snapshot: window(800) }])
        assert.deepStrictEqual(yield* snapshots.loadWindow(reader), window(800))
        assert.deepStrictEqual(yield* snapshots.loadWindow(130n as AccountId), window(9))
      }).pipe(Effect.provide(store(60))))

    it.live("replaces a window completely", () =>
      Effect.gen(function*() {
        const snapshots = yield* SnapshotStore
        yield* snapshots.saveWindows([{ reader, snapshot: window(20) }])
        yield* snapshots.saveWindows([{ reader, snapshot: window(3, 4) }])
        assert.deepStrictEqual(yield* snapshots.loadWindow(reader), window(3, 4))
        yield* snapshots.saveWindows([{ reader, snapshot: window(0) }])
        assert.deepStrictEqual(yield* snapshots.loadWindow(reader), window(0))
      }).pipe(Effect.provide(store(60))))

    it.live("deletes snapshots that are not saved again", () =>
      Effect.gen(function*() {
        const snapshots = yield* SnapshotStore
        yield* snapshots.saveWindows([{ reader, snapshot: window(20) }])
        yield* isGone(snapshots.loadWindow(reader))
      }).pipe(Effect.provide(store(1))))
  }
)

describe("SnapshotStore in memory", () => {
  it.effect("never exceeds the maximum number of entries, and evicts the least recently used ones", () =>
    Effect.gen(function*() {
      const snapshots = yield* SnapshotStore
      const save = (id: bigint) => snapshots.saveWindows([{ reader: id as AccountId, snapshot: window(40) }])
      const isHeld = (id: bigint) => Effect.map(snapshots.loadWindow(id as AccountId), (found) => found !== undefined)
      yield* Effect.forEach([1n, 2n], save)
      yield* isHeld(1n)
      yield* save(3n)
      assert.deepStrictEqual(yield* Effect.forEach([1n, 2n, 3n], isHeld), [true, false, true])
    }).pipe(Effect.provide(SnapshotStoreMemory.layer({ entriesMax: 100, ttlSeconds: 60 }))))
})

/** Starts a proxy to Redis that can cut connections, or never answers. */
const startProxy = (isSilent: boolean) =>
  Effect.acquireRelease(
    Effect.callback<{ readonly url: string; readonly cut: () => void; readonly close: () => void }>((resume) => {
      const target = new URL(inject("redisUrl"))
      const sockets = new Set<Socket>()
      const cut = () => sockets.forEach((socket) => socket.destroy())
      const server = createServer((socket) => {
        const upstream = connect(Number(target.port), target.hostname)
        for (const each of [socket, upstream]) {
          sockets.add(each)
          each.on("error", () => each.destroy()).on("close", cut)
        }
        if (!isSilent) socket.pipe(upstream).pipe(socket)
      })
      const close = () => {
        cut()
        server.close()
      }
      server.listen(0, "127.0.0.1", () => {
        const { port } = server.address() as AddressInfo
        resume(Effect.succeed({ url: `redis://127.0.0.1:${port}`, cut, close }))
      })
    }),
    ({ close }) => Effect.sync(close)
  )

const ping = Effect.flatMap(SnapshotStore, (snapshots) => snapshots.ping)

describe("SnapshotStore in Redis", () => {
  it.live("fails in limited time when Redis is down or does not answer", () =>
    Effect.scoped(Effect.gen(function*() {
      const away = yield* Effect.flip(
        Effect.timeout(Effect.provide(ping, inRedis(60, "redis://127.0.0.1:1")), "5 seconds")
      )
      assert.strictEqual(away._tag, "StoreError")
      const { url } = yield* startProxy(true)
      const silent = yield* Effect.flip(Effect.timeout(Effect.provide(ping, inRedis(60, url)), "8 seconds"))
      assert.strictEqual(silent._tag, "StoreError")
    })))

  it.live("works again after its connection was cut", () =>
    Effect.scoped(Effect.gen(function*() {
      const { cut, url } = yield* startProxy(false)
      yield* Effect.gen(function*() {
        const snapshots = yield* SnapshotStore
        yield* snapshots.saveWindows([{ reader, snapshot: window(20) }])
        cut()
        yield* Effect.flip(Effect.repeat(snapshots.ping, { times: 100 }))
        yield* Effect.retry(snapshots.ping, { schedule: Schedule.spaced("20 millis"), times: 200 })
        assert.deepStrictEqual(yield* snapshots.loadWindow(reader), window(20))
      }).pipe(Effect.provide(inRedis(60, url)))
    })))

  it.live("ignores a value that is cut off", () =>
    Effect.gen(function*() {
      const snapshots = yield* SnapshotStore
      const admin = yield* Effect.acquireRelease(
        Effect.sync(() => new Redis(inject("redisUrl"))),
        (redis) => Effect.sync(() => redis.disconnect())
      )
      const key = `${keyPrefix}snapshot:${reader}`
      yield* snapshots.saveWindows([{ reader, snapshot: window(20) }])
      const whole = (yield* Effect.promise(() => admin.getBuffer(key)))!
      for (const length of [whole.length - 1, 12, 0]) {
        yield* Effect.promise(() => admin.set(key, whole.subarray(0, length), "KEEPTTL"))
        assert.isUndefined(yield* snapshots.loadWindow(reader))
      }
    }).pipe(Effect.provide(inRedis(60))))
})
