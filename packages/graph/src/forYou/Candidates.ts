/**
 * Finds candidates for "For you" in the recent engagement. Each runner searches the engagement of its own shards. All
 * engagements of an account are on one runner, so the results of several runners can simply be added.
 */
import * as Score from "@rookery/domain/forYou/Score"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { byMinute, type EngagementLog } from "./EngagementLog.ts"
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
  /** The sum of the similarities of all people whose engagements were read. */
  readonly similarity: number
}

/** Together these limit a search to 15,000 engagements of other people, times `depthOf`. */
export const bounds = {
  followees: 2_000,
  /** Engagements of all followees together, and of one. */
  ofFollowees: 4_000,
  ofFollowee: 50,
  /** Engagements of the reader. The latest are the seeds. */
  own: 200,
  seeds: 50,
  /** Engagements with all seeds together. */
  ofSeeds: 3_000,
  /** The closest people who engaged with the seeds, their engagements together, and those of one. */
  people: 300,
  ofPeople: 6_500,
  ofPerson: 200,
  /** Of the next closest, only the latest engagements are read. These count most in `similar_likes`. */
  others: 300,
  ofOther: 5,
  popular: 200,
  /** Maximum excluded posts. A longer list is cut from the front. */
  excluded: 3_000,
  /** Posts in the result, besides the offered ones. */
  results: 200
} as const

/**
 * Returns the factor by which `bounds` are scaled for a log of this size. A small log fits into the processor's cache.
 * In a large one, each step waits for memory and costs several times as much.
 */
export const depthOf = (engagements: number): number => engagements <= 100_000 ? 2 : engagements <= 500_000 ? 1 : 1 / 4

/** The seed at this index counts half for `related_posts`. */
export const seedsHalf = 4

/** The signal `related_posts` fades this many times more slowly than `similar_likes`. */
export const relatedSlowness = 64

/** Counts as one more person who engaged with nothing, so that a weak similarity gives a weak signal. */
export const priorSimilarity = 0.002

/** Finding the most popular posts reads all posts. It is repeated after this time, or always if they are few. */
const popularMillis = 30_000
const fewPosts = 500

export interface Candidates {
  /** Returns the posts that the account engaged with last. */
  readonly ownOf: (account: number) => ReadonlyArray<bigint>
  /** Returns the most popular posts as of the last search, best first. */
  readonly popular: () => ReadonlyArray<bigint>
  /** `now` is in milliseconds since 1970. */
  readonly find: (question: Question, now: number) => Found
}

/** Returns the seeds of a search: what the reader engaged with lately, and then their earlier likes. */
export const seedsFrom = (recent: ReadonlyArray<bigint>, liked: ReadonlyArray<bigint>): ReadonlyArray<bigint> =>
  [...new Set([...recent, ...liked.slice(0, bounds.seeds)])].slice(0, bounds.seeds)

const mostPopular = ({ posts }: EngagementLog): ReadonlyArray<bigint> => {
  const sums = new Float64Array(posts.end())
  for (let slot = 1; slot < sums.length; slot++) {
    if (posts.countOf(slot) >= Score.popularMin) sums[slot] = posts.popularityOf(slot)
  }
  return Tally.highest(sums, bounds.popular).sort((a, b) => sums[b]! - sums[a]!).map(posts.idOf)
}

/** Also sets the log's rates of fading. `share` is the fraction of all accounts that the log covers. */
export const make = (log: EngagementLog, settings: Score.Settings, share = 1): Candidates => {
  const { posts } = log
  const { fadeMillis, paceMillis, weights } = settings
  log.setFading(fadeMillis, paceMillis ?? Score.popularityHalfLifeMillis)
  const similarFades = byMinute((age) => Score.fade(age, paceMillis ?? fadeMillis))
  const relatedFades = byMinute((age) => Score.fade(age, relatedSlowness * (paceMillis ?? fadeMillis)))
  const people = Tally.make()
  const tally = Tally.make()
  let popular = { ids: [] as ReadonlyArray<bigint>, at: -Infinity }

  const slotsOf = (ids: ReadonlyArray<bigint>): Array<number> =>
    ids.map((id) => posts.slotOf(Snowflake.low(id), Snowflake.high(id))).filter((slot) => slot !== -1)

  const allowed = (reads: number): number => reads * depthOf(log.size())

  const lengthOf = (account: number): number => Math.min(bounds.ofPerson, log.activityOf(account) || Infinity)

  const followeesEngaged = (followees: ArrayLike<number>): void => {
    const each = Math.min(bounds.ofFollowee, Math.floor(allowed(bounds.ofFollowees) / followees.length) || 1)
    log.ofAccounts(followees, each, (followee, { kind, left, length, other }) => {
      for (let at = 0; at < length; at++) {
        const row = tally.rowOf(other[at]!)
        tally.followees[row]! += kind[at]! * left[at]!
        tally.followee[row] = followee
        tally.kind[row] = kind[at]!
      }
    })
  }

  /**
   * Sums for each person the seeds that they share with the reader, and returns the closest people. A post that few
   * people engaged with says more about a taste than one that everybody likes.
   */
  const findSimilarPeople = (reader: number, seeds: ReadonlyArray<number>) => {
    const recency = seeds.map((_, place) => Score.fade(place, seedsHalf))
    const recencies = recency.reduce((sum, one) => sum + one, 0)
    let left = allowed(bounds.ofSeeds)
    // What the older seeds do not use is left for the newer ones.
    for (let place = seeds.length - 1; place >= 0; place--) {
      const audience = posts.countOf(seeds[place]!) / share
      const rarity = 1 / Math.log2(2 + audience)
      const cosine = recency[place]! / recencies / Math.sqrt(audience)
      const { isEstablished, length, other } = log.ofPost(seeds[place]!, Math.floor(left / (place + 1)))
      left -= length
      for (let at = 0; at < length; at++) {
        if (isEstablished[at] === 0 || other[at] === reader) continue
        const row = people.rowOf(other[at]!)
        people.similar[row]! += rarity
        people.related[row]! += cosine
      }
    }
    const closeness = new Float64Array(people.size())
    for (let row = 0; row < closeness.length; row++) {
      closeness[row] = people.similar[row]! / Math.sqrt(lengthOf(people.slot[row]!))
    }
    let reads = allowed(bounds.ofPeople)
    const accounts = Tally.highest(closeness, allowed(bounds.people + bounds.others))
      .sort((a, b) => closeness[b]! - closeness[a]!).map((row) => people.slot[row]!)
    const closest = accounts.slice(0, allowed(bounds.people)).filter((account) => (reads -= lengthOf(account)) >= 0)
    return { closest, others: accounts.slice(closest.length, closest.length + allowed(bounds.others)) }
  }

  /**
   * One walk gives both signals. Similarity is the cube of the cosine, so that the few most similar people lead. For
   * related posts everybody counts, but less if they engage with much. Returns the sum of the similarities.
   */
  const peopleEngaged = (accounts: ReadonlyArray<number>, max: number): number => {
    const { related, rowOf, similar } = tally
    let sum = 0
    log.ofAccounts(accounts, max, (person, { age, isEstablished, length, other }) => {
      if (length === 0) return
      const own = people.rowOf(person)
      const root = Math.sqrt(lengthOf(person))
      const similarity = (people.similar[own]! / root) ** 3
      const overlap = people.related[own]! / root
      sum += similarity
      for (let at = 0; at < length; at++) {
        if (isEstablished[at] === 0) continue
        const row = rowOf(other[at]!)
        similar[row]! += similarity * similarFades[age[at]!]!
        related[row]! += overlap * relatedFades[age[at]!]!
      }
    })
    return sum
  }

  /** The score of each row, as far as this runner knows it. */
  const estimates = (similarity: number): Float64Array => {
    const scores = new Float64Array(tally.size())
    // A separate loop lets the cache misses of these reads overlap.
    for (let row = 0; row < scores.length; row++) scores[row] = posts.countOf(tally.slot[row]!)
    for (let row = 0; row < scores.length; row++) {
      const slot = tally.slot[row]!
      let score = weights.similar_likes * Math.sqrt(tally.similar[row]! / (similarity + priorSimilarity))
      if (tally.followee[row] !== 0) score += weights.followees_engaged * Score.damped(tally.followees[row]!)
      if (scores[row]! >= Score.popularMin) {
        score += weights.popular * Score.damped(posts.popularityOf(slot)) +
          weights.related_posts * Score.relatedness(tally.related[row]!, scores[row]! / share)
      }
      scores[row] = score
    }
    return scores
  }

  const engagedOf = (row: number): Score.Engaged => ({
    id: posts.idOf(tally.slot[row]!),
    followees: tally.followees[row]!,
    similar: tally.similar[row]!,
    related: tally.related[row]!,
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
    popular: () => popular.ids,
    find: (question, now) => {
      log.advance(Math.floor(now / 60_000))
      if (now - popular.at >= popularMillis || posts.end() < fewPosts) popular = { ids: mostPopular(log), at: now }
      people.clear()
      tally.clear()
      const seeds = slotsOf(question.seeds)
      for (const slot of slotsOf(popular.ids)) tally.rowOf(slot)
      followeesEngaged(question.followees)
      const { closest, others } = findSimilarPeople(question.reader, seeds)
      const similarity = peopleEngaged(closest, bounds.ofPerson) + peopleEngaged(others, bounds.ofOther)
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
  // The result of a single runner has each post once already.
  for (const post of results.length === 1 ? [] : results.flatMap((found) => found.posts)) {
    const known = merged.get(post.id)
    const { followee, kind } = known !== undefined && known.followee !== 0 ? known : post
    merged.set(post.id, {
      id: post.id,
      followees: post.followees + (known?.followees ?? 0),
      similar: post.similar + (known?.similar ?? 0),
      related: (post.related ?? 0) + (known?.related ?? 0),
      popular: post.popular + (known?.popular ?? 0),
      count: post.count + (known?.count ?? 0),
      followee,
      kind
    })
  }
  const sums = results.length === 1 ? results[0]!.posts : [...merged.values()]
  return sums.map(({ count, followee, followees, id, kind, popular, related = 0, similar }) => (
    { id, followees, similar: similar / similarity, related, popular, count, followee, kind }
  ))
}
