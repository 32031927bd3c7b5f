/** The reference model's groups: their members and roles, and what is shown where. A ban is a block by the group. */
import type { Policy } from "@rookery/domain/posts/Policies"
import * as Oracle from "../Oracle.ts"

export type Role = "member" | "moderator" | "owner"

export interface Group {
  readonly id: bigint
  readonly isPrivate: boolean
  readonly needsInvitation: boolean
  /**
   * In the order in which they joined. `readUpTo` is the newest post when they joined or last read the group. Only a
   * stand-in has a `formerRole`.
   */
  readonly members: Map<bigint, { role: Role; readUpTo: bigint; formerRole?: Role | undefined }>
  /** Who invited each person. */
  readonly invited: Map<bigint, bigint>
  readonly pins: Set<bigint>
  onlyModeratorsStart?: boolean
}

export interface ThreadRules {
  policy: Policy
  isLocked: boolean
  readonly hidden: Set<bigint>
}

export interface Model extends Oracle.Oracle {
  readonly suspended: Set<bigint>
  /** Deleted people and groups. */
  readonly deleted: Set<bigint>
  readonly groups: Map<bigint, Group>
  /** By the id of the first post. */
  readonly threads: Map<bigint, ThreadRules>
}

/** Stands for everybody who is logged out. */
export const visitor = 0n

export const make = (): Model => {
  const model: Model = {
    ...Oracle.make(),
    suspended: new Set(),
    deleted: new Set(),
    groups: new Map(),
    threads: new Map()
  }
  Oracle.addAccount(model, visitor)
  return model
}

export const isActive = (model: Model, account: bigint): boolean =>
  !model.suspended.has(account) && !model.deleted.has(account)

export const groupOf = (model: Model, { group }: Pick<Oracle.OraclePost, "group">): Group | undefined =>
  model.groups.get(group ?? visitor)

export const roleIn = (group: Group | undefined, person: bigint): Role | undefined => group?.members.get(person)?.role

export const moderates = (group: Group | undefined, person: bigint): boolean =>
  (roleIn(group, person) ?? "member") !== "member"

export const isBanned = (model: Model, group: Group | undefined, person: bigint): boolean =>
  group !== undefined && model.blocks.get(group.id)!.has(person)

export const markRead = (model: Model, group: Group, person: bigint): void => {
  group.members.get(person)!.readUpTo = [...model.posts.keys()].at(-1) ?? 0n
}

export const join = (model: Model, group: Group, person: bigint, role: Role = "member"): void => {
  if (group.members.has(person)) return
  group.members.set(person, { role, readUpTo: 0n })
  group.invited.delete(person)
  markRead(model, group, person)
  Oracle.setFollow(model, person, group.id, true)
}

export const leave = (model: Model, group: Group, person: bigint): void => {
  group.members.delete(person)
  group.invited.delete(person)
  Oracle.setFollow(model, person, group.id, false)
}

export const add = (
  model: Model,
  settings: Pick<Group, "id" | "isPrivate" | "needsInvitation">,
  name: string,
  owner: bigint
): Group => {
  const group: Group = { ...settings, members: new Map(), invited: new Map(), pins: new Set() }
  Oracle.addAccount(model, group.id, name)
  model.groups.set(group.id, group)
  join(model, group, owner, "owner")
  return group
}

export const mayJoin = (model: Model, group: Group, person: bigint): boolean =>
  isActive(model, group.id) && !Oracle.isBlocked(model, person, group.id) &&
  (!group.needsInvitation || group.invited.has(person) || group.members.has(person))

export const mayInvite = (model: Model, group: Group, by: bigint, person: bigint): boolean =>
  moderates(group, by) && !Oracle.isBlocked(model, person, by) && !Oracle.isBlocked(model, person, group.id)

const activeMembers = (model: Model, group: Group, role?: Role): ReadonlyArray<bigint> =>
  [...group.members.keys()].filter((one) => isActive(model, one) && (role === undefined || roleIn(group, one) === role))

/** Whether the group has an owner who can act if this person leaves or loses their role. */
export const canSpare = (model: Model, group: Group, person: bigint): boolean =>
  roleIn(group, person) !== "owner" || activeMembers(model, group, "owner").some((one) => one !== person)

export const isLastingOwner = (group: Group, person: bigint): boolean =>
  roleIn(group, person) === "owner" && group.members.get(person)!.formerRole === undefined

/** Stand-ins lose their roles when an owner can act again, and keep them when no owner is left. */
const settleStandIns = (model: Model, group: Group): void => {
  const owners = [...group.members.keys()].filter((one) => isLastingOwner(group, one) && !model.deleted.has(one))
  const isBack = owners.some((one) => isActive(model, one))
  if (owners.length > 0 && !isBack) return
  for (const member of group.members.values()) {
    if (isBack) member.role = member.formerRole ?? member.role
    member.formerRole = undefined
  }
}

export const setRole = (model: Model, group: Group, person: bigint, role: Role, isTemporary: boolean): void => {
  const member = group.members.get(person)!
  const former = member.formerRole ?? member.role
  member.formerRole = isTemporary && role !== "member" && role !== former ? former : undefined
  member.role = role
  settleStandIns(model, group)
}

/** After an owner's suspension or deletion, the longest-standing moderator, or else member, becomes one. */
const passOn = (model: Model, former: bigint): void => {
  for (const group of model.groups.values()) {
    settleStandIns(model, group)
    if (roleIn(group, former) !== "owner" || canSpare(model, group, former)) continue
    const heir = activeMembers(model, group, "moderator")[0] ?? activeMembers(model, group)[0]
    if (heir !== undefined) setRole(model, group, heir, "owner", true)
  }
}

/** A block between any two accounts. It ends a membership and the invitations between them; a ban also unpins. */
export const block = (model: Model, account: bigint, other: bigint): void => {
  Oracle.setBlock(model, account, other, true)
  for (const group of model.groups.values()) {
    if (group.id === account || group.id === other) leave(model, group, group.id === account ? other : account)
    for (const [person, by] of group.invited) {
      const isBetween = [person, by].includes(account) && [person, by].includes(other)
      if (isBetween || (group.id === account && by === other)) group.invited.delete(person)
    }
    for (const id of group.pins) {
      if (group.id === account && model.posts.get(id)!.author === other) group.pins.delete(id)
    }
  }
}

export const suspend = (model: Model, account: bigint): void => {
  model.suspended.add(account)
  passOn(model, account)
}

export const unsuspend = (model: Model, account: bigint): void => {
  model.suspended.delete(account)
  for (const group of model.groups.values()) settleStandIns(model, group)
}

/** Deletes a person or a group, with its posts and relations. */
export const removeAccount = (model: Model, account: bigint): void => {
  model.deleted.add(account)
  passOn(model, account)
  for (const post of model.posts.values()) {
    if (post.author === account || post.group === account) Oracle.remove(model, post.id)
  }
  for (const group of model.groups.values()) leave(model, group, account)
  for (const relation of [model.follows, model.blocks, model.mutes, model.likes]) {
    relation.get(account)?.clear()
    for (const accounts of relation.values()) accounts.delete(account)
  }
}

/** Whether the reader may open the post by itself. In their own group, moderators may whoever blocks whom. */
export const mayOpen = (model: Model, reader: bigint, post: Oracle.OraclePost): boolean =>
  moderates(groupOf(model, post), reader) ? !Oracle.isGone(model, post) : Oracle.maySee(model, reader, post)

/** Whether the person may like, vote, repost, quote, answer or edit. Who blocks a group still sees their own posts. */
export const mayActOn = (model: Model, person: bigint, post: Oracle.OraclePost): boolean =>
  Oracle.maySee(model, person, post) && !isBanned(model, groupOf(model, post), person) &&
  !model.blocks.get(person)!.has(Oracle.sourceOf(post))

/** Where a list of posts is: inside a group, on a person's profile, or neither. */
export interface Place {
  readonly group?: bigint | null | undefined
  readonly profile?: bigint
}

/** Whether a list that the post belongs in shows it to the reader, apart from their filters. */
export const isShown = (model: Model, reader: bigint, post: Oracle.OraclePost, place: Place = {}): boolean => {
  const group = groupOf(model, post)
  const isInside = group !== undefined && group.id === place.group
  if (isInside && moderates(group, reader)) return mayOpen(model, reader, post)
  return Oracle.maySee(model, reader, post) &&
    (post.repostOf === null || isShown(model, reader, model.posts.get(post.repostOf)!)) &&
    (post.author === place.profile || !model.mutes.get(reader)!.has(post.author)) &&
    (isInside || !Oracle.isInGroupAmong(model.mutes, reader, post))
}
