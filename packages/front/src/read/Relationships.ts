/** How a viewer relates to other people, and whom a list of people shows them. `Rules.ts` decides about posts. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as VisibilityRules from "@rookery/domain/posts/VisibilityRules"
import type { FollowStore } from "@rookery/store/relations/FollowStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Account } from "../features/auth/Identity.ts"
import type { Hydrated } from "./Hydration.ts"
import * as ViewerContext from "./ViewerContext.ts"
import * as WithoutDatabase from "./WithoutDatabase.ts"

/** The sources of relations between people. */
export interface Relations {
  readonly follows: FollowStore["Service"]
  readonly blocksAndMutes: ViewerContext.ViewerContext
}

/** The accounts that the viewer follows, limited to those that matter for the decision. */
export type Follows = ReadonlySet<AccountId>

/** A viewer with the relations that the rules need. */
export interface Viewpoint {
  readonly viewer: Account | undefined
  readonly follows: Follows
  readonly blocksAndMutes: ViewerContext.Bits
  readonly readsRepliesTo: ReadsRepliesTo
  /** Whether `follows` includes the viewer's memberships in the groups of the posts being checked. */
  readonly loadsMemberships?: boolean
  /** The groups that the viewer moderates, among those that `withRoles` has looked up. */
  readonly moderated?: ReadonlySet<AccountId>
}

/** Whether the viewer reads replies to this person. In the home timeline these are the people whom they follow. */
export type ReadsRepliesTo = (account: AccountId) => boolean

export const nobody: Follows = new Set()

/** The viewer while they read a profile, or something inside a group. */
export const visiting = <V extends Account | undefined>(viewer: V, place: VisibilityRules.Visited | undefined): V =>
  viewer === undefined || place === undefined ? viewer : { ...viewer, visits: place }

/** The viewer's relationship to a person. */
export const relationshipTo = (
  { follows, blocksAndMutes, viewer }: Omit<Viewpoint, "readsRepliesTo">,
  person: { readonly id: AccountId; readonly no: number }
): VisibilityRules.Relationship => {
  if (viewer === undefined) return VisibilityRules.stranger
  if (viewer.no === person.no) return VisibilityRules.self
  const bits = blocksAndMutes.get(person.no)
  if (bits === undefined) return follows.has(person.id) ? VisibilityRules.follower : VisibilityRules.stranger
  return {
    self: false,
    follows: follows.has(person.id),
    blocked: ViewerContext.isBlocked(bits),
    mutes: ViewerContext.isMuted(bits),
    withoutReposts: ViewerContext.hidesReposts(bits),
    languages: blocksAndMutes.languages?.get(person.no),
    inExclusiveList: ViewerContext.isInExclusiveList(bits)
  }
}

/** Decides whether a list shows a person to the viewer. */
export type PeopleRule = (viewpoint: Omit<Viewpoint, "readsRepliesTo">, person: Person) => boolean

interface Person {
  readonly id: AccountId
  readonly no: number
}

/** For lists of people, such as followers or the people who liked a post. */
export const isListed: PeopleRule = (viewpoint, person) => VisibilityRules.isListed(relationshipTo(viewpoint, person))

/** For searches. They also find people whom the viewer blocks or mutes, so that the viewer can undo this. */
export const isFound: PeopleRule = ({ blocksAndMutes }, { no }) =>
  !ViewerContext.isOnlyBlockedBy(blocksAndMutes.get(no) ?? 0)

/** Returns the people that the viewer may see by this rule. */
export const peopleFor = <P extends Person>(
  { blocksAndMutes }: Pick<Relations, "blocksAndMutes">,
  viewer: Account | undefined,
  people: ReadonlyArray<P>,
  rule: PeopleRule
): Effect.Effect<ReadonlyArray<P>, StoreError> =>
  viewer === undefined
    ? Effect.succeed(people)
    : Effect.map(
      blocksAndMutes.of(viewer, () => people.map((person) => person.no)),
      (bits) => people.filter((person) => rule({ viewer, follows: nobody, blocksAndMutes: bits }, person))
    )

/**
 * Adds the groups that the viewer moderates. Roles are not cached, so a change counts at once. That costs a query only
 * if a block, a mute or a limit is about to hide a post of one of the viewer's groups.
 */
export const withRoles = (
  { follows }: Pick<Relations, "follows">,
  viewpoint: Viewpoint,
  items: ReadonlyArray<Hydrated | undefined>
): Effect.Effect<Viewpoint, StoreError> => {
  const { blocksAndMutes, viewer } = viewpoint
  const groups = new Set<AccountId>()
  for (const item of items) {
    if (item?.group === undefined || !ViewerContext.isMember(blocksAndMutes.get(item.group.row.no) ?? 0)) continue
    if (item.author.row.limited === true || !isListed(viewpoint, item.author.row)) groups.add(item.group.row.id)
  }
  return viewer === undefined || groups.size === 0 || WithoutDatabase.graceMillis() > 0
    ? Effect.succeed(viewpoint)
    : Effect.map(follows.moderatedAmong(viewer.id, [...groups]), (ids) => ({ ...viewpoint, moderated: new Set(ids) }))
}
