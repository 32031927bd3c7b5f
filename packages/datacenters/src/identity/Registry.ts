/** Implements the port `Registry` of fronts. */
import type { Registry } from "@rookery/front/features/auth/Registry"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { MailStore } from "@rookery/store/mail/MailStore"
import { SignUpStore } from "@rookery/store/signUp/SignUpStore"
import { Effect } from "effect"
import * as UsernameReservationStore from "../identity/UsernameReservationStore.ts"
import * as Addresses from "../site/Addresses.ts"
import type { Linked } from "../Topology.ts"
import * as AccountMails from "./AccountMails.ts"
import * as InvitationUses from "./InvitationUses.ts"
import * as RemoteApps from "./RemoteApps.ts"
import * as UsernameReservations from "./UsernameReservations.ts"

export const make = (topology: Linked) =>
  Effect.gen(function*() {
    const accounts = yield* AccountStore
    const oauth = yield* OAuthStore
    const reservations = { topology, usernameReservations: yield* UsernameReservationStore.make }
    const { invitations } = yield* SignUpStore
    const addresses = yield* Addresses.makeDeps(topology)
    const registry: Registry = {
      setInvitationUse: (use) => InvitationUses.set(invitations, topology, use),
      createAccount: (account) => {
        const create = UsernameReservations.createAccount(reservations, account)
        return topology.datacenters.site === undefined || account.email === null
          ? create
          : Effect.map(Addresses.claim(addresses, account.email, create), (made) => made ?? "email")
      },
      renameAccount: (wanted) => UsernameReservations.renameAccount(reservations, wanted),
      app: (clientId) => RemoteApps.find(oauth, topology, clientId),
      passMail: (mail) => AccountMails.pass(accounts, topology, mail)
    }
    return registry
  })

/**
 * Answers other datacenters' questions about usernames, apps, invitations and e-mail addresses, until the scope closes.
 */
export const serve = (topology: Linked) =>
  Effect.gen(function*() {
    yield* UsernameReservations.serve({ topology, usernameReservations: yield* UsernameReservationStore.make })
    const accounts = yield* AccountStore
    yield* RemoteApps.serve({ accounts, oauth: yield* OAuthStore }, topology)
    yield* InvitationUses.serve((yield* SignUpStore).invitations, topology)
    yield* AccountMails.serve({ accounts, mails: yield* MailStore }, topology)
  })
