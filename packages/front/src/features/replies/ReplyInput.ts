/** Checks the policy that a post gets, and publishes a post so that a refusal by its thread or group says why. */
import * as Groups from "@rookery/domain/groups/Groups"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import type * as Parts from "@rookery/domain/posts/Parts"
import { policies } from "@rookery/domain/posts/Policies"
import type { Post, PostDraft } from "@rookery/domain/posts/Post"
import * as Quotes from "@rookery/domain/quotes/Quotes"
import * as ReplyRules from "@rookery/domain/replies/ReplyRules"
import type { PostStore } from "@rookery/store/posts/PostStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Result, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import type { ApiError } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"

export const parameters = { reply_policy: Input.maybe(Schema.Union([Schema.Literals(policies), Schema.Literal("")])) }

export const fields = {
  reply_policy: "Who may reply anywhere in the thread. Only a post that is no reply and no direct message has one"
}

type Given = Schema.Struct.Type<typeof parameters>
type Checked<A> = Effect.Effect<A, ApiError | StoreError>

const unchanged = Effect.succeed({})

export const ofNew = (
  { reply_policy: policy }: Given,
  audience: Audience.Audience,
  isReply: boolean
): Checked<Parts.Changes> =>
  !policy ? unchanged : Result.match(ReplyRules.storedPolicy(policy, { audience, isReply }), {
    onFailure: refuse,
    onSuccess: (replyPolicy) => Effect.succeed({ replyPolicy })
  })

/** For an edit, and for a change of the policy alone. */
export const ofChange = (given: Given, post: Post): Checked<Parts.Changes> =>
  ofNew(given, Audience.of(post), post.replyTo !== null)

interface Needs extends Pick<Deps, "calls" | "reader"> {
  readonly posts: Pick<PostStore["Service"], "byRequestKey">
}

/**
 * The commit enforces the rules, so a reply costs no query here and cannot overtake a change. It only says that it found
 * nothing to reply to, and the reason is looked up afterwards.
 */
export const publish = (deps: Needs, author: AccountId, requestKey: string, draft: PostDraft): Checked<Post> => {
  const send = () => deps.calls.publish(author, requestKey, draft)
  if (draft.replyTo === null && Groups.of(draft) === null && Quotes.quotedBy(draft) === null) return send()
  const { check, checkRemote } = deps.reader.threads
  return checkRemote(author, draft).pipe(
    // A repeated request gets its first result.
    Effect.catchTag(
      "ApiError",
      (refusal) =>
        Effect.filterOrFail(deps.posts.byRequestKey(author, requestKey), (id) => id !== undefined, () => refusal)
    ),
    Effect.andThen(() => Effect.tapError(send(), ({ status }) => status === 404 ? check(author, draft) : Effect.void))
  )
}
