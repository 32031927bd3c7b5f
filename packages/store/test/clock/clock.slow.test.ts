/** The database's clock cannot be changed here, so these tests change what it showed before. */
import { assert, describe, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Context, Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import { repair } from "../../src/clock/ClockRepair.ts"
import * as ClockWatch from "../../src/clock/ClockWatch.ts"
import * as DeletionPause from "../../src/clock/DeletionPause.ts"
import { ensurePartitions } from "../../src/db/Partitions.ts"
import { sweep } from "../../src/db/Sweep.ts"
import { IdSource } from "../../src/ids/IdSource.ts"
import * as LeasedIds from "../../src/ids/LeasedIds.ts"
import { AttachmentStore } from "../../src/media/AttachmentStore.ts"
import { PostStore } from "../../src/posts/PostStore.ts"
import { StreamEventStore } from "../../src/streaming/StreamEventStore.ts"
import * as Database from "../Database.ts"
import { catchUp, findAll, postAt } from "../search/SearchFixture.ts"

const day = DeletionPause.dayMillis

const test = (name: string, body) =>
  it.live(name, () =>
    Effect.flatMap(SqlClient.SqlClient, (sql) => Effect.gen(() => body(sql))).pipe(
      Effect.scoped,
      Effect.provide(Database.makeLayer())
    ))

/** The last look at the clock found it this far from now. */
const showed = (sql: SqlClient.SqlClient, millis: number) =>
  Effect.andThen(ClockWatch.observe(sql), sql`UPDATE clock_state SET seen_at = ${BigInt(Date.now() + millis)}`)

const startProcess = Effect.map(
  Layer.build(Layer.fresh(LeasedIds.layer({ ...LeasedIds.defaults, block: { first: 0, last: 3 }, process: "test" }))),
  (context) => Context.get(context, IdSource)
)

describe("after the clock was set back", () => {
  test("all processes mint above the newest post, in the order of time, and no high water falls (I6)", function*(sql) {
    const running = yield* startProcess
    const mark = BigInt(Date.now() + 2 * day)
    yield* sql`UPDATE machine_leases SET high_water = ${mark}, expires_at = ${mark}, holder = 'killed' WHERE machine = 1`
    const { id } = yield* postAt(yield* Database.account(), Date.now() + day, "ahead")
    yield* showed(sql, 2 * day)
    yield* Effect.repeat(Effect.delay(running.mint, 50), { until: (minted) => minted > id })
    const started = yield* startProcess
    let last = id
    for (const source of [started, running, started, running]) {
      const minted = yield* Effect.delay(source.mint, 300)
      assert.isTrue(minted > last)
      last = minted
    }
    assert.approximately(Snowflake.millisOf(last) - running.leadMillis(), Date.now(), 5_000)
    yield* repair(sql, (yield* ClockWatch.observe(sql)).setBackTo)
    assert.deepStrictEqual(
      yield* sql`SELECT high_water, expires_at < ${mark} AS ends FROM machine_leases WHERE machine = 1`,
      [{ high_water: mark, ends: true }]
    )
  })

  test(
    "ids keep to the clock if nobody has posted, and the index goes on, also without an earlier look",
    function*(sql) {
      const ann = yield* Database.account()
      yield* sql`UPDATE search_progress SET posts_to = ${Snowflake.floorAt(Date.now() + day)}`
      const missed = yield* postAt(ann, Date.now() - 3_600_000, "quince")
      yield* catchUp
      assert.isEmpty(yield* findAll(ann.id, "quince"))
      const ids = yield* startProcess
      assert.approximately(Snowflake.millisOf(yield* ids.mint), Date.now(), 5_000)
      yield* catchUp
      assert.deepStrictEqual(yield* findAll(ann.id, "quince"), [missed.id])
    }
  )

  test("the index follows the lead, but not past a process that does not know it", function*(sql) {
    const ann = yield* Database.account()
    yield* postAt(ann, Date.now() + day, "ahead")
    yield* startProcess
    const soon = BigInt(Date.now() + 2_000)
    yield* sql`UPDATE machine_leases SET holder = 'earlier', high_water = ${soon}, expires_at = ${
      soon + 60_000n
    } WHERE machine = 3`
    yield* catchUp
    assert.isBelow((yield* ClockWatch.read(sql)).indexedTo, Date.now())
    yield* sql`UPDATE machine_leases SET holder = NULL WHERE machine = 3`
    yield* catchUp
    assert.approximately((yield* ClockWatch.read(sql)).indexedTo, Date.now() + day, 60_000)
  })

  test("a lead from a clock that was behind does not move with its correction", function*(sql) {
    yield* showed(sql, -1_000 * day)
    yield* sql`UPDATE clock_state SET lead = ${BigInt(999 * day)}`
    assert.strictEqual((yield* ClockWatch.observe(sql)).lead, 0)
  })

  test("streams resume from a position of the wrong time, and catch up without its posts", function*(sql) {
    const [streams, ann] = [yield* StreamEventStore, yield* Database.account()]
    const position = { ...yield* streams.currentPosition, millis: Date.now() + 2 * day }
    const ahead = yield* postAt(ann, Date.now() + day, "ahead")
    const ids = yield* startProcess
    const since = Date.now() + 20
    const next = yield* postAt(ann, Snowflake.millisOf(yield* Effect.delay(ids.mint, 500)), "next")
    const recent = yield* streams.recent([{ account: ann.id, since }], 10)
    assert.deepStrictEqual(recent.map(({ id }) => id), [next.id])
    assert.approximately(recent[0].millis, Date.now(), 5_000)
    const page = yield* Effect.repeat(Effect.delay(streams.after(ann.id, position, 10), 20), {
      until: ({ events, position: { transaction } }) => events.length === 2 || transaction > position.transaction + 500n
    })
    assert.deepStrictEqual(page.events.map(({ id }) => id), [ahead.id, next.id])
    assert.isAbove((yield* ClockWatch.observe(sql)).lead, 0)
  })

  test("work is due again, snapshots are void, and what was deleted meanwhile is erased in time (I22)", function*(sql) {
    const ann = yield* Database.account()
    yield* (yield* PostStore).remove((yield* Database.post(ann)).id)
    const later = new Date(Date.now() + 900 * day)
    yield* sql`UPDATE outbox SET claimed_until = ${later}`
    yield* sql`UPDATE post_erasures SET deleted_at = ${later}, due_at = ${later}`
    yield* sql`UPDATE post_changes SET created_at = ${later}`
    yield* sql`UPDATE trend_progress SET computed_at = ${later}`
    yield* sql`UPDATE keyword_progress SET at = ${later}, floor = ${Snowflake.floorAt(later.getTime())}`
    yield* sql`INSERT INTO cluster_settings VALUES ('restoredAt', ${String(later.getTime())})`
    const [before] = yield* sql`SELECT follow_version FROM readers`
    yield* showed(sql, 900 * day)
    yield* repair(sql, (yield* ClockWatch.observe(sql)).setBackTo)
    const [facts] = yield* sql`
      SELECT (SELECT max(claimed_until) < now() + interval '1 minute' FROM outbox) AS outbox,
        (SELECT greatest(deleted_at, due_at) <= now() FROM post_erasures) AS erasure,
        (SELECT created_at = deleted_at FROM post_changes, post_erasures) AS matched,
        (SELECT computed_at <= now() FROM trend_progress) AS trends,
        (SELECT at <= now() AND floor <= ${Snowflake.floorAt(Date.now())} FROM keyword_progress) AS keywords,
        (SELECT value::bigint <= millis_of(now()) + 1 FROM cluster_settings WHERE name = 'restoredAt') AS restored,
        (SELECT follow_version > ${before.follow_version} FROM readers) AS snapshots,
        (SELECT is_repaired FROM clock_state) AS done`
    assert.deepStrictEqual(Object.keys(facts).filter((name) => facts[name] !== true), [])
  })

  test("ids that are years ahead get three partitions", function*(sql) {
    const names = sql`SELECT FROM pg_inherits WHERE inhparent = 'posts'::regclass`
    const before = (yield* names).length
    const { id } = yield* postAt(yield* Database.account(), Date.now() + 3_650 * day, "ahead")
    yield* Effect.andThen(ClockWatch.observe(sql), ensurePartitions)
    assert.lengthOf(yield* names, before + 3)
    assert.notStrictEqual(
      (yield* sql`SELECT tableoid::regclass::text FROM posts WHERE id = ${id}`)[0].tableoid,
      "posts_tail"
    )
  })
})

describe("after the clock has jumped forward", () => {
  test("nothing is deleted by age; erasure resumes after a day, and the rest with a confirmation", function*(sql) {
    const [ann, bob] = yield* Database.people(2)
    yield* Database.follow(bob, ann)
    yield* (yield* PostStore).remove((yield* Database.post(ann)).id)
    const old = new Date(Date.now() - 900 * day)
    yield* sql`UPDATE notifications SET created_at = ${old}`
    yield* sql`UPDATE post_erasures SET deleted_at = ${old}`
    yield* sql`INSERT INTO media (id, account, purpose, objects, expires_at) VALUES (1, ${ann.id}, 0, '{}', ${old})`
    yield* sql`INSERT INTO reports (target, category, comment, posts, resolved_at) VALUES (5, 0, '', '{}', ${old})`
    const left = Effect.gen(function*() {
      yield* sweep({ notificationDays: 90 })
      const media = yield* AttachmentStore
      yield* media.deleteExpired((yield* media.markExpired(10, 0)).map(({ id }) => id))
      const tables = ["notifications", "reports", "post_erasures", "media"]
      return yield* Effect.filter(
        tables,
        (name) => Effect.map(sql`SELECT FROM ${sql(name)}`, (rows) => rows.length > 0)
      )
    })
    yield* showed(sql, -900 * day)
    assert.lengthOf(yield* left, 4, "before anybody has recorded the jump")
    yield* ClockWatch.observe(sql)
    assert.lengthOf(yield* left, 4)
    yield* sql`UPDATE clock_state SET jumped_to = jumped_to - ${day}`
    assert.deepStrictEqual(yield* left, ["notifications", "reports"])
    yield* ClockWatch.confirm(sql)
    assert.deepStrictEqual(yield* left, [])
  })

  const reading = { lead: 0, newestPost: null, indexedTo: 0, setBackFrom: null, setBackTo: null, isRepaired: true }
  it.each([
    ["a weekend without power is no jump", [0, 3], null],
    ["three weeks are one", [0, 21], 21],
    ["the pause ends after 30 days", [0, 21, 27, 33, 39, 45, 51], null],
    ["but not before", [0, 21, 27, 33, 39, 45, 50], 21],
    ["a second jump begins it again", [0, 21, 26, 900], 900],
    ["a correction ends it", [0, 900, 905, 910, 10], null],
    ["a correction that leaves a jump does not", [0, 900, 902, 402], 400]
  ])("%s", (_, days, pausedFrom) => {
    let state = { seenAt: null, jumpedFrom: null, jumpedTo: null }
    for (const at of days) state = ClockWatch.stateOf({ ...state, ...reading, now: at * day })
    assert.strictEqual(state.jumpedTo, pausedFrom && pausedFrom * day)
  })
})
