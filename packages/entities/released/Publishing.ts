/** `Publishing` as releases export it: commits single posts, each with an outbox row of its own. */
import type { PostDraft } from "@rookery/domain/internal/posts/Post"
import * as Batcher from "@rookery/protocol/internal/Batcher"
import { type NotFound, type Refused, Unavailable } from "@rookery/protocol/internal/Errors"
import { PostStore, type PublishResult } from "@rookery/store/internal/posts/PostStore"
import { Effect } from "effect"
import * as AuthorState from "../src/author/AuthorState.ts"
import * as Commits from "../src/author/Commits.ts"
import * as StaleVersions from "../src/StaleVersions.ts"

/** @public */
export type { PublishHooks } from "../src/author/Commits.ts"

export type Committed = Extract<PublishResult, { readonly _tag: "Published" | "Repeated" }>

export interface Publishing {
  readonly commit: (
    state: AuthorState.AuthorState,
    requestKey: string,
    draft: PostDraft
  ) => Effect.Effect<Committed, Unavailable | NotFound | Refused>
}

/** @public */
export const make = (claimMillis: number, hooks: Commits.PublishHooks) =>
  Effect.gen(function*() {
    const send = yield* Commits.make((yield* PostStore).publish, claimMillis, hooks)
    const group = yield* Batcher.make({ batchMax: Commits.postsMax, send })

    const commit: Publishing["commit"] = Effect.fnUntraced(function*(state, requestKey, draft) {
      const forget = (): void => AuthorState.setRow(state, undefined)
      const generation = state.source.generation()
      const attempt = Effect.mapError(group.request({ state, requestKey, draft }), (error) => {
        forget()
        return new Unavailable({ reason: String(error) })
      })
      const result = yield* StaleVersions.retry(attempt, forget)
      if (result._tag === "Published") AuthorState.learn(state, result.author, generation)
      return result._tag === "Published" || result._tag === "Repeated"
        ? result
        : yield* Effect.fail(Commits.refusalOf(result))
    })
    return { commit } satisfies Publishing
  })
