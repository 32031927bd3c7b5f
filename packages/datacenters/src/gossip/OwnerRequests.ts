/**
 * Requests records from the datacenter that owns them, and applies them in the same way as changes that arrive by
 * gossip.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Waits from "@rookery/observe/slow/Waits"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import * as Datacenters from "../Datacenters.ts"
import type { AskError } from "../links/DatacenterLinks.ts"
import * as JsonMessage from "../messages/JsonMessage.ts"
import type { ReplicatedChange } from "../messages/ReplicatedChange.ts"
import * as ReplicationRequests from "../messages/requests/ReplicationRequests.ts"
import { nameOf } from "../Topology.ts"
import type { ApplyListener } from "./ApplyListener.ts"
import type { GossipContext } from "./GossipContext.ts"
import { gossipKinds, type GossipRange } from "./GossipStore.ts"

const askMillis = 10_000

/** The answer is invalid, or contains records that the owner may not send. */
export class WrongAnswer
  extends Schema.TaggedError<WrongAnswer>()("WrongAnswer", { datacenter: Schema.String, reason: Schema.String })
{}

/** How a request to an owner, and applying its answer here, can fail. */
export type RequestError = AskError | WrongAnswer | StoreError

const request = <T>(context: GossipContext, owner: number, kind: string, codec: Schema.Codec<T, string>, value: T) =>
  context.links.ask(nameOf(context, owner), kind, JsonMessage.encode(codec, value), askMillis).pipe(Waits.on("cells"))

const wrong = (context: GossipContext, owner: number, reason: string): WrongAnswer =>
  new WrongAnswer({ datacenter: nameOf(context, owner), reason })

const ask = <Q, A>(context: GossipContext, owner: number, kind: JsonMessage.RequestKind<Q, A>, value: Q) =>
  Effect.flatMap(
    request(context, owner, kind.name, kind.request, value),
    (data) => Effect.mapError(JsonMessage.decode(kind.answer, data), (reason) => wrong(context, owner, reason))
  )

export const rangeOf = ({ deletedAfter, from, kind, rowsFrom, to }: GossipRange): ReplicationRequests.Range => ({
  kind: gossipKinds.indexOf(kind),
  from: String(from),
  to: String(to),
  deletedAfter,
  ...(rowsFrom === undefined ? {} : { rowsFrom: String(rowsFrom) })
})

/** Requests the origin's digests of its records, in the order of the ranges. */
export const digests = (
  context: GossipContext,
  origin: number,
  ranges: ReadonlyArray<GossipRange>,
  name: string = ReplicationRequests.names.digest
) =>
  Effect.gen(function*() {
    const kind = { name, request: ReplicationRequests.DigestRequest, answer: ReplicationRequests.DigestAnswer }
    const { digests: answered } = yield* ask(context, origin, kind, { ranges: ranges.map(rangeOf) })
    if (answered.length !== ranges.length) {
      return yield* wrong(context, origin, "the number of digests differs from the number of ranges")
    }
    return answered.map(({ count, hash, isWhole }) => ({ count, hash: BigInt(hash), isWhole }))
  })

/** Asks the origin's runner that repairs. Returns undefined while repair moves to another runner, or is that of 0.11. */
export const ofRepair = <Q, A>(context: GossipContext, origin: number, kind: JsonMessage.RequestKind<Q, A>, value: Q) =>
  Effect.catchIf(
    ask(context, origin, kind, value),
    (error) => error._tag === "LinkDown" && error.reason === "nobody",
    () => Effect.undefined
  )

const requestChanges = (
  context: GossipContext,
  origin: number,
  wanted: typeof ReplicationRequests.ChangesRequest.Type
) =>
  Effect.gen(function*() {
    const decoded = ReplicationRequests.decodeChanges(
      context.datacenters,
      origin,
      yield* request(context, origin, ReplicationRequests.names.facts, ReplicationRequests.ChangesRequest, wanted)
    )
    if (decoded._tag === "Changes") return decoded.changes
    return yield* wrong(context, origin, decoded.reason)
  })

export const changesOfRange = (
  context: GossipContext,
  range: GossipRange
): Effect.Effect<ReadonlyArray<ReplicatedChange>, AskError | WrongAnswer> =>
  requestChanges(context, range.origin, { _tag: "Range", range: rangeOf(range) })

/** Maximum changes in one transaction. It takes some 60 ms, and changes that arrive by gossip wait for it. */
const appliedMax = 2_500

/**
 * Applies an answer of the owner, and runs the listener. Old announcements are accepted too, since the owner has just
 * confirmed them.
 */
export const applyAnswer = (
  context: GossipContext,
  listener: ApplyListener,
  origin: number,
  changes: ReadonlyArray<ReplicatedChange>
): Effect.Effect<void, StoreError> =>
  Effect.gen(function*() {
    for (let from = 0; from < changes.length; from += appliedMax) {
      const some = changes.slice(from, from + appliedMax)
      const applied = yield* context.gossip.apply(origin, some, true)
      yield* listener.onApplied(some, applied)
    }
  })

const inParts = <A, E>(
  ids: ReadonlyArray<A>,
  run: (part: ReadonlyArray<A>) => Effect.Effect<void, E>
): Effect.Effect<void, E> =>
  Effect.gen(function*() {
    for (let from = 0; from < ids.length; from += ReplicationRequests.idsMax) {
      yield* run(ids.slice(from, from + ReplicationRequests.idsMax))
    }
  })

/** Requests posts or their tombstones from the owner, and applies the answer. */
export const posts = (
  context: GossipContext,
  listener: ApplyListener,
  origin: number,
  ids: ReadonlyArray<PostId>
): Effect.Effect<void, RequestError> =>
  inParts(
    ids,
    (part) =>
      Effect.flatMap(
        requestChanges(context, origin, { _tag: "Posts", ids: part.map(String) }),
        (changes) => applyAnswer(context, listener, origin, changes)
      )
  )

/** Requests the profiles and counters of accounts from their owners. Skips accounts that no datacenter owns. */
export const accounts = (
  context: GossipContext,
  listener: ApplyListener,
  ids: ReadonlyArray<AccountId>
): Effect.Effect<void, RequestError> => {
  const byOwner = Map.groupBy(ids, (id) => Datacenters.ownerOf(context.datacenters, id))
  return Effect.forEach(
    byOwner,
    ([owner, own]) =>
      owner === undefined || owner === context.datacenters.own ?
        Effect.void :
        inParts(
          own,
          (part) =>
            Effect.flatMap(
              requestChanges(context, owner, { _tag: "Accounts", ids: part.map(String) }),
              (changes) => applyAnswer(context, listener, owner, changes)
            )
        ),
    {
      discard: true
    }
  )
}
