/**
 * Commits the posts of many authors in one transaction. Post ids are created when it starts, so that an id is never
 * much older than its commit.
 */
import { PostId } from "@rookery/domain/ids/Ids"
import * as Media from "@rookery/domain/media/Media"
import * as Parts from "@rookery/domain/posts/Parts"
import type { Post, PostDraft } from "@rookery/domain/posts/Post"
import { published, publishGroupSize } from "@rookery/observe/Metrics"
import { NotFound, type Refused, refused } from "@rookery/protocol/Errors"
import { IdSource } from "@rookery/store/ids/IdSource"
import type { PostStore, PublishResult } from "@rookery/store/posts/PostStore"
import { Effect, Order } from "effect"
import * as AuthorState from "./AuthorState.ts"

/** Maximum posts in one transaction. */
export const postsMax = 256

export interface Proposal {
  readonly ticket?: bigint | undefined
  readonly state: AuthorState.AuthorState
  readonly requestKey: string
  readonly draft: PostDraft
}

/** Callbacks after each write. They must not fail. */
export interface PublishHooks {
  /** Gets the posts of repeated requests, whose first attempt may have failed between its commit and `onPosted`. */
  readonly onRepeated?: (posts: ReadonlyArray<Post>) => Effect.Effect<void>
  readonly onCommit: () => void
  /** Called if there may be new notifications. Most posts cause none, and looking for them costs a query. */
  readonly onNotified: () => void
  /** Called with new posts, but not with those of repeated requests. */
  readonly onPosted: (posts: ReadonlyArray<Post>) => Effect.Effect<void>
}

export const refusalOf = ({ _tag }: { readonly _tag: "NotFound" | "Unknown" | "NoMedia" }): NotFound | Refused =>
  _tag === "NotFound"
    ? new NotFound({ what: "the post replied to, reposted or quoted" })
    : _tag === "Unknown"
    ? refused("the account is not there or is disabled", "account_locked")
    : refused(Media.unusable, "attachment_gone")

const mayHaveNotified = (result: PublishResult): boolean =>
  result._tag === "Repeated" || (result._tag === "Published" && result.mayHaveNotified)

/**
 * Returns a function that commits each draft once for its request key, and only if the row version that its author
 * knows is current. An actor that has just started knows no version. Then the commit reads the row itself, which saves
 * a query for nearly every post, since most people post rarely. The function returns the proposals in the order of their
 * new ids, and their results in that order.
 */
export const make = (write: PostStore["Service"]["publish"], claimMillis: number, hooks: PublishHooks) =>
  Effect.map(IdSource, (ids) =>
    Effect.fnUntraced(function*<P extends Proposal>(given: ReadonlyArray<P>) {
      const minted = yield* ids.mintFor(given.map(({ state }) => state.account))
      const order = [...given.keys()].sort((a, b) => Order.BigInt(minted[a]!, minted[b]!))
      const proposals = order.map((i) => given[i]!)
      const lead = ids.leadMillis?.() ?? 0
      const results = yield* write(proposals.map(({ draft, requestKey, state, ticket }, i) => ({
        id: PostId.make(minted[order[i]!]!),
        author: state.account,
        version: AuthorState.versionOf(state),
        requestKey,
        draft: Parts.dated(draft, minted[order[i]!]!, lead),
        claimMillis,
        wantsFollowers: AuthorState.lacksFollowers(state),
        ticket
      })))
      hooks.onCommit()
      if (results.some(mayHaveNotified)) hooks.onNotified()
      const posts = results.filter((result) => result._tag === "Published").map((result) => result.post)
      if (posts.length > 0) yield* hooks.onPosted(posts)
      const repeated = results.filter((result) => result._tag === "Repeated").map((result) => result.post)
      if (repeated.length > 0 && hooks.onRepeated) yield* hooks.onRepeated(repeated)
      published.value += posts.length
      publishGroupSize.observe(proposals.length)
      return { proposals, results }
    }))
