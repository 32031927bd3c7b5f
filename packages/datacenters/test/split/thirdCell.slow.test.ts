/** What the database of a cell does while another cell is split. */
import { assert, it } from "@effect/vitest"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { markRestored } from "@rookery/store/backup/Restored"
import { Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"
import * as Datacenters from "../../src/Datacenters.ts"
import * as GossipStore from "../../src/gossip/GossipStore.ts"
import { ownershipViolation } from "../../src/messages/ReplicatedChange.ts"
import * as MachineNumbers from "../../src/postgres/MachineNumbers.ts"
import * as Hold from "../../src/split/Hold.ts"
import * as Database from "../postgres/Database.ts"
import * as GossipFixture from "../postgres/GossipFixture.ts"

const before = ["north", "south"].map((name, i) => ({
  name,
  site: "main",
  machines: { first: 10 * i + 10, last: 10 * i + 19 }
}))
const half = {
  name: "east",
  site: "main",
  machines: { first: 40, last: 49 },
  splitFrom: Datacenters.splitFrom("south", [27, 29])
}
const after = Datacenters.make([...before, half], "north")

/** North is the third cell. Ann is its member, Bob stays in south, and Cat goes to east. */
const makeNorth = Effect.gen(function*() {
  const settings = { shardOf: () => 7, tombstoneMillis: GossipFixture.tombstoneMillis }
  const open = (datacenters) =>
    Effect.map(
      Layer.build(Layer.provideMerge(GossipStore.layer({ ...settings, datacenters }), Database.makeLayer())),
      (context) => ({
        datacenters,
        number: datacenters.own,
        run: (effect) => Effect.provideContext(Effect.andThen(GossipStore.GossipStore, effect), context)
      })
    )
  const [north, south] = yield* Effect.forEach(
    ["north", "south"],
    (name) =>
      Effect.tap(
        open(Datacenters.make(before, name)),
        ({ run }) => run(GossipStore.enable(Datacenters.make(before, name)))
      )
  )
  const ann = yield* GossipFixture.account(north, "ann")
  const [bob, cat] = yield* Effect.forEach(
    [["bob", 25], ["cat", 27]],
    ([name, machine]) => GossipFixture.account(south, name, Snowflake.make(Date.now(), machine, 0))
  )
  yield* GossipFixture.replicateAll([north, south])
  const query = (text) => north.run(SqlClient.SqlClient.use((sql) => sql.unsafe(text)))
  return { north, ann, bob, cat, query, hold: yield* north.run(Hold.make) }
})

it.live("holds its changes, and then gives each to the half that it concerns", () =>
  Effect.gen(function*() {
    const { ann, bob, cat, hold, north, query } = yield* makeNorth
    yield* query("INSERT INTO replicated_cursors VALUES (1, 'sanctions', 77, 70)")
    yield* query(
      `INSERT INTO backfills (datacenter, author, tag) VALUES (1, ${bob.id}, NULL), (1, ${cat.id}, NULL), (1, NULL, 'tea')`
    )
    const message = (...to) =>
      GossipFixture.post(north, ann, {
        text: to.map((name) => `@${name}`).join(" "),
        mentions: to,
        visibility: "direct"
      })
    const [toBob, toCat] = [yield* message("bob"), yield* message("cat")]
    yield* query(`INSERT INTO machine_leases VALUES (10, 'runner/1', ${Date.now() + 600_000})`)
    assert.isTrue(yield* hold.begin("south", "east"))
    assert.isFalse(yield* hold.begin("south", "west"))
    assert.isFalse(yield* hold.isPaused, "the shipper may be sending")
    const toBoth = yield* message("bob", "cat")
    for (const other of [bob, cat]) yield* GossipFixture.follow(north, ann, other)
    yield* GossipFixture.changeRelation(north, ann, cat, { _tag: "Block", blocked: true })
    assert.isEmpty(yield* GossipFixture.takeOutgoing(north))
    assert.isTrue(yield* hold.isPaused)

    yield* north.run(GossipStore.enable(after))
    yield* hold.end("south", "west")
    assert.isEmpty(yield* GossipFixture.takeOutgoing(north), "the end of another split changes nothing")
    yield* hold.end("south", "east")
    assert.isEmpty(yield* GossipFixture.takeOutgoing(north), "this process still has the old topology")
    yield* Datacenters.add(north.datacenters, half)
    const sent = (yield* GossipFixture.takeOutgoing(north)).filter(({ destination }) => destination !== -1)
    for (const { change, destination } of sent) {
      assert.isUndefined(ownershipViolation({ ...after, own: destination }, 0, change))
    }
    const receivers = (isWanted) => [
      ...new Set(sent.filter(({ change }) => isWanted(change)).map(({ destination }) => destination))
    ]
    assert.deepStrictEqual([toBob, toCat, toBoth].map((post) => receivers(({ id }) => id === post.id)), [
      [1],
      [2],
      [1, 2]
    ])
    assert.deepStrictEqual(["Follow", "Block"].map((tag) => receivers(({ _tag }) => _tag === tag)), [[1, 2], [2]])
    assert.deepStrictEqual(
      yield* query("SELECT position::int, complete_to::int FROM replicated_cursors WHERE datacenter = 2"),
      [{ position: 77, complete_to: 70 }]
    )
    assert.sameMembers(
      (yield* query("SELECT concat(datacenter, ' ', author, tag) AS text FROM backfills")).map(({ text }) => text),
      [`1 ${bob.id}`, `2 ${cat.id}`, "1 tea", "2 tea"]
    )
  }), 60_000)

it.live(
  "takes in a split only by the command or after a restore, and never takes one back",
  () =>
    Effect.gen(function*() {
      const { hold, north } = yield* makeNorth
      const problemOf = (topology, own = "north") =>
        north.run(MachineNumbers.problemOf(Datacenters.make(topology, own)))
      assert.include(yield* problemOf([...before, half]), "took no part")
      yield* Effect.flip(north.run(GossipStore.enable(after)))
      const ofNorth = { ...half, splitFrom: Datacenters.splitFrom("north", [19]) }
      assert.include(yield* problemOf([...before, ofNorth]), "from before the split")

      yield* hold.begin("south", "west")
      yield* north.run(markRestored)
      assert.isUndefined(yield* hold.holder)
      yield* north.run(GossipStore.enable(after))
      assert.isUndefined(yield* problemOf([...before, half]))
      for (const topology of [before, [...before, { ...half, splitFrom: undefined }]]) {
        assert.include(yield* problemOf(topology), "takes back machine numbers")
      }
    }),
  60_000
)
