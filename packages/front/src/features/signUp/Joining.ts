/** Decides who may join, and on which terms. Every way of signing up goes through `makeJoin` (SignUpRoutes.ts). */
import * as EmailSpellings from "@rookery/domain/accounts/EmailSpellings"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Limits from "@rookery/domain/Limits"
import * as SignUp from "@rookery/domain/signUp/SignUp"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import { type Invitation, type InvitedGroup, SignUpStore } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, type Scope } from "effect"
import { isIP } from "node:net"
import type { Watched } from "../../cache/WatchedTables.ts"
import { Unreachable } from "../../datacenters/Unreachable.ts"
import type { Deps } from "../../Deps.ts"
import { isAmong, networkOf } from "../../http/ClientAddress.ts"
import { type ApiError, forbidden, withCode } from "../../http/Errors.ts"
import { type FrontSettings, optionsOf } from "../../Settings.ts"
import type { DatacenterUnreachable } from "../auth/Registry.ts"
import * as Secrets from "../auth/Secrets.ts"
import * as InvitedGroups from "../groups/InvitedGroups.ts"
import * as BlockedNetworks from "./BlockedNetworks.ts"
import * as EmailForms from "./EmailForms.ts"
import * as InviterFollows from "./invitations/InviterFollows.ts"
import * as MemberLookup from "./invitations/MemberLookup.ts"

export interface Joining {
  readonly store: SignUpStore["Service"]
  readonly memberLookup: MemberLookup.MemberLookup
  readonly networks: Watched<BlockedNetworks.BlockedNetworks>
  /** Whether a block keeps this address out. Those that the operator exempts from limits always have access. */
  readonly hasNoAccess: (address: string) => boolean
  /** Sends queued mails now. */
  readonly sendMails: () => void
  /** Does now what waits for an account that was made, confirmed or approved: mails, the inviter and groups. */
  readonly proceed: () => void
}

export const make = (
  deps: InvitedGroups.Needs & InviterFollows.Needs & Pick<Deps, "settings" | "tables"> & {
    readonly mailSender: { readonly wake: () => void } | undefined
  }
): Effect.Effect<Joining, never, Scope.Scope | SignUpStore> =>
  Effect.gen(function*() {
    const { mailSender, settings, tables } = deps
    const store = yield* SignUpStore
    const followInviters = yield* InviterFollows.start(deps, store)
    const joinGroups = yield* InvitedGroups.start(deps)
    const load = Effect.map(store.ipBlocks.all, (blocks) => BlockedNetworks.make(blocks))
    const networks = yield* tables.watch(["ip_blocks"], load)
    const isExempt = isAmong(settings.exemptAddresses ?? [])
    return {
      store,
      memberLookup: yield* MemberLookup.make(store),
      networks,
      hasNoAccess: (address) => networks.current().severityOf(address) === "no_access" && !isExempt(address),
      sendMails: () => mailSender?.wake(),
      proceed: () => {
        mailSender?.wake()
        followInviters()
        joinGroups()
      }
    }
  })

export const modeOf = (settings: FrontSettings): SignUp.Mode =>
  SignUp.modeOf(optionsOf(settings).sign_up, settings.registrationsOpen)

export const needsConfirmation = (settings: FrontSettings): boolean =>
  settings.mail !== undefined && optionsOf(settings).confirm_emails

export const refusals = {
  Closed: withCode(forbidden("Registrations are closed"), "sign_up_closed"),
  NoOwner: withCode(forbidden("Registrations are closed until this server has an owner"), "sign_up_closed"),
  NeedsInvitation: withCode(forbidden("You need an invitation to sign up here"), "invitation_required"),
  BadInvitation: withCode(forbidden("This invitation has expired, was used up or was revoked"), "invitation_invalid"),
  Blocked: withCode(forbidden("Sign-ups from your network are not allowed"), "network_blocked")
}

export interface Visitor {
  readonly address: string
  readonly inviteCode?: string | undefined
  readonly isVouchedFor?: boolean | undefined
}

export interface Terms {
  readonly needsApproval: boolean
  readonly invitation: Invitation | undefined
}

/** Every moderator of a group can make its join link. It is an invitation to the server only while they may make one. */
export const invitesToServer = (settings: FrontSettings, { group, makerRole }: Invitation): boolean =>
  group === null || SignUp.mayInvite(makerRole, optionsOf(settings).invitations_by)

/** The client's address as Postgres takes it. */
export const ipOf = (address: string): string | null => {
  const withoutZone = address.split("%", 1)[0]!
  return isIP(withoutZone) === 0 ? null : withoutZone
}

const isHeld = (
  joining: Joining | undefined,
  settings: FrontSettings,
  { address, isVouchedFor }: Visitor,
  invitation: Invitation | undefined
): Effect.Effect<boolean, StoreError> =>
  joining === undefined || isVouchedFor === true
    ? Effect.succeed(false)
    : joining.store.hold.covers(
      ipOf(address),
      invitation && invitesToServer(settings, invitation) ? invitation.account : null
    )

/** Adds approval to the terms during a surge. Call it just before the account is made, to count concurrent sign-ups. */
export const withSurgeCheck = (
  { joining, settings }: Pick<Deps, "settings"> & { readonly joining: Joining | undefined },
  visitor: Visitor,
  terms: Terms
): Effect.Effect<Terms, StoreError> =>
  Effect.gen(function*() {
    if (joining === undefined || terms.needsApproval || !optionsOf(settings).spam_protection) return terms
    yield* joining.store.hold.detectSurge
    return { ...terms, needsApproval: yield* isHeld(joining, settings, visitor, terms.invitation) }
  })

/** Fails with one of the `refusals`. Without `joining` there are no invitations and no blocks. */
export const termsFor = (
  { joining, settings }: Pick<Deps, "settings"> & { readonly joining: Joining | undefined },
  { address, inviteCode = "", isVouchedFor = false }: Visitor
): Effect.Effect<Terms, ApiError | StoreError> =>
  Effect.gen(function*() {
    if (settings.isBackendOnly === true) return yield* Effect.fail(refusals.Closed)
    if (!isVouchedFor && settings.isBeforeOwner !== undefined && (yield* settings.isBeforeOwner)) {
      return yield* Effect.fail(refusals.NoOwner)
    }
    const hasCode = inviteCode !== ""
    const invitation = hasCode && joining ? yield* joining.store.invitations.byCode(inviteCode) : undefined
    const isInvited = invitation?.state === "valid" ? invitesToServer(settings, invitation) : hasCode
    const network = joining?.networks.current().severityOf(address)
    const verdict = SignUp.verdictOf(modeOf(settings), { isInvited, isVouchedFor, network })
    if (verdict !== "Admitted" && verdict !== "NeedsApproval") return yield* Effect.fail(refusals[verdict])
    if (hasCode && invitation?.state !== "valid") return yield* Effect.fail(refusals.BadInvitation)
    const needsApproval = verdict === "NeedsApproval" ||
      (yield* isHeld(joining, settings, { address, isVouchedFor }, invitation))
    return { needsApproval, invitation }
  })

/** Who made an invitation. Undefined if their account has not arrived from another datacenter yet. */
export const inviterOf = (
  { accounts }: Pick<Deps, "accounts">,
  invitation: Invitation | undefined
): Effect.Effect<AccountRow | undefined, StoreError> =>
  invitation === undefined ? Effect.undefined : Effect.map(accounts.byIds([invitation.account]), ([row]) => row)

/** Whether the invitation was mailed to this address, so that using it confirms the address. */
export const provesAddress = (invitation: Invitation | undefined, email: string): boolean =>
  invitation?.invitee?.isMailed === true && EmailSpellings.isSame(email, invitation.invitee.email)

/** The name with which the account of a personal invitation begins. Empty for others. */
export const displayNameOf = (invitation: Invitation | undefined): string => {
  const name = TextLength.cut(invitation?.invitee?.name ?? "", Limits.displayNameMax).trim()
  return TextLength.fits(name, Limits.displayNameMax) ? name : ""
}

export const groupsOf = (
  { joining }: { readonly joining: Joining | undefined },
  invitation: Invitation | undefined
): Effect.Effect<ReadonlyArray<InvitedGroup>, StoreError> =>
  joining && invitation?.groups.length ? joining.store.invitations.groupsOf(invitation.id) : Effect.succeed([])

const isInvitedByStaff = (invitation: Invitation | undefined, email: string): boolean =>
  invitation !== undefined && invitation.makerRole !== "none" &&
  EmailSpellings.isSame(email, invitation.invitee?.email ?? null)

/**
 * Compares a valid e-mail address with the blocks. `address` is the client's, for the history of a domain's block.
 * The staff's personal invitation passes the block of a domain, but not that of the address itself.
 */
export const judgeEmail = (
  { store: { emailBlocks } }: Joining,
  email: string,
  address: string,
  invitation?: Invitation
): Effect.Effect<"Admitted" | "Blocked" | "NeedsApproval", StoreError> =>
  Effect.gen(function*() {
    if ((yield* emailBlocks.ofHash(EmailForms.canonicalHashOf(email))).length > 0) return "Blocked"
    if (isInvitedByStaff(invitation, email)) return "Admitted"
    const block = yield* emailBlocks.ofDomains(EmailForms.domainsOf(email))
    if (block === undefined) return "Admitted"
    if (block.allowsWithApproval) return "NeedsApproval"
    yield* emailBlocks.countRefusal(block.id, Secrets.digest(`${block.id} ${networkOf(address)}`))
    return "Blocked"
  })

const isCertain = (error: ApiError): boolean => !(error instanceof Unreachable && error.outcome === "maybeAccount")

/**
 * Takes a use of the invitation, then runs `create`. The use is given back only if it is certain that no account was
 * made: after a crash, an invitation admits too few people, and never too many.
 */
export const withInvitation = <A extends object, Taken extends string>(
  { joining, registry }: Pick<Deps, "registry"> & { readonly joining: Joining },
  invitation: Invitation,
  account: AccountId,
  create: Effect.Effect<A | Taken, ApiError | StoreError>
): Effect.Effect<A | Taken, ApiError | StoreError> => {
  const setUse = (isUsed: boolean): Effect.Effect<boolean, DatacenterUnreachable | StoreError> =>
    (registry.setInvitationUse ?? joining.store.invitations.setUse)({ invitation, account, isUsed })
  const giveBack = Effect.catch(setUse(false), (error) => Effect.logWarning("a use of an invitation is lost", error))
  return Effect.gen(function*() {
    const isValid = yield* setUse(true).pipe(
      Effect.tapError(() => giveBack),
      Effect.catchTag(
        "DatacenterUnreachable",
        ({ datacenter }) =>
          Effect.fail(
            new Unreachable(`The datacenter ${datacenter}, which made this invitation, cannot be reached`, "noAccount")
          )
      )
    )
    if (!isValid) return yield* Effect.fail(refusals.BadInvitation)
    const created = yield* Effect.tapError(
      create,
      (error) => error._tag === "ApiError" && isCertain(error) ? giveBack : Effect.void
    )
    if (typeof created === "string") yield* giveBack
    return created
  })
}
