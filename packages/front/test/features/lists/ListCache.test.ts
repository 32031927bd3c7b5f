import { assert, describe, it } from "@effect/vitest"
import { AccountId, type PostId } from "@rookery/domain/ids/Ids"
import type * as TimelinePage from "@rookery/domain/timelines/TimelinePage"
import type { ListStore, ListWithMembers } from "@rookery/store/lists/ListStore"
import { Deferred, Effect, Fiber } from "effect"
import * as ListCache from "../../../src/features/lists/ListCache.ts"

const [ann, bob, eve] = [1n, 2n, 3n].map((id) => AccountId.make(id)) as [AccountId, AccountId, AccountId]
const list = 7n

const packed = (ids: ReadonlyArray<bigint>): Uint8Array => {
  const view = new DataView(new ArrayBuffer(ids.length * 8))
  ids.forEach((id, i) => view.setBigInt64(i * 8, id))
  return new Uint8Array(view.buffer)
}

/** A store with one list of `ann`. Records the pages that are read. `gate` holds up loads. */
const makeStore = (members: ReadonlyArray<bigint>, posts: Array<bigint>) => {
  const state = { members, read: [] as Array<TimelinePage.PageQuery>, gate: Effect.void as Effect.Effect<unknown> }
  const row = (): ListWithMembers => ({
    id: list,
    owner: ann,
    title: "Tea",
    repliesPolicy: "list",
    exclusive: false,
    members: packed(state.members)
  })
  const store = {
    withMembers: (wanted: ReadonlyArray<{ id: bigint; owner: bigint }>) =>
      Effect.succeed(wanted.some(({ id, owner }) => id === list && owner === ann) ? [row()] : []),
    page: (_: unknown, query: TimelinePage.PageQuery) =>
      Effect.suspend(() => {
        state.read.push(query)
        const within = posts.toSorted((a, b) => a < b ? 1 : -1).filter((id) =>
          id > query.sinceId && id > query.minId && (query.maxId === undefined || id < query.maxId)
        )
        const page = (query.minId > 0n ? within.slice(-query.limit) : within.slice(0, query.limit)) as Array<PostId>
        return Effect.as(state.gate, page)
      })
  } as unknown as ListStore["Service"]
  return { state, store }
}

const idsTo = (last: number): Array<bigint> => Array.from({ length: last }, (_, i) => BigInt(i + 1))
const newest = { maxId: undefined, sinceId: 0n, minId: 0n, limit: 3 }

const withCache = (posts: Array<bigint>) =>
  Effect.gen(function*() {
    const { state, store } = makeStore([bob], posts)
    const cache = yield* ListCache.make(store, 1_000_000, 60_000)
    const page = (query: Partial<TimelinePage.PageQuery> = {}) =>
      Effect.flatMap(cache.of(ann, list), (cached) => cache.idsOf(cached!)({ ...newest, ...query }))
    return { cache, page, posts, state }
  })

describe("a list in memory", () => {
  it.live("gets the posts of its members from announcements, without another read", () =>
    Effect.gen(function*() {
      const { cache, page, state } = yield* withCache(idsTo(5))
      assert.deepStrictEqual(yield* page(), [5n, 4n, 3n])
      cache.posted(bob, 9n)
      cache.posted(eve, 10n)
      cache.posted(bob, 8n)
      cache.posted(bob, 9n)
      assert.deepStrictEqual(yield* page(), [9n, 8n, 5n])
      assert.deepStrictEqual(yield* page({ minId: 3n }), [8n, 5n, 4n])
      assert.deepStrictEqual(yield* page({ maxId: 3n }), [2n, 1n])
      assert.lengthOf(state.read, 1)
      assert.isUndefined(yield* cache.of(bob, list), "others do not have this list")
      assert.isUndefined(yield* cache.of(ann, 8n))
    }))

  it.live("has posts that were announced while it was loaded", () =>
    Effect.gen(function*() {
      const { cache, page, state } = yield* withCache(idsTo(5))
      const gate = Deferred.makeUnsafe<void>()
      state.gate = Deferred.await(gate)
      const reading = yield* Effect.forkChild(page())
      while (state.read.length === 0) yield* Effect.sleep(1)
      cache.posted(bob, 6n)
      yield* Deferred.succeed(gate, undefined)
      assert.deepStrictEqual(yield* Fiber.join(reading), [6n, 5n, 4n])
    }))

  it.live("is loaded again after a change, and if announcements are incomplete", () =>
    Effect.gen(function*() {
      const { cache, page, posts, state } = yield* withCache(idsTo(5))
      yield* page()
      state.members = [bob, eve]
      cache.drop(ann, list)
      posts.push(6n)
      assert.deepStrictEqual(yield* page(), [6n, 5n, 4n])
      cache.posted(eve, 7n)
      assert.deepStrictEqual(yield* page(), [7n, 6n, 5n])

      posts.push(7n, 8n)
      cache.posted(eve, 0n)
      assert.deepStrictEqual(yield* page(), [8n, 7n, 6n], "a process of an older version announced only the author")

      posts.push(9n)
      for (let i = 0; i < 200_000; i++) cache.posted(ann, BigInt(1_000 + i))
      assert.deepStrictEqual(yield* page(), [9n, 8n, 7n], "the announcement of the post is forgotten")
      assert.lengthOf(state.read, 4)
    }))

  it.live("reads older posts from the database, without a gap", () =>
    Effect.gen(function*() {
      const { page, state } = yield* withCache(idsTo(1_000))
      const found: Array<bigint> = []
      for (let maxId: bigint | undefined;;) {
        const ids = yield* page({ maxId, limit: 40 })
        found.push(...ids)
        if (ids.length < 40) break
        maxId = ids.at(-1)!
      }
      assert.deepStrictEqual(found, idsTo(1_000).reverse())
      assert.isBelow(state.read.length, 20)
      assert.deepStrictEqual(yield* page({ minId: 10n }), [13n, 12n, 11n])
    }))
})
