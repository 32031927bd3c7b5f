import { assert, it } from "@effect/vitest"
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import { markRestored } from "@rookery/store/backup/Restored"
import * as BulkImport from "@rookery/store/graph/BulkImport"
import { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import { Effect, Fiber, Latch, Logger } from "effect"
import { SqlClient } from "effect/sql"
import * as ApplierCrashes from "../../src/gossip/ApplierCrashes.ts"
import { GossipStore } from "../../src/gossip/GossipStore.ts"
import * as ScanStore from "../../src/gossip/ScanStore.ts"
import { datacenter } from "./GossipFixture.ts"

const progress: ScanStore.Progress = {
  recentTick: 3,
  hourlyTick: 3,
  daysTick: 2,
  changesTick: 3,
  unlistedAt: 0,
  imports: "0",
  skewMillis: -30_000,
  step: 70,
  unsettled: ["likes"],
  isFast: true,
  isLossSuspected: false,
  lossMarks: `["a"]`
}

const inNorth = (body) => Effect.flatMap(datacenter(0), ({ run }) => run(Effect.gen(body)))

it.live("the progress of repair is taken once, and not after a long stop or in an unknown format", () =>
  inNorth(function*() {
    const [sql, store] = [yield* SqlClient.SqlClient, yield* ScanStore.make]
    yield* store.save(1, progress)
    assert.isUndefined(yield* store.take(2))
    assert.deepStrictEqual(yield* store.take(1), progress)
    assert.isUndefined(yield* store.take(1))
    for (const change of [{ at: Date.now() - 660_000 }, { at: Date.now() + 660_000 }, { unsettled: ["later"] }]) {
      yield* store.save(1, progress)
      yield* sql`
        UPDATE cluster_settings SET value = (value::jsonb || ${JSON.stringify(change)}::text::jsonb)::text
        WHERE name = 'repairProgress:1'`
      assert.isUndefined(yield* store.take(1))
    }
  }))

it.live("repair learns of an import, and of a process that repairs each origin apart", () =>
  inNorth(function*() {
    const [sql, store] = [yield* SqlClient.SqlClient, yield* ScanStore.make]
    const before = yield* store.imports()
    yield* BulkImport.saveImportProgress("file", { nextLine: 1, finished: false })
    assert.notStrictEqual(yield* store.imports(), before)
    assert.isTrue(yield* store.isOnOneRunner())
    yield* sql`INSERT INTO machine_leases (machine, holder, expires_at) VALUES (19, 'earlier/1', ${2n ** 50n})`
    assert.isFalse(yield* store.isOnOneRunner())
  }))

it.live("the marks of a loss change with each event that can lose changes, and only then", () =>
  inNorth(function*() {
    const [sql, store] = [yield* SqlClient.SqlClient, yield* ScanStore.make]
    const events = {
      restore: markRestored,
      note: store.noteLoss(),
      refusal: GossipStore.use((gossip) => gossip.saveRefused("south", "unknown", new Uint8Array(1))),
      "level of a third datacenter": FeatureLevelStore.use((levels) => levels.saveOther(2, 7)),
      "upgrade of the origin": FeatureLevelStore.use((levels) => levels.saveOther(1, 4)),
      "runner of an earlier release": sql`
        INSERT INTO machine_leases (machine, holder, expires_at) VALUES (19, 'earlier/1', ${
          BigInt(Date.now() + 600_000)
        })`
    }
    for (const [name, event] of Object.entries(events)) {
      const before = (yield* store.lossMarks())(1)
      assert.strictEqual((yield* store.lossMarks())(1), before)
      yield* event
      assert.notStrictEqual((yield* store.lossMarks())(1), before, name)
    }
  }))

it.live("the marks hold the runner's own level, also while an earlier release still runs", () =>
  inNorth(function*() {
    const [sql, store] = [yield* SqlClient.SqlClient, yield* ScanStore.make]
    const expiresAt = BigInt(Date.now() + 600_000)
    yield* sql`INSERT INTO machine_leases (machine, holder, expires_at) VALUES (18, 'earlier/2', ${expiresAt})`
    assert.include(JSON.parse((yield* store.lossMarks())(1).match(/\[.*]/)[0]), FeatureLevels.current)
  }))

it.live("an applier notes a loss if the one before it never stopped, and only then", () =>
  inNorth(function*() {
    let losses = 0
    const watch = yield* ApplierCrashes.make({ noteLoss: () => Effect.sync(() => void losses++) })
    const start = Effect.fnUntraced(function*(origin) {
      const started = Latch.makeUnsafe(false)
      const fiber = yield* Effect.forkChild(watch(origin, Effect.andThen(started.open, Effect.never)))
      return yield* Effect.as(started.await, fiber)
    })
    yield* Fiber.interrupt(yield* start(1))
    const silent = yield* start(1)
    yield* start(2)
    assert.strictEqual(losses, 0)
    yield* start(1)
    assert.strictEqual(losses, 1)
    yield* Fiber.interrupt(silent)
    yield* start(1)
    assert.strictEqual(losses, 2)
  }))

it.live("an applier that cannot record its end says what follows, and does not claim that the runner stops", () =>
  inNorth(function*() {
    const [sql, lines] = [yield* SqlClient.SqlClient, []]
    const watch = yield* ApplierCrashes.make({ noteLoss: () => Effect.void })
    // A failed transaction refuses the statement that records the end.
    yield* sql.withTransaction(Effect.andThen(watch(1, Effect.ignore(sql`SELECT 1 / 0`)), Effect.fail("undo"))).pipe(
      Effect.ignore,
      Effect.provide(Logger.layer([Logger.make(({ message }) => void lines.push([message].flat()[0]))]))
    )
    assert.deepStrictEqual(lines, [
      "this runner could not record that it no longer applies a datacenter's changes; repair will check for lost ones"
    ])
  }))
