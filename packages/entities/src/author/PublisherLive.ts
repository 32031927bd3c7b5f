/** Implements `Publisher`, an envelope: it hands each post to its `Author` actor, and collects the answers. */
import { Publisher } from "@rookery/protocol/Publisher"
import { Effect } from "effect"
import type { ActorClients } from "../ActorClients.ts"
import type { Authors } from "./Authors.ts"

export const PublisherLive = (
  { directory: { holdsLock, shardCount, shardOf } }: Pick<ActorClients, "directory">,
  authors: Authors
) =>
  Publisher.toLayer(
    {
      PublishAll: ({ payload: { posts } }) =>
        Effect.suspend(() => {
          const isHere = posts.map(({ author }) => holdsLock(shardOf(String(author))))
          return Effect.map(authors.publish(posts.filter((_, i) => isHere[i])), (answers) => {
            let next = 0
            return isHere.map((here) => here ? answers[next++]! : null)
          })
        }),
      Shards: () => Effect.sync(() => Array.from({ length: shardCount }, (_, i) => i + 1).filter(holdsLock))
    },
    { concurrency: "unbounded", disableFatalDefects: true }
  )
