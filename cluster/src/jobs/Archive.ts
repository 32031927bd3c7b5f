/**
 * Compresses old posts in small steps with pauses between them.
 * Every runner tries, but only one works at a time. If it dies, the next one continues.
 */
import type { Configuration } from "@rookery/config/Load"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Jobs from "@rookery/observe/Jobs"
import * as Metrics from "@rookery/observe/Metrics"
import { step } from "@rookery/store/archive/Archive"
import { status } from "@rookery/store/archive/Status"
import * as DeletionPause from "@rookery/store/clock/DeletionPause"
import { operation } from "@rookery/store/db/Statement"
import { Clock, Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"

const DAY_MS = 86_400_000

/** Time between checks for another month to compress, or for deleted text to remove from the archive. */
const INTERVAL_MS = 120_000
const FAILURE = "Archiving old posts failed; trying again later"

/** Pause between steps. A step takes a fraction of a second, and archiving must never keep a server busy. */
const PAUSE = "200 millis"

/** Longer pause if writers held their locks on a month for too long. */
const HELD_UP_PAUSE = "10 seconds"

/** Steps in one run. The next run continues. */
const STEPS_MAX = 100_000

/** Posts with smaller ids are old enough to archive. Negative if archiving is off. */
export const archiveCutoff = (archiveAfterDays: number): Effect.Effect<bigint> =>
  Effect.map(
    Clock.currentTimeMillis,
    (now) => archiveAfterDays === 0 ? -1n : Snowflake.floorAt(now - archiveAfterDays * DAY_MS)
  )

const sum = <A>(items: ReadonlyArray<A>, of: (item: A) => number): number =>
  items.reduce((total, item) => total + of(item), 0)

const measure = (archiveAfterDays: number) =>
  Effect.gen(function*() {
    const { parts, waiting } = yield* status(yield* archiveCutoff(archiveAfterDays))
    const live = parts.filter((part) => part.live)
    Metrics.archiveBytesBefore.value = sum(live, (part) => part.bytesBefore)
    Metrics.archiveBytesAfter.value = sum(live, (part) => part.bytesAfter)
    Metrics.archivedPosts.value = sum(live, (part) => part.posts)
    Metrics.archiveMonthsWaiting.value = waiting.length + parts.length - live.length
  })

const run = (archiveAfterDays: number) =>
  Effect.gen(function*() {
    for (let i = 0; i < STEPS_MAX; i++) {
      // After a jump of the clock, even the current month would look old.
      const mayBegin = yield* operation("archive.clock", DeletionPause.allows(yield* SqlClient.SqlClient))
      const { did } = yield* step(yield* archiveCutoff(mayBegin ? archiveAfterDays : 0))
      if (did === "idle" || did === "busy") return
      Metrics.archiveSteps.at(did).value++
      yield* Jobs.progress
      yield* Effect.sleep(did === "held up" ? HELD_UP_PAUSE : PAUSE)
    }
  })

/** With `archiveAfterDays` 0 it compresses nothing new, but still maintains the existing archive. */
export const layer = ({ archiveAfterDays }: Configuration) =>
  Layer.effectDiscard(Jobs.start(
    { name: "archive", everyMillis: INTERVAL_MS, hasJitter: true, failure: FAILURE },
    Effect.andThen(run(archiveAfterDays), measure(archiveAfterDays)).pipe(
      Effect.tapCause(() => Effect.sync(() => Metrics.archiveFailures.value++))
    )
  ))
