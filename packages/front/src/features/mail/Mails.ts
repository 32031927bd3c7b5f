/** Writes the mails that wait in the database: who gets each kind, and where its link leads. */
import * as EmailSpellings from "@rookery/domain/accounts/EmailSpellings"
import * as Problems from "@rookery/domain/health/Problems"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { plainName } from "@rookery/domain/signUp/PersonalInvitations"
import { type AccessChange, english, type MailKind, type Words, wordsIn } from "@rookery/domain/words/Words"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { ProblemStore } from "@rookery/store/health/ProblemStore"
import type { DueMail } from "@rookery/store/mail/MailStore"
import type { SanctionStore } from "@rookery/store/moderation/sanctions/SanctionStore"
import type { StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import type { SignUpStore } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { forgotPath } from "../auth/AuthorizePages.ts"
import type { DatacenterUnreachable } from "../auth/Registry.ts"
import * as Secrets from "../auth/Secrets.ts"
import { contactOf } from "../instance/InstanceJson.ts"
import { logInPath } from "../logIn/AccountPages.ts"
import * as ResetLink from "../logIn/passwords/ResetLink.ts"
import * as Requirement from "../logIn/sso/Requirement.ts"
import * as SanctionTexts from "../moderation/sanctions/SanctionTexts.ts"
import * as InvitationLink from "../signUp/invitations/InvitationLink.ts"
import { confirmPath } from "../signUp/StatusLink.ts"
import type { Mail } from "./Smtp.ts"

export interface Needs extends Pick<Deps, "accounts" | "registry" | "settings"> {
  readonly oauth: OAuthStore["Service"]
  readonly problems: Pick<ProblemStore["Service"], "ofMail">
  readonly sanctions: Pick<SanctionStore["Service"], "byIds">
  readonly staff: Pick<StaffStore["Service"], "deletedBy" | "rolesGivenBy">
  readonly signUps: {
    readonly addresses: Pick<SignUpStore["Service"]["addresses"], "createLinkKey">
    readonly applications: Pick<SignUpStore["Service"]["applications"], "mailStaff">
    readonly invitations: Pick<SignUpStore["Service"]["invitations"], "byId" | "groupsOf">
  }
}

/** Gives undefined if there is nothing to send. */
type Writer = (deps: Needs, mail: DueMail) => Effect.Effect<Mail | undefined, DatacenterUnreachable | StoreError>

/** What stands for `link` in the text of a mail. An effect that gives undefined cancels the mail. */
type Link = string | Effect.Effect<string | undefined, StoreError>

const filled = ({ settings }: Needs, { kind, language }: DueMail, to: string, username: string, made: Link) =>
  Effect.map(typeof made === "string" ? Effect.succeed(made) : made, (link): Mail | undefined => {
    if (link === undefined) return undefined
    const facts = { server: settings.title, username, link }
    const { body, subject } = wordsIn(language).mails[kind]
    return { to, server: facts.server, subject: subject(facts), text: `${body(facts)}\n` }
  })

/** An account of another datacenter may have the address as it was typed. The mail from here does not wait for that. */
const passToTwin = ({ registry }: Needs, mail: DueMail) =>
  Effect.catch(registry.passMail(mail), (error) => Effect.logWarning("a mail could not be passed on", error))

/**
 * A mail to the account that `login` names. Names that nobody has get none. Another datacenter may have the account;
 * then it sends the mail.
 */
const toAccount = (link: (deps: Needs, account: AccountId) => Link): Writer => (deps, mail) =>
  Effect.gen(function*() {
    const found = yield* deps.accounts.credentials((yield* deps.accounts.currentLogin(mail.login)).login)
    if (found === undefined) return yield* Effect.as(deps.registry.passMail(mail), undefined)
    if (EmailSpellings.isOtherSpelling(mail.login, found.email)) yield* passToTwin(deps, mail)
    if (found.email === null || (found.disabledAt !== null && !(yield* deps.oauth.isLockedOut(found.id)))) {
      return undefined
    }
    return yield* filled(deps, mail, found.email, found.username, link(deps, found.id))
  })

/** A mail to the address in `recipient`, which the account may not have yet, or not any more. */
const toRecipient = (link: (deps: Needs, mail: DueMail) => Link): Writer => (deps, mail) =>
  filled(deps, mail, mail.recipient ?? "", mail.login, link(deps, mail))

const confirmationLink = ({ accounts, settings, signUps }: Needs, { login, recipient }: DueMail): Link =>
  Effect.gen(function*() {
    const account = yield* accounts.credentials(login)
    if (account === undefined) return undefined
    const secret = Secrets.mintFor(account.id, settings.secretPrefix)
    const isWanted = yield* signUps.addresses.createLinkKey(Secrets.digest(secret), login, recipient ?? "")
    return isWanted ? `${settings.publicUrl}${confirmPath}?key=${secret}` : undefined
  })

type Write = (deps: Needs, about: bigint, words: Words) => Effect.Effect<SanctionTexts.Letter | undefined, StoreError>

/** A mail about a decision of the staff, to the account that `login` names. Suspended people get it too. */
const ofStaff = (write: Write): Writer => (deps, { about, language, login }) =>
  Effect.gen(function*() {
    const to = (yield* deps.accounts.credentials(login))?.email
    const letter = yield* write(deps, about ?? 0n, wordsIn(language))
    if (!to || letter === undefined) return undefined
    const server = deps.settings.title
    const text = `${SanctionTexts.joined(letter.paragraphs, "\n\n")}\n`
    return { to, server, subject: `${letter.title} · ${server}`, text }
  })

const aboutSanction = (write: SanctionTexts.Write): Writer =>
  ofStaff(Effect.fnUntraced(function*({ accounts, sanctions, settings }, id, words) {
    const [sanction] = yield* sanctions.byIds([id])
    const [target] = sanction === undefined ? [] : yield* accounts.byIds([sanction.account])
    return sanction && target && write(sanction, target, words, settings.publicUrl)
  }))

const aboutAppeal = aboutSanction((_, { username }, { accountStatus, push }, publicUrl) => ({
  title: push["admin.appeal"],
  paragraphs: [accountStatus.appealWaits(username), `${publicUrl}/admin/appeals`]
}))

const aboutRole = ofStaff(Effect.fnUntraced(function*({ settings, staff }, id, { sanctions: { roles } }) {
  const [given] = yield* staff.rolesGivenBy([id])
  if (given === undefined) return undefined
  const title = roles[given.role]
  return { title, paragraphs: [title, settings.publicUrl + (given.role === "none" ? "" : "/admin")] }
}))

const aboutDeletedGroup = ofStaff(Effect.fnUntraced(function*({ settings, staff }, id, { sanctions }) {
  const [group] = yield* staff.deletedBy([id])
  if (group === undefined) return undefined
  const title = sanctions.groupDeleted(`@${group.username}`)
  return { title, paragraphs: [title, contactOf(settings)] }
}))

const aboutAccess: Writer = ({ settings }, { kind, language, login, recipient }) => {
  const { accessChanges, accessMail: { body, subject } } = wordsIn(language)
  const facts = { server: settings.title, username: login, link: settings.publicUrl + forgotPath }
  const text = `${body(facts, accessChanges[kind as AccessChange])}\n`
  return Effect.succeed({ to: recipient ?? "", server: facts.server, subject: subject(facts), text })
}

const aboutProblems: Writer = ({ problems, settings }, { about, language, login, recipient }) =>
  Effect.map(problems.ofMail(about ?? 0n), (found) => {
    if (found.length === 0) return undefined
    const words = wordsIn(language)
    const list = found.map((one) => Problems.describe(one, words)).map(({ advice, text }) => `${text}\n${advice}`)
    const link = `${settings.publicUrl}/admin/status`
    const facts = { server: settings.title, username: login, link, list: list.join("\n\n") }
    const { body, subject } = words.problems.mail
    return { to: recipient ?? "", server: facts.server, subject: subject(facts), text: `${body(facts)}\n` }
  })

/** Anybody can choose any display name, so the username stands beside it. */
const nameOf = ({ displayName, username }: { readonly displayName: string; readonly username: string }): string =>
  displayName === "" ? `@${username}` : `${plainName(displayName)} (@${username})`

const personalInvitation: Writer = ({ accounts, settings, signUps: { invitations } }, { about, language }) =>
  Effect.gen(function*() {
    const found = yield* invitations.byId(about ?? 0n)
    if (found?.state !== "valid" || !found.invitee) return undefined
    const [maker] = yield* accounts.byIds([found.account])
    const groups = (yield* invitations.groupsOf(found.id)).map((one) =>
      plainName(one.displayName) || `@${one.username}`
    )
    const { invitationMail: { body, subject }, language: { code } } = wordsIn(language)
    const link = InvitationLink.urlOf(settings, found.code)
    const facts = {
      server: settings.title,
      username: found.invitee.name,
      link,
      inviter: maker && nameOf(maker),
      groups: new Intl.ListFormat(code).format(groups)
    }
    const until = found.expiresAt!.toLocaleString(code, { dateStyle: "long", timeStyle: "short", timeZone: "UTC" })
    const text = `${body(facts, `${until} UTC`)}\n`
    return { to: found.invitee.email, server: facts.server, subject: subject(facts), text }
  })

const withResetLink = toAccount((deps, account) =>
  Effect.flatMap(
    Requirement.storedUseOf(deps, account),
    (use): Exclude<Link, string> =>
      use === "nothing" ? Effect.undefined : ResetLink.make(deps.oauth, deps.settings, account)
  )
)

type StaffKind = "appeal-waits" | "group-deleted" | "post-deleted" | "role-changed" | "sanction" | "sanction-lifted"

const writers: Readonly<Record<MailKind | StaffKind | "invitation" | "problems" | "applied", Writer>> = {
  recovery: withResetLink,
  "staff-recovery": withResetLink,
  invitation: personalInvitation,
  "password-changed": toAccount(({ settings }) => settings.publicUrl + forgotPath),
  "provider-ended": toRecipient(({ settings }) => settings.publicUrl + forgotPath),
  "confirm-address": toRecipient(confirmationLink),
  "address-changes": toRecipient(({ settings }) => contactOf(settings)),
  approved: toRecipient(({ settings }) => `${settings.publicUrl}${logInPath}?next=%2Fwelcome`),
  rejected: toRecipient(({ settings }) => contactOf(settings)),
  "applications-wait": toRecipient(({ settings }) => `${settings.publicUrl}/admin/applications`),
  "sign-up-surge": toRecipient(({ settings }) => `${settings.publicUrl}/admin`),
  "webhook-off": toRecipient(({ settings }, { about }) => `${settings.publicUrl}/admin/webhooks?hook=${about}`),
  problems: aboutProblems,
  sanction: aboutSanction(SanctionTexts.ofImposed),
  "post-deleted": aboutSanction(SanctionTexts.ofImposed),
  "sanction-lifted": aboutSanction(SanctionTexts.ofLifted),
  "appeal-waits": aboutAppeal,
  "role-changed": aboutRole,
  "group-deleted": aboutDeletedGroup,
  // Not a mail itself: it stands for one `applications-wait` to each member of the staff.
  applied: ({ signUps }) => Effect.as(signUps.applications.mailStaff, undefined)
}

/** Undefined for a kind that only a later version knows. */
export const writerOf = (kind: string): Writer | undefined => {
  if (Object.hasOwn(english.accessChanges, kind)) return aboutAccess
  return Object.hasOwn(writers, kind) ? writers[kind as MailKind] : undefined
}
