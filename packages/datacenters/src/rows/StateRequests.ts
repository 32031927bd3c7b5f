/** Asks the owner of posts for their current states. */
import { Effect } from "effect"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import * as PostContentCodec from "../messages/PostContentCodec.ts"
import * as ReadRequests from "../messages/requests/ReadRequests.ts"
import { decodeChanges } from "../messages/requests/ReplicationRequests.ts"
import type { Linked } from "../Topology.ts"

type Request = typeof ReadRequests.states.request.Type

/** At most `ReadRequests.postsMax` posts. Fails if the answer has records of other owners. */
export const ask = Effect.fnUntraced(function*(topology: Linked, owner: number, request: Request) {
  const invalid = (reason: unknown) => DatacenterCalls.unanswered(topology, owner, String(reason))
  const answer = yield* DatacenterCalls.ask(topology, owner, ReadRequests.states, request)
  const decoded = decodeChanges(topology.datacenters, owner, answer.changes)
  if (decoded._tag === "Refused") return yield* invalid(decoded.reason)
  const contents = yield* Effect.try({
    try: () => answer.contents === undefined ? [] : PostContentCodec.decodeAnswer(answer.contents).contents,
    catch: invalid
  })
  return { ...answer, changes: decoded.changes, contents: contents.filter(({ id }) => request.ids.includes(id)) }
})
