/**
 * Implements the `Relationships` actor. It only passes questions on to the runner's graph, and shortens the answers.
 */
import { LocalNo } from "@rookery/domain/ids/Ids"
import { Unavailable } from "@rookery/protocol/Errors"
import { type People, Relationships } from "@rookery/protocol/Relationships"
import * as WordCodec from "@rookery/protocol/WordCodec"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Asker, FollowGraph } from "./FollowGraph.ts"

/** How many followees a suggestion names. */
const namedMax = 3

const askerOf = ({ hidden, viewer }: { readonly viewer: number; readonly hidden: Uint8Array }): Asker => ({
  no: viewer,
  hidden: new Set(WordCodec.words(hidden))
})

const first = (nos: Uint32Array, limit: number): People => ({
  count: nos.length,
  people: Array.from(nos.subarray(0, limit), (no) => LocalNo.make(no))
})

const orUnavailable = <A>(answer: Effect.Effect<A, StoreError>): Effect.Effect<A, Unavailable> =>
  Effect.mapError(answer, (error) => new Unavailable({ reason: error.message }))

export const RelationshipsLive = (graph: FollowGraph) =>
  Relationships.toLayer(
    Relationships.of({
      Familiar: ({ payload }) =>
        orUnavailable(
          Effect.map(
            graph.familiar(askerOf(payload), payload.others),
            (lists) => lists.map((list) => first(list, payload.limit))
          )
        ),
      Common: ({ payload }) =>
        orUnavailable(
          Effect.map(graph.common(askerOf(payload), payload.one, payload.other), (list) => first(list, payload.limit))
        ),
      Path: ({ payload }) =>
        orUnavailable(
          Effect.map(
            graph.path(askerOf(payload), payload.from, payload.to),
            (chain = []) => chain.map((no) => LocalNo.make(no))
          )
        ),
      Suggest: ({ payload }) =>
        orUnavailable(
          Effect.map(
            graph.suggest(
              { ...askerOf(payload), isProtected: payload.isProtected === true },
              payload.tags,
              payload.limit
            ),
            (found) =>
              found.map(({ followedBy, no, reason }) => ({
                no: LocalNo.make(no),
                reason,
                followedBy: first(followedBy, namedMax)
              }))
          )
        ),
      Dismiss: ({ payload }) => orUnavailable(graph.dismiss(payload.viewer, payload.account, payload.target))
    }),
    { concurrency: "unbounded", disableFatalDefects: true }
  )
