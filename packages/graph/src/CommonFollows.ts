/** Whom two people both follow, and which people that somebody follows also follow another account. */
import { facts, isFollowVisible } from "@rookery/domain/graph/FollowVisibility"
import { graphListMax } from "@rookery/store/graph/GraphStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { FollowLists } from "./FollowLists.ts"
import { includes, intersection, intersectionWithUnsorted, union } from "./SortedNumbers.ts"
import * as Viewer from "./Viewer.ts"

/**
 * For each account, returns those of `people` who follow it. This reads whom each of `people` follows if a list of
 * followers is not complete: because it is too long, or because another datacenter owns the account.
 */
export const followersAmong = Effect.fnUntraced(
  function*(lists: FollowLists, people: Uint32Array, accounts: ReadonlyArray<number>) {
    const followers = yield* lists.read("followers", accounts)
    const about = yield* lists.facts(accounts)
    const isComplete = followers.map((list, i) => list.length < graphListMax && (about[i]! & facts.remote) === 0)
    const followed = isComplete.includes(false) ? yield* lists.read("followees", people) : []
    return accounts.map((account, i) => {
      const listed = intersectionWithUnsorted(people, followers[i]!)
      return isComplete[i] ? listed : union(listed, people.filter((_, at) => includes(followed[at]!, account)))
    })
  }
)

/** For each account, returns the viewer's followees who follow it. */
export const familiarFollowers = (
  lists: FollowLists,
  viewer: Viewer.Viewer,
  accounts: ReadonlyArray<number>
): Effect.Effect<ReadonlyArray<Uint32Array>, StoreError> =>
  Effect.flatMap(
    lists.familiar?.(viewer.no, viewer.followees, accounts) ?? followersAmong(lists, viewer.followees, accounts),
    (all) => Effect.forEach(all, (found, i) => Viewer.visibleFollowers(lists, viewer, found, accounts[i]!))
  )

/** Returns the accounts that both follow, as far as the viewer may learn about both follows. */
export const commonFollowees = (
  lists: FollowLists,
  viewer: Viewer.Viewer,
  one: number,
  other: number
): Effect.Effect<Uint32Array, StoreError> =>
  Effect.gen(function*() {
    const [first, second] = yield* lists.read("followees", [one, other])
    const common = intersection(first!, second!)
    const [firstFacts, secondFacts] = yield* Viewer.factsOf(lists, viewer, [one, other])
    const commonFacts = yield* Viewer.factsOf(lists, viewer, common)
    return common.filter((_, i) =>
      isFollowVisible(firstFacts!, commonFacts[i]!) && isFollowVisible(secondFacts!, commonFacts[i]!)
    )
  })
