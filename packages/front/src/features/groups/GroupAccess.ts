/** Who may read a group, and who may act in it. */
import * as Roles from "@rookery/domain/accounts/Roles"
import * as Groups from "@rookery/domain/groups/Groups"
import * as Refusals from "@rookery/domain/groups/Refusals"
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { Group, Membership } from "@rookery/store/groups/GroupStore"
import type { RelationStore } from "@rookery/store/relations/RelationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { type ApiError, forbidden, notFound, withCode } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import type { Request } from "../../http/Route.ts"
import type { Account } from "../auth/Identity.ts"
import * as Scopes from "../auth/Scopes.ts"
import { checkSecondFactor } from "../moderation/AdminAccess.ts"
import { anyAccount, found, viewerOf } from "../RouteSteps.ts"

export type Needs = Pick<Deps, "accounts" | "groups">

type Result<A> = Effect.Effect<A, ApiError | StoreError>

export interface Found extends Group {
  readonly row: AccountRow
}

export const membersOnly = withCode(forbidden("Only members of this group can do that"), "members_only")

export const removedSinceLink = withCode(
  forbidden("You were removed from this group after this link was made"),
  "group_removed"
)

export const notAsStandIn = withCode(
  forbidden("A stand-in cannot delete the group, or change the role of its owner"),
  "role_required"
)

/** Returns a group, suspended or not; 404 if there is none. */
export const anyGroup = (deps: Needs, id: AccountId): Result<Found> =>
  Effect.gen(function*() {
    const group = yield* found(yield* deps.groups.find(id))
    return { ...group, row: yield* anyAccount(deps, id) }
  })

/** Returns the group in the path; 404 if it is suspended. */
export const inPath = (deps: Needs, request: Request): Result<Found> =>
  Input.accountId(request.params[0]!).pipe(
    Effect.flatMap((id) => anyGroup(deps, id)),
    Effect.filterOrFail(({ row }) => row.disabledAt === null, () => notFound())
  )

/** `inPath` for a read of the group's posts; 403 if it is private and the caller is no member. */
export const toRead = (deps: Needs, request: Request): Result<Found> =>
  Effect.gen(function*() {
    const group = yield* inPath(deps, request)
    const viewer = viewerOf(request)
    const mayRead = group.visibility === "public" ||
      (viewer !== undefined && (yield* deps.groups.isMember(group.id, viewer.id)))
    return mayRead ? group : yield* Effect.fail(membersOnly)
  })

export const membershipOf = (
  deps: Pick<Deps, "groups">,
  me: Account,
  group: AccountId
): Effect.Effect<Membership, StoreError> => Effect.map(deps.groups.store.memberships(me.id, [group]), ([one]) => one!)

export const isMember = (
  deps: Pick<Deps, "groups">,
  viewer: Account | undefined,
  group: AccountId
): Effect.Effect<boolean, StoreError> =>
  viewer === undefined
    ? Effect.succeed(false)
    : Effect.map(membershipOf(deps, viewer, group), ({ state }) => state === "member")

/** Somebody who may act in a group. `staff` stands above its owners. */
export interface Actor {
  readonly group: Found
  readonly role: Groups.GroupRole | "staff"
  /** Set if an owner is needed, and the caller only stands in for one. */
  readonly isStandIn?: boolean
}

const refusals = {
  member: membersOnly,
  moderator: withCode(forbidden("Only moderators of this group can do that"), "role_required"),
  owner: withCode(forbidden("Only owners of this group can do that"), "role_required")
}

/**
 * Fails with 403 unless the caller has at least this role in the group, or is of the staff and has a token for that.
 * `subject` says for the log what the staff does. Without it, they only read.
 */
export const require = (
  deps: Needs,
  { identity }: Request,
  group: Found,
  needed: Groups.GroupRole,
  subject?: string
): Result<Actor> =>
  Effect.gen(function*() {
    const me = identity?.account
    if (identity === undefined || me === undefined) return yield* Effect.fail(refusals[needed])
    const { isStandIn, role } = yield* membershipOf(deps, me, group.id)
    const hasRole = role !== null && Groups.isAtLeast(role, needed) && group.row.disabledAt === null
    // Somebody of the staff who stands in keeps the staff's rights.
    if (hasRole && !(isStandIn && needed === "owner")) return { group, role }
    const isStaff = Scopes.covers(identity.scopes, subject === undefined ? "admin:read" : "admin:write") &&
      Roles.of(yield* anyAccount(deps, me.id)) !== "none"
    if (!isStaff && hasRole) return { group, role, isStandIn }
    if (!isStaff) return yield* Effect.fail(group.row.disabledAt === null ? refusals[needed] : notFound())
    yield* checkSecondFactor(deps, me)
    const { store } = deps.groups
    yield* subject === undefined ? store.logReading(me.id, group.id) : store.logChange(me.id, group.id, subject)
    return { group, role: "staff" }
  })

/** `require` for the group in the path. The staff also reaches suspended groups. */
export const actorIn = (deps: Needs, request: Request, needed: Groups.GroupRole, subject?: string): Result<Actor> =>
  Input.accountId(request.params[0]!).pipe(
    Effect.flatMap((id) => anyGroup(deps, id)),
    Effect.flatMap((group) => require(deps, request, group, needed, subject))
  )

/** Fails with 403 if the person cannot join the group, or ask to. */
export const checkJoining = (deps: Pick<Deps, "groups">, me: Account, id: AccountId): Result<void> =>
  Effect.gen(function*() {
    const { state } = yield* membershipOf(deps, me, id)
    if (state === "banned") return yield* Effect.fail(withCode(forbidden(Refusals.texts.banned), "group_banned"))
    if (state === "none" && (yield* deps.groups.find(id))?.joining === "invitation") {
      return yield* Effect.fail(withCode(forbidden("You need an invitation to join this group"), "invitation_required"))
    }
  })

/** Fails with 422 if a block is between a person and their inviter, which is a moderator or the group itself. */
export const checkInviting = (
  { relations }: { readonly relations: RelationStore["Service"] },
  inviter: AccountId,
  invited: AccountId
): Result<void> =>
  Effect.flatMap(
    relations.between(inviter, [invited]),
    ([known]) =>
      known?.blocking === true || known?.blockedBy === true
        ? refuse("This person cannot be invited, because of a block", "cannot_invite")
        : Effect.void
  )

/** Call it before somebody leaves. Their role ends, and the last owner cannot leave. */
export const beforeLeaving = (deps: Pick<Deps, "groups">, me: Account, id: AccountId): Result<void> =>
  Effect.gen(function*() {
    const { role, state } = yield* membershipOf(deps, me, id)
    if (state === "invited") yield* deps.groups.run(id, { _tag: "Act", action: "uninvite", account: me.id })
    if (role !== null && role !== "member") {
      yield* deps.groups.run(id, { _tag: "SetRole", account: me.id, role: "member" })
    }
  })
