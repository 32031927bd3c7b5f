import { assert, describe, it } from "@effect/vitest"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as FollowerSet from "@rookery/fanout/FollowerSet"
import { AuthorStore } from "@rookery/store/author/AuthorStore"
import { Effect } from "effect"
import * as FollowerCache from "../../src/author/FollowerCache.ts"

const ann = AccountId.make(1n)
const bob = AccountId.make(2n)
const nobody = AccountId.make(3n)

/** The follower sets in the database. It records each query. */
const makeStore = () => {
  const sets = new Map([[ann, { edgeSequence: 1, numbers: [7, 8] }], [bob, { edgeSequence: 5, numbers: [9] }]])
  const queries: Array<ReadonlyArray<AccountId>> = []
  const followersOf = (authors: ReadonlyArray<AccountId>) =>
    Effect.sync(() => {
      queries.push(authors)
      return authors.flatMap((author) => {
        const set = sets.get(author)
        const numbers = Uint32Array.from(set?.numbers ?? [])
        return set === undefined
          ? []
          : [{ author, edgeSequence: set.edgeSequence, numbers, shards: new Uint16Array(numbers.length).fill(1) }]
      })
    })
  const loadMany = (authors: ReadonlyArray<AccountId>) =>
    Effect.succeed(authors.filter((author) => sets.has(author)).map((author) => ({ author })))
  return { queries, sets, service: { followersOf, loadMany } as unknown as AuthorStore["Service"] }
}

const make = (store: ReturnType<typeof makeStore>, bytesMax = 1_000_000) =>
  Effect.provideService(FollowerCache.make(bytesMax), AuthorStore, store.service)

const numbersOf = ({ followers }: FollowerCache.CachedFollowers): ReadonlyArray<number> => {
  const found: Array<number> = []
  FollowerSet.forEachShard(followers, (_, numbers, from, to) => found.push(...numbers.subarray(from, to)))
  return found
}

describe("FollowerCache", () => {
  it.live("reuses a follower set while its sequence equals that of the row", () =>
    Effect.gen(function*() {
      const store = makeStore()
      const cache = yield* make(store)
      const first = yield* cache.followers(ann, 1)
      assert.deepStrictEqual(numbersOf(first), [7, 8])
      FollowerSet.add(first.followers, 1, 9)
      first.edgeSequence = 2
      cache.put(ann, first)
      assert.deepStrictEqual(numbersOf(yield* cache.followers(ann, 2)), [7, 8, 9])
      assert.lengthOf(store.queries, 1)
      store.sets.set(ann, { edgeSequence: 4, numbers: [8] })
      const again = yield* cache.followers(ann, 4)
      assert.deepStrictEqual([numbersOf(again), again.edgeSequence], [[8], 4], "another owner has written meanwhile")
      assert.lengthOf(store.queries, 2)
    }))

  it.live("loads many sets in one query, and fails only for unknown accounts", () =>
    Effect.gen(function*() {
      const store = makeStore()
      const cache = yield* make(store)
      const results = yield* Effect.all(
        [ann, bob, nobody, ann, bob, nobody].map((author) => Effect.exit(cache.followers(author, 0))),
        { concurrency: "unbounded" }
      )
      assert.deepStrictEqual(results.map((exit) => exit._tag), [
        "Success",
        "Success",
        "Failure",
        "Success",
        "Success",
        "Failure"
      ])
      assert.isAtMost(store.queries.length, 4)
      const rows = yield* Effect.all([bob, nobody, ann].map(cache.row), { concurrency: "unbounded" })
      assert.deepStrictEqual(rows.map((row) => row?.author), [bob, undefined, ann])
    }))

  it.live("stays within its memory limit", () =>
    Effect.gen(function*() {
      const store = makeStore()
      const cache = yield* make(store, 700)
      yield* cache.followers(ann, 1)
      yield* cache.followers(bob, 5)
      yield* cache.followers(ann, 1)
      assert.lengthOf(store.queries, 3)
    }))
})
