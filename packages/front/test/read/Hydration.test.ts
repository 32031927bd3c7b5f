/** Tests the answer to a write when the post that it changed is no longer available. */
import { assert, describe, it } from "@effect/vitest"
import { LocalNo } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { changedAnswer } from "../../src/features/RouteSteps.ts"
import { announced, before, readerOf, remotePostFixture, repost, rowOf, target } from "../fixtures/RemotePost.ts"

describe("the answer to a write", () => {
  it.effect("shows a reposted post as it was before, if the post is unavailable now", () =>
    Effect.gen(function*() {
      const { hydration, lose } = yield* remotePostFixture
      const known = yield* before(hydration)
      yield* lose
      assert.deepStrictEqual(yield* hydration.posts([target.id]), [undefined])
      const item = yield* hydration.fromPost(repost, known)
      assert.deepStrictEqual(
        [item.rendered.id, item.inner?.rendered.id, item.inner?.rendered.post.text],
        [repost.id, target.id, target.text]
      )
    }))

  it.effect("is a plain post and no error, for a repost of a post that was never read", () =>
    Effect.gen(function*() {
      const { hydration, lose } = yield* remotePostFixture
      yield* lose
      const item = yield* hydration.fromPost(repost)
      assert.deepStrictEqual([item.rendered.id, item.rendered.repostOf, item.inner], [repost.id, null, undefined])
    }))

  it.effect("has the earlier text and the actor's new counters, if the actor does not know the text", () =>
    Effect.gen(function*() {
      const { hydration, lose } = yield* remotePostFixture
      const known = yield* before(hydration)
      yield* lose
      const { rendered } = yield* hydration.fromPost(announced, known)
      assert.deepStrictEqual([rendered.post.text, rendered.post.likes], [target.text, 1])
    }))

  it.effect("is the earlier status after a like or bookmark, if the status cannot be read again", () =>
    Effect.gen(function*() {
      const { hydration, lose } = yield* remotePostFixture
      const known = yield* before(hydration)
      yield* lose
      const { body } = yield* changedAnswer(
        { reader: readerOf(hydration) },
        { id: rowOf(LocalNo.make(3)).id } as never,
        known
      )
      assert.strictEqual(JSON.parse(Buffer.from(body).toString()).id, String(target.id))
    }))
})

describe("a post of another datacenter", () => {
  it.effect("gets 503 while its owner is unreachable, and 404 only when it is deleted", () =>
    Effect.gen(function*() {
      const { end, hydration, lose } = yield* remotePostFixture
      const statusOf = (id: bigint) =>
        Effect.match(readerOf(hydration).one(undefined, id), {
          onFailure: (error) => error._tag === "ApiError" ? error.status : error._tag,
          onSuccess: () => 200
        })
      const both = Effect.forEach([target.id, repost.id], statusOf)
      assert.deepStrictEqual(yield* both, [200, 200])
      yield* lose
      assert.deepStrictEqual(yield* both, [503, 503], "the repost too")
      yield* end
      assert.deepStrictEqual(yield* both, [404, 404])
    }))
})
