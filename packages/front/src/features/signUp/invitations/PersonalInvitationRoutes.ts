/** Lets admins invite a list of people, each with a link of their own. */
import { keyOf } from "@rookery/domain/accounts/EmailSpellings"
import type { Role } from "@rookery/domain/accounts/Roles"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Personal from "@rookery/domain/signUp/PersonalInvitations"
import type { Invitation } from "@rookery/store/signUp/SignUpStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import { invalid, withCode } from "../../../http/Errors.ts"
import { wordsFor } from "../../../http/input/AcceptLanguage.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import type { Request, Route } from "../../../http/Route.ts"
import type { Account } from "../../auth/Identity.ts"
import * as Scopes from "../../auth/Scopes.ts"
import * as GroupAccess from "../../groups/GroupAccess.ts"
import * as InvitedGroups from "../../groups/InvitedGroups.ts"
import { administrative } from "../../moderation/AdminAccess.ts"
import * as Lists from "../Lists.ts"
import * as SignUpSchemas from "../SignUpSchemas.ts"
import * as InvitationLink from "./InvitationLink.ts"
import { refusalFor } from "./InvitationRoutes.ts"
import type { Checked } from "./InviteeChecks.ts"
import * as InviteeChecks from "./InviteeChecks.ts"

interface Needs extends InviteeChecks.Needs, Pick<Deps, "accounts" | "settings"> {
}

const path = "personal_invitations"
const daySeconds = 86_400

/** A link that was mailed proves the address, so nobody else may see it. */
const entityOf = ({ settings }: Needs, { code, createdAt, expiresAt, groups, id, invitee, state }: Invitation) => ({
  id: String(id),
  email: invitee!.email,
  name: invitee!.name,
  group_ids: groups.map(String),
  state,
  url: invitee!.isMailed || state !== "valid" ? null : InvitationLink.urlOf(settings, code),
  undelivered: !invitee!.isMailed && state === "valid" && settings.mail !== undefined,
  created_at: createdAt.toISOString(),
  expires_at: expiresAt!.toISOString()
})

/** Adds who has come with each. */
const listedOf = Effect.fnUntraced(function*(deps: Needs, page: ReadonlyArray<Invitation>) {
  const used = page.filter(({ acceptedBy }) => acceptedBy)
  const accounts = yield* deps.accounts.byIds(used.map(({ acceptedBy }) => acceptedBy!))
  const members = yield* deps.joining.memberLookup.addresses(used.map(({ invitee }) => invitee!.email)).pipe(
    // The response is then marked as partial.
    Effect.catchTag("ApiError", () => Effect.undefined)
  )
  return page.map((invitation) => {
    const account = accounts.find((one) => one?.id === invitation.acceptedBy)
    const acceptedBy = account && {
      id: String(account.id),
      username: account.username,
      other_address: members?.has(keyOf(invitation.invitee!.email)) === false
    }
    return {
      id: invitation.id,
      entity: { ...entityOf(deps, invitation), ...acceptedBy && { accepted_by: acceptedBy } }
    }
  })
})

const reportOf = (deps: Needs, rows: ReadonlyArray<Checked>) =>
  Effect.map(deps.joining.store.personal.leftToday, (left) =>
    Answer.json({
      sends_mail: deps.settings.mail !== undefined,
      left_today: left,
      people: rows.map(({ email, group, groups, hasOtherGroups, invitation, member, name, problem }) => ({
        email,
        name,
        groups: groups.map(({ displayName, id, isModerated, username }) => ({
          id: String(id),
          username,
          display_name: displayName,
          moderated: isModerated
        })),
        groups_ignored: hasOtherGroups === true,
        member: member ? { id: String(member.id), username: member.username, refused: member.isRefused } : null,
        problem: problem ?? null,
        problem_group: group ?? null,
        invitation: invitation === undefined ? null : entityOf(deps, invitation)
      }))
    }))

const Cell = Input.maybe(Input.Text)
const decodePeople = Input.decoder(Schema.Struct({
  people: Input.rowsOf(Schema.Struct({ email: Cell, name: Cell, groups: Cell }), Personal.listMax).annotateKey({
    description:
      `Up to ${Personal.listMax} rows. \`groups\` is a text with names or usernames of groups, separated by commas`
  }),
  ...InvitedGroups.parameters,
  invite_members: Input.maybe(Input.Flag)
}))
const decodeTerms = Input.decoder(Schema.Struct({
  exclusive: Input.maybe(Input.Flag),
  expires_in: Lists.Limit,
  locale: Input.maybe(Input.shortText(35))
}))

const tooManyForMembers = withCode(
  invalid(`One list gives members at most ${Personal.memberInvitationsMax} invitations to groups: split it`),
  "limit_reached",
  Personal.memberInvitationsMax
)

const checkList = Effect.fnUntraced(function*(deps: Needs, request: Request, me: Account, role: Role) {
  const refusal = refusalFor(deps, role)
  if (refusal !== undefined) return yield* Effect.fail(refusal)
  const input = yield* decodePeople(request.fields)
  const common = yield* Effect.forEach(
    Input.asList<bigint>(input.group_ids ?? undefined),
    (id) => GroupAccess.anyGroup(deps, AccountId.make(id))
  )
  const inviter = { id: me.id, mayUseAnyGroup: Scopes.covers(request.identity!.scopes, "admin:write") }
  const rows = yield* InviteeChecks.check(deps, inviter, {
    people: Object.values(input.people)
      .map(({ email, groups, name }) => ({ email: email ?? "", name: name ?? "", groups: groups ?? "" })),
    groups: common.map(({ row }) => row.username),
    invitesMembers: input.invite_members === true
  })
  const forMembers = rows.flatMap(({ groups, member }) => member ? groups : [])
  return forMembers.length > Personal.memberInvitationsMax ? yield* Effect.fail(tooManyForMembers) : rows
})

/** They get the group's usual invitation, and decide themselves. A ban may have come since the check. */
const inviteMember = Effect.fnUntraced(function*(deps: Needs, me: Account, row: Checked) {
  const { member } = row
  if (member === undefined) return row
  const groups = yield* Effect.filter(
    row.groups,
    ({ id }) =>
      deps.groups.run(id, { _tag: "Act", action: "invite", account: member.id, by: me.id }).pipe(
        Effect.as(true),
        Effect.catchIf((error) => error._tag === "ApiError" && error.status === 422, () => Effect.succeed(false))
      )
  )
  return { ...row, groups, member: { ...member, isRefused: member.isRefused || groups.length < row.groups.length } }
})

const invite = Effect.fnUntraced(function*(deps: Needs, request: Request, me: Account, rows: ReadonlyArray<Checked>) {
  const { exclusive, expires_in: expiresIn, locale } = yield* decodeTerms(request.fields)
  const expirySeconds = yield* Lists.limitOf("expires_in", expiresIn, Personal.daysMax * daySeconds)
  const ready = rows.filter(({ problem }) => problem === undefined)
  // This logs the groups in which they act as staff.
  yield* InvitedGroups.check(deps, request, rows.flatMap(({ groups }) => groups.map(({ id }) => id)))
  const language = Input.languageOf(locale ?? "") ?? wordsFor(request).language.code
  const made = yield* deps.joining.store.personal.createPersonal({
    account: me.id,
    expirySeconds: expirySeconds ?? Personal.defaultDays * daySeconds,
    isExclusive: exclusive !== false,
    language: deps.settings.mail === undefined ? undefined : language,
    people: ready.map((row) => ({ ...row, code: InvitationLink.newCode(), groups: row.groups.map(({ id }) => id) }))
  })
  if (made === "TooMany") {
    return yield* Effect.fail(
      withCode(
        invalid(`This server makes at most ${Personal.perDayMax} personal invitations in 24 hours. Nobody was invited`),
        "limit_reached",
        Personal.perDayMax
      )
    )
  }
  deps.joining.sendMails()
  const byAddress = new Map(made.map((one) => [keyOf(one.invitee!.email), one]))
  return rows.map((row): Checked => {
    if (row.problem !== undefined) return row
    const invitation = byAddress.get(keyOf(row.email))
    // Another request was faster.
    return invitation === undefined ? { ...row, problem: "invited" } : { ...row, invitation }
  })
})

const fields = {
  group_ids: "Groups for everybody, beside those of their rows",
  invite_members: "Whether people who have an account get invitations to their groups. Default: false"
}

const errors = { 403: "Sign-up is closed, or my role may not invite", 503: "A cell cannot say who its members are" }

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  administrative(deps, "POST", `${path}/preview`, "admin:write:accounts", {
    summary: "Say what inviting a list of people would do. It changes nothing",
    input: decodePeople,
    fields,
    answer: SignUpSchemas.InviteeReport,
    errors
  }, (request, me, role) => Effect.flatMap(checkList(deps, request, me, role), (rows) => reportOf(deps, rows))),
  administrative(deps, "POST", path, "admin:write:accounts", {
    summary: "Invite each person of a list whose row has no problem. It is safe to repeat",
    input: [decodePeople, decodeTerms],
    fields: {
      ...fields,
      exclusive: "Whether each is kept for its person, and closes when they no longer need it. Default: true",
      expires_in: `Seconds until they expire, at most ${Personal.daysMax} days. Default: ${Personal.defaultDays} days`,
      locale: "The language of the mails. Default: that of the request"
    },
    answer: SignUpSchemas.InviteeReport,
    errors: { ...errors, 422: "The list is too long, or exceeds the day's limit" }
  }, (request, me, role) =>
    checkList(deps, request, me, role).pipe(
      Effect.flatMap((rows) => invite(deps, request, me, rows)),
      Effect.flatMap((rows) => Effect.forEach(rows, (row) => inviteMember(deps, me, row))),
      Effect.flatMap((rows) => reportOf(deps, rows))
    )),
  administrative(
    deps,
    "GET",
    path,
    "admin:read:accounts",
    {
      summary: "Personal invitations, newest first. They are revoked like other invitations",
      input: Lists.decodePaging,
      answer: Output.paged(SignUpSchemas.PersonalInvitation)
    },
    (request) =>
      Lists.pageAnswer(
        deps,
        request,
        (query) => Effect.flatMap(deps.joining.store.personal.listPersonal(query), (page) => listedOf(deps, page)),
        ({ entity }) => entity
      )
  )
]
