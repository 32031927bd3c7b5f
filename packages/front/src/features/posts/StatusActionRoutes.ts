/** Likes, reactions and reposts. On a repost, they act on the reposted post. */
import * as Audience from "@rookery/domain/posts/Audience"
import type { LikedPost } from "@rookery/protocol/likes/LikeEnvelopes"
import type { PostStore } from "@rookery/store/posts/PostStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { forbidden, withCode } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import { documented, personal, type Route, withRateClass } from "../../http/Route.ts"
import type { Hydrated } from "../../read/Hydration.ts"
import { emptyState } from "../../read/ViewerState.ts"
import type { Account } from "../auth/Identity.ts"
import type { ListCache } from "../lists/ListCache.ts"
import { statusAnswer, targetOf } from "../RouteSteps.ts"
import type { AuthorPages } from "../timelines/AuthorPages.ts"
import * as PopularPosts from "./PopularPosts.ts"
import * as PostChanges from "./PostChanges.ts"
import * as PostSchemas from "./PostSchemas.ts"
import * as ReactionInput from "./reactions/ReactionInput.ts"
import * as RequestKeys from "./RequestKeys.ts"
import { undoneAnswer, undoTargetOf } from "./Undoing.ts"

interface Needs
  extends PostChanges.Needs, Pick<Deps, "blocksAndMutes" | "bus" | "calls" | "follows" | "hydration" | "reader">
{
  readonly authorPages: AuthorPages
  readonly listCache: ListCache
  readonly posts: PostStore["Service"]
}

const decodeReblog = Input.decoder(Schema.Struct({
  visibility: Schema.optionalKey(Schema.NullOr(Schema.Literals(["public", "unlisted", "private", ""])))
}))

/** Answers with the post as it is after a like. */
const likedAnswer = (deps: Needs, me: Account, before: Hydrated, { post, state }: LikedPost) => {
  if (state?.liked === true) PostChanges.liked(deps, me, post)
  else PostChanges.interacted(deps, me, post.id)
  // The committed state lacks the emoji.
  const committed = state && !post.reactions ? new Map([[post.id, { ...emptyState, ...state }]]) : undefined
  return deps.hydration.fromPost(post, before).pipe(
    Effect.flatMap((item) => PopularPosts.ifVisible(deps, me, item)),
    Effect.flatMap((item) => deps.reader.presentOne(me, item, committed)),
    Effect.map((bytes) => Answer.bytes(bytes))
  )
}

const setLike = (deps: Needs, me: Account, before: Hydrated, liked: boolean) =>
  Effect.flatMap(deps.calls.like(before.rendered.post, me.id, liked), (done) => likedAnswer(deps, me, before, done))

const favourite = (deps: Needs, popularPosts: PopularPosts.PopularPosts) =>
  personal(
    "POST",
    "/api/v1/statuses/:id/favourite",
    "write:favourites",
    (request, me) => Effect.flatMap(popularPosts.toReactTo(request, me), (before) => setLike(deps, me, before, true))
  )

const reactionPath = "/api/x/statuses/:id/reaction"

const react = (deps: Needs, popularPosts: PopularPosts.PopularPosts, reacting: ReactionInput.Needs) =>
  personal(
    "PUT",
    reactionPath,
    "write:favourites",
    Effect.fnUntraced(function*(request, me) {
      const before = yield* popularPosts.toReactTo(request, me)
      const emoji = yield* ReactionInput.admit(reacting, request.fields, before.rendered.id)
      const done = yield* deps.calls.like(before.rendered.post, me.id, true, emoji)
      PostChanges.reacted(deps, me)
      // The commit has left out a reaction for which the post has no room.
      yield* ReactionInput.checkRoom(done.post, emoji, reacting.settings)
      return yield* likedAnswer(deps, me, before, done)
    })
  )

const unlike = (deps: Needs, popularPosts: PopularPosts.PopularPosts, method: "DELETE" | "POST", path: string) =>
  personal(
    method,
    path,
    "write:favourites",
    Effect.fnUntraced(function*(request, me) {
      const target = yield* undoTargetOf(deps, request, me, "liked", popularPosts.targetOf(request, me))
      if (target.item !== undefined) return yield* setLike(deps, me, target.item, false)
      yield* deps.calls.setLike(target.id, me.id, false)
      PostChanges.interacted(deps, me, target.id)
      return yield* undoneAnswer(deps, me, target)
    })
  )

const reblog = (deps: Needs) =>
  personal(
    "POST",
    "/api/v1/statuses/:id/reblog",
    "write:statuses",
    Effect.fnUntraced(function*(request, me) {
      const { visibility } = yield* decodeReblog(request.fields)
      const before = yield* targetOf(deps, request)
      yield* deps.reader.checkAct(me, before)
      const target = before.rendered.post
      const audience = Audience.of(target)
      if (!Audience.mayRepost(audience, target.author === me.id)) {
        return yield* Effect.fail(withCode(forbidden("This action is not allowed"), "private_post"))
      }
      const repost = yield* deps.calls.publish(me.id, RequestKeys.random(), {
        text: "",
        spoiler: "",
        sensitive: false,
        // A repost of a post for followers is for followers too.
        visibility: Audience.isFollowersOnly(audience) ? "private" : visibility || "public",
        language: null,
        replyTo: null,
        repostOf: target.id
      })
      PostChanges.published(deps, repost)
      return yield* statusAnswer(deps, me, yield* deps.hydration.fromPost(repost, before))
    })
  )

const unreblog = (deps: Needs) =>
  personal(
    "POST",
    "/api/v1/statuses/:id/unreblog",
    "write:statuses",
    Effect.fnUntraced(function*(request, me) {
      const target = yield* undoTargetOf(deps, request, me, "reposted")
      const { id } = target
      const repost = yield* deps.posts.repostBy(me.id, id)
      if (repost !== undefined) {
        // If another request deleted the repost in the meantime, that is fine.
        yield* Effect.catchTag(
          deps.calls.remove(repost, me.id),
          "ApiError",
          (error) => error.status === 404 ? Effect.void : Effect.fail(error)
        )
      } else yield* PostChanges.repostMissing(deps, me, id)
      PostChanges.repostUndone(deps, me, id, repost)
      return yield* undoneAnswer(deps, me, target)
    })
  )

const reactionRoutes = (deps: Needs, popularPosts: PopularPosts.PopularPosts, reacting: ReactionInput.Needs) => [
  documented(react(deps, popularPosts, reacting), {
    summary: "Like a post with an emoji, or change the emoji of a like",
    input: ReactionInput.decode,
    fields: ReactionInput.sentences,
    answer: PostSchemas.Status,
    errors: { 422: "This is no emoji, or the post has too many different ones" }
  }),
  documented(unlike(deps, popularPosts, "DELETE", reactionPath), {
    summary: "Take back a reaction, and so the like",
    answer: PostSchemas.Status
  })
]

/** Without `reacting`, there are no routes for reactions. */
export const routes = (deps: Needs, reacting?: ReactionInput.Needs): ReadonlyArray<Route> => {
  const popularPosts = PopularPosts.make(deps)
  return [
    documented(favourite(deps, popularPosts), { summary: "Like a post", answer: PostSchemas.Status }),
    documented(unlike(deps, popularPosts, "POST", "/api/v1/statuses/:id/unfavourite"), {
      summary: "Take back a like",
      answer: PostSchemas.Status
    }),
    ...reacting === undefined ? [] : reactionRoutes(deps, popularPosts, reacting),
    documented(withRateClass("post", reblog(deps)), {
      summary: "Repost a post. The answer is the repost",
      input: decodeReblog,
      answer: PostSchemas.Status
    }),
    documented(withRateClass("delete", unreblog(deps)), { summary: "Take back a repost", answer: PostSchemas.Status })
  ]
}
