/**
 * Finds OAuth apps (client programs) that other datacenters registered, and stores a copy of each. Also answers other
 * datacenters' questions about programs and e-mail addresses.
 */
import * as EmailSpellings from "@rookery/domain/accounts/EmailSpellings"
import type { DatacenterUnreachable } from "@rookery/front/features/auth/Registry"
import * as Secrets from "@rookery/front/features/auth/Secrets"
import type { AccountStore } from "@rookery/store/accounts/AccountStore"
import type { OAuthApp, OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { ofSecret } from "../http/SecretOwner.ts"
import { askAll } from "../links/AskAll.ts"
import { answer, ask } from "../links/DatacenterCalls.ts"
import * as SharedRead from "../links/SharedRead.ts"
import * as IdentityRequests from "../messages/requests/IdentityRequests.ts"
import * as Topology from "../Topology.ts"

type OAuth = OAuthStore["Service"]

/**
 * Programs never change and are never removed, so any copy is as good as the original. A cell's quorum peers have one.
 */
const askForCopy = (topology: Topology.Linked, owner: number, clientId: string, failure: DatacenterUnreachable) =>
  Effect.gen(function*() {
    const among = Topology.otherCells(topology).filter((cell) => cell !== owner)
    const { answers } = yield* askAll(topology, IdentityRequests.oauthApp, { clientId }, { among })
    return answers.find(({ answer }) => answer !== null)?.answer ?? (yield* failure)
  })

/** Loads a program from the datacenter that registered it. Undefined if it does not exist there. */
const fetch = (
  oauth: OAuth,
  topology: Topology.Linked,
  owner: number,
  clientId: string
): Effect.Effect<OAuthApp | undefined, DatacenterUnreachable | StoreError> =>
  Effect.gen(function*() {
    const found = yield* Effect.catch(
      ask(topology, owner, IdentityRequests.oauthApp, { clientId }),
      (failure) => askForCopy(topology, owner, clientId, failure)
    )
    if (found === null || found.clientId !== clientId) return undefined
    yield* oauth.saveRemoteApp(found)
    return yield* oauth.appByClientId(clientId)
  })

/** Finds a program by its id, in any datacenter. Asks no other datacenter about malformed ids. */
export const find = (
  oauth: OAuth,
  topology: Topology.Linked,
  clientId: string
): Effect.Effect<OAuthApp | undefined, DatacenterUnreachable | StoreError> =>
  Effect.flatMap(
    oauth.appByClientId(clientId),
    (known): Effect.Effect<OAuthApp | undefined, DatacenterUnreachable | StoreError> => {
      const owner = known === undefined && Secrets.isSecret(clientId) ? ofSecret(topology, clientId) : undefined
      return owner === undefined ? Effect.succeed(known) : fetch(oauth, topology, owner, clientId)
    }
  )

/** A question without an address is a probe (Probes.ts). */
const answerAddresses = Effect.fnUntraced(function*(accounts: AccountStore["Service"], topology: Topology.Linked) {
  const read = (email: string) =>
    Effect.map(accounts.credentials(email), (found) => ({
      known: found !== undefined,
      isOtherSpelling: EmailSpellings.isOtherSpelling(email, found?.email ?? null)
    }))
  const probe = yield* SharedRead.make(Effect.suspend(() => read("")))
  yield* answer(
    topology,
    IdentityRequests.emailAddress,
    ({ email }) => email === "" ? Effect.map(probe(), ({ value }) => value) : read(email)
  )
})

/** Answers other datacenters' questions about programs and e-mail addresses, until the scope closes. */
export const serve = (
  { accounts, oauth }: { readonly accounts: AccountStore["Service"]; readonly oauth: OAuth },
  topology: Topology.Linked
) =>
  Effect.andThen(
    answer(topology, IdentityRequests.oauthApp, ({ clientId }) =>
      Effect.map(oauth.appByClientId(clientId), (app) => {
        if (app === undefined) return null
        const { id: _, ...shared } = app
        return shared
      })),
    answerAddresses(accounts, topology)
  )
