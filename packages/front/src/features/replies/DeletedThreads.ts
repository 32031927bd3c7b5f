/** The hidden replies of threads whose first post is deleted. Only that post's datacenter has them. */
import { PostId } from "@rookery/domain/ids/Ids"
import type { Hidden } from "@rookery/domain/replies/ReplyRules"
import type { ThreadStore } from "@rookery/store/replies/ThreadStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import * as LoadingCache from "../../cache/LoadingCache.ts"
import { ScatterGather } from "../../datacenters/ScatterGather.ts"
import type { Deps } from "../../Deps.ts"
import * as WithoutDatabase from "../../read/WithoutDatabase.ts"

const question = { name: "hidden-replies", request: PostId, answer: Schema.Array(PostId) }

export const make = Effect.fnUntraced(
  function*({ remotePosts }: Pick<Deps, "remotePosts">, store: ThreadStore["Service"]) {
    const ask = yield* (yield* ScatterGather).share(question, store.hiddenBelow)
    const loadOne = (first: PostId): Effect.Effect<ReadonlyArray<PostId> | undefined, StoreError> =>
      remotePosts.isRemote(first)
        ? Effect.map(ask.owner(first, first), ({ answers }) => answers[0]?.answer)
        : store.hiddenBelow(first)
    const known = yield* LoadingCache.make<PostId, ReadonlyArray<PostId>>({
      bytesMax: 1024 * 1024,
      sizeOf: ({ length }) => 100 + 32 * length,
      millis: 600_000,
      missingMillis: () => 1_000,
      batchMax: 1,
      loadsMax: 8,
      load: ([first]) => Effect.map(loadOne(first!), (ids) => new Map(ids === undefined ? [] : [[first!, ids]]))
    })
    return (first: PostId): Effect.Effect<Hidden, StoreError> =>
      Effect.map(WithoutDatabase.orElse(known.all([first]), []), ([ids]) => ids ?? "unknown")
  }
)
