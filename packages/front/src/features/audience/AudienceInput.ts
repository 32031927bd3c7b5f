/** Decides whether a new post is a comment or "only me", and keeps both back while the previous release runs. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import * as Comments from "@rookery/domain/posts/Comments"
import type { Post } from "@rookery/domain/posts/Post"
import type { FeatureLevelStore } from "@rookery/store/releases/FeatureLevelStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { type ApiError, upgrading } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"

export interface Needs {
  readonly featureLevels: Pick<FeatureLevelStore["Service"], "allEverywhere">
}

export const checkUpgraded = ({ featureLevels }: Needs): Effect.Effect<void, ApiError | StoreError> =>
  Effect.flatMap(featureLevels.allEverywhere("audiences"), (is) => is ? Effect.void : Effect.fail(upgrading))

/** The part that makes a post a comment or "only me". */
export type Marking = { readonly commentOn: PostId } | { readonly onlyMe: true }

export const markOf = (marking: Marking | undefined): Audience.Mark | undefined =>
  marking && ("onlyMe" in marking ? "onlyMe" : "comment")

interface Wanted {
  readonly author: AccountId
  /** As the request names it, or else the account's default. */
  readonly choice: Audience.Choice
  readonly isNamed: boolean
  /** Whether the author wants followers-only replies to become comments. */
  readonly asComment: boolean
  readonly parent: Post | undefined
}

/** An app tells its user that `private` means their own followers, so only the user's setting changes that (I20). */
const impliedBy = ({ asComment, author, choice, isNamed, parent }: Wanted): Audience.OwnName | undefined => {
  if (parent === undefined) return undefined
  if (!isNamed && Audience.isOnlyMe(Audience.of(parent))) return "only_me"
  const mayBeComment = isNamed ? asComment && choice === "private" : !Audience.meansMessage(choice)
  return mayBeComment && Comments.isUsual(author, parent) ? "comment" : undefined
}

/** Undefined for a post with one of Mastodon's visibilities. */
export const ofNew = Effect.fnUntraced(
  function*(deps: Needs, wanted: Wanted): Effect.fn.Return<Marking | undefined, ApiError | StoreError> {
    const asked = Audience.ownNames.find((name) => name === wanted.choice)
    const name = asked ?? impliedBy(wanted)
    if (name === undefined) return undefined
    if (asked !== undefined) yield* checkUpgraded(deps)
    else if (!(yield* deps.featureLevels.allEverywhere("audiences"))) return undefined
    if (name === "only_me") return { onlyMe: true }
    const commentOn = wanted.parent === undefined ? null : Comments.rootBelow(wanted.parent)
    return commentOn === null
      ? yield* refuse("Only a followers-only post or a comment takes comments", "no_comments")
      : { commentOn }
  }
)
