/**
 * Compares home timelines that people read with a plain join in the database, all the time. So operators see if the
 * timelines in memory are right. Differences count only if they last, since new posts and changes take a moment to
 * arrive everywhere.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import * as Metrics from "@rookery/observe/Metrics"
import type { TimelineStore } from "@rookery/store/timelines/TimelineStore"
import { Cause, Clock, Effect, type Scope } from "effect"
import type { Deps } from "../../Deps.ts"
import type { SkeletonRead } from "../../read/Reader.ts"
import type { FrontLimits } from "../../Settings.ts"
import type { Account } from "../auth/Identity.ts"
import * as HomeExplanation from "./HomeExplanation.ts"
import * as HomeTimeline from "./HomeTimeline.ts"

interface Needs extends Pick<Deps, "blocksAndMutes" | "follows" | "hydration" | "overload" | "reader" | "skeleton"> {
  readonly homePage: TimelineStore["Service"]["homePage"]
}

export interface HomeCheck {
  /** Notes that a person read their home timeline. */
  readonly read: (reader: Account) => void
}

/** Entries that one check compares. */
const entriesMax = 40
/** A difference must last for this many more looks. */
const looksMax = 2

/** They exist from the start. Prometheus sees no increase in a counter that appears with the value 1. */
const results = {
  equal: Metrics.homeChecks.at("equal"),
  different: Metrics.homeChecks.at("different"),
  failed: Metrics.homeChecks.at("failed")
}

interface Difference {
  /** In the database, but not in the timeline that people get. */
  readonly missing: ReadonlyArray<bigint>
  readonly extra: ReadonlyArray<bigint>
}

/** Returns the ids that `page` should have too. A full page says nothing about posts below its last one. */
const lackedBy = (page: ReadonlyArray<bigint>, ids: ReadonlyArray<bigint>): ReadonlyArray<bigint> => {
  const floor = page.length < entriesMax ? 0n : page.at(-1)!
  return ids.filter((id) => id > floor && !page.includes(id))
}

/** Reads the newest entries below `maxId` in both ways. Returns undefined if they are equal. */
const compare = (deps: Needs, reader: Account, maxId: bigint, sinceId: bigint) => {
  const page = <E>(skeleton: SkeletonRead<E>) =>
    Effect.map(
      deps.reader.readPage(
        { viewer: reader, context: "home", skeleton },
        { maxId, sinceId, minId: 0n, limit: entriesMax }
      ),
      ({ items }) => items.map((item) => item.rendered.id)
    )
  return Effect.zipWith(
    page(HomeTimeline.idsOf(deps, reader)),
    page(HomeTimeline.idsFromDatabase(deps, reader)),
    (found, expected): Difference | undefined => {
      const difference = { missing: lackedBy(found, expected), extra: lackedBy(expected, found) }
      return difference.missing.length + difference.extra.length === 0 ? undefined : difference
    }
  )
}

/** Logs a difference with the reason for the first post. */
const report = (deps: Needs, reader: Account, { extra, missing }: Difference) =>
  Effect.flatMap(
    HomeExplanation.explain(deps, reader, (missing[0] ?? extra[0])!, HomeTimeline.idsOf(deps, reader)),
    ({ reason }) =>
      Effect.annotateLogs(Effect.logWarning(Logs.names.homeDiffers), {
        reader: String(reader.id),
        missing: missing.map(String).join(" "),
        extra: extra.map(String).join(" "),
        reason
      })
  )

const check = (deps: Needs, reader: Account, settleMillis: number) =>
  Effect.gen(function*() {
    const maxId = Snowflake.floorAt((yield* Clock.currentTimeMillis) - settleMillis)
    // Windows keep the ids of remote posts whose rows have expired.
    const compareNow = Effect.flatMap(deps.reader.owners.rowsFrom, (sinceId) => compare(deps, reader, maxId, sinceId))
    let difference = yield* compareNow
    for (let look = 0; difference !== undefined && look < looksMax; look++) {
      yield* Effect.sleep(settleMillis)
      difference = yield* compareNow
    }
    results[difference === undefined ? "equal" : "different"].value++
    if (difference !== undefined) yield* report(deps, reader, difference)
  })

/** A check that cannot read says nothing about the timeline. Outages have their own log lines. */
const failed = (cause: Cause.Cause<unknown>): Effect.Effect<void> => {
  results.failed.value++
  return (Cause.hasDies(cause) ? Effect.logError : Effect.logDebug)("a home timeline could not be checked", cause)
}

/**
 * Checks the timeline of the person who read last, every `homeCheckMillis`. Posts younger than `homeSettleMillis` do
 * not count, and looks are that far apart. Pauses while the front sheds load.
 */
export const start = (
  deps: Needs,
  { homeCheckMillis, homeSettleMillis }: Pick<FrontLimits, "homeCheckMillis" | "homeSettleMillis">
): Effect.Effect<HomeCheck, never, Scope.Scope> =>
  Effect.gen(function*() {
    let latest: Account | undefined
    const next = Effect.suspend(() => {
      const reader = latest
      latest = undefined
      return reader === undefined || deps.overload.isSaving()
        ? Effect.void
        : Effect.catchCause(check(deps, reader, homeSettleMillis), failed)
    })
    yield* Jobs.start({ name: "home-check", everyMillis: homeCheckMillis }, next)
    return { read: (reader) => void (latest = reader) }
  })
