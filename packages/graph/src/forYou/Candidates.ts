/**
 * Finds the posts that the recent engagement speaks for. Each runner searches the engagement of its own shards. All
 * that one account did is in one place, so the results of several runners can simply be added.
 */
import * as Score from "@rookery/domain/forYou/Score"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as ScoreTable from "../ScoreTable.ts"
import type { EngagementLog } from "./EngagementLog.ts"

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

/** Together these limit a search to 20,000 engagements of other people. */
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

type Table = ScoreTable.ScoreTable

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
  const tables = Array.from({ length: 5 }, ScoreTable.make)
  const [overlaps, byFollowees, bySimilar, named, totals] = tables as [Table, Table, Table, Table, Table]
  let popular = { ids: [] as ReadonlyArray<bigint>, at: -Infinity }

  const slotsOf = (ids: ReadonlyArray<bigint>): Array<number> =>
    ids.map((id) => posts.slotOf(Snowflake.low(id), Snowflake.high(id))).filter((slot) => slot !== -1)

  const followeesEngaged = (followees: ArrayLike<number>, touched: Set<number>): void => {
    const each = Math.min(bounds.ofFollowee, Math.floor(bounds.ofFollowees / followees.length))
    for (let i = 0; i < followees.length; i++) {
      log.ofAccount(followees[i]!, each, (slot, left, kind) => {
        byFollowees.add(slot, kind * left)
        if (named.get(slot) === 0) named.add(slot, followees[i]! * 4 + kind)
        touched.add(slot)
      })
    }
  }

  /** A post that few people engaged with says more about a taste than one that everybody likes. */
  const findSimilarPeople = ({ reader, seeds }: Question): ReadonlyArray<number> => {
    const slots = slotsOf(seeds)
    for (const seed of slots) {
      const rarity = 1 / Math.log2(2 + posts.countOf(seed))
      log.ofPost(seed, Math.floor(bounds.ofSeeds / slots.length), (person, _left, _kind, isEstablished) => {
        if (isEstablished && person !== reader) overlaps.add(person, rarity)
      })
    }
    return overlaps.best(bounds.people, never)
  }

  /** Similarity is the cube of the cosine, so that the few most similar people lead. Returns its sum. */
  const similarLikes = (people: ReadonlyArray<number>, touched: Set<number>): number => {
    let sum = 0
    for (const person of people) {
      const similarity = (overlaps.get(person) / Math.sqrt(log.ofAccount(person, bounds.ofPerson, never))) ** 3
      sum += similarity
      log.ofAccount(person, bounds.ofPerson, (slot, left, _kind, isEstablished) => {
        if (!isEstablished) return
        bySimilar.add(slot, similarity * left)
        touched.add(slot)
      })
    }
    return sum
  }

  const engagedOf = (slot: number): Score.Engaged => ({
    id: posts.idOf(slot),
    followees: byFollowees.get(slot),
    similar: bySimilar.get(slot),
    popular: posts.popularityOf(slot),
    count: posts.countOf(slot),
    followee: Math.floor(named.get(slot) / 4),
    kind: named.get(slot) % 4
  })

  return {
    ownOf: (account) => {
      const slots = new Set<number>()
      log.ofAccount(account, bounds.own, (slot) => void slots.add(slot))
      return Array.from(slots, posts.idOf)
    },
    find: (question, now) => {
      log.advance(Math.floor(now / 60_000))
      if (now - popular.at >= popularMillis || posts.end() < fewPosts) popular = { ids: mostPopular(log), at: now }
      for (const table of tables) table.clear()
      const touched = new Set(slotsOf(popular.ids))
      followeesEngaged(question.followees, touched)
      const similarity = similarLikes(findSimilarPeople(question), touched)
      const offered = slotsOf(question.offered)
      for (const slot of [...offered, ...slotsOf(question.excluded), ...slotsOf(question.seeds)]) touched.delete(slot)
      for (const slot of touched) {
        totals.add(
          slot,
          weights.followees_engaged * Score.damped(byFollowees.get(slot)) +
            weights.similar_likes * Math.sqrt(bySimilar.get(slot) / (similarity + priorSimilarity)) +
            weights.popular * Score.damped(posts.popularityOf(slot))
        )
      }
      return { posts: [...offered, ...totals.best(bounds.results, never)].map(engagedOf), similarity }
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
