/**
 * Implements the `Publisher` actor. A post uses the state of its author's actor if that is running. Otherwise it starts
 * none: the commit reads the author's row, which is all that the fan-out needs.
 */
import { type NewPost, type Outcome, Publisher } from "@rookery/protocol/Publisher"
import { AuthorStore } from "@rookery/store/author/AuthorStore"
import { Effect } from "effect"
import * as AuthorState from "./AuthorState.ts"
import type * as FanoutDriver from "./FanoutDriver.ts"
import * as NewPosts from "./NewPosts.ts"
import type { Publishing } from "./Publishing.ts"

const notHere = Effect.succeed(null)

export const PublisherLive = (runner: FanoutDriver.Needs, publishing: Publishing, running: NewPosts.RunningAuthors) =>
  Publisher.toLayer(
    Effect.map(AuthorStore, (authors) => {
      const { holdsLock, shardCount, shardOf } = runner.directory
      const publish = (post: NewPost): Effect.Effect<Outcome> => {
        if (!holdsLock(shardOf(String(post.author)))) return notHere
        const state = running.get(post.author) ?? AuthorState.make(post.author, runner.followerCache)
        return Effect.catch(NewPosts.publish(runner, authors, publishing, state, post), Effect.succeed)
      }
      return Publisher.of({
        PublishAll: ({ payload }) => Effect.forEach(payload.posts, publish, { concurrency: "unbounded" }),
        Shards: () => Effect.sync(() => Array.from({ length: shardCount }, (_, i) => i + 1).filter(holdsLock))
      })
    }),
    { concurrency: "unbounded", disableFatalDefects: true }
  )
