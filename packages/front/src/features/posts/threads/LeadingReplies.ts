/** Chooses the replies with which `order=top` begins for one viewer. domain/replies/TopOrder.ts has the rules. */
import type { PostId } from "@rookery/domain/ids/Ids"
import type { Post } from "@rookery/domain/posts/Post"
import type { Hidden } from "@rookery/domain/replies/ReplyRules"
import * as TopOrder from "@rookery/domain/replies/TopOrder"
import type { PostStore } from "@rookery/store/posts/PostStore"
import { Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import { optionsOf } from "../../../Settings.ts"
import type { Account } from "../../auth/Identity.ts"
import type { SharedReads } from "./SharedReads.ts"

export interface Needs extends Pick<Deps, "reader" | "settings"> {
  readonly posts: PostStore["Service"]
  readonly sharedReads: SharedReads
}

export interface Query {
  readonly viewer: Account | undefined
  readonly post: Post
  /** Whether the reasons for leading take turns. */
  readonly alternates: boolean
  /** Replies that the author of the thread has hidden. They are left out with all below them, except the viewer's. */
  readonly hidden?: Hidden | undefined
}

type Candidates = ReadonlyArray<TopOrder.Candidate>

/** Loads the candidates and the replies above them, level by level. Returns those that the viewer sees. */
const load = Effect.fnUntraced(function*(deps: Needs, { hidden = [], post, viewer }: Query, candidates: Candidates) {
  const shown = new Map<PostId, TopOrder.Visible>()
  let ids = candidates.map(({ id }) => id)
  for (let depth = 0; depth < TopOrder.depthMax && ids.length > 0; depth++) {
    const replies = (yield* deps.reader.visible(viewer, [...new Set(ids)], "offered", "thread"))
      .map(({ rendered }) => rendered.post).filter(({ author, id }) =>
        author === viewer?.id || (hidden !== "unknown" && !hidden.includes(id))
      )
    for (const reply of replies) shown.set(reply.id, reply)
    ids = replies.flatMap(({ replyTo }) => replyTo === null || replyTo === post.id || shown.has(replyTo) ? [] : replyTo)
  }
  return shown
})

const likedAmong = (candidates: Candidates): Candidates => candidates.filter(({ reason }) => reason === "liked")

export const choose = Effect.fnUntraced(function*(deps: Needs, query: Query, isInCrowd: boolean) {
  const { alternates, post, viewer } = query
  const isProtected = optionsOf(deps.settings).spam_protection
  const [first, personal] = yield* Effect.all([
    deps.sharedReads.candidates(post, isInCrowd, isProtected ? TopOrder.candidatesMax.liked : 0),
    viewer === undefined ? Effect.succeed([]) : deps.posts.topRepliesFor(post.id, post.author, viewer.id)
  ], { concurrency: 2 })
  const shownAtFirst = yield* load(deps, query, [...personal, ...first.value])
  const liked = likedAmong(first.value)
  const needsMore = liked.length >= TopOrder.candidatesMax.liked &&
    liked.filter(({ id }) => shownAtFirst.has(id)).length < TopOrder.branchesMax
  const common = needsMore ? yield* deps.sharedReads.candidates(post, isInCrowd, TopOrder.likedMax) : first
  const candidates = [...personal, ...common.value]
  const shown = needsMore ? yield* load(deps, query, candidates) : shownAtFirst
  if (isProtected) {
    // The counters of the posts include newcomers.
    const counted = new Map(likedAmong(candidates).map(({ id, likes }) => [id, likes]))
    for (const [id, { replyTo }] of shown) shown.set(id, { id, replyTo, likes: counted.get(id) ?? 0 })
  }
  return { leading: TopOrder.choose(post.id, candidates, shown, alternates), isPartial: common.isPartial }
})
