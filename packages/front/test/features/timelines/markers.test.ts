/** Fronts answer reads of markers from memory, and still show every change. */
import { assert, it } from "@effect/vitest"
import { Bus } from "@rookery/bus/Bus"
import { AccountId } from "@rookery/domain/ids/Ids"
import { NotificationPolicyStore } from "@rookery/store/notifications/NotificationPolicyStore"
import { readLog, wrongEntries } from "@rookery/testkit/caches/Caches"
import * as SentStatements from "@rookery/testkit/caches/SentStatements"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Invalidations from "../../../src/cache/Invalidations.ts"
import { withFronts } from "../../fixtures/FrontFixture.ts"

const both = "timeline[]=home&timeline[]=notifications"

const withMarkers = (use) => {
  const { record, sent } = SentStatements.make()
  return withFronts(
    2,
    Effect.fnUntraced(function*(fronts) {
      const [sql, store] = [yield* SqlClient.SqlClient, yield* NotificationPolicyStore]
      const ann = yield* fronts[0].signUp("ann")
      const readLogs = Effect.forEach(fronts, readLog)
      yield* readLogs
      const read = (front, { token } = ann, query = both) => front.ok("GET", `/api/v1/markers?${query}`, { token })
      return yield* use({
        ann,
        fronts,
        read,
        readLogs,
        sql,
        store,
        save: (front, timeline, id, { token } = ann) =>
          front.ok("POST", "/api/v1/markers", { token, json: { [timeline]: { last_read_id: String(id) } } }),
        stored: ({ id } = ann) =>
          Effect.map(
            store.markers(AccountId.make(BigInt(id)), ["home", "notifications"]),
            (markers) =>
              Object.fromEntries(markers.map(({ lastReadId, timeline, updatedAt, version }) => [timeline, {
                last_read_id: String(lastReadId),
                version,
                updated_at: new Date(updatedAt).toISOString()
              }]))
          ),
        writes: () => sent.filter((text) => text.includes("INSERT INTO markers")).length,
        loadsOf: Effect.fnUntraced(function*(requests) {
          sent.length = 0
          yield* requests
          return sent.filter((text) => text.includes("FROM markers")).length
        })
      })
    }),
    { auditsCaches: true }
  ).pipe(record)
}

it.live("each front loads a person's markers once, however often they are saved", () =>
  withMarkers(Effect.fnUntraced(function*({ ann, fronts, loadsOf, read, readLogs, save }) {
    const readAll = Effect.forEach(fronts, (front) => read(front))
    assert.strictEqual(yield* loadsOf(Effect.andThen(readAll, readAll)), 2)
    const largest = 2n ** 63n - 1n
    const loads = yield* loadsOf(Effect.gen(function*() {
      yield* save(fronts[0], "notifications", 9)
      yield* save(fronts[0], "home", 5)
      // The marker of notifications does not move down.
      const saved = { ...yield* save(fronts[1], "home", largest), ...yield* save(fronts[1], "notifications", 3) }
      assert.deepStrictEqual([saved.home.last_read_id, saved.notifications.last_read_id], [String(largest), "9"])
      assert.deepStrictEqual(yield* readAll, [saved, saved])
      assert.deepStrictEqual(yield* Effect.andThen(readLogs, readAll), [saved, saved])
      assert.deepStrictEqual(yield* read(fronts[0], ann, "timeline[]=home"), { home: saved.home })
      assert.deepStrictEqual(yield* read(fronts[0], ann, ""), {})
    }))
    assert.strictEqual(loads, 0)
  })))

it.live("saving the marker of notifications takes no statement if it is unchanged", () =>
  withMarkers(Effect.fnUntraced(function*({ fronts, read, save, stored, writes }) {
    yield* Effect.forEach(fronts, (front) => read(front))
    const saved = yield* save(fronts[0], "notifications", 9)
    assert.deepStrictEqual(yield* save(fronts[1], "notifications", 9), saved)
    assert.strictEqual(writes(), 1)
    // Saving the same place in home is a change: devices compare its time.
    yield* Effect.all([save(fronts[1], "notifications", 10), save(fronts[1], "home", 5), save(fronts[1], "home", 5)])
    const { home, notifications } = yield* stored()
    assert.deepStrictEqual([writes(), notifications.last_read_id, home.version], [4, "10", 2])
  })))

it.live("warm fronts equal Postgres after concurrent saves, saves of a crashed front, and plain SQL", () =>
  withMarkers(Effect.fnUntraced(function*({ ann, fronts, read, readLogs, save, sql, store, stored }) {
    const random = Seeded.make(7)
    const people = [ann, yield* fronts[1].signUp("bob")]
    const timeline = () => random.pick(["home", "notifications"])
    const announced = () => save(random.pick(fronts), timeline(), 1 + random.int(50), random.pick(people))
    const unannounced = () =>
      store.setMarkers(BigInt(random.pick(people).id), [{ timeline: timeline(), lastReadId: BigInt(random.int(50)) }])
    const changes = [
      () => Effect.all([announced(), read(fronts[0]), announced(), read(fronts[1]), announced()], { concurrency: 5 }),
      () => Effect.andThen(unannounced(), readLogs),
      () => Effect.all([unannounced(), announced(), unannounced(), readLogs]),
      () => Effect.all([sql`DELETE FROM markers WHERE timeline = ${random.int(2)}`, unannounced(), readLogs]),
      () => Effect.andThen(sql`UPDATE markers SET updated_at = updated_at - interval '1 hour'`, readLogs),
      () => Effect.andThen(sql`UPDATE markers SET version = 1, last_read_id = last_read_id + 1`, readLogs)
    ]
    for (let step = 0; step < 36; step++) {
      const kind = step % 2 === 0 ? 0 : random.int(changes.length)
      yield* changes[kind]()
      for (const person of people) {
        const expected = yield* stored(person)
        for (const front of fronts) assert.deepStrictEqual(yield* read(front, person), expected, `${step}: ${kind}`)
      }
    }
  })))

it.live("an announcement that was overtaken does not bring an older marker back", () =>
  withMarkers(Effect.fnUntraced(function*({ ann, fronts: [front], read, save }) {
    yield* Effect.all([read(front), save(front, "home", 5)])
    const newest = yield* save(front, "home", 6)
    yield* Invalidations.announce(
      { bus: yield* Bus },
      {
        _tag: "MarkersSaved",
        accountId: ann.id,
        markers: ["home", "of a later release"].map((timeline) => ({
          timeline,
          lastReadId: "5",
          version: 1,
          updatedAt: 0
        }))
      }
    )
    assert.deepStrictEqual(yield* read(front), newest)
  })))

it.live("the audit finds and drops a marker whose change was not logged", () =>
  withMarkers(Effect.fnUntraced(function*({ ann, fronts: [front], read, readLogs, save, sql }) {
    yield* Effect.all([save(front, "home", 5), readLogs, read(front)])
    yield* sql.withTransaction(Effect.all([
      sql`SET LOCAL session_replication_role = replica`,
      sql`UPDATE markers SET last_read_id = 6`
    ]))
    assert.deepStrictEqual(yield* wrongEntries(front, 1_000), [`markers ${ann.id}`])
    assert.strictEqual((yield* read(front)).home.last_read_id, "6")
  })))
