/** Makes, lists and revokes invitation links. Mastodon has no API for them. */
import * as Roles from "@rookery/domain/accounts/Roles"
import * as SignUp from "@rookery/domain/signUp/SignUp"
import type { Invitation } from "@rookery/store/signUp/SignUpStore"
import { Effect, Schema } from "effect"
import * as Proofs from "../../../admission/Proofs.ts"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import { type ApiError, forbidden, notFound, withCode } from "../../../http/Errors.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import { documented, entrance, open, personal, type Request, type Route, route } from "../../../http/Route.ts"
import { optionsOf } from "../../../Settings.ts"
import { goTo } from "../../auth/AuthorizeRoutes.ts"
import type { Account } from "../../auth/Identity.ts"
import * as InvitedGroups from "../../groups/InvitedGroups.ts"
import { checkSecondFactor, moderating, requireRank } from "../../moderation/AdminAccess.ts"
import { wantsPage } from "../../pages/Html.ts"
import { anyAccount, found, idIn } from "../../RouteSteps.ts"
import * as Joining from "../Joining.ts"
import * as Lists from "../Lists.ts"
import * as SignUpSchemas from "../SignUpSchemas.ts"
import * as InvitationLink from "./InvitationLink.ts"

interface Needs extends Pick<Deps, "accounts" | "groups" | "settings"> {
  readonly joining: Joining.Joining
}

const path = "/api/x/invitations"

const entityOf = ({ settings }: Needs, invitation: Invitation) => ({
  id: String(invitation.id),
  code: invitation.code,
  url: InvitationLink.urlOf(settings, invitation.code),
  note: invitation.note.trim(),
  group_ids: invitation.groups.map(String),
  join_link: invitation.group !== null,
  state: invitation.state,
  uses: invitation.uses,
  max_uses: invitation.maxUses,
  created_at: invitation.createdAt.toISOString(),
  expires_at: invitation.expiresAt?.toISOString() ?? null,
  account_id: String(invitation.account),
  username: invitation.username
})

const roleOf = (deps: Needs, me: Account) => Effect.map(anyAccount(deps, me.id), Roles.of)

/** Only the staff's actions go into the log. */
const auditOf = (me: Account, role: Roles.Role) => role === "none" ? undefined : { by: me.id, reason: "" }

export const refusalFor = ({ settings }: Pick<Needs, "settings">, role: Roles.Role): ApiError | undefined => {
  if (Joining.modeOf(settings) === "closed") {
    return withCode(forbidden("Sign-up is closed, also for invitations"), "sign_up_closed")
  }
  const lowest = optionsOf(settings).invitations_by
  return SignUp.mayInvite(role, lowest)
    ? undefined
    : withCode(forbidden(`Invitations need at least the role ${lowest}`), "role_required")
}

const decode = Input.decoder(
  Schema.Struct({ expires_in: Lists.Limit, max_uses: Lists.Limit, note: Lists.Note, ...InvitedGroups.parameters })
)

const create = (deps: Needs) =>
  documented(
    personal("POST", path, "write:accounts", (request, me) =>
      Effect.gen(function*() {
        const role = yield* roleOf(deps, me)
        const refusal = refusalFor(deps, role)
        if (refusal !== undefined) return yield* Effect.fail(refusal)
        if (refusalFor(deps, "none") !== undefined) yield* checkSecondFactor(deps, me)
        const input = yield* decode(request.fields)
        const made = yield* deps.joining.store.invitations.create({
          account: me.id,
          code: InvitationLink.newCode(),
          note: input.note?.trim() ?? "",
          groups: yield* InvitedGroups.check(deps, request, input.group_ids),
          maxUses: yield* Lists.limitOf("max_uses", input.max_uses, SignUp.invitationUsesMax),
          expirySeconds: yield* Lists.limitOf("expires_in", input.expires_in, SignUp.expirySecondsMax)
        }, auditOf(me, role))
        return made === undefined ? yield* Effect.fail(InvitationLink.tooMany) : Answer.json(entityOf(deps, made))
      })),
    {
      summary: "Make an invitation link, if the owner allows it for my role",
      input: decode,
      fields: {
        expires_in: "Seconds until it expires. Default: never",
        max_uses: "How many people can use it. Default: any number",
        group_ids: "The groups that people join with it. I must moderate each",
        note: `What it is for, at most ${SignUp.noteMax} characters`
      },
      answer: SignUpSchemas.Invitation
    }
  )

const list = (deps: Needs, request: Request, maker: Account | undefined) =>
  Lists.pageAnswer(
    deps,
    request,
    (query) => deps.joining.store.invitations.list(maker?.id, query),
    (invitation) => entityOf(deps, invitation)
  )

const revoke = (deps: Needs, request: Request, me: Account, role: Roles.Role, mayRevokeOthers: boolean) =>
  Effect.gen(function*() {
    const { invitations } = deps.joining.store
    const load = Effect.flatMap(Effect.flatMap(idIn(request), invitations.byId), found)
    const { account, id } = yield* load
    if (account !== me.id) {
      if (!mayRevokeOthers) return yield* Effect.fail(notFound())
      yield* requireRank(deps, role, account)
    }
    yield* invitations.revoke(id, auditOf(me, role))
    return Answer.json(entityOf(deps, yield* load))
  })

/** Apps read the link as JSON, and pass the code to `POST /api/v1/accounts`. */
const link = (deps: Needs, hasWebApp: boolean) =>
  route("GET", `${InvitationLink.path}/:code`, open, (request) =>
    Effect.gen(function*() {
      const { invitations } = deps.joining.store
      const inviteCode = request.params[0]!
      if (hasWebApp && wantsPage(request)) {
        const found = yield* invitations.byCode(inviteCode)
        yield* Proofs.ofInvitation(request, found)
        const hasGroups = (found?.groups.length ?? 0) > 0
        return goTo(hasGroups ? InvitationLink.joinPage(inviteCode) : InvitationLink.signUpPage(inviteCode))
      }
      const { invitation } = yield* Joining.termsFor(deps, { address: request.address(), inviteCode })
      yield* Proofs.ofInvitation(request, invitation)
      const inviter = yield* Joining.inviterOf(deps, invitation)
      const groups = yield* Joining.groupsOf(deps, invitation)
      return Answer.json({
        invite_code: inviteCode,
        instance_api_url: `${deps.settings.publicUrl}/api/v2/instance`,
        inviter: inviter === undefined ? null : { username: inviter.username, display_name: inviter.displayName },
        groups: groups.map(({ displayName, id, username }) => ({ id: String(id), username, display_name: displayName }))
      })
    }))

export const routes = (deps: Needs, hasWebApp: boolean): ReadonlyArray<Route> => [
  documented(entrance(link(deps, hasWebApp)), {
    summary: "An invitation link. Browsers go on to the sign-up page, or to the page that joins its groups",
    answer: [
      Output.object({
        invite_code: Output.about(Output.Text, "For `POST /api/v1/accounts`"),
        instance_api_url: Output.Url,
        inviter: Output.orNull(Output.object({ username: Output.Text, display_name: Output.Text })),
        groups: Output.list(Output.object({ id: Output.Id, username: Output.Text, display_name: Output.Text }))
      }),
      Output.redirect
    ],
    errors: { 403: "The invitation is not valid" }
  }),
  create(deps),
  documented(
    personal("GET", path, "read:accounts", (request, me) => list(deps, request, me)),
    {
      summary: "My invitations, newest first",
      input: Lists.decodePaging,
      answer: Output.paged(SignUpSchemas.Invitation)
    }
  ),
  documented(
    personal(
      "GET",
      `${path}/permission`,
      "read:accounts",
      (_, me) =>
        Effect.map(
          roleOf(deps, me),
          (role) =>
            Answer.json({ allowed: refusalFor(deps, role) === undefined, sign_up: Joining.modeOf(deps.settings) })
        )
    ),
    {
      summary: "Whether I may make invitations",
      answer: Output.object({ allowed: Output.Flag, sign_up: Output.oneOf(SignUp.modes) })
    }
  ),
  documented(
    personal(
      "POST",
      `${path}/:id/revoke`,
      "write:accounts",
      (request, me) => Effect.flatMap(roleOf(deps, me), (role) => revoke(deps, request, me, role, false))
    ),
    { summary: "Revoke one of my invitations", answer: SignUpSchemas.Invitation }
  ),
  moderating(deps, "GET", "invitations", "admin:read:accounts", {
    summary: "Everybody's invitations, newest first",
    input: Lists.decodePaging,
    answer: Output.paged(SignUpSchemas.Invitation)
  }, (request) => list(deps, request, undefined)),
  moderating(deps, "POST", "invitations/:id/revoke", "admin:write:accounts", {
    summary: "Revoke an invitation, unless its maker has a higher role",
    answer: SignUpSchemas.Invitation
  }, (request, me, role) => revoke(deps, request, me, role, true))
]
