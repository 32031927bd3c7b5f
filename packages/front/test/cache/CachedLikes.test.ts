/** A like keeps its post in the cache, and no order of messages and loads leaves a wrong number there. */
import { assert, describe, it } from "@effect/vitest"
import * as Limits from "@rookery/domain/Limits"
import { Effect, Fiber, Latch } from "effect"
import * as StatusJson from "../../src/features/posts/StatusJson.ts"
import * as Hydration from "../../src/read/Hydration.ts"
import * as RemotePosts from "../../src/read/RemotePosts.ts"
import { defaultLimits } from "../../src/Settings.ts"
import { picture, plain } from "../fixtures/Posts.ts"
import { before, remotePostFixture, rowOf, target } from "../fixtures/RemotePost.ts"

const addresses = { publicUrl: "https://rookery.example" }
const { id } = plain

/** The start of a commit that certainly began after all drops so far. */
const later = () => Date.now() + Limits.clockSkewMillisMax + 1

const setUp = Effect.fnUntraced(function*(post = plain) {
  const database = { post: { ...post, likes: 0 }, loads: 0, answers: Latch.makeUnsafe(true) }
  const byIds = () => Effect.suspend(() => (database.loads++, Effect.as(database.answers.await, [database.post])))
  const stores = { posts: { byIds }, accounts: { byNos: (nos) => Effect.succeed(nos.map(rowOf)) } }
  const hydration = yield* Hydration.make(stores, addresses, defaultLimits, RemotePosts.none)
  const read = Effect.map(hydration.posts([id]), ([item]) => item.rendered)
  const likesAndLoads = Effect.map(read, ({ post }) => [post.likes, database.loads])
  const commit = (likes: number) => database.post = { ...database.post, likes }
  return { commit, database, hydration, likesAndLoads, read }
})

describe("the likes of a cached post", () => {
  it.live("rise without a load, and the post looks as after one", () =>
    Effect.gen(function*() {
      for (const post of [plain, { ...plain, media: [picture] }, { ...plain, spoiler: 'ü,"favourites_count":7,' }]) {
        const { commit, database, hydration, read } = yield* setUp(post)
        yield* read
        for (const likes of [1, 1, 10, 1_000]) {
          hydration.likesRose(id, likes, later())
          hydration.dropPostUnlessEqual(commit(likes))
          const cached = yield* read
          const fresh = StatusJson.render(database.post, cached.username, addresses)
          for (const field of ["prefix", "slots", "tail", "post", "hasInteractions"]) {
            assert.deepEqual(cached[field], fresh[field])
          }
        }
        assert.strictEqual(database.loads, 1)
      }
    }))

  it.live("ignore a number that the news of an unlike, or a loss of messages, has overtaken", () =>
    Effect.gen(function*() {
      for (const overtake of ["dropPost", "clear"]) {
        const { hydration, likesAndLoads } = yield* setUp()
        const since = Date.now()
        hydration[overtake](id)
        assert.deepStrictEqual(yield* likesAndLoads, [0, 1])
        hydration.likesRose(id, 1, since)
        assert.deepStrictEqual(yield* likesAndLoads, [0, 2])
      }
    }))

  it.live("do not fall for a late number, or for a load that began before the like", () =>
    Effect.gen(function*() {
      const { commit, database, hydration, likesAndLoads, read } = yield* setUp()
      database.answers.closeUnsafe()
      const early = yield* Effect.forkChild(read)
      while (database.loads === 0) yield* Effect.sleep(1)
      commit(2)
      hydration.likesRose(id, 2, later())
      database.answers.openUnsafe()
      yield* Fiber.join(early)
      assert.deepStrictEqual(yield* likesAndLoads, [2, 2])
      hydration.likesRose(id, 1, later())
      assert.deepStrictEqual(yield* likesAndLoads, [2, 3])
    }))

  it.live("are read again if the answer to a like knows more than the cache", () =>
    Effect.gen(function*() {
      const { database, hydration, read } = yield* setUp()
      for (const field of ["likes", "version", "replies", "reposts", "quotes", "bookmarks"]) {
        yield* read
        hydration.dropPostUnlessEqual(database.post = { ...database.post, [field]: 5 })
        assert.strictEqual((yield* read).post[field], 5, field)
      }
    }))

  it.live("of another datacenter are read again, since a commit here knows only some of them", () =>
    Effect.gen(function*() {
      const { hydration } = yield* remotePostFixture
      const cached = yield* before(hydration)
      hydration.likesRose(target.id, 9, later())
      const { rendered } = yield* before(hydration)
      assert.deepStrictEqual([rendered === cached.rendered, rendered.post.likes], [false, target.likes])
    }))
})
