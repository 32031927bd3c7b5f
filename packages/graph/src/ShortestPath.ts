/** Finds the shortest chain of follows between two people, searched from both ends. */
import { isFollowVisible } from "@rookery/domain/graph/FollowVisibility"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { followersAmong } from "./CommonFollows.ts"
import type { FollowLists } from "./FollowLists.ts"
import { includes, intersection, intersectionWithUnsorted, sample } from "./SortedNumbers.ts"
import * as Viewer from "./Viewer.ts"

/**
 * For a chain of three steps, the search looks at this many accounts next to one end, spread over all of them. It takes
 * the end with fewer. So if both ends have more, it may miss a chain.
 */
export const neighboursMax = 1_000

/** Accounts that are checked together. The search ends with the first group that has a visible chain. */
const groupSize = 64

type Chain = ReadonlyArray<number>

interface Search {
  readonly lists: FollowLists
  readonly viewer: Viewer.Viewer
  readonly from: number
  readonly to: number
  /** Whom `from` follows. */
  readonly followees: Uint32Array
}

/** Whether the viewer may learn about all follows of a chain. */
const isVisible = (chain: ReadonlyArray<number>): boolean =>
  chain.every((follower, i) => i === chain.length - 1 || isFollowVisible(follower, chain[i + 1]!))

/** Returns the first of these chains that the viewer may see. All must have the same length. */
const firstVisible = (
  { lists, viewer }: Search,
  chains: ReadonlyArray<Chain>
): Effect.Effect<Chain | undefined, StoreError> =>
  chains.length === 0 ?
    Effect.succeed(undefined) :
    Effect.map(Viewer.factsOf(lists, viewer, chains.flat()), (facts) => {
      const length = chains[0]!.length
      return chains.find((_, i) => isVisible(facts.slice(i * length, (i + 1) * length)))
    })

const twoSteps = (search: Search): Effect.Effect<Chain | undefined, StoreError> =>
  Effect.flatMap(
    followersAmong(search.lists, search.followees, [search.to]),
    ([between]) => firstVisible(search, Array.from(between!, (no) => [search.from, no, search.to]))
  )

const threeSteps = (search: Search): Effect.Effect<Chain | undefined, StoreError> =>
  Effect.gen(function*() {
    const { followees, from, lists, to } = search
    const [followers] = yield* lists.read("followers", [to])
    const isForward = followees.length <= followers!.length
    const [near, far] = isForward ? [followees, followers!.toSorted()] : [followers!.toSorted(), followees]
    const intersect = isForward ? intersection : intersectionWithUnsorted
    const checked = sample(near, neighboursMax)
    for (let at = 0; at < checked.length; at += groupSize) {
      const group = checked.subarray(at, at + groupSize)
      const neighbours = yield* lists.read(isForward ? "followees" : "followers", group)
      const chains = Array.from(
        group,
        (no, i) =>
          Array.from(
            intersect(far, neighbours[i]!),
            (middle) => isForward ? [from, no, middle, to] : [from, middle, no, to]
          )
      )
      const found = yield* firstVisible(search, chains.flat())
      if (found !== undefined) return found
    }
    return undefined
  })

/**
 * Returns the shortest chain of one to three follows, with both ends. Undefined if there is none that the viewer may
 * see.
 */
export const find = (
  lists: FollowLists,
  viewer: Viewer.Viewer,
  from: number,
  to: number
): Effect.Effect<Chain | undefined, StoreError> =>
  Effect.gen(function*() {
    const [followees] = yield* lists.read("followees", [from])
    const search: Search = { lists, viewer, from, to, followees: followees! }
    const direct = yield* firstVisible(search, includes(search.followees, to) ? [[from, to]] : [])
    return direct ?? (yield* twoSteps(search)) ?? (yield* threeSteps(search))
  })
