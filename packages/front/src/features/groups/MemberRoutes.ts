/** Joining and leaving groups, a member's own choices, and what moderators do with people. */
import type { Command, peopleLists, PersonAction } from "@rookery/domain/groups/Commands"
import * as Groups from "@rookery/domain/groups/Groups"
import { AccountId } from "@rookery/domain/ids/Ids"
import type { RelationStore } from "@rookery/store/relations/RelationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { type ApiError, forbidden, withCode } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, optional, personal, type Request, type Route, route, withRateClass } from "../../http/Route.ts"
import * as AccountSchemas from "../accounts/AccountSchemas.ts"
import * as PeoplePages from "../accounts/PeoplePages.ts"
import type { Account } from "../auth/Identity.ts"
import { anyAccount, viewerOf } from "../RouteSteps.ts"
import * as GroupAccess from "./GroupAccess.ts"
import * as GroupJson from "./GroupJson.ts"
import { path } from "./GroupRoutes.ts"
import * as GroupSchemas from "./GroupSchemas.ts"
import * as MembershipChanges from "./MembershipChanges.ts"

interface Needs extends GroupJson.Needs, Pick<Deps, "blocksAndMutes" | "calls" | "hydration"> {
  readonly relations: RelationStore["Service"]
}

const decodeChoices = Input.decoder(Schema.Struct({ home: Input.maybe(Input.Flag), notify: Input.maybe(Input.Flag) }))
const decodeMarker = Input.decoder(Schema.Struct({ last_read_id: Input.MaybeId }))
const decodePage = Input.decoder(Schema.Struct(Input.Paging))
const decodePerson = Input.decoder(Schema.Struct({ account_id: Input.Id }))
const decodeRole = Input.decoder(Schema.Struct({ role: Schema.Literals(Groups.roles) }))

type OwnChange = (me: Account, group: AccountId, request: Request) => Effect.Effect<unknown, ApiError | StoreError>

/** Makes a route that changes what the caller is to a group, and answers with the group. */
const own = (deps: Needs, method: Route["method"], name: string, change: OwnChange) =>
  personal(method, `${path}/:id/${name}`, "write:follows", (request, me) =>
    Effect.gen(function*() {
      const group = yield* GroupAccess.inPath(deps, request)
      yield* change(me, group.id, request)
      return yield* GroupJson.answer(deps, me, group)
    }))

const requireMember = (deps: Needs, me: Account, group: AccountId) =>
  Effect.filterOrFail(
    GroupAccess.membershipOf(deps, me, group),
    ({ state }) => state === "member",
    () => GroupAccess.membersOnly
  )

/** A group is kept out of the home timeline like the reposts of a person. So Mastodon's apps can choose that too. */
const follow = (deps: Needs): OwnChange => Effect.fnUntraced(function*(me, group, request) {
  const { home, notify } = yield* decodeChoices(request.fields)
  const { state } = yield* GroupAccess.membershipOf(deps, me, group)
  yield* deps.calls.setFollow(me.id, group, true, {
    ...(typeof home === "boolean" ? { reblogs: home } : {}),
    ...(typeof notify === "boolean" ? { notify } : {})
  })
  yield* (state === "invited" ? MembershipChanges.accepted : MembershipChanges.changed)(deps, me, group)
})

const join = (deps: Needs): OwnChange => (me, group, request) =>
  Effect.andThen(GroupAccess.checkJoining(deps, me, group), follow(deps)(me, group, request))

const choose = (deps: Needs): OwnChange => (me, group, request) =>
  Effect.andThen(requireMember(deps, me, group), follow(deps)(me, group, request))

const leave = (deps: Needs): OwnChange => Effect.fnUntraced(function*(me, group) {
  yield* GroupAccess.beforeLeaving(deps, me, group)
  yield* deps.calls.setFollow(me.id, group, false)
  yield* MembershipChanges.changed(deps, me, group)
})

const markRead = (deps: Needs): OwnChange => Effect.fnUntraced(function*(me, group, request) {
  const given = Input.idOf((yield* decodeMarker(request.fields)).last_read_id)
  yield* requireMember(deps, me, group)
  const newest = (yield* deps.groups.store.unread(me.id, [group]))[0]?.newestId ?? 0n
  if (newest > 0n) {
    yield* deps.groups.store.markRead(me.id, group, given !== undefined && given < newest ? given : newest)
  }
})

const pageOf = (
  deps: Needs,
  request: Request,
  group: AccountId,
  list: (typeof peopleLists)[number],
  readers: PeoplePages.Readers = { viewer: undefined }
) =>
  Effect.flatMap(decodePage(request.fields), (paging) =>
    PeoplePages.page(deps, request, {
      ...readers,
      query: Input.cursorQuery(paging, 40, 80),
      read: ({ after = null, before = null, limit, upwards = false }) =>
        deps.groups.run(group, { _tag: "List", list, after, before, limit, upwards })
    }))

const members = (deps: Needs) =>
  route("GET", `${path}/:id/members`, optional("read:accounts"), (request) =>
    Effect.gen(function*() {
      const group = yield* GroupAccess.inPath(deps, request)
      if (group.visibility === "private") yield* GroupAccess.require(deps, request, group, "member")
      const roles = new Map((yield* deps.groups.store.roles(group.id)).map(({ id, role }) => [String(id), role]))
      const viewer = viewerOf(request)
      // Nobody hides from a moderator by a block.
      const { accounts, link } = yield* pageOf(
        deps,
        request,
        group.id,
        "members",
        {
          viewer: roles.has(String(viewer?.id)) ? undefined : viewer,
          outsider: group.visibility === "private" || (yield* GroupAccess.isMember(deps, viewer, group.id))
            ? undefined
            : { id: viewer?.id }
        }
      )
      return { ...Answer.json(accounts.map((one) => ({ ...one, group_role: roles.get(one.id) ?? "member" }))), link }
    }))

const moderated = (deps: Needs, list: "requests" | "invitations" | "bans", summary: string) =>
  documented(
    personal("GET", `${path}/:id/${list}`, "read:follows", (request) =>
      Effect.gen(function*() {
        const { group } = yield* GroupAccess.actorIn(deps, request, "moderator")
        const { accounts, link } = yield* pageOf(deps, request, group.id, list)
        return { ...Answer.json(accounts), link }
      })),
    { summary: `${summary}. For its moderators`, input: decodePage, answer: Output.paged(AccountSchemas.Account) }
  )

/** The person is in the path, or in the field `account_id`. */
const personOf = Effect.fnUntraced(function*(deps: Needs, { fields, params: [, param] }: Request) {
  const id = param === undefined
    ? AccountId.make((yield* decodePerson(fields)).account_id)
    : yield* Input.accountId(param)
  const row = yield* anyAccount(deps, id)
  return Groups.isPerson(row) ? row : yield* refuse("A group cannot be a member of a group", "cannot_invite")
})

const run = (deps: Needs, { id }: GroupAccess.Found, command: Command) =>
  Effect.as(deps.groups.run(id, command), Answer.json({}))

const act = (deps: Needs, method: Route["method"], pattern: string, action: PersonAction, summary: string) =>
  documented(
    personal(method, `${path}/:id/${pattern}`, "write:follows", (request, me) =>
      Effect.gen(function*() {
        const { id: account, username } = yield* personOf(deps, request)
        const { group, role } = yield* GroupAccess.actorIn(deps, request, "moderator", `${action} @${username}`)
        if (role !== "staff" && (action === "remove" || action === "ban")) {
          if (account === me.id) return yield* Effect.fail(forbidden(`You cannot ${action} yourself`))
          const theirs = (yield* deps.groups.store.roles(group.id)).find(({ id }) => id === account)?.role ?? "member"
          if (!Groups.outranks(role, theirs)) {
            return yield* Effect.fail(
              withCode(
                forbidden(`@${username} is ${theirs === "owner" ? "an" : "a"} ${theirs} of this group`),
                "role_required"
              )
            )
          }
        }
        // The group's datacenter may not know the blocks of these two.
        if (action === "invite") yield* GroupAccess.checkInviting(deps, me.id, account)
        return yield* run(deps, group, { _tag: "Act", action, account, by: me.id })
      })),
    {
      summary: `${summary}. For its moderators`,
      ...(pattern.includes(":") ? {} : { input: decodePerson }),
      answer: Output.empty
    }
  )

const setRole = (deps: Needs) =>
  personal("PUT", `${path}/:id/members/:account`, "write:follows", (request) =>
    Effect.gen(function*() {
      const { role } = yield* decodeRole(request.fields)
      const { id: account, username } = yield* personOf(deps, request)
      const { group, isStandIn = false } = yield* GroupAccess.actorIn(deps, request, "owner", `${role} @${username}`)
      if (isStandIn && (yield* deps.groups.store.isLastingOwner(group.id, account))) {
        return yield* Effect.fail(GroupAccess.notAsStandIn)
      }
      return yield* run(deps, group, { _tag: "SetRole", account, role, isTemporary: isStandIn })
    }))

const choices = {
  input: decodeChoices,
  fields: { home: "Whether its posts are in my home timeline", notify: "Whether its new posts notify me" },
  answer: GroupSchemas.Group
}

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(withRateClass("follow", own(deps, "POST", "join", join(deps))), {
    summary: "Join a group, ask to, or accept its invitation",
    ...choices
  }),
  documented(own(deps, "POST", "leave", leave(deps)), {
    summary: "Leave a group, withdraw a request, or decline an invitation",
    answer: GroupSchemas.Group
  }),
  documented(own(deps, "PATCH", "membership", choose(deps)), { summary: "Change my choices for a group", ...choices }),
  documented(own(deps, "POST", "read", markRead(deps)), {
    summary: "Mark a group's posts as read",
    input: decodeMarker,
    fields: { last_read_id: "Default: its newest post" },
    answer: GroupSchemas.Group
  }),
  documented(members(deps), {
    summary: "A group's members, the latest first. Those of a private group are only for its members",
    input: decodePage,
    answer: Output.paged(GroupSchemas.GroupMember)
  }),
  documented(setRole(deps), {
    summary: "Give a member a role. For the group's owners",
    input: decodeRole,
    answer: Output.empty
  }),
  act(deps, "DELETE", "members/:account", "remove", "Remove a member from a group"),
  moderated(deps, "requests", "The people who ask to join a group"),
  act(deps, "POST", "requests/:account/admit", "admit", "Admit somebody to a group"),
  act(deps, "POST", "requests/:account/reject", "reject", "Reject a request to join a group"),
  moderated(deps, "invitations", "The people who are invited to a group"),
  withRateClass("follow", act(deps, "POST", "invitations", "invite", "Invite somebody to a group")),
  act(deps, "DELETE", "invitations/:account", "uninvite", "Withdraw an invitation to a group"),
  moderated(deps, "bans", "The people who are banned from a group"),
  act(deps, "POST", "bans", "ban", "Remove somebody from a group, and keep them out"),
  act(deps, "DELETE", "bans/:account", "unban", "Lift a ban from a group")
]
