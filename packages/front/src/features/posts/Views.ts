/**
 * Counts views of posts in memory and writes them in batches. The counts are approximate: views before a crash, and
 * views that an edge cache answers, are missing.
 */
import { PostId } from "@rookery/domain/ids/Ids"
import * as Jobs from "@rookery/observe/Jobs"
import type { SavedPostStore } from "@rookery/store/posts/SavedPostStore"
import { Effect, Schema, type Scope } from "effect"
import { everywhere } from "../../datacenters/ScatterGather.ts"

export interface Views {
  readonly count: (id: bigint) => void
}

/** Maximum number of posts counted between two writes. Views of further posts are not counted. */
const postsMax = 10_000

export const make = (
  savedPosts: Pick<SavedPostStore["Service"], "addViews">,
  millis: number
): Effect.Effect<Views, never, Scope.Scope> =>
  Effect.gen(function*() {
    let counts = new Map<PostId, number>()
    const flush = Effect.suspend(() => {
      if (counts.size === 0) return Effect.void
      const taken = counts
      counts = new Map()
      // Do not retry. An exact count is not worth a second write.
      return savedPosts.addViews(taken)
    })
    const failure = "could not save view counts"
    yield* Effect.addFinalizer(() => Effect.catchCause(flush, (cause) => Effect.logWarning(failure, cause)))
    yield* Jobs.start({ name: "view-counts", everyMillis: millis, failure }, flush)
    return {
      count: (id) => {
        const known = counts.get(id as PostId)
        if (known === undefined && counts.size >= postsMax) return
        counts.set(PostId.make(id), (known ?? 0) + 1)
      }
    }
  })

/** Each datacenter counts the views that it has served. Returns the store with the sum of all. */
export const widen = (savedPosts: SavedPostStore["Service"]) =>
  Effect.map(
    everywhere({ name: "post-views", request: PostId, answer: Schema.Int }, savedPosts.views),
    (ask): SavedPostStore["Service"] => ({
      ...savedPosts,
      views: (id) => Effect.map(ask(id), (all) => all.reduce((sum, views) => sum + views))
    })
  )
