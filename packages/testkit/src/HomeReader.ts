/**
 * Reads home timelines and lists with the front's code, but without HTTP. So random tests also check its rules and
 * paging.
 */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import type { Post } from "@rookery/domain/posts/Post"
import type { Entry, PageQuery } from "@rookery/domain/timelines/TimelinePage"
import * as ListCache from "@rookery/front/features/lists/ListCache"
import * as ListTimeline from "@rookery/front/features/lists/ListTimeline"
import * as Hydration from "@rookery/front/read/Hydration"
import type { Owners } from "@rookery/front/read/Owners"
import * as Reader from "@rookery/front/read/Reader"
import * as RemotePosts from "@rookery/front/read/RemotePosts"
import * as ViewerContext from "@rookery/front/read/ViewerContext"
import { defaultLimits } from "@rookery/front/Settings"
import { AccountStore } from "@rookery/store/accounts/AccountStore"
import { FilterStore } from "@rookery/store/filters/FilterStore"
import { ListStore } from "@rookery/store/lists/ListStore"
import { PostStore } from "@rookery/store/posts/PostStore"
import { FollowStore } from "@rookery/store/relations/FollowStore"
import { RelationStore } from "@rookery/store/relations/RelationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect } from "effect"

/** A person's ids, which reads need. */
export interface Person {
  readonly id: AccountId
  readonly no: number
}

/** Nothing stays cached, since no bus tells these caches about changes. */
const limits = { ...defaultLimits, postMillis: 0, accountMillis: 0, missingMillis: 0 }

export interface HomeReader<E> {
  /** Returns those posts that can be loaded now, whoever may see them. */
  readonly load: (ids: ReadonlyArray<bigint>) => Effect.Effect<ReadonlyArray<Post>, StoreError>
  readonly owners: Owners
  readonly home: (reader: Person, query: PageQuery) => Effect.Effect<ReadonlyArray<Post>, E | StoreError>
  readonly list: (owner: Person, list: bigint, query: PageQuery) => Effect.Effect<ReadonlyArray<Post>, StoreError>
  /** Returns the JSON array of the statuses among `ids` that the person may open. */
  readonly statuses: (viewer: Person, ids: ReadonlyArray<bigint>) => Effect.Effect<string, StoreError>
}

/** `skeleton` reads the ids of a page from the actors. */
export const make = <E>(
  skeleton: (reader: Person, query: PageQuery) => Effect.Effect<ReadonlyArray<Entry>, E>,
  remotePosts = RemotePosts.none
) =>
  Effect.gen(function*() {
    const follows = yield* FollowStore
    const { homePage } = yield* TimelineStore
    const blocksAndMutes = yield* ViewerContext.make({
      relations: yield* RelationStore,
      filters: yield* FilterStore,
      follows
    })
    const stores = { posts: yield* PostStore, accounts: yield* AccountStore }
    const hydration = yield* Hydration.make(stores, { publicUrl: "http://localhost" }, limits, remotePosts)
    const listCache = yield* ListCache.make(yield* ListStore, limits.listFeedBytes, limits.authorPageMillis)
    const reader = Reader.make(hydration, { of: () => Effect.succeed(new Map()) }, { follows, blocksAndMutes })

    const idsOf = (me: Person): Reader.SkeletonRead<E | StoreError> => (query) => {
      const entries: Effect.Effect<ReadonlyArray<Entry>, E | StoreError> = query.shownTo === undefined
        ? skeleton(me, query)
        : Effect.flatMap(
          blocksAndMutes.of(accountOf(me), () => []),
          ({ tags = [] }) => homePage(me.id, { ...query, tags: [...tags] })
        )
      return Effect.map(entries, (found) => found.map(({ id }) => id))
    }

    /** Loads that started before a read may lack the person's last change. */
    const clear = Effect.sync(() => {
      blocksAndMutes.clear()
      hydration.clear()
      listCache.clear()
    })

    const withoutCaches = <F>(read: Effect.Effect<Reader.Page, F>) =>
      Effect.map(Effect.andThen(clear, read), ({ items }) => items.map(({ rendered }) => rendered.post))

    const readList = (me: Person, list: bigint, query: PageQuery) =>
      Effect.flatMap(
        listCache.of(me.id, list),
        (cached) => ListTimeline.page({ listCache, reader }, accountOf(me), cached!, query)
      )

    const made: HomeReader<E> = {
      load: (ids) =>
        Effect.map(
          Effect.andThen(clear, hydration.posts(ids)),
          (items) => items.flatMap((item) => item?.rendered.post ?? [])
        ),
      owners: reader.owners,
      home: (me, query) =>
        withoutCaches(
          reader.readPage({
            viewer: accountOf(me),
            context: "home",
            skeleton: idsOf(me),
            source: { _tag: "Home", reader: me.id }
          }, query)
        ),
      list: (me, list, query) => withoutCaches(readList(me, list, query)),
      statuses: (me, ids) =>
        Effect.andThen(clear, reader.visible(accountOf(me), ids, "named")).pipe(
          Effect.flatMap((items) => reader.present(accountOf(me), items)),
          Effect.map(String)
        )
    }
    return made
  })

const accountOf = ({ id, no }: Person) => ({ id, no: no as LocalNo, shard: 0 })
