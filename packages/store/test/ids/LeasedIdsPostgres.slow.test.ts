import { assert, describe, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Client from "@rookery/store/db/Client"
import { migrate } from "@rookery/store/db/Migrate"
import { IdSource } from "@rookery/store/ids/IdSource"
import * as LeasedIds from "@rookery/store/ids/LeasedIds"
import { LeaseStore } from "@rookery/store/ids/LeaseStore"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Context, Effect, Exit, Layer, Redacted, Scope } from "effect"
import { SqlClient } from "effect/sql"
import { inject } from "vitest"

const settings = (url: string) => ({ url: Redacted.make(url), maxConnections: 2, applicationName: "test" })

const database = TestDatabase.make({
  serverUrl: inject("postgresUrl"),
  template: "leased_ids",
  migrate: (url) => Effect.provide(migrate, Client.operatorLayer(settings(url)))
})

const options = { ...LeasedIds.defaults, block: { first: 10, last: 11 }, process: "test" }

/** Creates a process with its own connection pool. */
const open = (url: string, overrides: Partial<LeasedIds.LeasedIdsOptions> = {}) => {
  const store = Layer.effect(LeaseStore, LeaseStore.make).pipe(Layer.provide(Client.layer(settings(url))))
  const layer = LeasedIds.layer({ ...options, ...overrides }).pipe(Layer.provide(store))
  return Effect.map(Layer.build(layer), (context) => Context.get(context, IdSource))
}

const execute = (url: string, statement: string) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql.unsafe(statement)).pipe(
    Effect.provide(Client.operatorLayer(settings(url)))
  )

const machines = (ids: ReadonlyArray<bigint>) => new Set(ids.map(Snowflake.machineOf))

describe("Leased ids on Postgres", () => {
  it.live("never gives two processes the same machine id, and refuses a process if all are in use", () =>
    Effect.gen(function*() {
      const url = yield* database
      const sources = yield* Effect.all([open(url), open(url)], { concurrency: 2 })
      const minted = yield* Effect.forEach(sources, (source) => source.mintMany(20_000), { concurrency: 2 })
      assert.strictEqual(new Set(minted.flat()).size, 40_000)
      assert.deepStrictEqual(minted.map((ids) => machines(ids).size), [1, 1])
      assert.deepStrictEqual([...machines(minted.flat())].sort((a, b) => a - b), [10, 11])
      const third = yield* Effect.flip(Effect.scoped(open(url, { leaseMillis: 500, callMillisMax: 500 })))
      assert.strictEqual(third.reason, "blockFull")
    }).pipe(Effect.scoped))

  it.live("lets 40 processes share 4 machine ids, beside one that has a whole one, without a repeated id", () =>
    Effect.gen(function*() {
      const url = yield* database
      const store = Layer.effect(LeaseStore, LeaseStore.make).pipe(Layer.provide(Client.layer(settings(url))))
      const shared = yield* Layer.build(store)
      const block = { first: 10, last: 13, isShared: true }
      const whole = yield* open(url, { block: { first: 10, last: 13 } })
      const join = Layer.build(Layer.fresh(LeasedIds.layer({ ...options, block }))).pipe(
        Effect.map((context) => Context.get(context, IdSource)),
        Effect.provideContext(shared)
      )
      const sources = [whole, ...yield* Effect.replicateEffect(join, 40, { concurrency: 8 })]
      const minted = yield* Effect.forEach(sources, (source) => source.mintMany(1_000), { concurrency: "unbounded" })
      assert.strictEqual(new Set(minted.flat()).size, 41_000)
      assert.sameMembers([...machines(minted.slice(1).flat())], [11, 12, 13])
      const partsOf = (ids) => new Set(ids.map((id) => `${Snowflake.machineOf(id)} ${Snowflake.sequenceOf(id) >> 8}`))
      assert.strictEqual(partsOf(minted.slice(1).flat()).size, 40)

      const refused = open(url, { block: { first: 11, last: 13 }, leaseMillis: 500, callMillisMax: 500 })
      assert.strictEqual((yield* Effect.flip(Effect.scoped(refused))).reason, "blockFull")
    }).pipe(Effect.scoped))

  it.live("starts a part of a machine id above all ids of its earlier holders", () =>
    Effect.gen(function*() {
      const url = yield* database
      let last = 0n
      for (const isShared of [false, true]) {
        const source = open(url, { block: { first: 10, last: 10, isShared } })
        const id = yield* Effect.scoped(Effect.flatMap(source, ({ mint }) => mint))
        assert.isAtLeast(Snowflake.millisOf(id), Snowflake.millisOf(last) + 59_000)
        last = id
        // As a holder leaves it that has reserved a minute ahead, and then crashed.
        yield* execute(url, "UPDATE machine_leases SET high_water = high_water + 60000 WHERE machine = 10")
      }
    }))

  it.live("starts the next holder of a machine id above all ids of the previous one", () =>
    Effect.gen(function*() {
      const url = yield* database
      const block = { first: 10, last: 10 }
      let last = 0n
      for (let holder = 0; holder < 4; holder++) {
        const scope = yield* Scope.make()
        const source = yield* Scope.provide(open(url, { block }), scope)
        const ids = yield* source.mintMany(5_000)
        assert.isTrue(ids[0]! > last)
        last = ids.at(-1)!
        yield* Scope.close(scope, Exit.void)
      }
    }).pipe(Effect.scoped))

  it.live("continues with another machine id, above its own ids, if its lease was taken over", () =>
    Effect.gen(function*() {
      const url = yield* database
      const source = yield* open(url, { renewMillis: 100, aheadMillis: 200 })
      const before = yield* source.mint
      const own = Snowflake.machineOf(before)
      yield* execute(
        url,
        `UPDATE machine_leases SET holder = 'another', high_water = high_water + 500 WHERE machine = ${own}`
      )
      // The process may use the ids that it reserved. Then it learns that it lost the machine id.
      const after = yield* source.mint.pipe(
        Effect.repeat({ until: (id) => Snowflake.machineOf(id) !== own }),
        Effect.timeout("5 seconds")
      )
      assert.isTrue(after > before)
    }).pipe(Effect.scoped))
})
