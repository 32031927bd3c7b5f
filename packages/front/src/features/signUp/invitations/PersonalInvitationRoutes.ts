/** Lets admins invite a list of people, each with a link of their own. */
import { keyOf } from "@rookery/domain/internal/accounts/EmailSpellings"
import type { Role } from "@rookery/domain/internal/accounts/Roles"
import * as Personal from "@rookery/domain/internal/signUp/PersonalInvitations"
import type { FeatureLevelStore } from "@rookery/store/internal/releases/FeatureLevelStore"
import type { Invitation } from "@rookery/store/internal/signUp/SignUpStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import { invalid } from "../../../http/Errors.ts"
import { wordsFor } from "../../../http/input/AcceptLanguage.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import type { Request, Route } from "../../../http/Route.ts"
import type { Account } from "../../auth/Identity.ts"
import * as Scopes from "../../auth/Scopes.ts"
import * as InvitedGroups from "../../groups/InvitedGroups.ts"
import * as LevelGates from "../../LevelGates.ts"
import { administrative } from "../../moderation/AdminAccess.ts"
import type { Joining } from "../Joining.ts"
import * as Lists from "../Lists.ts"
import * as SignUpSchemas from "../SignUpSchemas.ts"
import * as InvitationLink from "./InvitationLink.ts"
import { refusalFor } from "./InvitationRoutes.ts"
import type { Check, Checked } from "./InviteeChecks.ts"

interface Needs extends Pick<Deps, "accounts" | "groups" | "settings"> {
  readonly joining: Joining
  readonly levels: FeatureLevelStore["Service"]
}

const path = "personal_invitations"
const daySeconds = 86_400

/** A link that was mailed proves the address, so nobody else may see it. */
const entityOf = ({ settings }: Needs, { code, createdAt, expiresAt, id, invitee, state }: Invitation) => ({
  id: String(id),
  email: invitee!.email,
  name: invitee!.name,
  state,
  url: invitee!.isMailed || state !== "valid" ? null : InvitationLink.urlOf(settings, code),
  undelivered: !invitee!.isMailed && state === "valid" && settings.mail !== undefined,
  created_at: createdAt.toISOString(),
  expires_at: expiresAt!.toISOString()
})

const reportOf = (deps: Needs, rows: ReadonlyArray<Checked>) =>
  Effect.map(deps.joining.store.personal.leftToday, (left) =>
    Answer.json({
      sends_mail: deps.settings.mail !== undefined,
      left_today: left,
      people: rows.map(({ email, group, groups, hasOtherGroups, invitation, name, problem }) => ({
        email,
        name,
        groups: groups.map(({ displayName, id, isModerated, username }) => ({
          id: String(id),
          username,
          display_name: displayName,
          moderated: isModerated
        })),
        groups_ignored: hasOtherGroups === true,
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
  })
}))
const decodeTerms = Input.decoder(Schema.Struct({ expires_in: Lists.Limit, locale: Input.maybe(Input.shortText(35)) }))

const checkList = Effect.fnUntraced(function*(deps: Needs, check: Check, request: Request, me: Account, role: Role) {
  const refusal = refusalFor(deps, role)
  if (refusal !== undefined) return yield* Effect.fail(refusal)
  yield* LevelGates.check(deps.levels, "personalInvitations")
  const people = Object.values((yield* decodePeople(request.fields)).people)
  return yield* check(
    { id: me.id, mayUseAnyGroup: Scopes.covers(request.identity!.scopes, "admin:write") },
    people.map(({ email, groups, name }) => ({ email: email ?? "", name: name ?? "", groups: groups ?? "" }))
  )
})

const invite = Effect.fnUntraced(function*(deps: Needs, request: Request, me: Account, rows: ReadonlyArray<Checked>) {
  const { expires_in: expiresIn, locale } = yield* decodeTerms(request.fields)
  const expirySeconds = yield* Lists.limitOf("expires_in", expiresIn, Personal.daysMax * daySeconds)
  const ready = rows.filter(({ problem }) => problem === undefined)
  // This logs the groups in which they act as staff.
  yield* InvitedGroups.check(deps, request, ready.flatMap(({ groups }) => groups.map(({ id }) => id)))
  const language = Input.languageOf(locale ?? "") ?? wordsFor(request).language.code
  const made = yield* deps.joining.store.personal.createPersonal({
    account: me.id,
    expirySeconds: expirySeconds ?? Personal.defaultDays * daySeconds,
    language: deps.settings.mail === undefined ? undefined : language,
    people: ready.map((row) => ({ ...row, code: InvitationLink.newCode(), groups: row.groups.map(({ id }) => id) }))
  })
  if (made === "TooMany") {
    return yield* Effect.fail(
      invalid(`This server makes at most ${Personal.perDayMax} personal invitations in 24 hours. Nobody was invited`)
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

const errors = { 403: "Sign-up is closed, or my role may not invite", 503: "A cell cannot say who its members are" }

export const routes = (deps: Needs, check: Check): ReadonlyArray<Route> => [
  administrative(deps, "POST", `${path}/preview`, "admin:write:accounts", {
    summary: "Say what inviting a list of people would do. It changes nothing",
    input: decodePeople,
    answer: SignUpSchemas.InviteeReport,
    errors
  }, (request, me, role) => Effect.flatMap(checkList(deps, check, request, me, role), (rows) => reportOf(deps, rows))),
  administrative(deps, "POST", path, "admin:write:accounts", {
    summary: "Invite each person of a list whose row has no problem. It is safe to repeat",
    input: [decodePeople, decodeTerms],
    fields: {
      expires_in: `Seconds until they expire, at most ${Personal.daysMax} days. Default: ${Personal.defaultDays} days`,
      locale: "The language of the mails. Default: that of the request"
    },
    answer: SignUpSchemas.InviteeReport,
    errors: { ...errors, 422: "The list is too long, or exceeds the day's limit" }
  }, (request, me, role) =>
    checkList(deps, check, request, me, role).pipe(
      Effect.flatMap((rows) => invite(deps, request, me, rows)),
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
    (request) => Lists.pageAnswer(deps, request, deps.joining.store.personal.listPersonal, (one) => entityOf(deps, one))
  )
]
