/** What the person who asks may learn. */
import { facts, isFollowVisible } from "@rookery/domain/graph/FollowVisibility"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { FollowLists } from "./FollowLists.ts"
import { includes } from "./SortedNumbers.ts"

export interface Viewer {
  readonly no: number
  readonly followees: Uint32Array
  /** Accounts that the viewer blocks or mutes, or that block the viewer. */
  readonly hidden: ReadonlySet<number>
}

export const make = (lists: FollowLists, no: number, hidden: ReadonlySet<number>): Effect.Effect<Viewer, StoreError> =>
  Effect.map(lists.read("followees", [no]), ([followees]) => ({ no, followees: followees!, hidden }))

/** Returns the facts of accounts for this viewer, as {@link isFollowVisible} needs them. */
export const factsOf = (
  lists: FollowLists,
  viewer: Viewer,
  nos: ArrayLike<number>
): Effect.Effect<ReadonlyArray<number>, StoreError> =>
  Effect.map(lists.facts(nos), (found) =>
    found.map((sum, i) => {
      const no = nos[i]!
      return sum |
        (no === viewer.no ? facts.isViewer : 0) |
        (includes(viewer.followees, no) ? facts.followedByViewer : 0) |
        (viewer.hidden.has(no) ? facts.hiddenFromViewer : 0)
    }))

/** Returns those of `followers` whose follow of `followee` the viewer may learn about. */
export const visibleFollowers = (
  lists: FollowLists,
  viewer: Viewer,
  followers: Uint32Array,
  followee: number
): Effect.Effect<Uint32Array, StoreError> =>
  followers.length === 0
    ? Effect.succeed(followers)
    : Effect.zipWith(
      factsOf(lists, viewer, followers),
      factsOf(lists, viewer, [followee]),
      (parties, [target]) => followers.filter((_, i) => isFollowVisible(parties[i]!, target!))
    )
