/** Hides replies and locks threads. A post's policy changes with that for quotes, in QuoteRoutes.ts. */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import * as Parts from "@rookery/domain/posts/Parts"
import * as ReplyRules from "@rookery/domain/replies/ReplyRules"
import { editedMeanwhile } from "@rookery/protocol/PostOwner"
import type { ThreadStore } from "@rookery/store/replies/ThreadStore"
import { Effect, Result } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { forbidden, notFound } from "../../http/Errors.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import { documented, personal, type Route, withRateClass } from "../../http/Route.ts"
import { audienceOf, type Hydrated } from "../../read/Hydration.ts"
import type { Account } from "../auth/Identity.ts"
import { moderatedPost } from "../groups/GroupPostRoutes.ts"
import { path as groupsPath } from "../groups/GroupRoutes.ts"
import * as PostChanges from "../posts/PostChanges.ts"

interface Needs extends Pick<Deps, "accounts" | "calls" | "follows" | "groups" | "hydration" | "reader"> {
  readonly threadStore: ThreadStore["Service"]
}

/** Each retry means that another change of the post has succeeded. */
const retriesMax = 30

/** Whether the person could read the post but for blocks and suspensions. False for a follower, whom a block removes. */
const isWrittenFor = ({ follows }: Needs, me: Account, item: Hydrated) => {
  if (Audience.isOpen(audienceOf(item))) return Effect.succeed(true)
  if (item.root?.author.row.id === me.id) return Effect.succeed(true)
  return item.group === undefined
    ? Effect.succeed(item.rendered.post.mentions.some(({ id }) => id === me.id))
    : Effect.map(follows.relations(me.id, [item.group.row.id]), ([relation]) => relation?.following === true)
}

/** The caller's first post that lists the reply as hidden. They can show its branch again, whatever became of it. */
const hidingPostOf = Effect.fnUntraced(function*(deps: Needs, me: Account, id: PostId) {
  const [root] = yield* deps.hydration.posts([...(yield* deps.threadStore.firstPosts([id])).values()])
  if (root?.author.row.id !== me.id || root.rendered.replyChoices?.hidden.includes(id) !== true) return undefined
  yield* deps.reader.checkAct(me, yield* deps.reader.one(me, root.rendered.id))
  return root.rendered.id
})

/** Returns the first post of the reply's thread, if it is the caller's. A block does not keep them from a reply. */
const ownThreadOf = Effect.fnUntraced(function*(deps: Needs, me: Account, id: PostId) {
  const [found] = yield* deps.hydration.posts([id])
  const reply = found !== undefined && (yield* isWrittenFor(deps, me, found)) ? found : yield* deps.reader.one(me, id)
  const [root] = yield* deps.hydration.posts([yield* deps.reader.threads.firstPostOf(reply)])
  if (root?.author.row.id !== me.id) {
    yield* deps.reader.one(me, id)
    return yield* Effect.fail(forbidden("Only the author of a thread can hide replies in it"))
  }
  if (root.rendered.id === id) return yield* refuse("Only a reply can be hidden")
  if (Audience.isMessage(audienceOf(reply))) return yield* refuse("A direct message cannot be hidden")
  yield* deps.reader.checkAct(me, yield* deps.reader.one(me, root.rendered.id))
  return root.rendered.id
})

/** Deleted replies give way when the list is full, unless they still hide others. */
const withRoom = Effect.fnUntraced(function*({ hydration, threadStore }: Needs, ids: ReadonlyArray<PostId>) {
  if (ids.length < ReplyRules.hiddenMax) return ids
  const found = yield* hydration.posts(ids)
  const answered = yield* threadStore.answeredAmong(ids.filter((_, i) => found[i] === undefined))
  const left = ids.filter((id, i) => found[i] !== undefined || answered.has(id) || hydration.isUnavailable(id))
  return left.length < ReplyRules.hiddenMax
    ? left
    : yield* refuse(
      `A thread can have at most ${ReplyRules.hiddenMax} hidden replies. Limit who may reply instead`,
      "limit_reached",
      ReplyRules.hiddenMax
    )
})

/** The list is one part, so the actor refuses a change of an earlier version. */
const setHidden = Effect.fnUntraced(function*(deps: Needs, me: Account, first: PostId, id: PostId, isHidden: boolean) {
  PostChanges.edited(deps, first)
  const [root] = yield* deps.hydration.posts([first])
  if (root === undefined) return yield* Effect.fail(notFound())
  const hidden = root.rendered.replyChoices?.hidden ?? []
  if (hidden.includes(id) === isHidden) return
  const ids = isHidden ? [...yield* withRoom(deps, hidden), id] : hidden.filter((one) => one !== id)
  const parts = Result.getOrThrow(Parts.patchOf({ hiddenReplies: ids.length === 0 ? null : ids }))
  yield* deps.calls.setParts(first, { by: me.id, basedOn: root.rendered.post.version, parts })
  PostChanges.edited(deps, first)
})

const hide = (deps: Needs, isHidden: boolean) =>
  personal(
    isHidden ? "PUT" : "DELETE",
    "/api/x/statuses/:id/hidden",
    "write:statuses",
    (request, me) =>
      Effect.gen(function*() {
        const id = yield* Input.postId(request.params[0]!)
        const first = (isHidden ? undefined : yield* hidingPostOf(deps, me, id)) ?? (yield* ownThreadOf(deps, me, id))
        yield* Effect.retry(setHidden(deps, me, first, id, isHidden), {
          while: (error) => error._tag === "ApiError" && error.error === editedMeanwhile,
          times: retriesMax
        })
        const [reply] = isHidden ? yield* deps.hydration.posts([id]) : []
        if (reply !== undefined) yield* deps.threadStore.dismissReply(me.id, id, reply.author.row.id)
        return Answer.json({})
      })
  )

const lock = (deps: Needs, isLocked: boolean) =>
  personal(
    isLocked ? "PUT" : "DELETE",
    `${groupsPath}/:id/locks/:status`,
    "write:statuses",
    (request, me) =>
      Effect.gen(function*() {
        const { threads } = deps.reader
        const { group, item } = yield* moderatedPost(deps, request, me, isLocked ? "lock" : "unlock")
        yield* deps.threadStore.setLocked(yield* threads.firstPostOf(item), group.id, isLocked)
        yield* threads.reloadLocks
        return Answer.json({})
      })
  )

export const routes = (deps: Needs): ReadonlyArray<Route> =>
  [true, false].flatMap((isSet) => [
    // The changed first post is delivered to all followers.
    documented(withRateClass("post", hide(deps, isSet)), {
      summary: isSet ? "Hide a reply, and those below it, from my thread" : "Show a hidden reply in my thread again",
      answer: Output.empty,
      errors: { 403: "The first post of the thread is not mine" }
    }),
    documented(lock(deps, isSet), {
      summary: `${isSet ? "Lock" : "Unlock"} the whole thread that a post is in. For the group's moderators`,
      answer: Output.empty
    })
  ])
