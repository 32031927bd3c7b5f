/** Feature levels beside the leases of the previous release, and the migration beside earlier processes. */
import { afterAll, assert, beforeAll, describe, inject, it } from "@effect/vitest"
import * as LevelReport from "@rookery/cluster/admin/LevelReport"
import * as UpgradeChecks from "@rookery/cluster/doctor/UpgradeChecks"
import * as Migrate from "@rookery/cluster/programs/Migrate"
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import * as MediaLinks from "@rookery/front/features/membersOnly/MediaLinks"
import * as Client from "@rookery/store/db/Client"
import { migrate, migrateTo, outdatedSchema, schemaOf } from "@rookery/store/db/Migrate"
import { LeaseStore } from "@rookery/store/ids/LeaseStore"
import { allHereSql, FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Redacted, Schedule } from "effect"
import { SqlClient } from "effect/sql"
import { released } from "./MessageVersions.ts"
import { previous, releases } from "./Releases.ts"

const { current, oldest } = FeatureLevels
const unsupported = releases.at(-2)!
const old = released(previous.commit)

beforeAll(() => void Object.assign(FeatureLevels.features, { example: current }))
afterAll(() => void Reflect.deleteProperty(FeatureLevels.features, "example"))

const onDatabase = <A, E>(use: Effect.Effect<A, E, SqlClient.SqlClient | LeaseStore>) =>
  Effect.scoped(Effect.flatMap(
    TestCluster.database(inject("postgresUrl")),
    (url) => Effect.provide(use, TestCluster.stores(url, "feature levels"))
  ))

/** Whether a feature of this program is on: `allHere`, `allHereSql` and `allEverywhere`. A new store has no cached answer. */
const answers = Effect.gen(function*() {
  const [sql, levels] = [yield* SqlClient.SqlClient, yield* FeatureLevelStore.make]
  const inSql = yield* sql`SELECT WHERE ${allHereSql(sql, "example")}`
  return [yield* levels.allHere("example"), inSql.length === 1, yield* levels.allEverywhere("example")]
})

it("the oldest level is that of the previous release", () => assert.strictEqual(oldest, previous.level))

it.live("a process of the previous release lowers the level while it runs, also on a lease that a later process had", () =>
  onDatabase(Effect.gen(function*() {
    const [sql, leases] = [yield* SqlClient.SqlClient, yield* LeaseStore]
    const oldLeases = yield* old<{ make: typeof LeaseStore.make }>("@rookery/store/ids/LeaseStore").make
    const block = { first: 7, last: 7 }
    yield* leases.acquire(block, "new front/1", 60_000, 0)
    yield* leases.acquire({ first: 8, last: 9, isShared: true }, "new runner/2", 60_000, 0)
    assert.deepStrictEqual(yield* LevelReport.read, { here: current, everywhere: current, behind: [], others: [] })
    assert.deepStrictEqual(yield* answers, [true, true, true])

    yield* leases.release(7, "new front/1")
    yield* oldLeases.acquire(block, "old front http://host/3", 60_000, 0)
    const behind = [{ name: "old front http://host", level: oldest }]
    assert.deepStrictEqual(yield* LevelReport.read, { here: oldest, everywhere: oldest, behind, others: [] })
    assert.deepStrictEqual(yield* answers, [false, false, false])
    assert.include(yield* UpgradeChecks.featureLevel, { status: "warning" })
    assert.strictEqual(
      LevelReport.describe(yield* LevelReport.read)[1],
      `  old front http://host has ${oldest} (${previous.version})`
    )

    yield* sql`UPDATE machine_leases SET expires_at = 0 WHERE machine = 7`
    assert.deepStrictEqual(yield* answers, [true, true, true])
    assert.include(yield* UpgradeChecks.featureLevel, { status: "ok" })
  })))

it("a link that names its post needs no level: the previous release accepts it for 6 to 12 hours", () => {
  const at = (hours, { ofSecrets } = MediaLinks) => ofSecrets(() => ["secret"], () => hours * 3_600_000)
  const query = Object.fromEntries(new URLSearchParams(at(0).queryFor("a/b", 2n ** 62n)))
  const isAccepted = (hours) =>
    at(hours, old("@rookery/front/features/membersOnly/MediaLinks")).secondsLeft("a/b", query) > 0
  assert.deepStrictEqual([0, 11, 13].map(isAccepted), [true, true, false])
})

const addDatacenters = SqlClient.SqlClient.use((sql) =>
  sql`SELECT gossip_enable('{a,b}', 0::smallint, (array_fill(0, '{512}') || array_fill(1, '{512}'))::smallint[], '[]')`
)

/** The own datacenter must not be among them: 0.11 deletes the old posts of those that answer reads. */
const abilities = SqlClient.SqlClient.use((sql) => sql`SELECT name FROM gossip_datacenters WHERE answers_reads`)

it.live("another datacenter counts once it has answered, and may go back", () =>
  onDatabase(Effect.gen(function*() {
    const levels = yield* FeatureLevelStore.make
    const everywhere = Effect.map(levels.read, (read) => read.everywhere)
    yield* addDatacenters
    assert.strictEqual(yield* everywhere, current)
    assert.lengthOf(LevelReport.describe(yield* levels.read), 1)
    assert.include(yield* UpgradeChecks.featureLevel, { status: "ok" })
    assert.deepStrictEqual(yield* abilities, [{ name: "b" }])
    assert.deepStrictEqual(yield* answers, [true, true, true])
    for (const said of [current + 1, current, current, oldest, oldest - 1]) {
      yield* levels.saveOther(1, said)
      assert.strictEqual(yield* everywhere, Math.min(said, current))
    }
    assert.deepStrictEqual(LevelReport.laggards(yield* levels.read), [
      `datacenter b has ${oldest - 1} (${unsupported.version})`
    ])
  })))

describe.concurrent("the migration", () => {
  const retryPolicy = { attemptsMax: 3, pauseMillis: 100 }

  /** Runs `use` on the schema of a release. One process of that release holds a lease for `leaseMillis`. */
  const beside = (version: string, leaseMillis: number, use) =>
    Effect.scoped(Effect.gen(function*() {
      const { level, schema } = releases.find((release) => release.version === version)!
      const url = yield* TestCluster.database(inject("postgresUrl"))
      yield* Effect.gen(function*() {
        const sql = yield* SqlClient.SqlClient
        yield* sql`DROP SCHEMA public CASCADE`
        yield* sql`CREATE SCHEMA public`
        yield* migrateTo(schema)
        const expiry = sql`extract(epoch FROM now()) * 1000 + ${leaseMillis}::int`
        yield* sql`INSERT INTO machine_leases (machine, holder, expires_at)
          VALUES (3, 'front http://host/1', ${expiry}), (4, 'shared', 9e15)`
        if (level >= 2) yield* sql`INSERT INTO lease_levels VALUES (3, 'front http://host/1', ${level})`
        const renew = sql`UPDATE machine_leases SET expires_at = ${expiry} WHERE machine = 3`
        const keepRenewing = Effect.repeat(renew, Schedule.spaced("100 millis"))
        yield* use({ keepRenewing, run: Migrate.on(url, retryPolicy, 7), schema, sql })
      }).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "test" })))
    }))

  it.live.each(["0.1", unsupported.version])(
    "refuses beside a process of %s, and runs after its crash",
    (version) =>
      beside(
        version,
        2_000,
        Effect.fnUntraced(function*({ keepRenewing, run, schema }) {
          const { message } = yield* Effect.raceFirst(Effect.flip(run), keepRenewing)
          assert.include(
            message,
            `before ${previous.version} use it (front http://host): upgrade every datacenter to ${previous.version} first, or stop`
          )
          assert.strictEqual(yield* schemaOf, schema)
          yield* run
          assert.isUndefined(yield* outdatedSchema)
        })
      )
  )

  it.live("runs beside a process of the previous release", () =>
    beside(
      previous.version,
      2_000,
      Effect.fnUntraced(function*({ keepRenewing, run }) {
        yield* Effect.raceFirst(run, keepRenewing)
        assert.isUndefined(yield* outdatedSchema)
      })
    ))

  it.live("forgets what other datacenters could do before all were stopped", () =>
    beside(
      "0.9",
      0,
      Effect.fnUntraced(function*({ sql }) {
        yield* Effect.andThen(addDatacenters, sql`INSERT INTO datacenter_levels VALUES (1, 5)`)
        yield* migrate
        assert.deepStrictEqual(yield* abilities, [{ name: "b" }])
        assert.isEmpty((yield* LevelReport.read).others)
      })
    ))
})
