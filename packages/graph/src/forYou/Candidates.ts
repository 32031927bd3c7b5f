/**
 * Finds the posts that the recent engagement speaks for. Each runner searches the engagement of its own shards. All
 * that one account did is in one place, so the results of several runners can simply be added.
 */
import * as Score from "@rookery/domain/forYou/Score"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as ScoreTable from "../ScoreTable.ts"
import type { EngagementLog } from "./EngagementLog.ts"
import * as Tally from "./Tally.ts"

export interface Question {
  readonly reader: number
  /** At most `bounds.followees` accounts whose engagement the reader may learn about. */
  readonly followees: ArrayLike<number>
  /** The posts that the reader engaged with last. */
  readonly seeds: ReadonlyArray<bigint>
  /** Posts from other sources. The result has all of them that somebody engaged with. */
  readonly offered: ReadonlyArray<bigint>
  readonly excluded: ReadonlyArray<bigint>
}

/** The result of one runner. Its values of `similar` are sums, which `merge` divides by `similarity`. */
export interface Found {
  readonly posts: ReadonlyArray<Score.Engaged>
  /** The sum of the similarities of all people who were asked. */
  readonly similarity: number
}

/** Together these limit a search to 15,000 engagements of other people. */
export const bounds = {
  followees: 2_000,
  /** Engagements of all followees together, and of one. */
  ofFollowees: 4_000,
  ofFollowee: 50,
  /** Engagements of the reader. The latest are the seeds. */
  own: 200,
  seeds: 20,
  /** Engagements with all seeds together. */
  ofSeeds: 6_000,
  people: 100,
  ofPerson: 50,
  popular: 200,
  /** Of more, the last ones count. */
  excluded: 3_000,
  /** Posts in the result, besides the offered ones. */
  results: 200
} as const

/** Counts as one more person who engaged with nothing, so that a weak similarity gives a weak signal. */
export const priorSimilarity = 0.002

/** Finding the most popular posts reads all posts. It is repeated after this time, or always if they are few. */
const popularMillis = 30_000
const fewPosts = 500

export interface Candidates {
  /** Returns the posts that the account engaged with last. */
  readonly ownOf: (account: number) => ReadonlyArray<bigint>
  /** `now` is in milliseconds since 1970. */
  readonly find: (question: Question, now: number) => Found
}

/** Returns the seeds of a search: what the reader engaged with in the last 48 hours, and then their earlier likes. */
export const seedsFrom = (recent: ReadonlyArray<bigint>, liked: ReadonlyArray<bigint>): ReadonlyArray<bigint> =>
  [...new Set([...recent, ...liked.slice(0, bounds.seeds)])].slice(0, bounds.seeds)

const never = (): boolean => false

const mostPopular = ({ posts }: EngagementLog): ReadonlyArray<bigint> => {
  const bestOf = (slots: Array<number>) =>
    slots.sort((a, b) => posts.popularityOf(b) - posts.popularityOf(a)).slice(0, bounds.popular)
  let best: Array<number> = []
  let least = 0
  for (let slot = 1; slot < posts.end(); slot++) {
    if (posts.countOf(slot) < Score.popularMin || posts.popularityOf(slot) <= least) continue
    if (best.push(slot) < 2 * bounds.popular) continue
    best = bestOf(best)
    least = posts.popularityOf(best.at(-1)!)
  }
  return bestOf(best).map(posts.idOf)
}

export const make = (log: EngagementLog, { weights }: Score.Settings): Candidates => {
  const { posts } = log
  const overlaps = ScoreTable.make()
  const tally = Tally.make()
  let popular = { ids: [] as ReadonlyArray<bigint>, at: -Infinity }

  const slotsOf = (ids: ReadonlyArray<bigint>): Array<number> =>
    ids.map((id) => posts.slotOf(Snowflake.low(id), Snowflake.high(id))).filter((slot) => slot !== -1)

  const followeesEngaged = (followees: ArrayLike<number>): void => {
    const each = Math.min(bounds.ofFollowee, Math.floor(bounds.ofFollowees / followees.length))
    log.ofAccounts(followees, each, (followee, { kind, left, length, other }) => {
      for (let at = 0; at < length; at++) {
        const row = tally.rowOf(other[at]!)
        tally.followees[row]! += kind[at]! * left[at]!
        tally.followee[row] = followee
        tally.kind[row] = kind[at]!
      }
    })
  }

  /** A post that few people engaged with says more about a taste than one that everybody likes. */
  const findSimilarPeople = (reader: number, seeds: ReadonlyArray<number>): ReadonlyArray<number> => {
    for (const seed of seeds) {
      const rarity = 1 / Math.log2(2 + posts.countOf(seed))
      const { isEstablished, length, other } = log.ofPost(seed, Math.floor(bounds.ofSeeds / seeds.length))
      for (let at = 0; at < length; at++) {
        if (isEstablished[at] === 1 && other[at] !== reader) overlaps.add(other[at]!, rarity)
      }
    }
    return overlaps.best(bounds.people, never)
  }

  /** Similarity is the cube of the cosine, so that the few most similar people lead. Returns its sum. */
  const similarLikes = (people: ReadonlyArray<number>): number => {
    let sum = 0
    log.ofAccounts(people, bounds.ofPerson, (person, { isEstablished, left, length, other }) => {
      if (length === 0) return
      const similarity = (overlaps.get(person) / Math.sqrt(length)) ** 3
      sum += similarity
      for (let at = 0; at < length; at++) {
        if (isEstablished[at] === 1) tally.similar[tally.rowOf(other[at]!)]! += similarity * left[at]!
      }
    })
    return sum
  }

  /** The score of each row, as far as this runner knows it. */
  const estimates = (similarity: number): Float64Array => {
    const scores = new Float64Array(tally.size())
    // In a loop of their own, these reads wait for memory at the same time.
    for (let row = 0; row < scores.length; row++) scores[row] = posts.countOf(tally.slot[row]!)
    for (let row = 0; row < scores.length; row++) {
      const slot = tally.slot[row]!
      let score = weights.similar_likes * Math.sqrt(tally.similar[row]! / (similarity + priorSimilarity))
      if (tally.followee[row] !== 0) score += weights.followees_engaged * Score.damped(tally.followees[row]!)
      if (scores[row]! >= Score.popularMin) score += weights.popular * Score.damped(posts.popularityOf(slot))
      scores[row] = score
    }
    return scores
  }

  const engagedOf = (row: number): Score.Engaged => ({
    id: posts.idOf(tally.slot[row]!),
    followees: tally.followees[row]!,
    similar: tally.similar[row]!,
    popular: posts.popularityOf(tally.slot[row]!),
    count: posts.countOf(tally.slot[row]!),
    followee: tally.followee[row]!,
    kind: tally.kind[row]!
  })

  return {
    ownOf: (account) => {
      const { length, other } = log.ofAccount(account, bounds.own)
      return Array.from(new Set(other.subarray(0, length)), posts.idOf)
    },
    find: (question, now) => {
      log.advance(Math.floor(now / 60_000))
      if (now - popular.at >= popularMillis || posts.end() < fewPosts) popular = { ids: mostPopular(log), at: now }
      overlaps.clear()
      tally.clear()
      const seeds = slotsOf(question.seeds)
      for (const slot of slotsOf(popular.ids)) tally.rowOf(slot)
      followeesEngaged(question.followees)
      const similarity = similarLikes(findSimilarPeople(question.reader, seeds))
      const scores = estimates(similarity)
      const offered = slotsOf(question.offered).map(tally.rowOf)
      const excluded = [...seeds, ...slotsOf(question.excluded.slice(-bounds.excluded))].map(tally.rowOf)
      for (const row of [...offered, ...excluded]) if (row < scores.length) scores[row] = 0
      return { posts: [...offered, ...Tally.highest(scores, bounds.results)].map(engagedOf), similarity }
    }
  }
}

/** Adds up the results of all runners. */
export const merge = (results: ReadonlyArray<Found>): ReadonlyArray<Score.Engaged> => {
  const similarity = results.reduce((sum, found) => sum + found.similarity, priorSimilarity)
  const merged = new Map<bigint, Score.Engaged>()
  for (const post of results.flatMap((found) => found.posts)) {
    const known = merged.get(post.id)
    const { followee, kind } = known !== undefined && known.followee !== 0 ? known : post
    merged.set(post.id, {
      id: post.id,
      followees: post.followees + (known?.followees ?? 0),
      similar: post.similar / similarity + (known?.similar ?? 0),
      popular: post.popular + (known?.popular ?? 0),
      count: post.count + (known?.count ?? 0),
      followee,
      kind
    })
  }
  return [...merged.values()]
}
