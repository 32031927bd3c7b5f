/**
 * Checks a scheduled reply against the policy of a thread that began in another datacenter. The commit knows only the
 * policies of local posts, and no front is there to ask.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import * as Parts from "@rookery/domain/posts/Parts"
import type { PostDraft } from "@rookery/domain/posts/Post"
import * as ReplyRules from "@rookery/domain/replies/ReplyRules"
import { PostStore } from "@rookery/store/posts/PostStore"
import { FollowStore } from "@rookery/store/relations/FollowStore"
import { ThreadStore } from "@rookery/store/replies/ThreadStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Replication } from "../Replication.ts"

/** Undefined if the thread takes the reply. */
export type Refuses = (
  account: AccountId,
  draft: PostDraft
) => Effect.Effect<"reply_refused" | "unreachable" | undefined, StoreError>

/** The owner counts as unreachable if it has not answered after `waitMillis`. */
export const make = Effect.fnUntraced(function*({ fetchPost, ownerOf }: Replication, waitMillis: number) {
  const [follows, posts, threads] = [yield* FollowStore, yield* PostStore, yield* ThreadStore]
  const refuses: Refuses = Effect.fnUntraced(function*(account, draft) {
    if (fetchPost === undefined || draft.replyTo === null) return undefined
    const first = (yield* threads.firstPosts([draft.replyTo])).get(draft.replyTo)
    const owner = first === undefined ? undefined : ownerOf(first)
    if (first === undefined || owner === undefined) return undefined
    const [parent] = yield* posts.byIds([draft.replyTo])
    if (parent !== undefined && ReplyRules.isExempt(Audience.of(parent), Audience.of(draft))) return undefined
    const root = yield* fetchPost(owner, first).pipe(
      Effect.timeout(waitMillis),
      Effect.catch((error) =>
        Effect.as(
          Effect.logWarning("the policy of a scheduled reply's thread is unavailable", error),
          "unreachable" as const
        )
      )
    )
    if (root === undefined || root === "unreachable") return root
    const [choices, group] = [ReplyRules.choicesOf(root), Parts.groupOf(root)]
    if (group !== null && (yield* follows.moderatedAmong(account, [group])).length > 0) return undefined
    const [relation] = yield* follows.relations(account, [root.author])
    const { isBlocked, isKeptOut } = yield* threads.barriers(account, root.author)
    if (isBlocked || isKeptOut) return "reply_refused"
    const replier = { id: account, follows: () => relation?.following === true, moderates: () => false }
    return ReplyRules.refusalOf({ choices, lockedBy: undefined }, replier) && "reply_refused"
  })
  return refuses
})
