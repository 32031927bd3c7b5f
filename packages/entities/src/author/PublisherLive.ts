/** Implements `Publisher`, an envelope: it hands posts to `Author` actors, likes to `PostOwner`, connections to `Session`. */
import { Unavailable } from "@rookery/protocol/Errors"
import * as LikeBatch from "@rookery/protocol/likes/LikeBatch"
import { type Connection, type ConnectionOutcome, Publisher } from "@rookery/protocol/Publisher"
import { ticketOf } from "@rookery/protocol/WriteTickets"
import { Effect } from "effect"
import type { ActorClients } from "../ActorClients.ts"
import type { Liking } from "../postOwner/Liking.ts"
import type { Authors } from "./Authors.ts"

export const PublisherLive = (
  { directory: { holdsLock, shardCount, shardOf } }: Pick<ActorClients, "directory">,
  authors: Authors,
  liking: Liking,
  connectAll: (connections: ReadonlyArray<Connection>) => Effect.Effect<ReadonlyArray<ConnectionOutcome>>
) => {
  /** Passes on the items whose actors' shards this runner holds. The others get null. */
  const open = <A, B, E>(
    items: ReadonlyArray<A>,
    actorOf: (item: A) => bigint,
    handle: (items: ReadonlyArray<A>, ticket?: bigint) => Effect.Effect<ReadonlyArray<B>, E>,
    ticket?: bigint
  ): Effect.Effect<ReadonlyArray<B | null>, E> =>
    Effect.suspend(() => {
      const isHere = items.map((item) => holdsLock(shardOf(String(actorOf(item)))))
      return Effect.map(handle(items.filter((_, i) => isHere[i]), ticket), (answers) => {
        let next = 0
        return isHere.map((here) => here ? answers[next++]! : null)
      })
    })

  return Publisher.toLayer(
    {
      PublishAll: ({ headers, payload }) =>
        open(payload.posts, ({ author }) => author, authors.publish, ticketOf(headers)),
      LikeAll: ({ headers, payload }) =>
        Effect.mapBoth(
          open(LikeBatch.decodeLikes(payload.likes, payload.emoji), ({ postId }) => postId, liking, ticketOf(headers)),
          {
            onSuccess: LikeBatch.encodeOutcomes,
            onFailure: (error) => new Unavailable({ reason: String(error) })
          }
        ),
      ConnectAll: ({ payload }) => open(payload.connections, ({ account }) => account, connectAll),
      Shards: () => Effect.sync(() => Array.from({ length: shardCount }, (_, i) => i + 1).filter(holdsLock))
    },
    { concurrency: "unbounded", disableFatalDefects: true }
  )
}
