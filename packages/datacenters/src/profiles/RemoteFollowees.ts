/** Answers the request for the followees of local accounts, which also serves as the probe of runners. */
import { AccountId } from "@rookery/domain/ids/Ids"
import type { GraphStore } from "@rookery/store/graph/GraphStore"
import { Effect } from "effect"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import * as SharedRead from "../links/SharedRead.ts"
import * as FollowRequests from "../messages/requests/FollowRequests.ts"
import type * as Topology from "../Topology.ts"

const idOf = (text: string): AccountId => AccountId.make(BigInt(text))

/** Answers other datacenters until the scope closes. A question without accounts is a probe (Probes.ts). */
export const answer = (topology: Topology.Linked, { latestFollowees }: GraphStore["Service"]) =>
  Effect.gen(function*() {
    const read = (accounts: ReadonlyArray<string>) =>
      Effect.map(latestFollowees(accounts.map(idOf), FollowRequests.followeesMax), (found) => ({
        accounts: found.map(({ followees, id }) => ({ id: String(id), followees: followees.map(String) }))
      }))
    const probe = yield* SharedRead.make(Effect.suspend(() => read([])))
    yield* DatacenterCalls.answer(
      topology,
      FollowRequests.followees,
      ({ accounts }) => accounts.length === 0 ? Effect.map(probe(), ({ value }) => value) : read(accounts)
    )
  })
