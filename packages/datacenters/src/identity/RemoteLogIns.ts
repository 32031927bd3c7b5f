/** Implements the port `RemoteLogIns` of fronts, and answers its requests. */
import { Bus } from "@rookery/bus/Bus"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Invalidations from "@rookery/entities/Invalidations"
import type { RemoteLogIns } from "@rookery/front/features/auth/Registry"
import * as Steps from "@rookery/front/features/logIn/Steps"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { Effect } from "effect"
import * as Datacenters from "../Datacenters.ts"
import { prefixOf } from "../http/SecretOwner.ts"
import { askAll, find } from "../links/AskAll.ts"
import { answer, ask } from "../links/DatacenterCalls.ts"
import * as LogInRequests from "../messages/requests/LogInRequests.ts"
import type * as Topology from "../Topology.ts"

export const make = (topology: Topology.Linked): RemoteLogIns => {
  const ownerOf = (account: AccountId): number => Datacenters.ownerOf(topology.datacenters, account)!
  return {
    methodOwner: Effect.fnUntraced(function*(handle) {
      const gathered = yield* askAll(topology, LogInRequests.methodOwner, { handle })
      return (yield* find(gathered, ({ account }) => account !== null))?.answer.account ?? undefined
    }),
    saveStep: (account, pending) =>
      Effect.map(ask(topology, ownerOf(account), LogInRequests.step, pending), ({ key }) => key),
    resetFactors: (reset) =>
      Effect.map(ask(topology, ownerOf(reset.account), LogInRequests.reset, reset), ({ result }) => result)
  }
}

/** Answers until the scope closes. */
export const serve = Effect.fnUntraced(function*(topology: Topology.Linked) {
  const [oauth, bus] = yield* Effect.all([OAuthStore, Bus])
  const settings = { secretPrefix: prefixOf(topology.datacenters) }
  yield* answer(
    topology,
    LogInRequests.methodOwner,
    ({ handle }) => Effect.map(oauth.methodOwner(handle), (account) => ({ account: account ?? null }))
  )
  yield* answer(
    topology,
    LogInRequests.step,
    (pending) => Effect.map(Steps.save({ oauth, settings }, pending), (key) => ({ key }))
  )
  yield* answer(
    topology,
    LogInRequests.reset,
    Effect.fnUntraced(function*(reset) {
      const result = yield* oauth.resetFactors(reset)
      yield* Invalidations.send(bus, { _tag: "AccountChanged", accountIds: [String(reset.account)] })
      return { result }
    })
  )
})
