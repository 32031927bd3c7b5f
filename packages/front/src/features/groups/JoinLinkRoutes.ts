/** A group's join link, and joining with it or with another invitation that has groups. */
import * as Roles from "@rookery/domain/accounts/Roles"
import * as Refusals from "@rookery/domain/groups/Refusals"
import * as SignUp from "@rookery/domain/signUp/SignUp"
import type { Invitation } from "@rookery/store/signUp/SignUpStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { forbidden, withCode } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Request, type Route, withRateClass } from "../../http/Route.ts"
import { optionsOf } from "../../Settings.ts"
import type { Account } from "../auth/Identity.ts"
import { checkSecondFactor } from "../moderation/AdminAccess.ts"
import { anyAccount } from "../RouteSteps.ts"
import * as Addressee from "../signUp/invitations/Addressee.ts"
import * as InvitationLink from "../signUp/invitations/InvitationLink.ts"
import * as Joining from "../signUp/Joining.ts"
import * as GroupAccess from "./GroupAccess.ts"
import * as GroupJson from "./GroupJson.ts"
import { path } from "./GroupRoutes.ts"
import * as GroupSchemas from "./GroupSchemas.ts"
import * as InvitedGroups from "./InvitedGroups.ts"
import * as MembershipChanges from "./MembershipChanges.ts"

interface Needs extends GroupJson.Needs, InvitedGroups.Needs, Pick<Deps, "registry"> {
  readonly joining: Joining.Joining
}

const linkPath = `${path}/:id/link`
const joinPath = "/api/x/join/:code"

const newcomers: Readonly<Record<SignUp.Verdict, string>> = {
  Admitted: "admitted",
  NeedsApproval: "approval",
  NeedsInvitation: "refused",
  Closed: "refused",
  Blocked: "refused"
}

const LinkAnswer = Output.object({
  link: Output.orNull(Output.object({
    code: Output.Text,
    url: Output.Url,
    uses: Output.Count,
    depends_on: Output.about(
      Output.orNull(Output.object({ id: Output.Id, username: Output.orNull(Output.Text) })),
      "Its maker, with whose role in the group it stops working. Null if the maker is on the server's staff"
    ),
    newcomers: Output.about(
      Output.oneOf([...new Set(Object.values(newcomers))]),
      "Whether people without an account can sign up with it: at once, after the staff's approval, or not"
    )
  }))
})

const answerOf = ({ settings }: Needs, link: Invitation | undefined) => {
  if (link === undefined) return Answer.json({ link: null })
  const { account, code, makerRole, username, uses } = link
  const depends_on = makerRole === "none" ? { id: String(account), username } : null
  const applicant = { isInvited: Joining.invitesToServer(settings, link), isVouchedFor: false, network: undefined }
  const verdict = SignUp.verdictOf(Joining.modeOf(settings), applicant)
  return Answer.json({
    link: { code, url: InvitationLink.urlOf(settings, code), uses, depends_on, newcomers: newcomers[verdict] }
  })
}

/** `subject` is for the staff's log. There are several links if moderators have made them at the same moment. */
const linksIn = Effect.fnUntraced(function*(deps: Needs, request: Request, subject?: string) {
  const { group } = yield* GroupAccess.actorIn(deps, request, "moderator", subject)
  const links = yield* deps.joining.store.invitations.ofGroup(group.id)
  return { group, links, working: links.find(({ state }) => state === "valid") }
})

const end = ({ joining }: Needs, links: ReadonlyArray<Invitation>) =>
  Effect.forEach(links, ({ id }) => joining.store.invitations.revoke(id))

const create = Effect.fnUntraced(function*(deps: Needs, request: Request, me: Account) {
  const { group, links, working } = yield* linksIn(deps, request, "make join link")
  if (working !== undefined) return working
  if (group.row.disabledAt !== null) {
    return yield* Effect.fail(withCode(forbidden("This group is suspended"), "group_closed"))
  }
  // If it is the caller's role on the server that lets people sign up, the staff's rule for second factors applies.
  const lowest = optionsOf(deps.settings).invitations_by
  const role = Roles.of(yield* anyAccount(deps, me.id))
  if (lowest !== "member" && SignUp.mayInvite(role, lowest)) yield* checkSecondFactor(deps, me)
  // They would work again if their makers got their roles back.
  yield* end(deps, links)
  const made = yield* deps.joining.store.invitations.create({
    account: me.id,
    code: InvitationLink.newCode(),
    note: "",
    group: group.id,
    groups: [group.id],
    maxUses: null,
    expirySeconds: null
  })
  return made ?? (yield* Effect.fail(InvitationLink.tooMany))
})

/**
 * The invitation in the path, and what the caller is to its groups. One that is not valid any more has only the groups
 * that they are in already, so that it still leads them there.
 */
const invitationIn = Effect.fnUntraced(function*(deps: Needs, { params: [code] }: Request, me: Account) {
  const invitation = yield* deps.joining.store.invitations.byCode(code!)
  if (invitation === undefined) return yield* Effect.fail(Joining.refusals.BadInvitation)
  const open = invitation.state === "valid" ? yield* Joining.groupsOf(deps, invitation) : []
  const memberships = (yield* deps.groups.store.memberships(me.id, invitation.groups))
    .filter(({ group, state }) => state === "member" || open.some(({ id }) => id === group))
  if (memberships.length === 0) return yield* Effect.fail(Joining.refusals.BadInvitation)
  const answer = Effect.suspend(() => deps.groups.store.byIds(memberships.map(({ group }) => group))).pipe(
    Effect.flatMap((groups) => GroupJson.entities(deps, me, groups.toSorted((a, b) => a.id < b.id ? -1 : 1))),
    Effect.map((groups) => Answer.json(groups))
  )
  return { invitation, memberships, answer }
})

const decodeJoin = Input.decoder(Schema.Struct({ confirmed: Input.maybe(Input.Flag) }))

const join = Effect.fnUntraced(function*(deps: Needs, request: Request, me: Account) {
  const { confirmed } = yield* decodeJoin(request.fields)
  const { answer, invitation, memberships } = yield* invitationIn(deps, request, me)
  if (memberships.every(({ state }) => state === "banned")) {
    return yield* Effect.fail(withCode(forbidden(Refusals.texts.banned), "group_banned"))
  }
  const lacking = memberships.filter(({ state }) => state !== "member" && state !== "banned")
  const madeAt = invitation.createdAt.getTime()
  // The group's own datacenter checks again, since a removal may not have arrived here yet.
  const wanted = yield* Effect.filter(
    lacking,
    ({ group }) => Effect.map(deps.groups.store.isRemovedSince(group, me.id, madeAt), (isRemoved) => !isRemoved)
  )
  if (lacking.length > 0 && wanted.length === 0) return yield* Effect.fail(GroupAccess.removedSinceLink)
  if (wanted.length > 0) {
    yield* Addressee.check(deps, invitation, { id: me.id, hasConfirmed: confirmed === true })
    // The use stays taken whatever follows, since some of the groups may have admitted the person by then.
    yield* Joining.withInvitation(deps, invitation, me.id, Effect.succeed(me))
    if (invitation.invitee) yield* deps.joining.store.personal.recordUser(invitation.id, invitation.invitee, me.id)
  }
  for (const { group } of wanted) {
    yield* InvitedGroups.admit(deps, me.id, group, madeAt)
    yield* MembershipChanges.accepted(deps, me, group)
  }
  return yield* answer
})

const InviteeAnswer = Output.object({
  invitee: Output.orNull(Output.object({
    name: Output.about(Output.Text, "May be empty"),
    account: Output.about(
      Output.oneOf(Addressee.owners),
      "Whose account has proven its address. With `other` it is not mine. With `unknown`, ask before using it up"
    )
  }))
})

const inviteeOf = Effect.fnUntraced(function*(deps: Needs, request: Request, me: Account) {
  const { invitation } = yield* invitationIn(deps, request, me)
  if (!invitation.invitee || invitation.state !== "valid") return Answer.json({ invitee: null })
  const account = yield* Addressee.ownerOf(deps, invitation, me.id)
  return Answer.json({ invitee: { name: invitation.invitee.name, account } })
})

const invalid = { 403: "The invitation is not valid, or has no group" }

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(
    personal(
      "GET",
      linkPath,
      "read:follows",
      (request) => Effect.map(linksIn(deps, request), ({ working }) => answerOf(deps, working))
    ),
    { summary: "A group's join link. For its moderators", answer: LinkAnswer }
  ),
  documented(
    personal(
      "POST",
      linkPath,
      "write:accounts",
      (request, me) => Effect.map(create(deps, request, me), (link) => answerOf(deps, link))
    ),
    { summary: "Make a group's join link, unless it has one. For its moderators", answer: LinkAnswer }
  ),
  documented(
    personal("DELETE", linkPath, "write:follows", (request) =>
      linksIn(deps, request, "end join link").pipe(
        Effect.flatMap(({ links }) => end(deps, links)),
        Effect.as(answerOf(deps, undefined))
      )),
    { summary: "End a group's join link. For its moderators", answer: LinkAnswer }
  ),
  documented(
    personal(
      "GET",
      joinPath,
      "read:follows",
      (request, me) => Effect.flatMap(invitationIn(deps, request, me), ({ answer }) => answer)
    ),
    { summary: "The groups of a join link or an invitation", answer: Output.list(GroupSchemas.Group), errors: invalid }
  ),
  documented(
    personal("GET", `${joinPath}/invitee`, "read:follows", (request, me) => inviteeOf(deps, request, me)),
    { summary: "Whom an invitation is for, if it is personal and valid", answer: InviteeAnswer, errors: invalid }
  ),
  documented(
    withRateClass("follow", personal("POST", joinPath, "write:follows", (request, me) => join(deps, request, me))),
    {
      summary: "Join the groups of a join link or an invitation, except those that have banned me, or removed me since",
      input: decodeJoin,
      fields: {
        confirmed: "Needed for an exclusive invitation to an address that no account has proven: it is meant for me"
      },
      answer: Output.list(GroupSchemas.Group),
      errors: { 403: "The invitation is not valid, has no group, is for another account, or is older than my removal" }
    }
  )
]
