/** Publishes a post: commits it, puts it into its author's own window, and starts its fan-out. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { type Post, type PostDraft, visibilityNumber } from "@rookery/domain/posts/Post"
import { kinds } from "@rookery/protocol/DeliveryBatch"
import type { NotFound, Refused, Unavailable } from "@rookery/protocol/Errors"
import type { AuthorStore } from "@rookery/store/author/AuthorStore"
import { Effect } from "effect"
import type * as AuthorState from "./AuthorState.ts"
import * as FanoutDriver from "./FanoutDriver.ts"
import type { Publishing } from "./Publishing.ts"

/** The states of the Author actors that run in this process. */
export type RunningAuthors = Map<AccountId, AuthorState.AuthorState>

/**
 * Ends when the author can read the post. If their shard does not accept it now, the fan-out tries again. A repeated
 * request delivers to the author again, since the first answer and the window may have been lost.
 */
export const publish = (
  runner: FanoutDriver.Needs,
  authors: AuthorStore["Service"],
  publishing: Publishing,
  state: AuthorState.AuthorState,
  { draft, requestKey }: { readonly requestKey: string; readonly draft: PostDraft }
): Effect.Effect<Post, Unavailable | NotFound | Refused> =>
  Effect.flatMap(publishing.commit(state, requestKey, draft), (committed) => {
    const { post } = committed
    const inOwnWindow = FanoutDriver.startOwnDelivery(runner, kinds.push, state.account, post.authorNo, post.id)
    if (committed._tag === "Published") {
      const { id: postId, replyTo, repostOf } = post
      FanoutDriver.driveLater(runner, state, authors, {
        id: committed.outboxId,
        task: { _tag: "Fanout", postId, replyTo, repostOf, visibility: visibilityNumber(post.visibility) },
        progress: FanoutDriver.noProgress,
        post,
        inOwnWindow
      })
    }
    return Effect.as(inOwnWindow, post)
  })
