/** Implements the port `OtherInstances` of fronts. */
import type { OtherInstances } from "@rookery/front/features/instance/OtherInstances"
import { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { Effect } from "effect"
import { askAll } from "../links/AskAll.ts"
import { answer } from "../links/DatacenterCalls.ts"
import * as SharedRead from "../links/SharedRead.ts"
import * as IdentityRequests from "../messages/requests/IdentityRequests.ts"
import type * as Topology from "../Topology.ts"

/** A datacenter that is unavailable is asked again later. The metrics of the links show such failures. */
export const make = (topology: Topology.Linked): OtherInstances => {
  const ask = (question: { readonly mayShare?: boolean }) =>
    Effect.map(
      askAll(topology, IdentityRequests.instance, question),
      ({ answers }) => answers.map(({ answer }) => answer)
    )
  return { givesSetupLinks: topology.datacenters.own === 0, ask: ask({}), poll: ask({ mayShare: true }) }
}

/** Answers other datacenters until the scope closes. */
export const serve = (topology: Topology.Linked) =>
  Effect.gen(function*() {
    const { hasOwner, settings } = yield* InstanceStore
    const read = Effect.all({ hasOwner, settings: Effect.map(settings, (saved) => saved ?? null) })
    const shared = yield* SharedRead.make(read)
    yield* answer(
      topology,
      IdentityRequests.instance,
      ({ mayShare }, from) => mayShare === true ? Effect.map(shared(from), ({ value }) => value) : read
    )
  })
