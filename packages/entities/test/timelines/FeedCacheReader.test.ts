import { assert, describe, it } from "@effect/vitest"
import { PostId } from "@rookery/domain/ids/Ids"
import { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect, Layer } from "effect"
import * as FeedCacheReader from "../../src/timelines/FeedCacheReader.ts"

const author = 5n
const posts = [40n, 30n, 20n, 10n].map((id) => PostId.make(id))
const database = Layer.mock(TimelineStore, {
  newestOf: (authors, limit) =>
    Effect.succeed(
      new Map(authors.map((asked) => [asked.author, posts.filter((id) => id >= asked.since).slice(0, limit)]))
    )
})

describe("FeedCacheReader", () => {
  it.effect("sets the floor to the oldest post only if older ones did not fit", () =>
    Effect.gen(function*() {
      const read = yield* FeedCacheReader.make(3)
      assert.deepStrictEqual(yield* read(author, undefined), { ids: [40n, 30n, 20n], floor: 20n })
      assert.deepStrictEqual(yield* read(author, 25n), { ids: [40n, 30n], floor: 25n })
    }).pipe(Effect.provide(database)))
})
