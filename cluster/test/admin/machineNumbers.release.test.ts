/** No topology takes ids from the database that stores them. */
import { assert, inject, it } from "@effect/vitest"
import * as Datacenters from "@rookery/datacenters/Datacenters"
import * as GossipStore from "@rookery/datacenters/gossip/GossipStore"
import * as MachineNumbers from "@rookery/datacenters/postgres/MachineNumbers"
import * as Expiry from "@rookery/datacenters/rows/Expiry"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { int2s } from "@rookery/store/db/Statement"
import { IdSource } from "@rookery/store/ids/IdSource"
import * as LeasedIds from "@rookery/store/ids/LeasedIds"
import { LeaseStore } from "@rookery/store/ids/LeaseStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import * as Drafts from "@rookery/testkit/Drafts"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, References } from "effect"
import { SqlClient } from "effect/sql"
import * as FirstCell from "../../src/admin/datacenters/FirstCell.ts"
import * as MachineChecks from "../../src/doctor/MachineChecks.ts"

const lastUse = Date.now() - 60_000
const all = { first: 0, last: 1_023 }
const second = { name: "b", machines: { first: 16, last: 31 } }
const topology = (first = {}, own = "a") => [[{ name: "a", machines: { first: 0, last: 15 }, ...first }, second], own]
const cells = (first = {}, own = "a") => Datacenters.make(...topology(first, own))

const doctor = (first = {}) => MachineChecks.check({ datacenters: topology(first)[0], datacenter: "a", links: {} })

/** A server of 0.4 after `starts` starts, with an account and a post from the last one. */
const onServer = (starts: number, use) =>
  Effect.scoped(Effect.flatMap(TestCluster.database(inject("postgresUrl")), (url) =>
    Effect.gen(function*() {
      const sql = yield* SqlClient.SqlClient
      yield* sql`INSERT INTO machine_leases (machine, high_water) SELECT generate_series(0, ${starts}::int - 1), ${lastUse}::bigint`
      const [author, id] = [1, 2].map((sequence) => Snowflake.make(lastUse, starts - 1, sequence))
      const names = { username: "ann", email: null, passwordHash: null }
      yield* (yield* AccountStore).create({ id: author, shard: 1, admin: false, ...names })
      const row = { id, author, version: undefined, requestKey: "1", draft: Drafts.draft("Tea"), claimMillis: 0 }
      yield* (yield* PostStore).publish([row])
      yield* use(sql, id)
    }).pipe(Effect.provide(TestCluster.stores(url, "machine numbers")))))

it.live(
  "2,000 processes in a row use at most 16 numbers, and repeat no id",
  () =>
    onServer(
      1,
      Effect.fnUntraced(function*() {
        const process = LeasedIds.layer({ ...LeasedIds.defaults, block: { first: 0, last: 63 }, process: "test" })
        const mint = Effect.provide(Effect.flatMap(IdSource, (ids) => ids.mint), process, { local: true })
        const ids = yield* Effect.provideService(
          Effect.replicateEffect(mint, 2_000),
          References.MinimumLogLevel,
          "Warn"
        )
        assert.isAtMost(new Set(ids.map(Snowflake.machineOf)).size, 16)
        assert.strictEqual(new Set(ids).size, ids.length)
        assert.isAtMost(Snowflake.millisOf(ids.at(-1)), Date.now() + 1_000)
      })
    ),
  180_000
)

it.live("a topology that gives away a used number is refused, and changes nothing", () =>
  onServer(
    17,
    Effect.fnUntraced(function*(sql) {
      assert.match(yield* MachineNumbers.problemOf(cells()), /gives away machine numbers from 16 to 16/)
      assert.include(yield* doctor(), { status: "failure" })
      assert.isFalse(yield* Effect.isSuccess(GossipStore.enable(cells())))
      const inSql = (machines) => sql`SELECT gossip_enable('{a,b}', 0::smallint, ${int2s([...machines])}, '[]')`
      assert.match(String((yield* Effect.flip(inSql(cells().machineOwners))).reason.cause), /gives away/)
      assert.isEmpty(yield* sql`SELECT FROM gossip_datacenters`)

      const numbers = yield* FirstCell.numbersFor(yield* FirstCell.readUsage, 16)
      assert.deepStrictEqual(numbers, { machines: { first: 0, last: 31 } })
      const right = Datacenters.make([{ name: "a", ...numbers }, { name: "b", machines: { first: 32, last: 47 } }], "a")
      yield* GossipStore.enable(right)
      yield* inSql(right.machineOwners)
      assert.isDefined(yield* MachineNumbers.problemOf(cells()), "also as a change")
      assert.isUndefined(yield* FirstCell.readUsage, "it is not alone any more")
    })
  ))

it.live("a server keeps its account machines beside a second cell, or the ids that it has made with them", () =>
  onServer(
    1,
    Effect.fnUntraced(function*(sql) {
      const process = LeasedIds.layer({ ...LeasedIds.defaults, block: all, process: "test" })
      const ofProcess = (use) => Effect.provide(Effect.flatMap(IdSource, use), process, { local: true })
      const account = yield* ofProcess((ids) => ids.mintAccount)
      assert.match(yield* MachineNumbers.problemOf(cells()), /gives away machine numbers from 16 to 79/)
      const numbers = yield* FirstCell.numbersFor(yield* FirstCell.readUsage, 16)
      assert.deepStrictEqual(numbers, { machines: { first: 0, last: 79 } })

      const until = (millis: number) => ({ formerMachines: { ...all, until: new Date(millis).toISOString() } })
      const made = Snowflake.millisOf(account)
      assert.match(yield* MachineNumbers.problemOf(cells(until(made - 1))), /from 16 to 79/)
      const site = cells(until(made))
      yield* GossipStore.enable(site)
      const [post] = yield* ofProcess((ids) => ids.mintFor([account]))
      assert.deepStrictEqual([account, post].map((id) => Datacenters.ownerOf(site, id)), [0, 0])
      const later = yield* ofProcess((ids) => ids.mintAccount)
      assert.approximately(Snowflake.machineOf(later), 11.5, 3.5, "new accounts get 8 to 15")
      assert.isUndefined(yield* MachineNumbers.problemOf(site))
      assert.match(yield* MachineNumbers.problemOf(cells()), /gives away/, "the key must stay")
      assert.isEmpty(yield* sql`SELECT FROM used_machines() WHERE machine > 15 AND used_until > ${BigInt(made)}`)
    })
  ))

it.live("a server that has used all numbers keeps their ids, and gives up the numbers", () =>
  onServer(
    1_024,
    Effect.fnUntraced(function*(sql, post) {
      const leases = yield* LeaseStore
      yield* leases.acquire({ first: 900, last: 900 }, "running", 60_000, 0)
      assert.match((yield* Effect.flip(FirstCell.numbersFor(yield* FirstCell.readUsage, 16))).message, /using .* 900/)
      const until = (millis: number) => ({ formerMachines: { ...all, until: new Date(millis).toISOString() } })
      assert.match(yield* MachineNumbers.problemOf(cells(until(Date.now()))), /from 900 to 900/)
      yield* leases.release(900, "running", 0)
      assert.match(yield* MachineNumbers.problemOf(cells(until(lastUse - 1))), /from 16 to 1023/)
      assert.match(yield* MachineNumbers.problemOf(cells(until(Date.now() + 60_000))), /in the future/)
      assert.match(yield* MachineNumbers.problemOf(cells(until(lastUse), "b")), /include accounts or posts of this one/)

      const numbers = yield* FirstCell.numbersFor(yield* FirstCell.readUsage, 16)
      assert.deepStrictEqual(numbers.machines, { first: 0, last: 15 })
      const site = cells(numbers)
      yield* Effect.replicateEffect(GossipStore.enable(site), 2)
      const cut = Date.parse(numbers.formerMachines.until)
      const ids = [
        post,
        ...[cut, cut + 1].flatMap((at) => [15, 16, 32].map((machine) => Snowflake.make(at, machine, 0)))
      ]
      const owners = [0, 0, 0, 0, 0, 1, undefined]
      assert.deepStrictEqual(ids.map((id) => Datacenters.ownerOf(site, id)), owners)
      for (const [i, id] of ids.entries()) {
        const rows = yield* sql`SELECT home_of(${id}::bigint) AS home, is_remote(${id}::bigint) AS remote`
        assert.deepStrictEqual(rows, [{ home: owners[i] ?? null, remote: owners[i] !== 0 }])
      }
      assert.include(yield* doctor(numbers), { status: "ok" })
      assert.match(yield* MachineNumbers.problemOf(cells()), /gives away/, "the key must stay")
      assert.isFalse(Datacenters.isExtendedBy(site, cells()))
      assert.isUndefined(yield* leases.acquire({ first: 16, last: 1_023 }, "without a topology", 60_000, 0))
    })
  ))

it.live("after 0.4 gave a number away, the server starts, expiry keeps its posts, and the doctor's advice helps", () =>
  onServer(
    17,
    Effect.fnUntraced(function*(sql, post) {
      yield* sql`SELECT gossip_start('{a,b}', 0::smallint, ${int2s([...cells().machineOwners])})`
      yield* GossipStore.enable(cells())
      yield* Expiry.expireNow(sql, 1)
      assert.lengthOf(yield* sql`SELECT FROM gossip_datacenters WHERE expired_to > ${post}`, 1)
      assert.deepStrictEqual(yield* sql`SELECT text FROM posts`, [{ text: "Tea" }])

      const { advice, message } = yield* doctor()
      assert.match(message, /^1 accounts and 1 posts/)
      const repaired = { formerMachines: JSON.parse(advice.slice(advice.indexOf("{"), advice.indexOf("}") + 1)) }
      yield* GossipStore.enable(cells(repaired))
      assert.include(yield* doctor(repaired), { status: "ok" })
    })
  ))
