/** The accounts of `stars`, as indexes. Which stars are pulled is decided later, for each server. */
import * as Seeded from "@rookery/testkit/Seeded"
import { type DataSet, dataSets } from "../million/DataSets.ts"
import type { People } from "../million/People.ts"

/** Stars, the most popular first, and readers who follow some of them. */
export interface Fandom {
  readonly stars: ReadonlyArray<number>
  readonly readers: ReadonlyArray<number>
}

export interface Population extends People {
  readonly few: Fandom
  /** Ten times as many stars, which begin with those of `few`, and other readers. */
  readonly many: Fandom
  /** People who follow no star. */
  readonly ordinary: ReadonlyArray<number>
}

/** With fewer, a reader would follow most stars. */
export const peopleMin = 5_000

/** Shares of all accounts. */
const shares = { stars: 0.8, readers: 0.02 }
/** Shares of all posts. The first tenth of the stars writes nearly half. */
const activity = { first: 0.45, further: 0.47, ordinary: 0.08 }
/** Others follow only so that they have something to answer and repost. */
const follows = { stars: 100, ordinary: 100, ofOthers: 2 }

const skewed = (ranked: ReadonlyArray<number>, exponent: number, random: Seeded.Seeded): number =>
  ranked[Math.floor(random.next() ** exponent * ranked.length)]!

/** The first hundredth writes 5 % of the posts. */
export const anyAuthor = (ranked: ReadonlyArray<number>, random: Seeded.Seeded): number => skewed(ranked, 1.5, random)

export const make = (count: number, seed: number): Population => {
  const ordinary = [...Seeded.shuffled(Seeded.make(seed), Array.from({ length: count }, (_, i) => i))]
  const take = (share: number): Array<number> => ordinary.splice(0, Math.round(share * count))
  const many = { stars: take(shares.stars), readers: take(shares.readers) }
  const few = { stars: many.stars.slice(0, many.stars.length / 10), readers: take(shares.readers) }
  const authors = { first: few.stars, further: many.stars.slice(few.stars.length), ordinary }
  const starsOf = new Map([few, many].flatMap(({ readers, stars }) => readers.map((one) => [one, stars] as const)))
  return {
    count,
    few,
    many,
    ordinary,
    anyActive: (random) => anyAuthor(authors[random.weighted(activity)], random),
    followCount: (_, person) => starsOf.has(person) ? follows.stars + follows.ordinary : follows.ofOthers,
    anyFollowed: (random, person, place) => {
      const stars = starsOf.get(person)
      // The first hundredth of the stars gets a fifth of the draws.
      return stars !== undefined && place < follows.stars ? skewed(stars, 3, random) : random.pick(ordinary)
    }
  }
}

export const dataSet: DataSet = {
  ...dataSets["young"]!,
  people: 125_000,
  postsPerPerson: 5,
  historyDays: 7,
  makePeople: make
}
