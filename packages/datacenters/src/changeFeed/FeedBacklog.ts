/**
 * The changes that one receiver of the change feed has not confirmed. Those of a failed message are sent again, since a
 * gap would make the receiver reload all of this owner's posts and accounts, just when one of the two is overloaded.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import { Effect, Iterable as Iterables } from "effect"
import { randomUUID } from "node:crypto"
import type { OwnerCache } from "../owner/OwnerCache.ts"
import * as FeedMessage from "./FeedMessage.ts"

/** A backlog that needs more messages is replaced by a new epoch. */
const messagesMax = 50

export interface Backlog {
  readonly epoch: string
  /** The last sequence number that was taken, and the last one that the receiver has confirmed. */
  sequence: number
  confirmed: number
  /** The stamp of the last round that has sent messages (Stamps.ts), and the number of rounds since. */
  stamp: string
  idleRounds: number
  readonly posts: Map<PostId, FeedMessage.ChangedPost[1]>
  readonly accounts: Set<AccountId>
}

export const make = (): Backlog => ({
  epoch: randomUUID(),
  sequence: 0,
  confirmed: 0,
  stamp: "",
  idleRounds: 0,
  posts: new Map(),
  accounts: new Set()
})

/** Returns whether this round must send a message. */
export const countRound = (backlog: Backlog, stamp: string): boolean =>
  backlog.posts.size + backlog.accounts.size > 0 || backlog.stamp !== stamp || backlog.confirmed < backlog.sequence ||
  ++backlog.idleRounds >= FeedMessage.idleRounds

/** An empty backlog needs one message too. */
const messagesFor = ({ accounts, posts }: Backlog): number =>
  Math.max(1, Math.ceil(posts.size / FeedMessage.postsMax), Math.ceil(accounts.size / FeedMessage.accountsMax))

export const isTooLong = (backlog: Backlog): boolean => messagesFor(backlog) > messagesMax

/** Combines two changes of a post. Any other change than a rise of its likes makes the receiver load the post. */
const combined = (earlier: number | undefined, later: number | undefined): number | undefined =>
  earlier !== undefined && later !== undefined && later >= earlier ? later : undefined

export const addPost = ({ posts }: Backlog, id: PostId, likes: number | undefined): void =>
  void posts.set(id, posts.has(id) ? combined(posts.get(id), likes) : likes)

/** Sends the backlog, until a message fails. All numbers are taken first, so that 0.11 sees a gap after a failure. */
export const send = Effect.fnUntraced(function*<E>(
  backlog: Backlog,
  cache: Pick<OwnerCache, "accounts">,
  ask: (message: FeedMessage.Changes) => Effect.Effect<unknown, E>
) {
  backlog.idleRounds = 0
  const first = backlog.sequence + 1
  const last = backlog.sequence += messagesFor(backlog)
  for (let sequence = first; sequence <= last; sequence++) {
    const posts = [...Iterables.take(backlog.posts, FeedMessage.postsMax)]
    const accounts = [...Iterables.take(backlog.accounts, FeedMessage.accountsMax)]
    for (const [id] of posts) backlog.posts.delete(id)
    for (const id of accounts) backlog.accounts.delete(id)
    const putBack = Effect.sync(() => {
      for (const [id, likes] of posts) {
        backlog.posts.set(id, backlog.posts.has(id) ? combined(likes, backlog.posts.get(id)) : likes)
      }
      for (const id of accounts) backlog.accounts.add(id)
    })
    const sent = Effect.flatMap(cache.accounts(accounts), (totals) =>
      ask({
        epoch: backlog.epoch,
        stamp: backlog.stamp,
        sequence,
        follows: backlog.confirmed,
        hasMore: sequence < last,
        ...FeedMessage.encodePosts(posts),
        accounts: totals
      }))
    yield* Effect.onError(sent, () => putBack)
    backlog.confirmed = sequence
  }
})
