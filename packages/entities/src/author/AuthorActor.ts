/**
 * The `Author` actor: its mailbox of new posts, and what it does with them. It is a plain object, so that a post can
 * afford to start it (docs/decisions/0192). `Authors.ts` starts and stops the actors of a runner, and gives them turns.
 */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import type { Post, PostDraft } from "@rookery/domain/internal/posts/Post"
import type * as Tracing from "@rookery/observe/internal/Tracing"
import type { NotFound, Refused, Unavailable } from "@rookery/protocol/internal/Errors"
import type { PublishResult } from "@rookery/store/internal/posts/PostStore"
import * as StaleVersions from "../StaleVersions.ts"
import * as AuthorState from "./AuthorState.ts"
import * as Commits from "./Commits.ts"
import type { FollowerCache } from "./FollowerCache.ts"
import type * as NewPosts from "./NewPosts.ts"

export type Answer = Post | Unavailable | NotFound | Refused

export interface AuthorActor extends AuthorState.AuthorState {
  /** Posts that wait for a turn, oldest first. */
  mailbox: Array<Submission>
  /** Whether it waits for a turn or has one. It has one at a time, so its posts commit in the order of the mailbox. */
  isBusy: boolean
  /** The cluster's entities that pass messages to it now: one or none, except while one replaces another. */
  entities: number
  /** When it last had a post, in milliseconds since 1970. */
  usedAt: number
}

/** A post in a mailbox. */
export interface Submission {
  readonly state: AuthorActor
  readonly requestKey: string
  readonly draft: PostDraft
  readonly trace: Tracing.Parent | undefined
  readonly answer: (answer: Answer) => void
  /** How many commits found that another owner had written the author's row. */
  retries: number
}

export const make = (account: AccountId, source: FollowerCache): AuthorActor =>
  Object.assign(AuthorState.make(account, source), { mailbox: [], isBusy: false, entities: 0, usedAt: 0 })

/** Takes a post back, unless its commit has begun. */
export const withdraw = (submission: Submission): void => {
  const { mailbox } = submission.state
  const at = mailbox.indexOf(submission)
  if (at >= 0) mailbox.splice(at, 1)
}

/** Nobody knows whether the commit happened. So the version is unknown too. */
export const onFailure = ({ answer, state }: Submission, error: Unavailable): void => {
  state.row = undefined
  answer(error)
}

/** Puts a post back at the head of the mailbox. Call it for the newest first. */
export const onStale = (submission: Submission): void => {
  submission.state.row = undefined
  if (submission.retries++ < StaleVersions.retriesMax) submission.state.mailbox.unshift(submission)
  else submission.answer(StaleVersions.exhausted())
}

/**
 * Learns what a commit did with a post. Returns the post if it exists now, and otherwise answers. `generation` is that
 * of the follower cache before the commit.
 */
export const onResult = (
  { answer, state, trace }: Submission,
  result: StaleVersions.Current<PublishResult>,
  generation: number
): NewPosts.NewPost | undefined => {
  if (result._tag === "Published") {
    // Without an entity it gets no edges, and cannot tell whether its shard was on another runner meanwhile.
    if (state.entities === 0) AuthorState.forgetOlderThan(state, result.author)
    AuthorState.learn(state, result.author, generation)
    return { state, post: result.post, outboxId: result.outboxId, trace, answer }
  }
  if (result._tag === "Repeated") return { state, post: result.post, outboxId: undefined, trace, answer }
  answer(Commits.refusalOf(result))
  return undefined
}
