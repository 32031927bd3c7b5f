/** `AuthorLive` with the arguments that it has in releases. */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import type { Post } from "@rookery/domain/internal/posts/Post"
import type { Unavailable } from "@rookery/protocol/internal/Errors"
import type { NewPost } from "@rookery/protocol/internal/Publisher"
import { Effect } from "effect"
import * as Live from "../src/author/AuthorLive.ts"
import * as AuthorState from "../src/author/AuthorState.ts"
import * as NewPosts from "../src/author/NewPosts.ts"
import * as LateDeletions from "./LateDeletions.ts"
import type { Publishing } from "./Publishing.ts"

/** @public */
export const AuthorLive = (
  given: LateDeletions.Optional<NewPosts.Needs>,
  publishing: Publishing,
  running: Map<AccountId, AuthorState.AuthorState> = new Map()
) => {
  const runner = LateDeletions.supply(given)
  // Each post has its own row.
  const deliver = NewPosts.make(runner, { splitForRetry: (id, [one]) => runner.releaseOutboxRow(id, one!.progress) })
  const publish = Effect.fnUntraced(function*({ author, draft, requestKey }: NewPost) {
    const state = running.get(author) ?? AuthorState.make(author, runner.followerCache)
    const committed = yield* publishing.commit(state, requestKey, draft)
    const outboxId = committed._tag === "Published" ? committed.outboxId : undefined
    return yield* Effect.callback<Post | Unavailable>((resume) => {
      const answer = (post: Post | Unavailable) => resume(Effect.succeed(post))
      deliver([{ state, post: committed.post, outboxId, trace: undefined, answer }])
    })
  }, Effect.catch(Effect.succeed))

  return Live.AuthorLive(runner, {
    publish: (posts) => Effect.forEach(posts, publish),
    hold: (account) =>
      Effect.acquireRelease(
        Effect.sync(() => running.set(account, AuthorState.make(account, runner.followerCache)).get(account)!),
        (state) => Effect.sync(() => running.get(account) === state && running.delete(account))
      )
  })
}
