/** One page of the thread of a post, as a viewer sees it. domain/posts/Replies.ts has the order of the replies. */
import type { PostId } from "@rookery/domain/internal/ids/Ids"
import type { Post } from "@rookery/domain/internal/posts/Post"
import * as Replies from "@rookery/domain/internal/posts/Replies"
import type { PostStore } from "@rookery/store/internal/posts/PostStore"
import type { StoreError } from "@rookery/store/internal/StoreError"
import { Array as Arrays, Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import type { Hydrated } from "../../../read/Hydration.ts"
import type { Thread } from "../../../read/Owners.ts"
import * as Presentation from "../../../read/Presentation.ts"
import type { Account } from "../../auth/Identity.ts"

export interface Needs extends Pick<Deps, "reader"> {
  readonly posts: PostStore["Service"]
}

/** A page begins in the branch `from`, behind the reply `after` if there is one. */
export interface Cursor {
  readonly from: bigint
  readonly after?: bigint | undefined
}

export interface ThreadQuery {
  readonly viewer: Account | undefined
  readonly post: Post
  /** Undefined for the first page. Only that one has ancestors. */
  readonly cursor: Cursor | undefined
  readonly limit: number
  /** Replies that the author of the thread has hidden. They are left out with all below them, except the viewer's. */
  readonly hidden?: ReadonlyArray<PostId> | undefined
}

export interface ThreadPage {
  readonly ancestors: ReadonlyArray<Hydrated>
  readonly descendants: ReadonlyArray<Hydrated>
  readonly next: Cursor | undefined
  /** Some replies are on no page. */
  readonly isCut: boolean
  /** Hidden replies were left out. */
  readonly hasHidden: boolean
  /** A datacenter did not answer. */
  readonly isPartial: boolean
}

/** Datacenters of release 0.4 refuse to be asked for more than 200 of either. */
const ownerLimits = { ancestorsMax: Replies.ancestorsMax, descendantsMax: 200 }
/** Maximum size of the ancestors, and of the descendants, in bytes. */
const bytesMax = 2 * 1024 * 1024
/** Reads of ids for one page, and the least size of the first. The others get past hidden replies. */
const readsMax = 3
const firstReadMin = 1_000
/** Replies that are loaded at a time, until the page is full. */
const batchSize = 256

/** Returns the posts that fit into the limit, together with those that they quote. */
const firstOf = (deps: Needs, viewer: Account | undefined, items: ReadonlyArray<Hydrated>) => {
  const ids = items.flatMap(({ rendered }) => rendered.quoteOf ?? [])
  if (ids.length === 0) return Effect.succeed(Presentation.within(items, bytesMax))
  return Effect.map(deps.reader.visible(viewer, ids, "named"), (found) => {
    const quoted = new Map<bigint | null, Hydrated>(found.map((one) => [one.rendered.id, one]))
    const all = items.flatMap((item) => [quoted.get(item.rendered.quoteOf) ?? [], item].flat())
    // A reply may also be quoted by a later one, so count places instead of looking for posts.
    let room = Presentation.within(all, bytesMax).length
    return items.filter((item) => (room -= quoted.has(item.rendered.quoteOf) ? 2 : 1) >= 0)
  })
}

const visible = (deps: Needs, { viewer }: ThreadQuery, ids: ReadonlyArray<PostId>) =>
  deps.reader.visible(viewer, ids, "offered", "thread")

/** An owner of release 0.4 names no parents, so they are read from the posts. If one is hidden, the post stands in. */
const branchesOf = Effect.fnUntraced(function*(deps: Needs, query: ThreadQuery, own: Replies.Branches, thread: Thread) {
  const { branches = own, descendants } = thread
  if (descendants.length === 0) return branches
  const known = new Set(branches.replies.map(({ id }) => id))
  const posts = (yield* visible(deps, query, descendants.filter((id) => !known.has(id)))).map((one) =>
    one.rendered.post
  )
  for (const { id } of posts) known.add(id)
  const replies = posts.map(({ author, id, replyTo }) => ({
    id,
    parent: replyTo !== null && known.has(replyTo) ? replyTo : query.post.id,
    isByAuthor: author === query.post.author
  }))
  return Replies.merge(branches, { replies, next: null, isCut: descendants.length >= ownerLimits.descendantsMax })
})

/**
 * Puts the replies in order, without hidden branches. Only the author of a hidden reply keeps its branch. For others it
 * stays hidden also if they could not see that reply anyway, as when it is deleted.
 */
const withoutHidden = Effect.fnUntraced(
  function*(deps: Needs, query: ThreadQuery, from: bigint, branches: Replies.Branches) {
    const all = Replies.inOrder(query.post.id, from, branches)
    const hidden = new Set(query.hidden)
    const ids = hidden.size === 0 ? [] : branches.replies.flatMap(({ id }) => hidden.has(id) ? id : [])
    if (ids.length === 0) return { places: all, hasHidden: false }
    const items = yield* visible(deps, query, ids)
    for (const { author, rendered } of items) if (author.row.id === query.viewer?.id) hidden.delete(rendered.id)
    const replies = branches.replies.filter(({ id }) => !hidden.has(id))
    const places = Replies.inOrder(query.post.id, from, { ...branches, replies })
    const kept = new Set(places.map(({ id }) => id))
    const below = all.flatMap(({ id }) => kept.has(id) || hidden.has(id) ? [] : id)
    const hasHidden = items.some(({ rendered }) => hidden.has(rendered.id)) || below.length > batchSize ||
      (below.length > 0 && (yield* visible(deps, query, below)).length > 0)
    return { places, hasHidden }
  }
)

/** Reads the ids of the replies from the cursor on, here and from the owner of the thread. */
const readIds = Effect.fnUntraced(function*(deps: Needs, query: ThreadQuery, { after, from }: Cursor, size: number) {
  const { author, id, replyTo } = query.post
  const wanted = { author, from, size }
  const [ancestors, own] = yield* Effect.all([
    from === 0n && replyTo !== null ? deps.posts.ancestors(id, ownerLimits.ancestorsMax) : Effect.succeed([]),
    deps.posts.branches(id, wanted)
  ], { concurrency: 2 })
  const { isPartial, value } = yield* deps.reader.owners.thread(
    id,
    { ...ownerLimits, branches: wanted },
    { ancestors, descendants: [], branches: own }
  )
  const branches = yield* branchesOf(deps, query, own, value)
  const { hasHidden, places } = yield* withoutHidden(deps, query, from, branches)
  // If that reply is gone without a trace, its branch comes again. So nothing is skipped.
  const start = places.findIndex((place) => place.id === after) + 1
  return { ...branches, ancestors: value.ancestors, places: places.slice(start), hasHidden, isPartial }
})

/** Adds visible replies to `found` until there are more than fit on a page. Returns whether there are. */
const fill = Effect.fnUntraced(
  function*(deps: Needs, query: ThreadQuery, places: ReadonlyArray<Replies.Place>, found: Array<Hydrated>) {
    for (const batch of Arrays.chunksOf(places, batchSize)) {
      found.push(...yield* visible(deps, query, batch.map(({ id }) => id)))
      if (found.length > query.limit || Presentation.within(found, bytesMax).length < found.length) return true
    }
    return false
  }
)

export const read = Effect.fnUntraced(
  function*(deps: Needs, query: ThreadQuery): Effect.fn.Return<ThreadPage, StoreError> {
    const { cursor, limit, viewer } = query
    const firstSize = Math.min(Math.max(2 * limit, firstReadMin), Replies.readMax)
    const reads: Array<Effect.Success<ReturnType<typeof readIds>>> = []
    const found: Array<Hydrated> = []
    let next: Cursor | undefined = cursor ?? { from: 0n }
    for (let isFull = false; next !== undefined && !isFull && reads.length < readsMax;) {
      const ids: (typeof reads)[number] = yield* readIds(
        deps,
        query,
        next,
        reads.length === 0 ? firstSize : Replies.readMax
      )
      reads.push(ids)
      isFull = yield* fill(deps, query, ids.places, found)
      next = ids.next === null ? undefined : { from: ids.next }
    }
    const descendants = yield* firstOf(deps, viewer, found.slice(0, limit))
    const after = descendants.length < found.length ? (descendants.at(-1) ?? found[0]!).rendered.id : undefined
    const last = reads.flatMap(({ places }) => places).find(({ id }) => id === after)
    const older = cursor === undefined ? yield* visible(deps, query, reads[0]!.ancestors) : []
    return {
      ancestors: (yield* firstOf(deps, viewer, older.toReversed())).toReversed(),
      descendants,
      next: last === undefined ? next : { from: last.from, after },
      isCut: reads.some(({ isCut }) => isCut),
      hasHidden: reads.some(({ hasHidden }) => hasHidden),
      isPartial: reads.some(({ isPartial }) => isPartial)
    }
  }
)
