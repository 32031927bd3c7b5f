/** The sizes, people and posts of the hot data set. Ids follow from the time of the load, so they need no query. */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { hash } from "node:crypto"

/** How many fans do each thing, at most `followers`. It is always the first ones. */
export interface Sizes {
  readonly followers: number
  /** They are notified of the star's posts. */
  readonly bells: number
  /** Likes of the viral post, a fifth with an emoji, and of the post that has nothing else. */
  readonly likes: number
  /** Votes in its poll, and bookmarks. */
  readonly votes: number
  /** Its replies, and its reposts. */
  readonly replies: number
  /** Its quotes, and also the posts with its hashtag, in each group, and in the conversation. */
  readonly quotes: number
  /** Members of each group, and followers of the hashtag. */
  readonly members: number
}

/** The proportions of a viral post. */
export const usualSizes = (followers: number): Sizes => {
  const oneIn = (every: number): number => Math.ceil(followers / every)
  const half = oneIn(2)
  return { followers, bells: half, likes: half, votes: oneIn(4), replies: oneIn(10), quotes: oneIn(50), members: half }
}

/** Every fan does everything. */
export const equalSizes = (n: number): Sizes => (
  { followers: n, bells: n, likes: n, votes: n, replies: n, quotes: n, members: n }
)

export const bystanders = 500
export const ordinaryPosts = 2_000
/** The star answers this many replies. */
const answers = 10
export const hashtag = "eclipse"
/** Only the star has one. */
export const password = "correct horse"
export const pollOptions = ["Yes", "No"]
export const emoji = "🎉"

export interface Person {
  readonly id: string
  readonly username: string
  readonly token: string
}

/** Consecutive ids, counted from 0. */
export interface Series {
  readonly at: (n: number) => string
  /** The same in SQL, for the expression `n`. */
  readonly sql: (n: string) => string
}

const idsPerMilli = 64
const seriesMillis = 20_000
export const followersMax = idsPerMilli * seriesMillis

/** The machine number is 0, which the first datacenter owns. */
export const seriesFrom = (millis: number): Series => ({
  at: (n) => String(Snowflake.make(millis + Math.floor(n / idsPerMilli), 0, n % idsPerMilli)),
  sql: (n) => `(${Snowflake.floorAt(millis)} + (((${n})::bigint / ${idsPerMilli}) << 22) + (${n}) % ${idsPerMilli})`
})

export const personOf = (id: string, username: string): Person => (
  { id, username, token: hash("sha256", username, "base64url") }
)

/** Oldest first. */
const postSeries = [
  "ordinary",
  "ordinaryReplies",
  "roots",
  "messages",
  "inGroup",
  "inPrivateGroup",
  "tagged",
  "quotes",
  "reposts",
  "replies",
  "answers"
] as const

export const make = (sizes: Sizes, now: number) => {
  const accounts = (daysAgo: number): Series => seriesFrom(now - daysAgo * 86_400_000)
  const person = (daysAgo: number, n: number, username: string): Person => personOf(accounts(daysAgo).at(n), username)
  const posts = Object.fromEntries(
    postSeries.map((name, i) => [name, seriesFrom(now - 600_000 + i * seriesMillis)])
  ) as Record<typeof postSeries[number], Series>
  return {
    sizes,
    cast: {
      star: person(90, 0, "star"),
      /** Wrote `onlyLiked`, and has no followers. */
      poet: person(90, 1, "poet"),
      /** Wrote all messages of the conversation with the star. */
      friend: person(90, 2, "friend"),
      /** Owns the server and both groups. */
      moderator: person(90, 3, "moderator"),
      group: person(90, 4, "fanclub"),
      privateGroup: person(90, 5, "backstage")
    },
    bystander: (n: number): Person => person(80, n, `bystander${n}`),
    bystanderIds: accounts(80),
    /** Fan `n` wrote post `n` of each series of the crowd. */
    fan: (n: number): Person => person(70, n, `fan${n}`),
    fanIds: accounts(70),
    posts,
    /** The star's post, with a poll and the hashtag. */
    viral: posts.roots.at(0),
    onlyLiked: posts.roots.at(1),
    /** The replies that the star answered, evenly spread. */
    answered: Array.from({ length: answers }, (_, i) => posts.replies.at(Math.floor(i * sizes.replies / answers))),
    /** A late reply. */
    mostLiked: posts.replies.at(Math.floor(0.85 * sizes.replies))
  }
}

export type Names = ReturnType<typeof make>
