/** Carries out commands in the datacenter that owns a group. The group's actors write its follows and blocks. */
import type { Change, Command } from "@rookery/domain/groups/Commands"
import type { GroupRole } from "@rookery/domain/groups/Groups"
import * as ImportantPosts from "@rookery/domain/groups/ImportantPosts"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { pinsMax } from "@rookery/domain/Limits"
import type { GroupStore, RoleRefusal } from "@rookery/store/groups/GroupStore"
import type { ModerationStore } from "@rookery/store/moderation/ModerationStore"
import type { RelationStore } from "@rookery/store/relations/RelationStore"
import { Effect, Struct } from "effect"
import type { Deps } from "../../Deps.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as AccountChanges from "../accounts/AccountChanges.ts"
import { anyAccount } from "../RouteSteps.ts"
import * as GroupAccess from "./GroupAccess.ts"
import type { Run } from "./GroupLookup.ts"

export interface Needs extends Pick<Deps, "accounts" | "blocksAndMutes" | "bus" | "calls" | "follows" | "hydration"> {
  readonly store: GroupStore["Service"]
  readonly moderation: ModerationStore["Service"]
  readonly relations: RelationStore["Service"]
}

const list = (deps: Needs, group: AccountId, command: Extract<Command, { _tag: "List" }>) => {
  const query = {
    ...command,
    before: command.before ?? undefined,
    after: command.after ?? undefined,
    withoutSuspended: true
  }
  if (command.list === "invitations") return deps.store.invitations(group, query)
  const page = command.list === "members"
    ? deps.follows.followers(group, query)
    : deps.relations.list(command.list === "bans" ? "blocks" : "follow_requests", group, query)
  return Effect.map(page, ({ accounts }) => accounts)
}

const roleRefusals: Readonly<Record<RoleRefusal, string>> = {
  NotMember: "Only members of the group can get a role in it",
  CannotAct: "A suspended or frozen account cannot get a role",
  LastOwner: "A group needs an owner who can act: appoint another one first, or delete the group"
}

const pinRefusals = {
  TooLarge: refuse(ImportantPosts.refusals.TooLarge, "group_too_large", ImportantPosts.membersMax),
  TooOften: refuse(ImportantPosts.refusals.TooOften, "too_many_important", ImportantPosts.perDayMax),
  TooManyPins: refuse(ImportantPosts.refusals.TooManyPins, "too_many_group_pins", pinsMax)
}

const setRole = (deps: Needs, group: AccountId, account: AccountId, role: GroupRole, isTemporary = false) =>
  Effect.flatMap(
    deps.store.changeRole(group, account, role, isTemporary),
    (refusal) =>
      refusal === undefined
        ? Effect.void
        : refuse(roleRefusals[refusal], refusal === "LastOwner" ? "last_owner" : "cannot_appoint")
  )

const act = Effect.fnUntraced(function*(deps: Needs, group: AccountId, command: Extract<Command, { _tag: "Act" }>) {
  const { account, action, by, linkMadeAt } = command
  const { calls, store } = deps
  switch (action) {
    case "admit":
    case "reject":
      return yield* calls.answerFollow(group, account, action === "admit")
    case "invite": {
      const [known] = yield* store.memberships(account, [group])
      if (known?.state === "banned") return yield* refuse("This person is banned from the group", "person_banned")
      if (known?.state === "member") return
      if (linkMadeAt !== undefined && (yield* store.isRemovedSince(group, account, linkMadeAt))) {
        return yield* Effect.fail(GroupAccess.removedSinceLink)
      }
      if (known?.state === "requested") return yield* calls.answerFollow(group, account, true)
      yield* GroupAccess.checkInviting(deps, group, account)
      // Release 0.4 may have left the role of an earlier membership.
      yield* setRole(deps, group, account, "member")
      return yield* store.setInvited(group, account, true, by)
    }
    case "uninvite":
      return yield* store.setInvited(group, account, false)
    case "remove":
    case "ban":
      yield* setRole(deps, group, account, "member")
      yield* store.setInvited(group, account, false)
      return yield* action === "ban" ? calls.setBlock(group, account, true) : calls.removeFollower(group, account)
    case "unban":
      return yield* calls.setBlock(group, account, false)
  }
})

const change = Effect.fnUntraced(function*(deps: Needs, group: AccountId, wanted: Change) {
  const locked = wanted.joining === undefined ? {} : { locked: wanted.joining !== "open" }
  yield* deps.accounts.update(group, { ...Struct.pick(wanted, ["displayName", "note", "discoverable"]), ...locked })
  yield* deps.store.change(group, wanted)
  yield* AccountChanges.profile(deps, yield* anyAccount(deps, group))
})

/** Runners delete the account, and every datacenter the posts that it owns (store/groups/GroupSweep.ts). */
const remove = Effect.fnUntraced(function*(deps: Needs, group: AccountId, by: AccountId | null) {
  const row = yield* anyAccount(deps, group)
  yield* deps.accounts.requestRemoval(group)
  yield* deps.moderation.hideDeleted(group, "delete_group", { by, reason: "" })
  yield* AccountChanges.profile(deps, row)
})

const write = Effect.fnUntraced(function*(deps: Needs, group: AccountId, command: Command) {
  if (command._tag === "Act") {
    yield* act(deps, group, command)
    deps.blocksAndMutes.drop(command.account)
    deps.hydration.dropAccount(group)
  } else if (command._tag === "SetRole") {
    // `setRole` takes the role `member` for anybody, since removals and invitations clear roles with it.
    const [known] = yield* deps.store.memberships(command.account, [group])
    if (known?.state !== "member") return yield* refuse(roleRefusals.NotMember, "cannot_appoint")
    yield* setRole(deps, group, command.account, command.role, command.isTemporary)
  } else if (command._tag === "Pin") {
    const isDone = yield* deps.store.setPinned(group, command.post, command.isPinned)
    if (!isDone) return yield* pinRefusals.TooManyPins
  } else if (command._tag === "MarkImportant") {
    const refusal = yield* deps.store.markImportant(group, command)
    if (refusal !== undefined) return yield* pinRefusals[refusal]
  } else if (command._tag === "UnmarkImportant") yield* deps.store.unmarkImportant(group, command.post)
  else if (command._tag === "Change") yield* change(deps, group, command.change)
  else if (command._tag === "Delete") yield* remove(deps, group, command.by ?? null)
})

export const make = (deps: Needs): Run => (group, command) => {
  if (command._tag === "List") return list(deps, group, command)
  return command._tag === "FindMember"
    ? Effect.map(deps.store.membersAmong(group, [command.account]), (ids) => ids.map((id) => ({ id, cursor: 0n })))
    : Effect.as(write(deps, group, command), [])
}
