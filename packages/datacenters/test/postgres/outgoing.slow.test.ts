import { assert, describe, it } from "@effect/vitest"
import { PostStore } from "@rookery/store/posts/PostStore"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type GossipKind, gossipKinds, type GossipRange, GossipStore } from "../../src/gossip/GossipStore.ts"
import * as GossipFixture from "./GossipFixture.ts"

const { account, apply, replicateAll, follow, post, changeRelation, accountAt, takeOutgoing, makeDatacenters } =
  GossipFixture

const idMax = 9_223_372_036_854_775_807n

const gossip = Effect.flatMap.bind(undefined, GossipStore) as <A, E, R>(
  use: (store: GossipStore["Service"]) => Effect.Effect<A, E, R>
) => Effect.Effect<A, E, R | GossipStore>

const rangeOf = (kind: GossipKind, origin: number, asker: number): GossipRange => {
  const byBucket = ["follows", "answers", "blocks", "likes"].includes(kind)
  return { kind, origin, asker, from: 0n, to: byBucket ? 65_536n : idMax, deletedAfter: 0 }
}

/** Returns the kinds of records of `origin` that differ between two datacenters. */
const differing = (origin: GossipFixture.Datacenter, asker: GossipFixture.Datacenter) =>
  Effect.filter(gossipKinds, (kind) =>
    Effect.gen(function*() {
      const range = rangeOf(kind, origin.number, asker.number)
      const [there, here] = yield* Effect.all(
        [origin, asker].map(({ run }) => run(gossip((store) => store.digest(range, 1_000))))
      )
      return there!.count !== here!.count || there!.hash !== here!.hash
    }))

describe("outgoing replication", () => {
  it.live("sends a new row that has the id of an earlier one, as after a restore", () =>
    Effect.gen(function*() {
      const north = yield* GossipFixture.datacenter(0)
      const ann = yield* account(north, "ann")
      yield* takeOutgoing(north)
      const renumber = north.run(Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
        ALTER TABLE gossip_outbox ALTER id RESTART WITH 1000`))
      for (let i = 0; i < 2; i++) {
        yield* renumber
        const { id } = yield* post(north, ann)
        const posts = (yield* takeOutgoing(north)).filter(({ change }) => change._tag === "Post")
        assert.deepStrictEqual(posts.map(({ change }) => change.id), [id])
      }
    }))

  it.live(
    "keeps the same batches until they are acknowledged, each for one destination and in order",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const [north, south, west] = (yield* makeDatacenters(3)) as [
          GossipFixture.Datacenter,
          GossipFixture.Datacenter,
          GossipFixture.Datacenter
        ]
        const ann = yield* account(north, "ann")
        yield* account(south, "bob")
        yield* account(west, "cat")
        yield* replicateAll([north, south, west])
        yield* post(north, ann, { text: "@bob", mentions: ["bob"], visibility: "direct" })
        const ids = yield* GossipFixture.postMany(north, ann, 3, 400)
        const claim = north.run(gossip((store) => store.nextBatches(10_000, 100)))
        const first = yield* claim
        assert.deepStrictEqual(first.map((batch) => [batch.destination, batch.changes.length]), [
          [-1, 500],
          [-1, 500],
          [-1, 200],
          [1, 1]
        ])
        assert.deepStrictEqual(
          first.slice(0, 3).flatMap((batch) => batch.changes.map((change) => change._tag === "Post" ? change.id : 0n)),
          ids
        )
        yield* post(north, ann)
        const second = yield* claim
        assert.deepStrictEqual(second.slice(0, 4), first)
        assert.strictEqual(second.length, 5)
        yield* north.run(gossip((store) => store.acknowledgeBatches(first.map((batch) => batch.id))))
        assert.deepStrictEqual(yield* claim, second.slice(4))
        assert.strictEqual((yield* north.run(gossip((store) => store.backlog))).rows, 1)
      })),
    60_000
  )

  it.live(
    "sends current counters, however often they changed, and only those of this datacenter",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const [north, south] = (yield* makeDatacenters(2)) as [GossipFixture.Datacenter, GossipFixture.Datacenter]
        const people = yield* Effect.forEach(Array.from({ length: 8 }), (_, i) => account(south, `fan${i}`))
        const ann = yield* account(north, "ann")
        const root = yield* post(north, ann)
        yield* replicateAll([north, south])
        const like = (who: (typeof people)[number], liked: boolean) =>
          south.run(Effect.flatMap(PostStore, (posts) => posts.setLikes([{ postId: root.id, account: who.id, liked }])))
        const telling = south.run(gossip((store) => store.replicateCounts(100)))
        const storm = people.flatMap((who) => [like(who, true), like(who, false), like(who, true), telling])
        yield* Effect.all(storm, { concurrency: 8 })
        const counts = (yield* takeOutgoing(south)).flatMap(({ change }) => change._tag === "Counts" ? [change] : [])
        const versions = counts.map((change) => change.version)
        assert.deepStrictEqual(versions, versions.toSorted((a, b) => a - b))
        const standing = yield* south.run(Effect.flatMap(PostStore, (posts) => posts.byIds([root.id])))
        assert.strictEqual(counts.at(-1)?.likes, standing[0]?.likes)
        for (const change of counts.toReversed()) yield* apply(north, 1, [change])
        assert.strictEqual(
          (yield* north.run(Effect.flatMap(PostStore, (posts) => posts.byIds([root.id]))))[0]?.likes,
          standing[0]?.likes
        )
        assert.deepStrictEqual((yield* takeOutgoing(north)).filter(({ change }) => change._tag === "Counts"), [])
      })),
    60_000
  )

  it.live(
    "repairs a datacenter that lost all changes, with digests, ranges and requests to the owner",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const [north, south] = (yield* makeDatacenters(2)) as [GossipFixture.Datacenter, GossipFixture.Datacenter]
        const [ann, cat] = [yield* account(north, "ann"), yield* account(north, "cat")]
        const bob = yield* account(south, "bob")
        yield* replicateAll([north, south])
        const [remoteAnn, remoteBob] = [yield* accountAt(south, ann), yield* accountAt(north, bob)]
        const root = yield* post(south, bob)
        yield* replicateAll([north, south])
        yield* follow(north, ann, remoteBob)
        yield* follow(south, bob, remoteAnn)
        yield* changeRelation(north, cat, remoteBob, { _tag: "Block", blocked: true })
        yield* north.run(
          Effect.flatMap(PostStore, (posts) => posts.setLikes([{ postId: root.id, account: ann.id, liked: true }]))
        )
        const gone = yield* post(north, ann)
        yield* post(north, ann, { text: "@bob", mentions: ["bob"], visibility: "direct" })
        yield* north.run(Effect.flatMap(PostStore, (posts) => posts.remove(gone.id)))
        // Changes of the north are lost, but those of the south arrive.
        for (let i = 0; i < 3; i++) {
          yield* apply(north, 1, (yield* takeOutgoing(south)).map(({ change }) => change))
          yield* takeOutgoing(north)
        }
        const lacking = yield* differing(north, south)
        assert.sameMembers(
          [...lacking],
          ["posts", "direct", "counts", "accountCounts", "follows", "answers", "blocks", "likes"]
        )
        for (const kind of lacking) {
          const changes = yield* north.run(gossip((store) => store.changes(rangeOf(kind, 0, 1), 1_000)))
          yield* apply(south, 0, changes)
        }
        yield* replicateAll([south, north])
        assert.deepStrictEqual(yield* differing(north, south), [])
        assert.deepStrictEqual(yield* differing(south, north), [])
      })),
    60_000
  )

  it.live(
    "reads a limited number of rows for a digest, and reports if there are more",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const [north, south] = (yield* makeDatacenters(2)) as [GossipFixture.Datacenter, GossipFixture.Datacenter]
        const [ann, bob] = [yield* account(north, "ann"), yield* account(south, "bob")]
        for (let i = 0; i < 4; i++) yield* post(north, ann)
        yield* post(south, bob)
        yield* replicateAll([north, south])
        const digest = (rowsMax: number) => south.run(gossip((store) => store.digest(rangeOf("posts", 0, 1), rowsMax)))
        const whole = yield* digest(5)
        assert.deepInclude(whole, { count: 4, isWhole: true })
        assert.deepStrictEqual(yield* digest(1_000), whole)
        assert.isFalse((yield* digest(4)).isWhole)
        assert.deepInclude(yield* south.run(gossip((store) => store.digest(rangeOf("direct", 0, 1), 0))), {
          count: 0,
          isWhole: true
        })
      })),
    60_000
  )

  it.live("finds a post whose deletion is forgotten, and deletes it when the owner confirms", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north, south] = (yield* makeDatacenters(2)) as [GossipFixture.Datacenter, GossipFixture.Datacenter]
      const ann = yield* account(north, "ann")
      const { id } = yield* post(north, ann)
      yield* replicateAll([north, south])
      yield* north.run(Effect.flatMap(SqlClient.SqlClient, (sql) => sql`DELETE FROM posts WHERE id = ${id}`))
      const range = rangeOf("posts", 0, 1)
      assert.deepStrictEqual(yield* differing(north, south), ["posts"])
      const keys = yield* south.run(gossip((store) => store.keys(range, 10)))
      assert.deepStrictEqual(keys, [{ key: id, other: 0n }])
      assert.deepStrictEqual(yield* north.run(gossip((store) => store.changes(range, 10))), [])
      yield* apply(south, 0, yield* north.run(gossip((store) => store.postsOf([id], 1))))
      assert.deepStrictEqual(yield* south.run(Effect.flatMap(PostStore, (posts) => posts.byIds([id]))), [])
    })))

  it.live("keeps the latest refused messages, cut to a maximum size", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north] = (yield* makeDatacenters(2)) as [GossipFixture.Datacenter, GossipFixture.Datacenter]
      yield* north.run(gossip((store) =>
        Effect.gen(function*() {
          for (let i = 0; i < 1_003; i++) yield* store.saveRefused("south", "malformed", Uint8Array.from([i & 255]))
          yield* store.saveRefused("nobody\u0000", "datacenter", new Uint8Array(100_000))
          const kept = yield* SqlClient.SqlClient.use((sql) => sql`SELECT * FROM gossip_refused ORDER BY id DESC`)
          assert.strictEqual(kept.length, 1_000)
          assert.deepInclude(kept[0], { origin: "nobody", reason: "datacenter" })
          assert.strictEqual(kept[0]!.data.length, 65_536)
        })
      ))
    })), 60_000)

  it.live("refuses to change the number of a datacenter", () =>
    Effect.scoped(Effect.gen(function*() {
      const [north] = (yield* makeDatacenters(2)) as [GossipFixture.Datacenter, GossipFixture.Datacenter]
      yield* north.run(gossip((store) => store.enable))
      const error = yield* Effect.flip(
        north.run(
          Effect.flatMap(
            SqlClient.SqlClient,
            (sql) =>
              sql`SELECT gossip_enable(ARRAY['south', 'north'], 0::smallint, array_fill(-1::smallint, ARRAY[1024]), '[]')`
          )
        )
      )
      assert.include(String(error.reason.cause), "knows datacenter")
    })))
})
