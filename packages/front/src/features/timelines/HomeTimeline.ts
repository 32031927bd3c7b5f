/** Reads the ids of a person's home timeline. */
import type { Entry } from "@rookery/domain/internal/timelines/TimelinePage"
import type { StoreError } from "@rookery/store/internal/StoreError"
import type { TimelineStore } from "@rookery/store/internal/timelines/TimelineStore"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import type { ApiError } from "../../http/Errors.ts"
import type { SkeletonRead } from "../../read/Reader.ts"
import type { Account } from "../auth/Identity.ts"

interface Needs extends Pick<Deps, "blocksAndMutes" | "skeleton"> {
  readonly homePage: TimelineStore["Service"]["homePage"]
}

/** Reads from the database, as a plain join. */
export const idsFromDatabase = (deps: Omit<Needs, "skeleton">, me: Account): SkeletonRead<StoreError> => (query) =>
  Effect.flatMap(
    deps.blocksAndMutes.of(me, () => []),
    ({ tags = [] }) => Effect.map(deps.homePage(me.id, { ...query, tags: [...tags] }), idsOfEntries)
  )

/** Reads from the runners, or from the database if it must leave out many hidden posts. */
export const idsOf = (deps: Needs, me: Account): SkeletonRead<ApiError | StoreError> => (query) =>
  query.shownTo === undefined
    ? Effect.map(deps.skeleton.home(me, query), idsOfEntries)
    : idsFromDatabase(deps, me)(query)

/** Like `idsOf`, with the old posts that only other datacenters have. */
export const allIdsOf =
  (deps: Needs & Pick<Deps, "reader">, me: Account): SkeletonRead<ApiError | StoreError> => (query) =>
    idsOf(deps, me)(query).pipe(
      Effect.flatMap((local) => deps.reader.owners.page({ _tag: "Home", reader: me.id }, query, local)),
      Effect.map(({ value }) => value)
    )

const idsOfEntries = (entries: ReadonlyArray<Entry>): ReadonlyArray<bigint> => entries.map((entry) => entry.id)
