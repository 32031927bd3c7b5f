import { assert, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { Context, Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import { IdSource } from "../../src/ids/IdSource.ts"
import * as LeasedIds from "../../src/ids/LeasedIds.ts"
import { LeaseStore } from "../../src/ids/LeaseStore.ts"
import * as Database from "../Database.ts"

const alone = { first: 0, last: 1_023 }
const cell = { first: 32, last: 47, isShared: true }
const day = 86_400_000

const test = (name: string, body) =>
  it.live(name, () =>
    Effect.flatMap(SqlClient.SqlClient, (sql) => Effect.gen(() => body(sql))).pipe(
      Effect.scoped,
      Effect.provide(Database.makeLayer())
    ), 60_000)

const start = (block) =>
  Effect.map(
    Layer.build(Layer.fresh(LeasedIds.layer({ ...LeasedIds.defaults, block, process: "test" }))),
    (context) => Context.get(context, IdSource)
  )

const use = (sql, first: number, last: number, until = Date.now() - day) => sql`
  INSERT INTO machine_leases (machine, high_water) SELECT generate_series(${first}::int, ${last}::int), ${BigInt(until)}
  ON CONFLICT (machine) DO UPDATE SET high_water = excluded.high_water`

const rangeOf = ({ accountMachines }) => {
  const { numbers } = accountMachines()
  return numbers.length === 0 ? "none" : `${numbers[0]} to ${numbers.at(-1)}`
}

const layouts = [
  ["a new server", alone, -1, "16 to 79"],
  ["a server that has used many numbers", alone, 40, "45 to 108"],
  ["a server that could not keep them beside a second cell", alone, 600, "none"],
  ["a new cell", cell, -1, "40 to 47"],
  ["a cell that has used most numbers", cell, 42, "none"]
] as const

for (const [name, block, usedTo, range] of layouts) {
  test(`the account machines of ${name} are ${range}, and stay so`, function*(sql) {
    yield* use(sql, block.first, usedTo)
    for (let starts = 0; starts < 3; starts++) {
      const ids = yield* start(block)
      assert.strictEqual(rangeOf(ids), range)
      const account = yield* ids.mintAccount
      const [post] = yield* ids.mintFor([account])
      assert.strictEqual(Snowflake.machineOf(post), Snowflake.machineOf(account))
      assert.strictEqual(ids.accountMachines().numbers.includes(Snowflake.machineOf(account)), range !== "none")
    }
  })
}

test("a database that has made no id can still become any cell", function*(sql) {
  yield* Effect.scoped(start(alone))
  assert.isEmpty(yield* sql`SELECT FROM used_machines()`)
  assert.strictEqual(rangeOf(yield* start(cell)), "40 to 47")
})

for (const [name, block] of [["a cluster", alone], ["a cell", cell]] as const) {
  test(`40 processes of ${name} make ids for the same accounts, and repeat none`, function*() {
    const sources = yield* Effect.replicateEffect(start(block), 40, { concurrency: 4 })
    const accounts = yield* sources[0].mintAccounts(2)
    const wanted = Array.from({ length: 600 }, (_, i) => accounts[i % 2])
    const minted = yield* Effect.forEach(sources, (ids) => ids.mintFor(wanted), { concurrency: "unbounded" })
    for (const ids of minted) {
      assert.deepStrictEqual(ids.map(Snowflake.machineOf), wanted.map(Snowflake.machineOf))
      assert.isTrue(ids.every((id, i) => i < 2 || id > ids[i - 2]))
    }
    // Ids with different times are different anyway, so compare the sequences.
    const sequences = minted.flatMap((ids) => [...new Set(ids.map(Snowflake.sequenceOf))])
    assert.strictEqual(new Set(sequences).size, sequences.length)
  })
}

test("a cluster of 100 processes of 0.11 can be replaced from its first process on", function*(sql) {
  const leases = yield* LeaseStore
  yield* use(sql, 0, 99)
  yield* sql`UPDATE machine_leases SET holder = 'earlier', expires_at = ${BigInt(Date.now() + day)}`
  for (let machine = 0; machine < 100; machine++) {
    assert.isDefined(yield* leases.acquire(alone, `later/${machine}`, day, 0), `process ${machine}`)
    yield* leases.release(machine, "earlier")
  }
})

test("an older account's posts never get an account machine", function*(sql) {
  yield* use(sql, 0, 2)
  const ids = yield* start(alone)
  const [post] = yield* ids.mintFor([Snowflake.make(Date.now() - day, 2, 0)])
  assert.strictEqual(Snowflake.machineOf(post), 0)
})

test("beside an earlier process, only the accounts that have an account machine use one", function*(sql) {
  const account = yield* (yield* start(alone)).mintAccount
  yield* (yield* LeaseStore).acquire(alone, "earlier", 60_000, 0)
  yield* sql`UPDATE lease_levels SET level = 7 WHERE holder = 'earlier'`
  const ids = yield* start(alone)
  assert.isBelow(Snowflake.machineOf(yield* ids.mintAccount), 16)
  assert.strictEqual(Snowflake.machineOf((yield* ids.mintFor([account]))[0]), Snowflake.machineOf(account))
})

test("ids stay above those that a rejoin has found on an account machine", function*(sql) {
  yield* Effect.scoped(Effect.flatMap(start(cell), (ids) => ids.mint))
  const lost = Date.now() + 60_000
  yield* use(sql, 40, 40, lost)
  const [post] = yield* (yield* start(cell)).mintFor([Snowflake.make(Date.now(), 40, 0)])
  assert.isAbove(Snowflake.millisOf(post), lost)
})

test("ids do not follow an account that a wrong clock has dated a day ahead", function*(sql) {
  yield* Effect.scoped(Effect.flatMap(start(cell), (ids) => ids.mint))
  yield* use(sql, 40, 40, Date.now() + day)
  assert.approximately(Snowflake.millisOf(yield* (yield* start(cell)).mint), Date.now(), 60_000)
})

test("ids do not follow the high waters that a wrong clock has left in the first rows", function*(sql) {
  const leases = yield* LeaseStore
  for (let i = 0; i < 20; i++) yield* leases.acquire(alone, `killed/${i}`, 0, day)
  assert.isAbove((yield* sql`SELECT FROM machine_leases WHERE high_water > ${BigInt(Date.now())}`).length, 19)
  assert.approximately(Snowflake.millisOf(yield* (yield* start(alone)).mint), Date.now(), 5_000)
})
