/** Asks the owner of posts how they are now. */
import type { PostId } from "@rookery/domain/internal/ids/Ids"
import { DatacenterUnreachable } from "@rookery/front/internal/features/auth/Registry"
import { Effect } from "effect"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import * as ReadRequests from "../messages/requests/ReadRequests.ts"
import { decodeChanges } from "../messages/requests/ReplicationRequests.ts"
import { type Linked, nameOf } from "../Topology.ts"

/** At most `ReadRequests.postsMax` posts. An answer with records of other owners counts as none. */
export const ask = Effect.fnUntraced(function*(topology: Linked, owner: number, ids: ReadonlyArray<PostId>) {
  const answer = yield* DatacenterCalls.ask(topology, owner, ReadRequests.states, { ids })
  const decoded = decodeChanges(topology.datacenters, owner, answer.changes)
  return decoded._tag === "Refused"
    ? yield* Effect.fail(new DatacenterUnreachable({ datacenter: nameOf(topology, owner), reason: decoded.reason }))
    : { ...answer, changes: decoded.changes }
})
