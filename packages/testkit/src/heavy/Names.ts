/** The sizes and people of the heavy data set. Ids follow from the time of the load, so they need no query. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { type Person, personOf, type Series, seriesFrom } from "../hot/Names.ts"

/** What one viewer has. */
export interface Sizes {
  readonly follows: number
  readonly followers: number
  readonly listed: number
  readonly tags: number
  /** Half are blocked and half are muted, and each had mentioned the viewer. A fifth as many people block the viewer. */
  readonly hidden: number
  readonly posts: number
  /** A tenth of the liked posts are also bookmarked. */
  readonly likes: number
  /** Likes of the viewer's posts. Each is a notification, as are followers, chats, mentions and reposts. */
  readonly liked: number
  /** Mentions of the viewer, and also reposts of the viewer's posts. */
  readonly mentions: number
  /** About one in a hundred is unread. */
  readonly chats: number
  readonly groups: number
  /** Strangers who ask to follow the viewer, and as many whose mentions the viewer's policy holds back, a few with a message. */
  readonly requests: number
}

const heavySizes: Sizes = {
  follows: 7_200,
  followers: 5_000,
  listed: 500,
  tags: 200,
  hidden: 5_000,
  posts: 50_000,
  likes: 200_000,
  liked: 83_000,
  mentions: 5_000,
  chats: 2_000,
  groups: 200,
  requests: 2_000
}

/** Enough to fill the pages that the heavy viewer's are compared with. */
const lightSizes: Sizes = {
  follows: 50,
  followers: 50,
  listed: 10,
  tags: 2,
  hidden: 10,
  posts: 100,
  likes: 200,
  liked: 80,
  mentions: 20,
  chats: 20,
  groups: 2,
  requests: 50
}

/** With 12,000 people, the planner still chose other plans for search than on a large server. */
export const people = 50_000
export const topics = 500
/** Members of each group, beside its owner and the viewers. */
export const members = 20
/** How often the talker has just answered the stranger. */
export const answers = 160

const dayMillis = 86_400_000
const givenNames = "ada ben cleo dan eva finn gus hana ivo jo kai lena max nora omar pia rui sam tara uma".split(" ")

export interface Viewer extends Person {
  readonly sizes: Sizes
  /** The id of the viewer's list. */
  readonly list: number
  /** The first of the 16 kinds in `posts` that are the viewer's. */
  readonly firstKind: number
}

export const make = (now: number) => {
  const accounts = (daysAgo: number): Series => seriesFrom(now - daysAgo * dayMillis)
  const person = (n: number): Person => personOf(accounts(80).at(n), `${givenNames[n % givenNames.length]}${n}`)
  const viewer = (n: number, username: string, sizes: Sizes): Viewer => (
    { ...personOf(accounts(90).at(n), username), sizes, list: n, firstKind: 16 * n }
  )
  const [from, to] = [now - 60 * dayMillis, now - 3_600_000]
  return {
    heavy: viewer(1, "heavy", heavySizes),
    light: viewer(2, "light", lightSizes),
    /** Owns the server and all groups. */
    owner: personOf(accounts(90).at(0), "owner"),
    /** Both viewers follow the first people, and hide those after the heavy viewer's followees. */
    person,
    personIds: accounts(80),
    /** Both viewers follow the talker, and have them on their list. */
    talker: person(0),
    stranger: person(people - 1),
    /** Every tenth group is private, beginning with the first. */
    group: (n: number): Person => personOf(accounts(70).at(n), `club${n}`),
    groupIds: accounts(70),
    /** The ids of `count` posts, spread evenly over 60 days. `kind`, below 64, keeps the series apart. */
    posts: (kind: number, count: number): Series => {
      const step = Math.floor((to - from) / count)
      return {
        at: (n) => String(Snowflake.make(from + n * step, 0, kind)),
        sql: (n) => `(${Snowflake.floorAt(from)} + ((${n})::bigint * ${step} << 22) + ${kind})`
      }
    },
    /** An id below all posts of the last `days`. */
    daysAgo: (days: number): string => String(Snowflake.floorAt(now - days * dayMillis)),
    answerIds: seriesFrom(now - 600_000)
  }
}

export type Names = ReturnType<typeof make>
