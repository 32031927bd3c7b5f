/** Checks what a new or edited post says about quotes. */
import * as Audience from "@rookery/domain/posts/Audience"
import type * as Parts from "@rookery/domain/posts/Parts"
import type { Mention, Post, Visibility } from "@rookery/domain/posts/Post"
import { quotePolicies, type QuotePolicy } from "@rookery/domain/quotes/QuotePolicy"
import * as Quotes from "@rookery/domain/quotes/Quotes"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import type { ApiError } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import { audienceOf, type Hydrated } from "../../read/Hydration.ts"
import type { Account } from "../auth/Identity.ts"
import * as MeantPeople from "../posts/mentions/MeantPeople.ts"

export const Policy = Schema.Literals(quotePolicies)

export const parameters = {
  quoted_status_id: Input.MaybeId,
  quote_approval_policy: Input.maybe(Schema.Union([Policy, Schema.Literal("")]))
}

export interface Needs extends Pick<Deps, "reader"> {
  readonly blocksAndMutes: Pick<Deps["blocksAndMutes"], "followees">
}

type Placed = {
  readonly group: bigint | undefined
  readonly mark: Audience.Mark | undefined
  readonly visibility: Visibility
}

type Given = Schema.Struct.Type<typeof parameters>

/** What the other fields of a new post need to know. */
interface Quoting {
  readonly visibility: Visibility
  readonly parts: Parts.Changes
  /** The quoted author, if the post must mention them. */
  readonly mustMention: Mention | undefined
}

/** For a new or scheduled post. `quoted` is no repost, and the author may see it. */
export const ofPlaced = Effect.fnUntraced(function*(
  deps: Needs,
  me: Account,
  given: Given,
  quoted: Hydrated | undefined,
  { group, mark, visibility: wanted }: Placed,
  defaultPolicy: QuotePolicy = "public"
): Effect.fn.Return<Quoting, ApiError | StoreError> {
  const policy = given.quote_approval_policy || defaultPolicy
  if (quoted === undefined) {
    return { visibility: wanted, parts: { quotePolicy: Quotes.storedPolicy(policy, wanted) }, mustMention: undefined }
  }
  const { author: { row }, rendered } = quoted
  if (Audience.isPrivateGroup(audienceOf(quoted))) {
    return quoted.group?.row.id === group
      ? { visibility: wanted, parts: { quote: rendered.id }, mustMention: undefined }
      : yield* refuse("A post of a private group can be quoted only in that group", "private_post")
  }
  const self = row.id === me.id
  const isFollowed = rendered.quotePolicy === "followers"
    ? yield* deps.blocksAndMutes.followees(me.id)
    : undefined
  if (!Quotes.mayQuote(rendered.quotePolicy, rendered.visibility, { self, follows: isFollowed?.(row.id) === true })) {
    return yield* refuse(
      Audience.isMessage(audienceOf(quoted))
        ? "Direct posts cannot be quoted"
        : Audience.ownNameOf(audienceOf(quoted)) !== undefined
        ? "Comments and posts that only you can see cannot be quoted"
        : "The author of this post does not allow you to quote it",
      "cannot_quote"
    )
  }
  const visibility = Quotes.visibilityOf(wanted, rendered.visibility)
  if (group !== undefined && visibility !== wanted) {
    return yield* refuse("A post for followers cannot be quoted in a public group", "private_post")
  }
  return {
    visibility,
    parts: { quote: rendered.id, quotePolicy: Quotes.storedPolicy(policy, visibility) },
    mustMention: Audience.isMessage(Audience.from(visibility, mark)) && !self
      ? row
      : undefined
  }
})

/** Otherwise people could pass a post around where its author cannot see or revoke the quote. */
export const checkMentions = Effect.fnUntraced(
  function*(
    deps: Pick<Deps, "accounts">,
    { mustMention }: Quoting,
    names: ReadonlyArray<string>
  ): Effect.fn.Return<void, ApiError | StoreError> {
    if (mustMention === undefined || (yield* MeantPeople.includes(deps, names, mustMention))) return
    return yield* refuse("A direct post must mention the author whom it quotes", "mention_required")
  }
)

/** An edit may change the policy, but not what the post quotes. */
export const ofEdit = (given: Given, post: Post): Effect.Effect<Parts.Changes, ApiError> => {
  const id = Input.idOf(given.quoted_status_id)
  if (id !== undefined && id !== Quotes.quotedBy(post)) return refuse("An edit cannot change what a post quotes")
  const policy = given.quote_approval_policy
  return Effect.succeed(policy ? { quotePolicy: Quotes.storedPolicy(policy, post.visibility) } : {})
}
