/**
 * Caches the reads of a long thread with many concurrent readers (a crowd). The results have only ids, and deleted or
 * hidden replies are filtered afterwards for each viewer. The cache has no invalidation, since a busy thread changes
 * all the time.
 */
import { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { Post } from "@rookery/domain/posts/Post"
import type * as Replies from "@rookery/domain/posts/Replies"
import * as TopOrder from "@rookery/domain/replies/TopOrder"
import * as ClockCache from "@rookery/domain/structures/ClockCache"
import type { PostStore } from "@rookery/store/posts/PostStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema, type Scope } from "effect"
import * as LoadingCache from "../../../cache/LoadingCache.ts"
import { ScatterGather } from "../../../datacenters/ScatterGather.ts"
import type { Completed } from "../../../read/Owners.ts"

type Read<A> = Effect.Effect<A, StoreError>
type Candidates = Completed<ReadonlyArray<TopOrder.Candidate>>

export interface SharedReads {
  /** Counts a reader of the post's thread. Returns whether the reader is part of a crowd. */
  readonly admit: (post: Post) => boolean
  /** Notes how many replies a read has found. The post's counter has only direct replies. */
  readonly found: (post: Post, replies: number) => void
  /** The cached branches, for a reader in a crowd. Up to `sharedMillis` old. */
  readonly branches: (post: Post, query: Replies.BranchQuery) => Read<Replies.Branches>
  /** The candidates that are the same for every viewer, from all datacenters. See `PostStore.topReplies`. */
  readonly candidates: (post: Post, isInCrowd: boolean, screened: number) => Read<Candidates>
}

const sharedMillis = 2_000
/** The number of replies at which a thread counts as long. */
const longFrom = 100
/** Caching starts after this many readers of a long thread, each within `sharedMillis` of the previous reader. */
export const loneReadersMax = 4

/** Asks all datacenters: a reply's owner has the reply's likes, and the post's owner has the author's answers. */
const question = {
  name: "top-replies",
  request: Schema.toCodecJson(Schema.Struct({
    post: PostId,
    author: AccountId,
    screened: Schema.optionalKey(Schema.Int.check(Schema.isBetween({ minimum: 0, maximum: TopOrder.likedMax })))
  })),
  answer: Schema.toCodecJson(Schema.Struct({
    candidates: Schema.Array(
      Schema.Struct({ id: PostId, reason: Schema.Literals(TopOrder.reasons), likes: Schema.Int })
    )
  }))
}

/** Shares a read about a post. Further arguments are numbers, which become a part of the key. */
const shared = <A>(
  read: (post: PostId, author: AccountId, rest: ReadonlyArray<bigint>) => Read<A>,
  rowsOf: (value: A) => number
) =>
  Effect.map(
    LoadingCache.make<string, A>({
      bytesMax: 8 * 1024 * 1024,
      sizeOf: (value) => 200 + 150 * rowsOf(value),
      millis: sharedMillis,
      missingMillis: () => 0,
      batchMax: 1,
      loadsMax: 8,
      load: ([key = ""]) => {
        const [post, author, ...rest] = key.split(" ").map(BigInt)
        return Effect.map(read(PostId.make(post!), AccountId.make(author!), rest), (value) => new Map([[key, value]]))
      }
    }),
    (cache) => ({ author, id }: Post, ...rest: ReadonlyArray<bigint | number>): Read<A> =>
      Effect.map(cache.all([[id, author, ...rest].join(" ")]), ([value]) => value!)
  )

const makeAdmission = (): Pick<SharedReads, "admit" | "found"> => {
  const readers = ClockCache.make<PostId, number>(1024 * 1024)
  const readersOf = ({ id }: Post): number => {
    const slot = readers.find(id, performance.now())
    return slot === -1 ? 0 : readers.valueAt(slot)
  }
  const note = ({ id }: Post, count: number): void => readers.set(id, count, 100, performance.now() + sharedMillis)
  return {
    admit: (post) => {
      const earlier = readersOf(post)
      if (earlier > 0 || post.replies >= longFrom) note(post, earlier + 1)
      return earlier >= loneReadersMax
    },
    found: (post, replies) => {
      if (replies >= longFrom) note(post, Math.max(1, readersOf(post)))
    }
  }
}

export const make = Effect.fnUntraced(
  function*(posts: PostStore["Service"]): Effect.fn.Return<SharedReads, never, Scope.Scope> {
    const ask = yield* (yield* ScatterGather).share(
      question,
      ({ author, post, screened }) => Effect.all({ candidates: posts.topReplies(post, author, screened) })
    )
    const gather = (post: PostId, author: AccountId, screened: number): Read<Candidates> =>
      Effect.zipWith(
        posts.topReplies(post, author, screened),
        ask.all({ post, author, screened }),
        (own, { answers, missing }) => ({
          value: TopOrder.best(
            [...own, ...answers.flatMap(({ answer }) => answer.candidates)],
            screened || TopOrder.candidatesMax.liked
          ),
          isPartial: missing.length > 0
        }),
        { concurrent: true }
      )
    const candidates = yield* shared(
      (post, author, [screened]) => gather(post, author, Number(screened)),
      ({ value }) => value.length
    )
    const branches = yield* shared(
      (post, author, [from, size]) => posts.branches(post, { author, from: from!, size: Number(size) }),
      ({ replies }) => replies.length
    )
    return {
      ...makeAdmission(),
      branches: (post, { from, size }) => branches(post, from, size),
      candidates: (post, isInCrowd, screened) =>
        isInCrowd ? candidates(post, screened) : gather(post.id, post.author, screened)
    }
  }
)
