/**
 * Undoes likes, reposts, bookmarks and mutes. This always works, even after a block or if the person may not see the
 * post any more. Otherwise their like would stay for ever.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import type { Post } from "@rookery/domain/posts/Post"
import type { PostStore, ViewerStateRow } from "@rookery/store/posts/PostStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { type ApiError, notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import type { Request } from "../../http/Route.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import type { Account } from "../auth/Identity.ts"
import { changedAnswer, statusAnswer, targetOf } from "../RouteSteps.ts"

interface Needs extends Pick<Deps, "hydration" | "reader"> {
  readonly posts: PostStore["Service"]
}

/** The post of the action. */
export interface Target {
  readonly id: PostId
  /** Undefined if they may not see the post any more. */
  readonly item: Hydrated | undefined
}

type Interaction = "liked" | "reposted" | "bookmarked" | "muted"

/** Returns the original of a repost, and any other post itself. */
const originalOf = ({ posts }: Needs, id: PostId): Effect.Effect<Post | undefined, StoreError> =>
  Effect.flatMap(
    posts.byIds([id]),
    ([post]) =>
      post === undefined || post.repostOf === null
        ? Effect.succeed(post)
        : Effect.map(posts.byIds([post.repostOf]), ([original]) => original)
  )

/**
 * Finds a hidden post. Fails with `refusal` if the person has done nothing with it, so that nobody learns whether it
 * exists.
 */
const hiddenTarget = (
  deps: Needs,
  request: Request,
  me: Account,
  interaction: Interaction,
  refusal: ApiError
): Effect.Effect<Target, ApiError | StoreError> =>
  Effect.gen(function*() {
    const post = yield* originalOf(deps, yield* Input.postId(request.params[0]!))
    const [state]: ReadonlyArray<ViewerStateRow> = post === undefined
      ? []
      : yield* deps.posts.viewerStates([{ viewer: me.id, postId: post.id }])
    return post === undefined || state?.[interaction] !== true
      ? yield* Effect.fail(refusal)
      : { id: post.id, item: undefined }
  })

/**
 * Returns the post in the path, on which the person undoes the `interaction`. `seen` finds the post if they may see it.
 */
export const undoTargetOf = (
  deps: Needs,
  request: Request,
  me: Account,
  interaction: Interaction,
  seen: Effect.Effect<Hydrated, ApiError | StoreError> = targetOf(deps, request)
): Effect.Effect<Target, ApiError | StoreError> =>
  seen.pipe(
    Effect.map((item): Target => ({ id: item.rendered.id, item })),
    Effect.catchTag("ApiError", (refusal) => hiddenTarget(deps, request, me, interaction, refusal))
  )

/** What a person gets of a post that they may not see, but must be able to act on. */
export const withoutContent = (post: Post): Post => {
  const { absent: _absent, parts: _parts, poll: _poll, reactions: _reactions, ...rest } = post
  return { ...rest, text: "", spoiler: "", language: null, mentions: [], media: [] }
}

/** Answers with the post after the action was undone. A hidden post has its counters, but no content. */
export const undoneAnswer = (
  deps: Needs,
  me: Account,
  { id, item }: Target
) =>
  item !== undefined ? changedAnswer(deps, me, item) : Effect.gen(function*() {
    const [post] = yield* deps.posts.byIds([id])
    return post === undefined
      ? yield* Effect.fail(notFound())
      : yield* statusAnswer(deps, me, yield* deps.hydration.fromPost(withoutContent(post)))
  })
