/** What people do in `cells`. It is planned once, so that every number of cells gets the same load. */
import * as Seeded from "@rookery/testkit/Seeded"
import * as Words from "../archive/Words.ts"

export interface Post {
  readonly author: number
  readonly text: string
  readonly likers: ReadonlyArray<number>
}

/** People are numbered from 0. */
export interface Workload {
  readonly people: number
  /** The followers of the first people. Nobody else posts, so nobody else needs any. */
  readonly followers: ReadonlyArray<ReadonlyArray<number>>
  readonly posts: ReadonlyArray<Post>
}

export interface Shape {
  readonly people: number
  readonly authors: number
  readonly posts: number
  readonly meanFollowers: number
  readonly seed: number
}

export const likesPerPost = 3
const likesFromFollowers = 0.8
/** Of the logarithm of a follower count. With 1, the median is 61 % of the mean. */
const deviation = 1

const logNormal = (random: Seeded.Seeded, mean: number): number => {
  const normal = Math.sqrt(-2 * Math.log(1 - random.next())) * Math.cos(2 * Math.PI * random.next())
  return mean * Math.exp(deviation * normal - deviation ** 2 / 2)
}

/** Draws `count` different people other than `author`. */
const distinct = (count: number, author: number, draw: () => number): Array<number> => {
  const taken = new Set<number>()
  while (taken.size < count) {
    const person = draw()
    if (person !== author) taken.add(person)
  }
  return [...taken]
}

export const make = ({ authors, meanFollowers, people, posts, seed }: Shape): Workload => {
  const random = Seeded.make(seed)
  const anybody = (): number => random.int(people)
  const followers = Array.from(
    { length: authors },
    (_, author) => distinct(Math.min(Math.ceil(logNormal(random, meanFollowers)), people >> 1), author, anybody)
  )
  const post = (): Post => {
    const author = random.int(authors)
    const liker = (): number => random.chance(likesFromFollowers) ? random.pick(followers[author]!) : anybody()
    return { author, text: Words.text(random), likers: distinct(likesPerPost, author, liker) }
  }
  return { people, followers, posts: Array.from({ length: posts }, post) }
}
