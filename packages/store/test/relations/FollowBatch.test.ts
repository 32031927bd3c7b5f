import { assert, layer } from "@effect/vitest"
import { Effect } from "effect"
import { AuthorStore } from "../../src/author/AuthorStore.ts"
import { OutboxStore } from "../../src/outbox/OutboxStore.ts"
import { FollowStore } from "../../src/relations/FollowStore.ts"
import { RelationStore } from "../../src/relations/RelationStore.ts"
import { crowd, follow, layer as database, withBuffers } from "../Database.ts"

const change = (by, whom, more = {}) => ({
  follower: by.id,
  followee: whom.id,
  following: true,
  followVersion: 1,
  ...more
})
const commit = (changes) => FollowStore.use((follows) => follows.setMany(changes, 60_000))

layer(database, { excludeTestServices: true })("a shared commit of follows", (it) => {
  it.effect("keeps each reader's fence and flags, and numbers the edges of a followee in order (I10, I11)", () =>
    Effect.gen(function*() {
      const [star, ann, bob, cid, stale] = yield* crowd(5)
      yield* follow(bob, star)
      const results = yield* commit([
        change(cid, star, { flags: { notify: true, languages: ["de", "en"] } }),
        change(stale, star, { followVersion: 7 }),
        change(bob, star, { following: false, followVersion: 2 }),
        change(star, ann),
        change(cid, ann),
        change(ann, star)
      ])
      assert.deepStrictEqual(results.map((one) => one?.edge.sequence), [2, undefined, 3, 1, undefined, 4])
      assert.deepInclude(yield* (yield* AuthorStore).load(star.id), { followers: 2, edgeSequence: 4 })
      const changed = results.filter(Boolean)
      const rows = yield* (yield* OutboxStore).claimByIds(changed.map((one) => one.outboxId), 1)
      assert.deepStrictEqual(rows.map(({ task }) => task.edge), changed.map(({ edge }) => edge))
      const found = yield* (yield* RelationStore).ofPairs(
        [cid, ann, bob].map(({ id }) => ({ viewer: id, other: star.id }))
      )
      assert.deepStrictEqual(
        found.map((one) => [one.following, one.followedBy, one.notify, one.languages]),
        [[true, false, true, ["de", "en"]], [true, true, false, null], [false, false, false, null]]
      )
    }))

  it.effect("reads no other people's rows with the plan of a small server", () =>
    Effect.gen(function*() {
      const [star, ...fans] = yield* crowd(3_000)
      yield* commit(fans.slice(2, 1_000).map((fan) => change(fan, star)))
      // Planning reads buffers too, and autovacuum can cause it at any time. A bad plan would show in every commit.
      const counts = yield* Effect.forEach(
        [0, 1_000, 1_002],
        (from) => withBuffers(commit(fans.slice(from, from + 2).map((fan) => change(fan, star))))
      )
      assert.isBelow(Math.min(...counts.map(([, buffers]) => buffers)), 250)
    }))

  it.effect("gives each sequence number once when runners name the same followees in opposite orders", () =>
    Effect.gen(function*() {
      const stars = yield* crowd(10)
      const batches = (yield* Effect.replicateEffect(crowd(10), 6)).map((fans, runner) =>
        fans.map((fan, i) => change(fan, stars[runner % 2 === 0 ? i : 9 - i]))
      )
      const edges = (yield* Effect.forEach(batches, commit, { concurrency: 6 })).flat().map(({ edge }) => edge)
      for (const own of Map.groupBy(edges, (edge) => edge.followee).values()) {
        assert.sameMembers(own.map((edge) => edge.sequence), [1, 2, 3, 4, 5, 6])
      }
    }))
})
