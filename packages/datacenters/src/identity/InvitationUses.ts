/**
 * Counts the uses of an invitation in the datacenter that made it, so that their number is exact. While a cell is
 * unavailable, its first quorum peer counts the uses in its replicated copy. The copy may lack the last uses, but with
 * two counters an invitation admits at most twice its limit.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import type { DatacenterUnreachable } from "@rookery/front/features/auth/Registry"
import type { Invitations, InvitationUse } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, type Scope } from "effect"
import { answer, ask } from "../links/DatacenterCalls.ts"
import type { LinkError } from "../links/DatacenterLinks.ts"
import * as IdentityRequests from "../messages/requests/IdentityRequests.ts"
import * as QuorumPeers from "../site/QuorumPeers.ts"
import type * as Topology from "../Topology.ts"

export const set = (
  invitations: Invitations,
  topology: Topology.Linked,
  use: InvitationUse
): Effect.Effect<boolean, DatacenterUnreachable | StoreError> => {
  const { account, invitation: { datacenter, id }, isUsed } = use
  const question = { invitation: String(id), account: String(account), isUsed }
  const at = (counter: number): QuorumPeers.Call<boolean> =>
    counter === topology.datacenters.own
      ? invitations.setUse(use)
      : Effect.map(ask(topology, counter, IdentityRequests.invitationUse, question), ({ isValid }) => isValid)
  const [peer] = QuorumPeers.of(topology.datacenters, datacenter)
  return peer === undefined
    ? at(datacenter)
    : Effect.catchTag(at(datacenter), "DatacenterUnreachable", () => at(peer))
}

/** Answers other datacenters until the scope closes. */
export const serve = (
  invitations: Invitations,
  topology: Topology.Linked
): Effect.Effect<void, LinkError, Scope.Scope> =>
  answer(topology, IdentityRequests.invitationUse, ({ account, invitation: id, isUsed }) => {
    const invitation = { id: BigInt(id), datacenter: topology.datacenters.own }
    return Effect.map(
      invitations.setUse({ invitation, account: AccountId.make(BigInt(account)), isUsed }),
      (isValid) => ({ isValid })
    )
  })
