/**
 * Sends the new posts for one runner in one message (Envelopes.ts). Whatever does not succeed at once goes to its `Author`
 * alone, with the same request key: posts for shards whose runner is not known yet, and for shards that have moved.
 * Either way, a post ends in the same mailbox.
 */
import type { Post } from "@rookery/domain/posts/Post"
import { type Cause, Effect, type Scope } from "effect"
import type { Sharding } from "effect/cluster"
import { Author } from "./Author.ts"
import * as Envelopes from "./Envelopes.ts"
import { NotFound, Refused, Unavailable } from "./Errors.ts"
import { type NewPost, type Outcome, postsMax } from "./Publisher.ts"
import type { ShardDirectory } from "./ShardDirectory.ts"

/** Returns undefined if the post must be sent alone. After a timeout it may have been published. */
export type PostBatches = (post: NewPost) => Effect.Effect<Post | undefined, NotFound | Refused | Cause.TimeoutError>

/** `millisMax` is the timeout of one message. */
export const make = (
  directory: ShardDirectory,
  millisMax: number
): Effect.Effect<PostBatches, never, Sharding.Sharding | Scope.Scope> =>
  Effect.map(
    Envelopes.make<NewPost, Outcome>(directory, {
      itemsMax: postsMax,
      millisMax,
      actorOf: ({ author }) => String(author),
      send: (runner, posts) => runner.PublishAll({ posts })
    }),
    (send) => (post) =>
      Effect.flatMap(send(post), (outcome) => {
        if (outcome instanceof NotFound || outcome instanceof Refused) return Effect.fail(outcome)
        return outcome instanceof Unavailable ? Effect.undefined : Effect.succeed(outcome ?? undefined)
      })
  )

/** Returns a function that makes one attempt to publish a post: in a batch, or else alone. */
export const makeSender = Effect.fnUntraced(function*(directory: ShardDirectory, millisMax: number) {
  const [batches, author] = [yield* make(directory, millisMax), yield* Author.client]
  return (post: NewPost) =>
    Effect.flatMap(batches(post), (published) =>
      published === undefined
        ? author(String(post.author)).Publish({ requestKey: post.requestKey, draft: post.draft })
        : Effect.succeed(published))
})

export type Sender = Effect.Success<ReturnType<typeof makeSender>>
