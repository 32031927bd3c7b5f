/**
 * The read pipeline. A read has four steps: skeleton (ids), hydration (content), rules (what this viewer may see) and
 * presentation (JSON). `readPage` runs the first three, and repeats them until the page is full. A route then passes
 * the page to `present`.
 */
import type { FilterContext } from "@rookery/domain/filters/Filters"
import * as Refusals from "@rookery/domain/groups/Refusals"
import { type DisplayContext, isOwnTimeline } from "@rookery/domain/posts/VisibilityRules"
import type { PageQuery } from "@rookery/domain/timelines/TimelinePage"
import type { WithShownTo } from "@rookery/store/posts/ShownTo"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import * as Activities from "../features/activities/Activities.ts"
import type { Account } from "../features/auth/Identity.ts"
import * as PollJson from "../features/polls/PollJson.ts"
import type { Status } from "../features/posts/PostSchemas.ts"
import * as QuoteStates from "../features/quotes/QuoteStates.ts"
import * as ReplyStates from "../features/replies/ReplyStates.ts"
import * as Threads from "../features/replies/Threads.ts"
import { type ApiError, forbidden, notFound, unavailable, withCode } from "../http/Errors.ts"
import * as JsonText from "../http/json/JsonText.ts"
import type { Hydrated, Hydration } from "./Hydration.ts"
import * as Owners from "./Owners.ts"
import * as Presentation from "./Presentation.ts"
import * as Refill from "./Refill.ts"
import * as RepeatedReposts from "./RepeatedReposts.ts"
import * as Rules from "./Rules.ts"
import type { ViewerStateByPost } from "./ViewerState.ts"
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
  /** Like `one`, before a write that refers to the post: it has a row afterwards, and so has its original or its root. */
  readonly toActOn: Reader["one"]
  /** Fails with 403 and the reason if the viewer may see the post, but not act on it. */
  readonly checkAct: (viewer: Account, item: Hydrated) => Effect.Effect<void, ApiError | StoreError>
  /** Whether the post is in a group that the viewer moderates. */
  readonly moderates: (viewer: Account | undefined, item: Hydrated) => Effect.Effect<boolean, StoreError>
  readonly owners: Owners.Owners
  readonly threads: Threads.Threads
  readonly present: (
    viewer: Account | undefined,
    items: ReadonlyArray<Hydrated>
  ) => Effect.Effect<JsonText.Bytes<ReadonlyArray<Status>>, StoreError>
  /** `committed` has what the viewer did with the post, if a write has just returned that. */
  readonly presentOne: (
    viewer: Account | undefined,
    item: Hydrated,
    committed?: ViewerStateByPost
  ) => Effect.Effect<JsonText.Bytes<Status>, StoreError>
  /** Returns one `Status` for each item. */
  readonly presentEach: (
    viewer: Account | undefined,
    items: ReadonlyArray<Hydrated>
  ) => Effect.Effect<ReadonlyArray<JsonText.Bytes<Status>>, StoreError>
  /** Returns the `Poll` of a status, as the viewer sees it; undefined if it has none. */
  readonly poll: (
    viewer: Account | undefined,
    item: Hydrated
  ) => Effect.Effect<ReturnType<typeof PollJson.entity> | undefined, StoreError>
  /** Returns a page of the posts that the viewer may see. */
  readonly readPage: <E>(timeline: Timeline<E>, query: TimelineQuery) => Effect.Effect<Page, E | StoreError>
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

/** A timeline, as one viewer sees it. */
export interface Timeline<E> {
  readonly viewer: Account | undefined
  readonly skeleton: SkeletonRead<E>
  readonly context: DisplayContext
  /** As in `Reader.visible`. */
  readonly filterContext?: FilterContext | null
  /** How many more ids than the limit a page of one's own timeline reads at first. */
  readonly spare?: number
  /** Set if `skeleton` knows only local rows, so that other datacenters may have more. */
  readonly source?: Owners.Source | Owners.Completion | undefined
  /** Chooses which visible posts belong on the page. Default: all. */
  readonly belongs?: ((item: Hydrated) => boolean) | undefined
  /**
   * Which replies to others the page shows. Lists pass their own rule. Default: replies to people whom the viewer
   * follows.
   */
  readonly readsRepliesTo?: Rules.ReadsRepliesTo | undefined
}

export interface TimelineQuery extends PageQuery {
  /**
   * Only posts of these types. Types are not indexed, so the database cannot leave out posts of other types:
   * `Refill.ts` bounds how many a page reads.
   */
  readonly activityTypes?: ReadonlyArray<string>
}

export interface Page {
  readonly items: ReadonlyArray<Hydrated>
  /**
   * The first and last id of the page; undefined if it is empty. If so many posts are hidden that the page is not full,
   * the last id is the last one that was read, and the next page continues there.
   */
  readonly cursors: { readonly first: bigint; readonly last: bigint } | undefined
  /** Set if posts may be missing because another datacenter did not answer. */
  readonly isPartial?: true
}

/**
 * Number of large refills of one page that never name the viewer. They usually come from memory. In later ones the
 * database leaves out hidden posts, however many there are. That takes lookups for each post, and does not help against
 * filters. So a refill asks for it only if the rules hid most posts of the previous read.
 */
const plainRefillsMax = 1

/** After this many refills that named the viewer, all further ones do: hidden posts are then more than one burst. */
const namedReadsToStay = 2

const emptyList = Effect.succeed(JsonText.bytesOf(JsonText.list<Status>([])))

export const make = (
  hydration: Hydration,
  viewerStates: ViewerStates,
  relations: Rules.Relations,
  threads: Threads.Threads = Threads.none
): Reader => {
  const withQuotes = QuoteStates.addTo(
    ReplyStates.addTo(viewerStates, threads, relations, hydration),
    hydration,
    relations
  )

  /** Steps two and three. Most polls for new posts, and most threads, have no ids. */
  const sift = (
    viewer: Account | undefined,
    ids: ReadonlyArray<bigint>,
    context: DisplayContext = "offered",
    filterContext?: FilterContext | null,
    readsRepliesTo?: Rules.ReadsRepliesTo
  ): Effect.Effect<Rules.Sifted, StoreError> =>
    ids.length === 0 ? Effect.succeed({ shown: [], hidden: 0 }) : Effect.flatMap(
      hydration.posts(ids),
      (posts) => Rules.sift(relations, viewer, posts, context, filterContext, readsRepliesTo)
    )

  const visible: Reader["visible"] = (viewer, ids, context, filterContext) =>
    Effect.map(sift(viewer, ids, context, filterContext), ({ shown }) => shown)

  /** Steps one to three. */
  const readOnce = Effect.fnUntraced(
    function*<E>(timeline: Timeline<E>, query: PageQuery, refills: number, previous: Refill.Part | undefined) {
      const { belongs, context, readsRepliesTo, skeleton, viewer } = timeline
      const isLate = refills > plainRefillsMax
      const namedReads = previous?.namedReads ?? 0
      const namesViewer = isLate && (previous?.isMostlyHidden === true || namedReads >= namedReadsToStay)
      const ids = yield* skeleton(
        namesViewer ? { ...query, shownTo: { viewer: viewer?.id, context, visits: viewer?.visits } } : query
      )
      const { hidden, shown } = yield* sift(viewer, ids, context, timeline.filterContext, readsRepliesTo)
      return {
        items: belongs === undefined ? shown : shown.filter(belongs),
        newest: ids[0],
        oldest: ids.at(-1),
        isLast: ids.length < query.limit,
        stoppedAt: undefined,
        isMostlyHidden: 2 * hidden > ids.length,
        namedReads: namedReads + (namesViewer ? 1 : 0),
        uncounted: isLate && !namesViewer ? hidden : 0
      } satisfies Refill.Part
    }
  )

  /** Step four. */
  const present: Reader["present"] = (viewer, items) =>
    items.length === 0
      ? emptyList
      : Effect.map(withQuotes.of(viewer, items), (own) => Presentation.list(items, own, viewer === undefined))

  const fillVisible = <E>(timeline: Timeline<E>, query: PageQuery, spare = 0) =>
    Refill.untilFull({
      query,
      spare,
      read: (part, refills, previous) => readOnce(timeline, part, refills, previous)
    })

  const hideRepeats = <E>(timeline: Timeline<E>, items: ReadonlyArray<Hydrated>) =>
    RepeatedReposts.hide(
      items,
      (maxId, limit, sinceId = 0n) =>
        Effect.map(fillVisible(timeline, { maxId, sinceId, minId: 0n, limit }), (older) => older.items),
      timeline.context === "home" && timeline.viewer !== undefined
        ? RepeatedReposts.inHomeOf(timeline.viewer, relations.blocksAndMutes)
        : undefined,
      hydration.hasRemotePosts ? RepeatedReposts.remoteSkewMillis : undefined
    )

  /** Whether a repost is a repeat depends on the visible entries below it. So this rule runs on filled pages. */
  const readWithoutRepeats = Effect.fnUntraced(function*<E>(timeline: Timeline<E>, query: PageQuery, spare?: number) {
    const { items, stoppedAt } = yield* fillVisible(timeline, query, spare)
    return {
      items: yield* hideRepeats(timeline, items),
      newest: items[0]?.rendered.id,
      oldest: items.at(-1)?.rendered.id,
      isLast: items.length < query.limit,
      stoppedAt
    } satisfies Refill.Part
  })

  const readFull: Reader["readPage"] = (timeline, query) => {
    const filled = isOwnTimeline(timeline.context)
      ? Refill.untilFull({
        query,
        read: (part) => readWithoutRepeats(timeline, part, part === query ? timeline.spare : 0)
      })
      : fillVisible(timeline, query)
    return Effect.map(filled, (found) => pageOf(found, query))
  }

  const { owners } = hydration

  const readPage = <E>(timeline: Timeline<E>, query: TimelineQuery): Effect.Effect<Page, E | StoreError> => {
    if (query.activityTypes !== undefined) {
      const { activityTypes, ...bounds } = query
      const belongs = (item: Hydrated) =>
        Activities.hasTypeIn(activityTypes, item) && timeline.belongs?.(item) !== false
      return readPage({ ...timeline, belongs }, bounds)
    }
    const { source } = timeline
    if (source === undefined || owners === Owners.none) return readFull(timeline, query)
    let isPartial = false
    const read: Array<bigint> = []
    const skeleton: SkeletonRead<E | StoreError> = (part) =>
      Effect.map(
        typeof source === "function"
          ? Effect.flatMap(timeline.skeleton(part), (local) => source(part, local))
          : owners.page(source, part, Effect.suspend(() => timeline.skeleton(part))),
        (completed) => {
          isPartial ||= completed.isPartial
          read.push(...completed.value)
          return completed.value
        }
      )
    return Effect.map(
      readFull({ ...timeline, skeleton }, query),
      (page): Page => isPartial || read.some(hydration.isUnavailable) ? { ...page, isPartial: true } : page
    )
  }

  const one: Reader["one"] = (viewer, id) =>
    Effect.flatMap(
      visible(viewer, [id], "named"),
      ([item]) =>
        item === undefined
          ? Effect.fail(hydration.isUnavailable(id) ? ownerUnreachable : notFound())
          : Effect.succeed(item)
    )

  const keep = ({ inner, rendered, root }: Hydrated) => {
    const target = inner ?? root
    return target === undefined
      ? owners.keep(rendered.id)
      : Effect.andThen(owners.keep(rendered.id), owners.keep(target.rendered.id))
  }

  return {
    visible,
    one,
    toActOn: owners === Owners.none ? one : (viewer, id) => Effect.tap(one(viewer, id), keep),
    checkAct: (viewer, item) =>
      Effect.flatMap(
        Rules.refusedBy(relations, viewer, item),
        (refusal) =>
          refusal === undefined
            ? Effect.void
            : Effect.fail(withCode(forbidden(Refusals.texts[refusal]), `group_${refusal}`))
      ),
    moderates: (viewer, { group }) =>
      viewer === undefined || group === undefined
        ? Effect.succeed(false)
        : Effect.map(relations.follows.moderatedAmong(viewer.id, [group.row.id]), (ids) => ids.length > 0),
    owners,
    threads,
    present,
    presentOne: (viewer, item, committed) =>
      Effect.map(withQuotes.of(viewer, [item], committed), (own) => Presentation.one(item, own, viewer === undefined)),
    presentEach: (viewer, items) =>
      Effect.map(
        withQuotes.of(viewer, items),
        (own) => items.map((item) => Presentation.one(item, own, viewer === undefined))
      ),
    poll: (viewer, item) => {
      const { emojis, id, poll } = item.rendered
      return poll === undefined
        ? Effect.succeed(undefined)
        : Effect.map(viewerStates.of(viewer, [item]), (own) => PollJson.entity(id, poll, own.get(id)?.choices, emojis))
    },
    readPage,
    isRepeat: (viewer, item, skeleton) =>
      Effect.map(hideRepeats({ viewer, skeleton, context: "home" }, [item]), (shown) => shown.length === 0)
  }
}

const ownerUnreachable = unavailable(
  "The datacenter of this post cannot be reached at the moment, try again shortly",
  1
)

const pageOf = ({ items, stoppedAt }: Refill.Filled, { minId }: PageQuery): Page => {
  const first = (minId > 0n ? stoppedAt : undefined) ?? items[0]?.rendered.id ?? stoppedAt
  const last = (minId > 0n ? undefined : stoppedAt) ?? items.at(-1)?.rendered.id ?? stoppedAt
  return { items, cursors: first === undefined || last === undefined ? undefined : { first, last } }
}
