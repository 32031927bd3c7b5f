/**
 * Suggests people to follow. Three things give a candidate points:
 * - The viewer's followees follow the candidate. A followee who follows few people gives more points to each (as in
 *   Adamic and Adar, 2003).
 * - People with the same taste follow the candidate. A random walk goes from the viewer to a followee, back to one of the
 *   followee's followers, and on to somebody whom this follower follows (as in SALSA; Gupta et al., "WTF: The Who to
 *   Follow Service at Twitter", 2013).
 * - The candidate is popular. Popularity matters only while the first two signals are weak.
 *
 * Only follows that the viewer may learn about count.
 *
 * Followees of followees alone find little when people follow few others, hence the walk. Long lists are sampled
 * evenly, which bounds the work. In trials that hid some follows of real graphs, points for following the viewer or for
 * influence found no more of them. A penalty for popularity helped in a graph of friends, and did much harm in
 * Twitter's.
 */
import { facts, isFollowVisible } from "@rookery/domain/graph/FollowVisibility"
import type { PopularAccount } from "@rookery/store/graph/GraphStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { familiarFollowers } from "./CommonFollows.ts"
import type { FollowLists } from "./FollowLists.ts"
import type { ScoreTable } from "./ScoreTable.ts"
import { includes, sample } from "./SortedNumbers.ts"
import * as Viewer from "./Viewer.ts"

/** Bounds of the work. Longer lists are sampled evenly. So a query adds at most 38,000 scores. */
export const bounds = {
  /** Sample sizes: the viewer's followees, and the followees of each followee. */
  followees: 50,
  followedByEach: 200,
  /** Sample sizes: people with the same taste in total, and the followees of each such person. */
  similar: 500,
  followedBySimilar: 50
} as const

/** The weights of followees' follows and of popularity, relative to the random walk. */
const friendWeight = 0.3
const popularWeight = 5

/** A followee with this many followers counts half. With fewer, popularity decides more. */
const fewFollowers = 3

/** A minimal weight, so that popularity ranks the candidates of a viewer who follows nobody. */
const popularityAlone = 1e-9

/** More people than asked for are ranked, since some may not be suggested. */
const sparePeople = 20
/** So many are ranked if the spare ones are not enough. */
const rankedMax = 1_000

/**
 * People in the viewer's community get this many times as many points, if the whole-graph job has found communities.
 */
const communityFactor = 2

/** Points of people who write about hashtags that the viewer follows. */
const tagWeight = 0.1

export type Reason = "friends" | "similar" | "tags" | "popular"

export interface Suggestion {
  readonly no: number
  readonly reason: Reason
  /** The viewer's followees who follow this person. */
  readonly followedBy: Uint32Array
}

export interface Sources {
  readonly popular: ReadonlyArray<PopularAccount>
  /** Authors of posts with hashtags that the viewer follows. */
  readonly tagAuthors: ReadonlyArray<number>
  readonly dismissed: Uint32Array
  /** Finds the people whose taste does not count. Missing without spam protection. */
  readonly discountedAmong?: (nos: ReadonlyArray<number>) => Effect.Effect<ReadonlySet<number>, StoreError>
}

/** Returns the accounts whose follows the viewer may learn about. */
const open = (lists: FollowLists, viewer: Viewer.Viewer, nos: Uint32Array): Effect.Effect<Uint32Array, StoreError> =>
  Effect.map(Viewer.factsOf(lists, viewer, nos), (found) => nos.filter((_, i) => isFollowVisible(found[i]!, 0)))

/** Returns people with the same taste, each with the probability of a visit by the random walk. */
const similarPeople = (viewer: Viewer.Viewer, followers: ReadonlyArray<Uint32Array>): ReadonlyMap<number, number> => {
  const chances = new Map<number, number>()
  const each = Math.ceil(bounds.similar / Math.max(1, followers.length))
  for (const list of followers) {
    const chosen = sample(list, each)
    const chance = list.length / (list.length + fewFollowers) / chosen.length
    for (const no of chosen) if (no !== viewer.no) chances.set(no, (chances.get(no) ?? 0) + chance)
  }
  return chances
}

/** Adds points for everybody in a list. Takes at most `max` people, evenly spread. */
const addAll = (scores: ScoreTable, nos: Uint32Array, max: number, points: number): void => {
  const step = Math.max(1, nos.length / max)
  for (let at = 0; at < nos.length; at += step) scores.add(nos[Math.floor(at)]!, points)
}

/** Points for everybody whom a friend follows. If the list is sampled, each gets more. */
const addFriend = (scores: ScoreTable, followed: Uint32Array): void =>
  addAll(
    scores,
    followed,
    bounds.followedByEach,
    friendWeight / Math.sqrt(followed.length + 1) * Math.max(1, followed.length / bounds.followedByEach)
  )

/** Reads the lists that give points. */
const readNeighbours = (lists: FollowLists, viewer: Viewer.Viewer, { discountedAmong }: Sources) =>
  Effect.gen(function*() {
    const friends = yield* open(lists, viewer, sample(viewer.followees, bounds.followees))
    const byFriends = yield* lists.read("followees", friends)
    const followers = yield* lists.read("followers", friends)
    const chances = similarPeople(viewer, followers)
    const visited = [...chances.keys()]
    const discounted = discountedAmong && visited.length > 0 ? yield* discountedAmong(visited) : undefined
    const similar = yield* open(lists, viewer, new Uint32Array(visited.filter((no) => discounted?.has(no) !== true)))
    return { byFriends, followers, chances, similar, bySimilar: yield* lists.read("followees", similar) }
  })

/** Sorts people by points again, with a bonus for members of the viewer's community. */
const byCommunity = (
  lists: FollowLists,
  viewer: number,
  people: ReadonlyArray<{ readonly no: number; readonly points: number }>
): Effect.Effect<ReadonlyArray<number>, StoreError> =>
  Effect.map(lists.read("community", [viewer, ...people.map(({ no }) => no)]), ([[own = 0] = [], ...communities]) => {
    const pointsOf = people.map(({ no, points }, i) => ({
      no,
      points: own > 0 && communities[i]![0] === own ? communityFactor * points : points
    }))
    return pointsOf.sort((a, b) => b.points - a.points).map(({ no }) => no)
  })

/** Adds all points and returns the best people. Must be synchronous, since all queries share the table. */
const rank = (
  scores: ScoreTable,
  viewer: Viewer.Viewer,
  neighbours: Effect.Success<ReturnType<typeof readNeighbours>>,
  sources: Sources,
  count: number
) => {
  const { byFriends, bySimilar, chances, followers, similar } = neighbours
  for (const list of byFriends) addFriend(scores, list)
  similar.forEach((no, i) => addAll(scores, bySimilar[i]!, bounds.followedBySimilar, chances.get(no)!))
  /** Popular people who have points from follows too. */
  const known = sources.popular.filter(({ no }) => scores.get(no) > 0)
  sources.tagAuthors.forEach((no, i) => scores.add(no, tagWeight / (i + 1)))
  const unsure = followers.reduce((sum, list) => sum + fewFollowers / (list.length + fewFollowers), 0)
  for (const { no, share } of sources.popular) scores.add(no, popularWeight * (unsure + popularityAlone) * share)
  const isSkipped = (no: number) =>
    no === viewer.no || includes(viewer.followees, no) || viewer.hidden.has(no) || includes(sources.dismissed, no)
  const best = scores.best(count, isSkipped).map((no) => ({ no, points: scores.get(no) }))
  scores.clear()
  return { best, known }
}

const isAmong = (accounts: ReadonlyArray<PopularAccount>, no: number): boolean =>
  accounts.some((account) => account.no === no)

/** Returns the best suggestions, at most `limit`. `scores` must be empty, and is empty afterwards. */
export const find = (
  lists: FollowLists,
  scores: ScoreTable,
  viewer: Viewer.Viewer,
  sources: Sources,
  limit: number
): Effect.Effect<ReadonlyArray<Suggestion>, StoreError> =>
  Effect.gen(function*() {
    const neighbours = yield* readNeighbours(lists, viewer, sources)
    const tagAuthors = new Set(sources.tagAuthors)
    const amongBest = (count: number) =>
      Effect.gen(function*() {
        const ranked = rank(scores, viewer, neighbours, sources, count)
        const candidates = yield* byCommunity(lists, viewer.no, ranked.best)
        const found = yield* Viewer.factsOf(lists, viewer, candidates)
        const allowed = candidates.filter((no, i) =>
          mayBeSuggested(found[i]!, isAmong(sources.popular, no) || tagAuthors.has(no))
        )
        return { known: ranked.known, chosen: allowed.slice(0, limit), hasMore: candidates.length === count }
      })
    const first = yield* amongBest(2 * limit + sparePeople)
    const { chosen, known } = first.chosen.length < limit && first.hasMore ? yield* amongBest(rankedMax) : first
    const reasonOf = (no: number, followedBy: Uint32Array): Reason => {
      if (followedBy.length > 0) return "friends"
      if (tagAuthors.has(no)) return "tags"
      return isAmong(sources.popular, no) && !isAmong(known, no) ? "popular" : "similar"
    }
    const followedBy = yield* familiarFollowers(lists, viewer, chosen)
    return chosen.map((no, i): Suggestion => ({ no, followedBy: followedBy[i]!, reason: reasonOf(no, followedBy[i]!) }))
  })

/**
 * Accounts that hide their follows are suggested only for reasons that have nothing to do with follows of single
 * people.
 */
const mayBeSuggested = (candidate: number, isPublicKnowledge: boolean): boolean =>
  (candidate & facts.discoverable) !== 0 && (candidate & (facts.suspended | facts.hiddenFromViewer)) === 0 &&
  ((candidate & facts.hidesFollows) === 0 || isPublicKnowledge)
