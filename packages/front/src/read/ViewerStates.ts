/**
 * Loads what viewers did with posts: likes, reposts, bookmarks, mutes and votes. Adds which of their filters match, and
 * the apps that sent their own posts. Most pages find their states in a cache (Interactions.ts). For the others, one
 * query serves many viewers. While Postgres is unavailable, pages lack these states.
 */
import * as Filters from "@rookery/domain/filters/Filters"
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import * as Batcher from "@rookery/protocol/Batcher"
import type { OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { PollStore } from "@rookery/store/polls/PollStore"
import type { PostStore } from "@rookery/store/posts/PostStore"
import { StoreError } from "@rookery/store/StoreError"
import { Effect, type Scope } from "effect"
import type { Account } from "../features/auth/Identity.ts"
import * as FilterJson from "../features/filters/FilterJson.ts"
import * as PostFilters from "../features/filters/PostFilters.ts"
import * as PollVotes from "../features/polls/PollVotes.ts"
import * as PostApps from "../features/posts/PostApps.ts"
import type { Hydrated } from "./Hydration.ts"
import * as Interactions from "./Interactions.ts"
import * as ViewerContext from "./ViewerContext.ts"
import { emptyState, type ViewerState, type ViewerStateByPost } from "./ViewerState.ts"
import * as WithoutDatabase from "./WithoutDatabase.ts"

export interface ViewerStates {
  /** `committed` has states that a write has just returned. They save the query if they cover all items. */
  readonly of: (
    viewer: Account | undefined,
    items: ReadonlyArray<Hydrated>,
    committed?: ViewerStateByPost
  ) => Effect.Effect<ViewerStateByPost, StoreError>
}

interface Lookup {
  readonly viewer: AccountId
  readonly postIds: ReadonlyArray<PostId>
}

/** Maximum posts in one lookup, and lookups in one query. Together they stay within the limit of the store. */
const postsMax = 40
const lookupsMax = 50

const none: ViewerStateByPost = new Map()

/** Without the cache `interactions`, every post with likes, reposts or bookmarks needs a query. */
export const make = (
  { oauth, polls, posts }: {
    readonly oauth: OAuthStore["Service"]
    readonly polls: PollStore["Service"]
    readonly posts: PostStore["Service"]
  },
  viewerContext: Pick<ViewerContext.ViewerContext, "of">,
  interactions?: Pick<Interactions.Interactions, "has" | "of">
): Effect.Effect<ViewerStates, never, Scope.Scope> =>
  Effect.gen(function*() {
    const pollVotes = yield* PollVotes.make(polls)
    const postApps = yield* PostApps.make(oauth)
    const lookups = yield* Batcher.make<Lookup, ViewerStateByPost, StoreError>({
      inFlightMax: 2,
      batchMax: lookupsMax,
      limit: {
        waitingMax: 8_192,
        full: () => new StoreError({ operation: "viewerStates", cause: new Error("too many reads are waiting") })
      },
      send: (parts) => load(posts, parts)
    })
    const query = (viewer: AccountId, postIds: ReadonlyArray<PostId>): Effect.Effect<ViewerStateByPost, StoreError> => {
      if (postIds.length === 0) return Effect.succeed(none)
      if (postIds.length <= postsMax) return lookups.request({ viewer, postIds })
      const parts = chunks(postIds, postsMax).map((part) => lookups.request({ viewer, postIds: part }))
      return Effect.map(Effect.all(parts, { concurrency: 4 }), (found) => new Map(found.flatMap((own) => [...own])))
    }
    const statesOf = (viewer: Account, bits: ViewerContext.Bits, items: ReadonlyArray<Hydrated>, committed = none) => {
      if (WithoutDatabase.isActive()) return Effect.succeed(none)
      const mutes = ViewerContext.mutesAnyConversation(bits, viewer)
      const postIds = mutes ? idsOf(items) : withCounts(items)
      const isCommitted = !mutes && committed !== none && postIds.every((id) => committed.has(id))
      // The answer to a repost has one post. Loading all interactions again for it would cost more than its own query.
      const isCached = interactions !== undefined && !mutes && postIds.length > 0 &&
        (items.length > 1 || (!isCommitted && interactions.has(viewer.id)))
      return Effect.flatMap(isCached ? interactions.of(viewer.id) : Effect.undefined, (known) => {
        const found = known === undefined
          ? isCommitted ? Effect.succeed(committed) : query(viewer.id, postIds)
          : Effect.map(
            query(viewer.id, postIds.filter((id) => id < known.floor)),
            (older) => addKnown(known, idsOf(items), older)
          )
        return items.some(PollVotes.hasPoll)
          ? Effect.flatMap(found, (states) => pollVotes.addTo(states, viewer, items, mayHaveVoted(known)))
          : found
      })
    }
    const of: ViewerStates["of"] = (viewer, items, committed) => {
      if (viewer === undefined) return Effect.succeed(none)
      const own = Effect.flatMap(
        viewerContext.of(viewer, () => [viewer.no]),
        (bits) =>
          Effect.map(
            statesOf(viewer, bits, items, committed),
            (states) => addFiltered(viewer, bits, items, addPins(viewer, items, states))
          )
      )
      return items.some((item) => PostApps.showsApp(viewer, item))
        ? Effect.flatMap(own, (found) => WithoutDatabase.orElse(postApps.addTo(found, viewer, items), found))
        : own
    }
    return { of }
  })

/** Ids of the posts that the states belong to. For a repost this is the reposted post. */
const idsOf = (items: ReadonlyArray<Hydrated>): Array<PostId> => items.map((item) => (item.inner ?? item).rendered.id)

/**
 * Leaves out posts without interactions. A like, repost or bookmark raises a count, so these posts have no viewer
 * state.
 */
const withCounts = (items: ReadonlyArray<Hydrated>): Array<PostId> => {
  const ids: Array<PostId> = []
  for (const item of items) {
    const { rendered } = item.inner ?? item
    if (rendered.hasInteractions) ids.push(rendered.id)
  }
  return ids
}

const { actions } = Interactions

/** Adds the states of those posts that `known` covers. */
const addKnown = (
  known: Interactions.Known,
  postIds: ReadonlyArray<PostId>,
  states: ViewerStateByPost
): ViewerStateByPost => {
  let all: Map<bigint, ViewerState> | undefined
  for (const id of postIds) {
    const sum = id < known.floor ? 0 : Interactions.actionsWith(known, id)
    if (sum === 0) continue
    all ??= new Map(states)
    all.set(id, {
      ...emptyState,
      liked: (sum & actions.liked) !== 0,
      emoji: known.emoji?.get(id),
      reposted: (sum & actions.reposted) !== 0,
      bookmarked: (sum & actions.bookmarked) !== 0
    })
  }
  return all ?? states
}

const mayHaveVoted = (known: Interactions.Known | undefined) => (post: PostId): boolean =>
  known === undefined || known.lacksVotes || (Interactions.actionsWith(known, post) & actions.voted) !== 0

/** Adds `pinned` for the author's own posts. The post itself contains it. */
const addPins = (viewer: Account, items: ReadonlyArray<Hydrated>, states: ViewerStateByPost): ViewerStateByPost => {
  let all: Map<bigint, ViewerState> | undefined
  for (const item of items) {
    const { author, rendered } = item.inner ?? item
    if (!rendered.pinned || author.row.id !== viewer.id) continue
    all ??= new Map(states)
    all.set(rendered.id, { ...(all.get(rendered.id) ?? emptyState), pinned: true })
  }
  return all ?? states
}

/** Adds `filtered` for posts that match the viewer's filters. */
const addFiltered = (
  viewer: Account,
  { filters }: ViewerContext.Bits,
  items: ReadonlyArray<Hydrated>,
  states: ViewerStateByPost
): ViewerStateByPost => {
  if (filters === undefined) return states
  const all = new Map(states)
  for (const item of items) {
    const { id } = (item.inner ?? item).rendered
    const matches = PostFilters.matchesOf(filters, viewer, item)
    if (matches.length > 0) {
      all.set(id, { ...(all.get(id) ?? emptyState), filtered: FilterJson.results(id, Filters.toReport(matches)) })
    }
  }
  return all
}

const load = (posts: PostStore["Service"], lookups: ReadonlyArray<Lookup>) => {
  const pairs = lookups.flatMap(({ postIds, viewer }) => postIds.map((postId) => ({ viewer, postId })))
  return Effect.map(posts.viewerStates(pairs), (rows) => {
    const byViewer = new Map<AccountId, Map<bigint, ViewerState>>()
    for (const { bookmarked, emoji, liked, muted, postId, reposted, viewer } of rows) {
      const own = byViewer.get(viewer) ?? new Map<bigint, ViewerState>()
      own.set(postId, { liked, emoji, reposted, bookmarked, pinned: false, muted })
      byViewer.set(viewer, own)
    }
    return lookups.map(({ viewer }) => byViewer.get(viewer) ?? none)
  })
}

const chunks = <A>(items: ReadonlyArray<A>, size: number): Array<ReadonlyArray<A>> =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, i) => items.slice(i * size, (i + 1) * size))
