/**
 * Step one of reading a public or hashtag timeline: gets ids from the shard that holds it. Waiting reads of one shard
 * share a message.
 */
import * as PublicTimelines from "@rookery/domain/timelines/PublicTimelines"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import * as Batcher from "@rookery/protocol/Batcher"
import type { ShardDirectory } from "@rookery/protocol/ShardDirectory"
import type { PublicTimelineQuery } from "@rookery/protocol/TimelineShard"
import { Effect, type Scope } from "effect"
import type { ActorCalls } from "../../ActorCalls.ts"
import { type ApiError, unavailable } from "../../http/Errors.ts"

export interface PublicTimelineReads {
  /** Newest first; shorter than `limit` only at the true end. */
  readonly page: (timeline: string, query: PageQuery) => Effect.Effect<ReadonlyArray<bigint>, ApiError>
}

const inFlightMax = 2
const batchMax = 64
const waitingMax = 4_096

export const make = (
  calls: ActorCalls,
  directory: ShardDirectory
): Effect.Effect<PublicTimelineReads, never, Scope.Scope> =>
  Effect.map(
    Batcher.makeKeyed<number, PublicTimelineQuery, ReadonlyArray<bigint> | null, ApiError>({
      inFlightMax,
      batchMax,
      limit: { waitingMax, full: () => unavailable() },
      send: calls.readPublicTimelines
    }),
    (reads) => ({
      page: (timeline, { limit, maxId, minId, sinceId }) =>
        Effect.flatMap(
          reads.request(PublicTimelines.shardOf(timeline, directory.shardCount), {
            topic: timeline,
            maxId: maxId ?? null,
            sinceId,
            minId,
            limit
          }),
          (ids) => ids === null ? Effect.fail(unavailable()) : Effect.succeed(ids)
        )
    })
  )
