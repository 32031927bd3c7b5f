/** The score of a post in the "For you" timeline: a weighted sum of signals, each of which fades with age. */

/** Why a post is a candidate. The names are those of the API. */
export const sources = [
  "followed_account",
  "followed_hashtag",
  "followees_engaged",
  "similar_likes",
  "community",
  "popular",
  "small_account",
  "recent",
  "related_posts"
] as const
export type Source = (typeof sources)[number]

export interface Settings {
  readonly weights: Readonly<Record<Source, number>>
  /** At this age, a post and an engagement count half. */
  readonly fadeMillis: number
  /**
   * The same for what strangers did, in `similar_likes` and `popular`. It follows the server's pace (Tuning.ts).
   * Without it, these use `fadeMillis` and `popularityHalfLifeMillis`.
   */
  readonly paceMillis?: number
  /** What the operator has left to the server. The values here apply until it has measured better ones. */
  readonly automatic?: ReadonlyArray<Source | "fade">
  /** What younger accounts do counts only for their followers. */
  readonly newAccountMillis: number
}

export const defaults: Settings = {
  weights: {
    followed_account: 1,
    followed_hashtag: 0.7,
    followees_engaged: 1,
    similar_likes: 5,
    community: 0.1,
    popular: 0.05,
    small_account: 0.2,
    recent: 0.05,
    related_posts: 5
  },
  fadeMillis: 3_600_000,
  newAccountMillis: 72 * 3_600_000
}

/** How long an engagement counts at least. */
export const engagementMillis = 48 * 3_600_000

/** The newest this many engagements count for longer, up to `postAgeMillisMax`. So a quiet server remembers more. */
export const engagementsKept = 50_000

/** Popularity is a running sum, so it can only fade exponentially. */
export const popularityHalfLifeMillis = 6 * 3_600_000

/** Older posts are never recommended. So what a reader has seen can be forgotten after this time. */
export const postAgeMillisMax = 14 * 86_400_000

/** The database stores these numbers. Each is also the weight of its kind: a reply takes more effort than a like. */
export const kinds = { like: 1, repost: 2, reply: 3 } as const
export type Kind = (typeof kinds)[keyof typeof kinds]

/** A post needs this many engagements of established accounts to count as popular. */
export const popularMin = 2

/** What the recent engagement says about one post, for one reader. All sums have faded with each engagement's age. */
export interface Engaged {
  readonly id: bigint
  /** The sum of engagements by the reader's followees. */
  readonly followees: number
  /** The share of the people with the same likes who engaged, from 0 to 1. */
  readonly similar: number
  /** How much the post's people overlap with those of the reader's posts. */
  readonly related?: number
  /** The sum and the number of engagements by established accounts. */
  readonly popular: number
  readonly count: number
  /** The local number of one followee who engaged, and the kind of their engagement. 0 if there is none. */
  readonly followee: number
  readonly kind: number
}

/** The sources of a post that do not come from engagement. */
export type Offer = Extract<Source, "followed_account" | "followed_hashtag" | "community" | "small_account" | "recent">

/** Values by source, before their weights. Sources that did not find the post are missing. */
export type Signals = Partial<Record<Source, number>>

/** Falls more slowly than by half-lives, so that yesterday's best posts can still beat today's ordinary ones. */
export const fade = (ageMillis: number, fadeMillis: number): number => 1 / (1 + Math.max(0, ageMillis) / fadeMillis)

/** Keeps the thousandth like from counting as much as the first. */
export const damped = (sum: number): number => Math.log2(1 + sum)

/** Dividing by the size of the post's audience makes the overlap a cosine, so that it does not favour popular posts. */
export const relatedness = (related: number, count: number): number => Math.sqrt(related / Math.sqrt(count))

/** `ageMillis` is the age of the post. */
export const signalsOf = (
  offers: ReadonlyArray<Offer>,
  engaged: Engaged | undefined,
  ageMillis: number,
  { fadeMillis }: Settings
): Signals => {
  const signals: Signals = {}
  for (const offer of offers) if (offer !== "community") signals[offer] = fade(ageMillis, fadeMillis)
  if (engaged === undefined) return signals
  if (engaged.followees > 0) signals.followees_engaged = damped(engaged.followees)
  if (engaged.similar > 0) signals.similar_likes = Math.sqrt(engaged.similar)
  if (engaged.count >= popularMin) {
    const { count, related = 0 } = engaged
    if (related > 0) signals.related_posts = relatedness(related, count)
    signals.popular = damped(engaged.popular)
    // Trends also count new accounts. So a trend is worth only what established accounts add to it.
    if (offers.includes("community")) signals.community = signals.popular
  }
  return signals
}

export const sumOf = (signals: Signals, { weights }: Settings): number => {
  let sum = 0
  for (const source in signals) sum += weights[source as Source] * signals[source as Source]!
  return sum
}

/** Returns the sources of a post, the one that adds most to its score first. */
export const strongestFirst = (signals: Signals, { weights }: Settings): ReadonlyArray<Source> =>
  sources.filter((source) => signals[source] !== undefined)
    .sort((a, b) => weights[b] * signals[b]! - weights[a] * signals[a]!)
