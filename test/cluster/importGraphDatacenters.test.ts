/** Tests the graph import with several datacenters. It reserves many usernames at a time, or imports nothing. */
import { assert, describe, inject, it } from "@effect/vitest"
import * as ImportGraph from "@rookery/cluster/admin/graph/ImportGraph"
import * as ImportReserved from "@rookery/cluster/admin/graph/ImportReserved"
import * as Datacenters from "@rookery/datacenters/Datacenters"
import * as UsernameReservations from "@rookery/datacenters/identity/UsernameReservations"
import * as UsernameReservationStore from "@rookery/datacenters/identity/UsernameReservationStore"
import { Links } from "@rookery/datacenters/links/DatacenterLinks"
import * as LinksMemory from "@rookery/datacenters/memory/LinksMemory"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as FanoutMode from "@rookery/domain/timelines/FanoutMode"
import { IdSource } from "@rookery/store/ids/IdSource"
import * as SnapshotStoreMemory from "@rookery/store/timelines/SnapshotStoreMemory"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Context, Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import { writeFile } from "node:fs/promises"
import { join } from "node:path"
import * as Program from "./Program.ts"

const names = ["east", "west", "south"]
const blocks = names.map((name, i) => ({ name, machines: { first: 10 * i, last: 10 * i + 9 } }))

const datacenter = (links: LinksMemory.Network, own: string) =>
  Effect.gen(function*() {
    const databaseUrl = yield* TestCluster.database(inject("postgresUrl"))
    const snapshots = SnapshotStoreMemory.layer({ entriesMax: 100, ttlSeconds: 600 })
    const machine = 10 * names.indexOf(own)
    const context = yield* Layer.build(
      Layer.merge(TestCluster.layer({ databaseUrl, snapshots, machine }), links.layer(own))
    )
    const requests: Array<string> = []
    const made = Context.get(context, Links)
    const counting: Links["Service"] = {
      ...made,
      ask: (to, kind, data, millis) => {
        requests.push(`${to} ${kind}`)
        return made.ask(to, kind, data, millis)
      }
    }
    const topology = { datacenters: Datacenters.make(blocks, own), links: counting }
    const usernameReservations = yield* Effect.provideContext(UsernameReservationStore.make, context)
    const options = {
      postsPerAccount: 0,
      postTextBytes: 10,
      skipBadLines: false,
      threshold: FanoutMode.defaultThreshold
    }
    const sql = Context.get(context, SqlClient.SqlClient)
    return {
      usernameReservations,
      topology,
      requests,
      import: (file: string) =>
        Effect.flatMap(
          ImportReserved.make(topology),
          (importAccounts) => ImportGraph.importGraph({ ...options, file }, importAccounts)
        ).pipe(
          Effect.provideContext(context),
          Effect.scoped
        ),
      mint: Effect.map(Context.get(context, IdSource).mint, (id) => id as AccountId),
      /** Number of accounts, and of usernames that this datacenter decides about and has reserved for the west. */
      counts: Effect.map(
        sql<{ accounts: bigint; held: bigint }>`
          SELECT (SELECT count(*) FROM accounts) AS accounts, (SELECT count(*) FROM username_claims WHERE home = 1 AND state = 1) AS held`,
        ([row]) => ({ accounts: Number(row!.accounts), held: Number(row!.held) })
      )
    }
  })

type Datacenter = Effect.Success<ReturnType<typeof datacenter>>

/** The import runs in the west, which has no front. */
const setUp = Effect.gen(function*() {
  const links = LinksMemory.make(names)
  const [east, west, south] = (yield* Effect.forEach(names, (own) => datacenter(links, own))) as [
    Datacenter,
    Datacenter,
    Datacenter
  ]
  yield* Effect.forEach([east, south], (front) => UsernameReservations.serve(front))
  const file = join(yield* Program.folder, "graph.txt")
  yield* Effect.promise(() => writeFile(file, Array.from({ length: people - 1 }, (_, i) => `${i} ${i + 1}`).join("\n")))
  return { links, east, west, south, file }
})

const people = 300

const personOf = (id: AccountId, username: string) => ({
  id,
  shard: 1,
  username,
  email: null,
  passwordHash: null,
  admin: false
})

/** Returns a number from the file whose username this datacenter decides about. */
const numberAt = ({ topology: { datacenters } }: Datacenter): number =>
  Array.from({ length: people }, (_, i) => i).find((i) =>
    Datacenters.usernameOwnerOf(datacenters, `u${i}`) === datacenters.own
  )!

describe("import-graph in one of several datacenters", () => {
  it.live(
    "reserves usernames at the datacenters that decide about them, many in one message",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const { east, file, south, west } = yield* setUp
        assert.include(yield* west.import(file), { accounts: people, newEdges: people - 1 })
        const all = yield* Effect.forEach([east, west, south], ({ counts }) => counts)
        assert.deepStrictEqual(all.map(({ accounts }) => accounts), [0, people, 0])
        assert.strictEqual(all.reduce((sum, { held }) => sum + held, 0), people)
        for (const { held } of all) assert.isAbove(held, 0)
        assert.deepStrictEqual(west.requests.toSorted(), ["east claim", "east claim", "south claim", "south claim"])
        assert.strictEqual(
          yield* UsernameReservations.createAccount(south, personOf(yield* south.mint, `U${numberAt(east)}`)),
          "username"
        )
        assert.include(yield* west.import(file), { edges: people - 1, newEdges: 0 })
      })),
    60_000
  )

  it.live(
    "imports nothing while one of these datacenters is unreachable, names it, and continues later",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const { east, file, links, south, west } = yield* setUp
        links.cut("east", "west")
        links.cut("west", "east")
        const failure = yield* Effect.flip(west.import(file))
        assert.match(String(failure), /the datacenter east, which decides about some of the names, does not answer/)
        assert.deepStrictEqual(yield* west.counts, { accounts: 0, held: 0 })
        assert.strictEqual(
          typeof (yield* UsernameReservations.createAccount(south, personOf(yield* south.mint, `u${numberAt(south)}`))),
          "object",
          "its usernames are free again"
        )
        links.heal("east", "west")
        links.heal("west", "east")
        assert.match(
          String(yield* Effect.flip(west.import(file))),
          new RegExp(`u${numberAt(south)}: these names are taken in another datacenter`)
        )
        assert.deepStrictEqual(yield* Effect.forEach([east, west], ({ counts }) => counts), [
          { accounts: 0, held: 0 },
          { accounts: 0, held: 0 }
        ])
      })),
    60_000
  )

  it.live("reuses usernames that an interrupted import had reserved", () =>
    Effect.scoped(Effect.gen(function*() {
      const { east, file, west } = yield* setUp
      const lost = { key: `u${numberAt(east)}`, account: yield* west.mint, datacenter: 1 }
      yield* west.usernameReservations.beginCreation([{ id: lost.account, username: lost.key }])
      yield* east.usernameReservations.reserve([lost], -1_000)
      assert.include(yield* west.import(file), { accounts: people })
      assert.deepStrictEqual(yield* west.usernameReservations.existsOrAbandon([lost]), [false])
    })), 60_000)
})
