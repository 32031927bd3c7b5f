/** Puts new members into the groups of their invitation to the server, as soon as their account is open. */
import * as Groups from "@rookery/domain/groups/Groups"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as QueueWorker from "@rookery/observe/QueueWorker"
import type { GroupJoin } from "@rookery/store/groups/GroupStore"
import * as PendingWork from "@rookery/store/PendingWork"
import type { Invitations } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schedule, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import type { ApiError } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import type { Request } from "../../http/Route.ts"
import * as GroupAccess from "./GroupAccess.ts"

export type Needs = Pick<Deps, "blocksAndMutes" | "calls" | "groups" | "hydration">

export const parameters = { group_ids: Input.maybe(Input.listOf(Input.Id, Groups.perInvitationMax)) }

/** Returns the groups of a new invitation. Its maker must moderate each of them. */
export const check = (
  deps: GroupAccess.Needs,
  request: Request,
  given: bigint | ReadonlyArray<bigint> | null | undefined
): Effect.Effect<ReadonlyArray<AccountId>, ApiError | StoreError> =>
  Effect.forEach(
    new Set(Input.asList<bigint>(given ?? undefined)),
    Effect.fnUntraced(function*(id) {
      const group = yield* GroupAccess.anyGroup(deps, AccountId.make(id))
      yield* GroupAccess.require(deps, request, group, "moderator", "invitation link")
      return group.id
    })
  )

/** The front that opens an account wakes its worker. Only a crash, or an approval in another datacenter, waits. */
const everyMillis = 5_000
const claimMillis = 30_000

/**
 * Makes somebody a member, whatever the group's way of joining. Fails if they are banned, or were removed after
 * `linkMadeAt`, in milliseconds since 1970.
 */
export const admit = (
  deps: Needs,
  account: AccountId,
  group: AccountId,
  linkMadeAt?: number
): Effect.Effect<void, ApiError | StoreError> =>
  deps.groups.run(group, { _tag: "Act", action: "invite", account, ...linkMadeAt !== undefined && { linkMadeAt } })
    .pipe(
      Effect.andThen(deps.calls.setFollow(account, group, true)),
      Effect.asVoid
    )

const join = (deps: Needs, account: AccountId, group: AccountId) =>
  admit(deps, account, group).pipe(
    // A refusal, as by a deleted group, is final. Other failures are tried again.
    Effect.catchIf(
      (error) => error._tag === "ApiError" && error.status < 500 && error.status !== 429,
      (error) => Effect.logInfo("a new member cannot join a group of their invitation", error)
    )
  )

/** Returns a function that wakes the worker. */
export const start = (deps: Needs): Effect.Effect<() => void, never, Scope.Scope> =>
  QueueWorker.start({
    name: "group-joins",
    everyMillis,
    when: PendingWork.groupJoins,
    atOnce: 4,
    claim: (free) => deps.groups.store.claimJoins(free, claimMillis),
    handle: Effect.fnUntraced(function*({ account, groups }: GroupJoin) {
      for (const group of groups) yield* join(deps, account, group)
      deps.blocksAndMutes.drop(account)
      yield* deps.groups.store.finishJoin(account)
    })
  })

/** Waits, for about 3 s at most, until the worker has put a new member into their groups. */
export const joined = (invitations: Invitations, account: AccountId): Effect.Effect<void, StoreError> =>
  Effect.asVoid(
    Effect.repeat(invitations.awaitsGroups(account), {
      while: (awaits) => awaits,
      schedule: Schedule.spaced(50),
      times: 60
    })
  )
