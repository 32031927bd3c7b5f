/**
 * Encodes many likes and their answers as bytes, since a schema for each would cost more than the rest of its message.
 * Items have a fixed size. Anything new goes into another key of the message.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { LikerState, PostCounters } from "@rookery/domain/posts/Counters"
import type { Post } from "@rookery/domain/posts/Post"

/** Most likes in one message. */
export const likesMax = 128

export interface Like {
  readonly postId: PostId
  readonly account: AccountId
  readonly liked: boolean
  readonly emoji?: string | undefined
  /** The version of the sender's copy of the post, if the counters can bring it up to date. */
  readonly version: number | undefined
}

/** A committed like. */
export interface Liked {
  readonly counters: PostCounters
  readonly state: LikerState
  /** The whole post, unless the sender has its version. */
  readonly post: Post | undefined
}

/** `gone`: the post is deleted or unknown. Null: the runner does not have the post's shard. */
export type Outcome = Liked | "gone" | null

export interface Answers {
  readonly answers: Uint8Array
  /** The whole posts that answers refer to. */
  readonly posts: ReadonlyArray<Post>
}

/** A like is `post | account | version or -1 | liked`. */
const likeBytes = 21

/** An answer is `flags | version | likes | reposts | replies | bookmarks | quotes | place in posts or -1`. */
const answerBytes = 32
const flags = { committed: 1, gone: 2, liked: 4, reposted: 8, bookmarked: 16, pinned: 32 }

export const isWhole = ({ length }: Uint8Array): boolean => length % likeBytes === 0 && length <= likesMax * likeBytes

const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)

export const encodeLikes = (likes: ReadonlyArray<Like>): Uint8Array => {
  const bytes = new Uint8Array(likes.length * likeBytes)
  const view = viewOf(bytes)
  likes.forEach(({ account, liked, postId, version = -1 }, i) => {
    const at = i * likeBytes
    view.setBigInt64(at, postId)
    view.setBigInt64(at + 8, account)
    view.setInt32(at + 16, version)
    view.setUint8(at + 20, Number(liked))
  })
  return bytes
}

/** The key of the message with the emoji of its likes, in their order. Most messages need none. */
export const encodeEmoji = (likes: ReadonlyArray<Like>): { readonly emoji?: ReadonlyArray<string | null> } =>
  likes.some(({ emoji }) => emoji !== undefined) ? { emoji: likes.map(({ emoji }) => emoji ?? null) } : {}

export const decodeLikes = (bytes: Uint8Array, emoji?: ReadonlyArray<string | null>): ReadonlyArray<Like> => {
  const view = viewOf(bytes)
  return Array.from({ length: bytes.length / likeBytes }, (_, i): Like => {
    const at = i * likeBytes
    const version = view.getInt32(at + 16)
    const like = {
      postId: view.getBigInt64(at) as PostId,
      account: view.getBigInt64(at + 8) as AccountId,
      liked: view.getUint8(at + 20) === 1,
      version: version < 0 ? undefined : version
    }
    return emoji === undefined ? like : { ...like, emoji: emoji[i] ?? undefined }
  })
}

const flagsOf = ({ counters, state }: Liked): number =>
  flags.committed | (state.liked ? flags.liked : 0) | (state.reposted ? flags.reposted : 0) |
  (state.bookmarked ? flags.bookmarked : 0) | (counters.pinned ? flags.pinned : 0)

export const encodeOutcomes = (outcomes: ReadonlyArray<Outcome>): Answers => {
  const answers = new Uint8Array(outcomes.length * answerBytes)
  const view = viewOf(answers)
  const posts: Array<Post> = []
  const placeOf = (post: Post): number => posts.includes(post) ? posts.indexOf(post) : posts.push(post) - 1
  const wordsOf = (outcome: Outcome): ReadonlyArray<number> => {
    if (outcome === null) return []
    if (outcome === "gone") return [flags.gone]
    const { bookmarks, likes, quotes, replies, reposts, version } = outcome.counters
    const place = outcome.post === undefined ? -1 : placeOf(outcome.post)
    return [flagsOf(outcome), version, likes, reposts, replies, bookmarks, quotes, place]
  }
  outcomes.forEach((outcome, i) => wordsOf(outcome).forEach((word, n) => view.setInt32(i * answerBytes + n * 4, word)))
  return { answers, posts }
}

export const decodeOutcomes = ({ answers, posts }: Answers): ReadonlyArray<Outcome> => {
  const view = viewOf(answers)
  return Array.from({ length: answers.length / answerBytes }, (_, i): Outcome => {
    const word = (n: number): number => view.getInt32(i * answerBytes + n * 4)
    const has = (flag: number): boolean => (word(0) & flag) !== 0
    if (!has(flags.committed)) return has(flags.gone) ? "gone" : null
    return {
      counters: {
        version: word(1),
        likes: word(2),
        reposts: word(3),
        replies: word(4),
        bookmarks: word(5),
        quotes: word(6),
        pinned: has(flags.pinned)
      },
      state: { liked: has(flags.liked), reposted: has(flags.reposted), bookmarked: has(flags.bookmarked) },
      post: word(7) < 0 ? undefined : posts[word(7)]
    }
  })
}
