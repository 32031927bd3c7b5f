/**
 * Checks a scheduled post against the policies of posts in other datacenters: that of its thread, and that of the post
 * which it quotes. The commit knows only the policies of local posts, and no front is there to ask.
 */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import * as Parts from "@rookery/domain/posts/Parts"
import type { PostDraft } from "@rookery/domain/posts/Post"
import * as Quotes from "@rookery/domain/quotes/Quotes"
import * as ReplyRules from "@rookery/domain/replies/ReplyRules"
import { PostStore } from "@rookery/store/posts/PostStore"
import { FollowStore } from "@rookery/store/relations/FollowStore"
import { ThreadStore } from "@rookery/store/replies/ThreadStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Replication } from "../Replication.ts"

/** Undefined if the policies admit the post. */
export type Refuses = (
  account: AccountId,
  draft: PostDraft
) => Effect.Effect<"reply_refused" | "quote_refused" | "unreachable" | undefined, StoreError>

/** The owner counts as unreachable if it has not answered after `waitMillis`. */
export const make = Effect.fnUntraced(function*({ fetchPost, ownerOf }: Replication, waitMillis: number) {
  const [follows, posts, threads] = [yield* FollowStore, yield* PostStore, yield* ThreadStore]

  /** Undefined for a local or a deleted post. */
  const remotePost = (id: PostId) => {
    const owner = ownerOf(id)
    return fetchPost === undefined || owner === undefined ? Effect.undefined : fetchPost(owner, id).pipe(
      Effect.timeout(waitMillis),
      Effect.catch((error) =>
        Effect.as(
          Effect.logWarning("a policy that a scheduled post needs is unavailable", error),
          "unreachable" as const
        )
      )
    )
  }

  const isFollower = (account: AccountId, author: AccountId) =>
    Effect.map(follows.relations(account, [author]), ([relation]) => relation?.following === true)

  const threadRefuses: Refuses = Effect.fnUntraced(function*(account, draft) {
    if (fetchPost === undefined || draft.replyTo === null) return undefined
    const first = (yield* threads.firstPosts([draft.replyTo])).get(draft.replyTo)
    if (first === undefined || ownerOf(first) === undefined) return undefined
    const [parent] = yield* posts.byIds([draft.replyTo])
    if (parent !== undefined && ReplyRules.isExempt(Audience.of(parent), Audience.of(draft))) return undefined
    const root = yield* remotePost(first)
    if (root === undefined || root === "unreachable") return root
    const [choices, group] = [ReplyRules.choicesOf(root), Parts.groupOf(root)]
    if (group !== null && (yield* follows.moderatedAmong(account, [group])).length > 0) return undefined
    const following = yield* isFollower(account, root.author)
    const { isBlocked, isKeptOut } = yield* threads.barriers(account, root.author)
    if (isBlocked || isKeptOut) return "reply_refused"
    const replier = { id: account, follows: () => following, moderates: () => false }
    return ReplyRules.refusalOf({ choices, lockedBy: undefined }, replier) && "reply_refused"
  })

  /** It checks only the stored policy. The commit checks all else, such as the audience and blocks. */
  const quotedRefuses: Refuses = Effect.fnUntraced(function*(account, draft) {
    const id = Quotes.quotedBy(draft)
    const quoted = id === null ? undefined : yield* remotePost(id)
    if (quoted === undefined || quoted === "unreachable") return quoted
    const policy = Quotes.policyOf({ ...quoted, visibility: "public" })
    const relation = { self: false, follows: yield* isFollower(account, quoted.author) }
    return Quotes.mayQuote(policy, "public", relation) ? undefined : "quote_refused"
  })

  const refuses: Refuses = (account, draft) =>
    Effect.zipWith(threadRefuses(account, draft), quotedRefuses(account, draft), (thread, quoted) => thread ?? quoted, {
      concurrent: true
    })
  return refuses
})
