/** Fetches the followees of remote accounts, for suggestions and chains of follows, and serves the same request. */
import { AccountId } from "@rookery/domain/ids/Ids"
import type { FolloweesElsewhere } from "@rookery/graph/RemoteFollowees"
import type { GraphStore } from "@rookery/store/graph/GraphStore"
import { Array as Arrays, Effect } from "effect"
import { gather } from "../links/AskAll.ts"
import * as DatacenterCalls from "../links/DatacenterCalls.ts"
import * as SharedRead from "../links/SharedRead.ts"
import * as FollowRequests from "../messages/requests/FollowRequests.ts"
import * as Topology from "../Topology.ts"

const idOf = (text: string): AccountId => AccountId.make(BigInt(text))

const ask = (topology: Topology.Linked, owner: number, accounts: ReadonlyArray<AccountId>) =>
  Effect.map(
    DatacenterCalls.ask(topology, owner, FollowRequests.followees, { accounts: accounts.map(String) }),
    (answer) => {
      const asked = new Set(accounts)
      return answer.accounts.map(({ followees, id }) => ({ id: idOf(id), followees: followees.map(idOf) })).filter((
        { id }
      ) => asked.has(id))
    }
  )

/** Asks all owners at the same time. Owners that do not answer are left out. */
export const make = (topology: Topology.Linked): FolloweesElsewhere => (accounts) => {
  const byOwner = Map.groupBy(accounts, (account) => Topology.remoteOwnerOf(topology, account))
  const ofOwner = (owner: number) =>
    Effect.forEach(
      Arrays.chunksOf(byOwner.get(owner)!, FollowRequests.accountsMax),
      (part) => ask(topology, owner, part),
      { concurrency: 4 }
    )
  return Effect.map(
    gather(topology, ofOwner, { among: [...byOwner.keys()].filter((owner) => owner !== undefined) }),
    ({ answers }) => answers.flatMap(({ answer }) => answer.flat())
  )
}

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
