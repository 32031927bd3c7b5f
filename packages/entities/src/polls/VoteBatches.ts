/**
 * Commits votes in batches. A batch is one transaction with the votes in all polls that arrive together. A batch for
 * each post would be cheap for one popular post, but expensive for thousands of others.
 */
import { Bus } from "@rookery/bus/Bus"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { Post } from "@rookery/domain/posts/Post"
import * as Batcher from "@rookery/protocol/Batcher"
import { PollStore, type Vote, type VoteResult } from "@rookery/store/polls/PollStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as Invalidations from "../Invalidations.ts"
import type { Replication } from "../Replication.ts"

/** Maximum changes in one transaction. */
const batchMax = 512

export interface Committed<R> {
  readonly result: R
  /** The post with its new counts. Undefined if it does not exist any more. */
  readonly post: Post | undefined
}

/** Number of the datacenter that commits a batch; undefined for this one. */
type Committer = number | undefined

/** `write` commits the changes, and returns one result for each, in order. Each datacenter has its own batches. */
export const makeBatches = <A extends { readonly postId: PostId; readonly account: AccountId }, R, E>(
  write: (committer: Committer, changes: ReadonlyArray<A>) => Effect.Effect<ReadonlyArray<R>, E>
) =>
  Effect.gen(function*() {
    const posts = yield* PostStore
    const interacted = Invalidations.makeInteracted(yield* Bus)
    const send = (
      committer: Committer,
      changes: ReadonlyArray<A>
    ): Effect.Effect<ReadonlyArray<Committed<R>>, E | StoreError> =>
      Effect.gen(function*() {
        const results = yield* write(committer, changes)
        const ids = [...new Set(changes.map(({ postId }) => postId))]
        yield* interacted(ids, [...new Set(changes.map(({ account }) => account))])
        const byId = new Map((yield* posts.byIds(ids)).map((post) => [post.id, post]))
        return changes.map(({ postId }, i) => ({ result: results[i]!, post: byId.get(postId) }))
      })
    return yield* Batcher.makeKeyed({ batchMax, send })
  })

/** With `again`, a vote also counts if an earlier attempt has stored its choices. */
export type VoteBatches = (vote: Vote & { readonly again?: boolean }) => Effect.Effect<Committed<VoteResult>, Error>

/** The datacenter that owns a poll counts its votes. */
export const make = (replication: Pick<Replication, "ownerOf" | "vote">) =>
  Effect.gen(function*() {
    const polls = yield* PollStore
    const votes = yield* makeBatches((owner, all: ReadonlyArray<Vote>) =>
      owner === undefined ? polls.vote(all) : replication.vote(owner, all)
    )
    const send = (vote: Vote) => votes.request(replication.ownerOf(vote.postId), vote)
    const sendAgain = Effect.fnUntraced(function*(vote: Vote) {
      const committed = yield* send(vote)
      if (committed.result !== "Voted" && committed.result !== "Expired") return committed
      const [stored] = yield* polls.votes([vote])
      const isStored = stored !== undefined && vote.choices > 0 && (stored.choices & vote.choices) === vote.choices
      return isStored ? { ...committed, result: "Counted" as const } : committed
    })
    return (({ again = false, ...vote }) => again ? sendAgain(vote) : send(vote)) satisfies VoteBatches
  })
