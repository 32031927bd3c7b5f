/** Combines the four steps of a read: skeleton, hydration, rules, presentation. */
import type { FilterContext } from "@rookery/domain/filters/Filters"
import { type DisplayContext, isOwnTimeline } from "@rookery/domain/posts/VisibilityRules"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import type { WithShownTo } from "@rookery/store/posts/ShownTo"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Account } from "../features/auth/Identity.ts"
import * as PollJson from "../features/polls/PollJson.ts"
import { type ApiError, notFound, unavailable } from "../http/Errors.ts"
import type { Hydrated, Hydration } from "./Hydration.ts"
import * as Presentation from "./Presentation.ts"
import * as RepeatedReposts from "./RepeatedReposts.ts"
import * as Rules from "./Rules.ts"
import type { ViewerStates } from "./ViewerStates.ts"

export interface Reader {
  /**
   * Returns the posts of `ids` that the viewer may see in this context, in order. The default context is `offered`.
   * `filterContext` says which of the viewer's filters may hide posts; null means none. By default it follows from
   * `context` (PostFilters.ts).
   */
  readonly visible: (
    viewer: Account | undefined,
    ids: ReadonlyArray<bigint>,
    context?: DisplayContext,
    filterContext?: FilterContext | null
  ) => Effect.Effect<Array<Hydrated>, StoreError>
  /**
   * Fails with 404 for deleted and for hidden posts alike. Fails with 503 if another datacenter owns the post and
   * cannot answer now.
   */
  readonly one: (viewer: Account | undefined, id: bigint) => Effect.Effect<Hydrated, ApiError | StoreError>
  readonly present: (viewer: Account | undefined, items: ReadonlyArray<Hydrated>) => Effect.Effect<Buffer, StoreError>
  readonly presentOne: (viewer: Account | undefined, item: Hydrated) => Effect.Effect<Buffer, StoreError>
  /** Returns the `Poll` of a status, as the viewer sees it; undefined if it has none. */
  readonly poll: (
    viewer: Account | undefined,
    item: Hydrated
  ) => Effect.Effect<ReturnType<typeof PollJson.entity> | undefined, StoreError>
  readonly page: <E>(
    viewer: Account | undefined,
    query: PageQuery,
    skeleton: SkeletonRead<E>,
    context?: DisplayContext,
    /** Chooses which visible posts belong on the page. Default: all. */
    belongs?: (item: Hydrated) => boolean,
    /**
     * Which replies to others the page shows. Lists pass their own rule. Default: replies to people whom the viewer
     * follows.
     */
    readsRepliesTo?: Rules.ReadsRepliesTo
  ) => Effect.Effect<Page, E | StoreError>
  /**
   * Whether a repost is hidden in the viewer's home timeline, because the same post is shortly below it. `skeleton`
   * reads that timeline.
   */
  readonly isRepeat: <E>(
    viewer: Account,
    item: Hydrated,
    skeleton: SkeletonRead<E>
  ) => Effect.Effect<boolean, E | StoreError>
}

/**
 * Reads the ids of a page, newest first. It returns fewer than `limit` only at the end of the timeline. If the query
 * names a viewer, it leaves out posts that are hidden from them.
 */
export type SkeletonRead<E> = (query: PageQuery & WithShownTo) => Effect.Effect<ReadonlyArray<bigint>, E>

export interface Page {
  readonly items: ReadonlyArray<Hydrated>
  /**
   * The first and last id of the page; undefined if it is empty. If so many posts are hidden that the page is not full,
   * the last id is the last one that was read, and the next page continues there.
   */
  readonly cursors: { readonly first: bigint; readonly last: bigint } | undefined
}

/** Maximum number of extra reads to fill one page, and the number of ids in each. */
const refillsMax = 16
const refillLimit = 100

/**
 * Number of reads for one page that do not name the viewer. They usually come from memory and fill small gaps. In later
 * reads the database leaves out hidden posts, however many there are.
 */
const plainReadsMax = 2

/** The timeline that a page belongs to, as one viewer sees it. */
interface Timeline<E> {
  readonly viewer: Account | undefined
  readonly skeleton: SkeletonRead<E>
  readonly context: DisplayContext
  readonly belongs: (item: Hydrated) => boolean
  readonly readsRepliesTo?: Rules.ReadsRepliesTo | undefined
}

export const make = (hydration: Hydration, viewerStates: ViewerStates, relations: Rules.Relations): Reader => {
  const visibleIn = (
    viewer: Account | undefined,
    ids: ReadonlyArray<bigint>,
    context: DisplayContext,
    filterContext?: FilterContext | null,
    readsRepliesTo?: Rules.ReadsRepliesTo
  ) =>
    Effect.flatMap(
      hydration.posts(ids),
      (items) => Rules.visible(relations, viewer, items, context, filterContext, readsRepliesTo)
    )
  const visible: Reader["visible"] = (viewer, ids, context = "offered", filterContext) =>
    visibleIn(viewer, ids, context, filterContext)

  /**
   * Fills the gaps that deleted and hidden posts leave. It reads on beyond the last id until the page is full or the
   * timeline ends.
   */
  const fill = <E>(
    timeline: Timeline<E>,
    limit: number,
    query: PageQuery,
    found: ReadonlyArray<Hydrated> = [],
    round = 0
  ): Effect.Effect<Filled, E | StoreError> => {
    const { belongs, context, readsRepliesTo, skeleton, viewer } = timeline
    return Effect.flatMap(
      skeleton(round < plainReadsMax ? query : { ...query, shownTo: { viewer: viewer?.id, context } }),
      (ids) =>
        Effect.flatMap(visibleIn(viewer, ids, context, undefined, readsRepliesTo), (visibleItems) => {
          const all = joined(query, found, visibleItems.filter(belongs))
          const isEnd = ids.length < query.limit
          if (isEnd || all.length >= limit) return Effect.succeed({ items: all, reached: undefined })
          if (round >= refillsMax) {
            return Effect.succeed({ items: all, reached: query.minId > 0n ? ids[0] : ids[ids.length - 1] })
          }
          return fill(timeline, limit, nextQuery(query, ids[0]!, ids[ids.length - 1]!), all, round + 1)
        })
    )
  }

  const readOlder = <E>(timeline: Timeline<E>): RepeatedReposts.ReadOlder<E | StoreError> => (below, limit) => {
    const query = { maxId: below, sinceId: 0n, minId: 0n, limit }
    return Effect.map(fill(timeline, limit, query), ({ items }) => cut(items, query))
  }

  /** Fills a page without repeated reposts. If it hides some, it reads on. */
  const fillWithoutRepeats = <E>(
    timeline: Timeline<E>,
    limit: number,
    query: PageQuery,
    found: ReadonlyArray<Hydrated> = [],
    round = 0
  ): Effect.Effect<Filled, E | StoreError> =>
    Effect.flatMap(fill(timeline, query.limit, query), (filled) => {
      const items = cut(filled.items, query)
      return Effect.flatMap(RepeatedReposts.hide(items, readOlder(timeline)), (shown) => {
        const all = joined(query, found, shown)
        const isEnd = items.length < query.limit
        if (isEnd || all.length >= limit) {
          return Effect.succeed({ items: all, reached: all.length >= limit ? undefined : filled.reached })
        }
        const [first, last] = [items[0]!.rendered.id, items[items.length - 1]!.rendered.id]
        if (round >= refillsMax) return Effect.succeed({ items: all, reached: query.minId > 0n ? first : last })
        const next = nextQuery(query, first, last)
        // Usually one or two entries are missing. They were read before, to look for repeats.
        return fillWithoutRepeats(
          timeline,
          limit,
          round === 0 ? { ...next, limit: limit - all.length } : next,
          all,
          round + 1
        )
      })
    })

  return {
    visible,
    one: (viewer, id) =>
      Effect.flatMap(
        visible(viewer, [id], "named"),
        ([item]) =>
          item === undefined
            ? Effect.fail(hydration.isUnavailable(id) ? ownerUnreachable : notFound())
            : Effect.succeed(item)
      ),
    present: (viewer, items) => Effect.map(viewerStates.of(viewer, items), (own) => Presentation.list(items, own)),
    presentOne: (viewer, item) => Effect.map(viewerStates.of(viewer, [item]), (own) => Presentation.one(item, own)),
    poll: (viewer, item) => {
      const { id, poll } = item.rendered
      return poll === undefined
        ? Effect.succeed(undefined)
        : Effect.map(viewerStates.of(viewer, [item]), (own) => PollJson.entity(id, poll, own.get(id)?.choices))
    },
    page: (viewer, query, skeleton, context = "offered", belongs = always, readsRepliesTo) => {
      const read = isOwnTimeline(context) ? fillWithoutRepeats : fill
      return Effect.map(
        read({ viewer, skeleton, context, belongs, readsRepliesTo }, query.limit, query),
        (filled) => pageOf(filled, query)
      )
    },
    isRepeat: (viewer, item, skeleton) =>
      Effect.map(
        RepeatedReposts.hide([item], readOlder({ viewer, skeleton, context: "home", belongs: always })),
        (shown) => shown.length === 0
      )
  }
}

const ownerUnreachable = unavailable(
  "The datacenter of this post cannot be reached at the moment, try again shortly",
  1
)

const always = (): boolean => true

/** Adds the items of the next read to those found before, newest first. */
const joined = (
  { minId }: PageQuery,
  found: ReadonlyArray<Hydrated>,
  next: ReadonlyArray<Hydrated>
): ReadonlyArray<Hydrated> => found.length === 0 ? next : minId > 0n ? [...next, ...found] : [...found, ...next]

/** Continues a query after the entries from `first` to `last`, newest first. */
const nextQuery = (query: PageQuery, first: bigint, last: bigint): PageQuery =>
  query.minId > 0n ? { ...query, minId: first, limit: refillLimit } : { ...query, maxId: last, limit: refillLimit }

/** Returns at most `limit` of the items: those right above `minId` if it is set, else the newest. */
const cut = (items: ReadonlyArray<Hydrated>, { limit, minId }: PageQuery): ReadonlyArray<Hydrated> =>
  items.length <= limit ? items : minId > 0n ? items.slice(-limit) : items.slice(0, limit)

interface Filled {
  readonly items: ReadonlyArray<Hydrated>
  /** Where reading stopped, if the page is not full and the timeline goes on. */
  readonly reached: bigint | undefined
}

const pageOf = ({ items, reached }: Filled, query: PageQuery): Page => {
  const shown = cut(items, query)
  const first = (query.minId > 0n ? reached : undefined) ?? shown[0]?.rendered.id ?? reached
  const last = (query.minId > 0n ? undefined : reached) ?? shown[shown.length - 1]?.rendered.id ?? reached
  return { items: shown, cursors: first === undefined || last === undefined ? undefined : { first, last } }
}
