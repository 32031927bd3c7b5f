/** Gives mails to the datacenter that has their account. Only that one knows the e-mail address. */
import type { DatacenterUnreachable } from "@rookery/front/features/auth/Registry"
import type { AccountStore } from "@rookery/store/accounts/AccountStore"
import type { MailStore, NewMail } from "@rookery/store/mail/MailStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { askAll, find } from "../links/AskAll.ts"
import { answer } from "../links/DatacenterCalls.ts"
import * as IdentityRequests from "../messages/requests/IdentityRequests.ts"
import * as Topology from "../Topology.ts"

/**
 * Returns the datacenters that may have the account. All of them know all usernames, but not the e-mail addresses of
 * the others.
 */
const candidates = (accounts: AccountStore["Service"], topology: Topology.Linked, login: string) =>
  Effect.map(accounts.byUsername(login), (row) => {
    if (row === undefined) return login.includes("@") ? Topology.others(topology) : []
    const owner = Topology.remoteOwnerOf(topology, row.id)
    return owner === undefined ? [] : [owner]
  })

/** Fails if a datacenter that may have the account cannot be reached. The caller then tries again later. */
export const pass = (
  accounts: AccountStore["Service"],
  topology: Topology.Linked,
  { kind, language, login: typed }: NewMail
): Effect.Effect<void, DatacenterUnreachable | StoreError> =>
  Effect.gen(function*() {
    const { login } = yield* accounts.currentLogin(typed)
    const among = yield* candidates(accounts, topology, login)
    const gathered = yield* askAll(topology, IdentityRequests.accountMail, { kind, language, login }, { among })
    yield* find(gathered, ({ known }) => known)
  })

/** Accepts mails from other datacenters until the scope closes. */
export const serve = (
  { accounts, mails }: { readonly accounts: AccountStore["Service"]; readonly mails: MailStore["Service"] },
  topology: Topology.Linked
) =>
  answer(topology, IdentityRequests.accountMail, (mail) =>
    Effect.gen(function*() {
      const found = yield* accounts.credentials((yield* accounts.currentLogin(mail.login)).login)
      if (found === undefined) return { known: false }
      // Queue by username. By address, two datacenters with different spellings of it could pass the mail back and
      // forth.
      return (yield* mails.add({ ...mail, login: found.username }))
        ? { known: true }
        : yield* Effect.fail("too many mails wait")
    }))
