/** Reads the ids of a person's home timeline. */
import type { Entry } from "@rookery/domain/timelines/TimelinePage"
import * as ClusterHealth from "@rookery/observe/ClusterHealth"
import type { StoreError } from "@rookery/store/StoreError"
import type { HomeQuery, TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Effect } from "effect"
import * as FairQueue from "../../admission/FairQueue.ts"
import type { Deps } from "../../Deps.ts"
import { type ApiError, runnerSilent, unavailable } from "../../http/Errors.ts"
import type { SkeletonRead } from "../../read/Reader.ts"
import type { Account } from "../auth/Identity.ts"

interface Needs extends Pick<Deps, "blocksAndMutes" | "skeleton"> {
  readonly homePage: TimelineStore["Service"]["homePage"]
}

/** Reads from the database, as a plain join. */
const entriesFromDatabase = (deps: Omit<Needs, "skeleton">, me: Account, query: HomeQuery) =>
  Effect.flatMap(
    deps.blocksAndMutes.of(me, () => []),
    ({ tags = [] }) => deps.homePage(me.id, { ...query, tags: [...tags] })
  )

export const idsFromDatabase = (deps: Omit<Needs, "skeleton">, me: Account): SkeletonRead<StoreError> => (query) =>
  Effect.map(entriesFromDatabase(deps, me, query), idsOfEntries)

/** For each front. A saturated runner can look silent, and its load must not move to Postgres. */
const fallbackBounds: FairQueue.Bounds = { atOnce: 2, waitingMax: 64, waitingPerKey: 8 }

/** Returns a skeleton that reads from the database while a person's runner is silent. Beyond its bounds, it gives 503. */
export const withFallback = (deps: Needs): Needs["skeleton"] => {
  const queue = FairQueue.make(fallbackBounds)
  const fallback: Needs["skeleton"]["home"] = (me, query) =>
    queue(String(me.id), entriesFromDatabase(deps, me, query)).pipe(
      Effect.tapError((error) => Effect.logDebug("the database could not answer for a silent runner", error)),
      Effect.mapError(() => unavailable())
    )
  return {
    home: (me, query) =>
      // Once the only runner has lost its shards, a request would wait for an owner, and never reach a breaker.
      ClusterHealth.state.isOnlyRunnerSilent === true ? fallback(me, query) : Effect.catch(
        deps.skeleton.home(me, query),
        (error) => error === runnerSilent ? fallback(me, query) : Effect.fail(error)
      )
  }
}

/** Reads from the runners, or from the database if it must leave out many hidden posts. */
export const idsOf = (deps: Needs, me: Account): SkeletonRead<ApiError | StoreError> => (query) =>
  query.shownTo === undefined
    ? Effect.map(deps.skeleton.home(me, query), idsOfEntries)
    : idsFromDatabase(deps, me)(query)

/** Like `idsOf`, with the old posts that only other datacenters have. */
export const allIdsOf =
  (deps: Needs & Pick<Deps, "reader">, me: Account): SkeletonRead<ApiError | StoreError> => (query) =>
    Effect.map(
      deps.reader.owners.page({ _tag: "Home", reader: me.id }, query, idsOf(deps, me)(query)),
      ({ value }) => value
    )

const idsOfEntries = (entries: ReadonlyArray<Entry>): ReadonlyArray<bigint> => entries.map((entry) => entry.id)
