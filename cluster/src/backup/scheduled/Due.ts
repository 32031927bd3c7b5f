/** Decides when a scheduled backup is due. */
import type { Configuration } from "@rookery/config/internal/Load"
import * as ScheduledBackups from "@rookery/store/internal/backup/ScheduledBackups"
import { Clock, Effect } from "effect"
import { hash } from "node:crypto"
import * as KnownCells from "../site/KnownCells.ts"
import * as Names from "./Names.ts"
import type { Place } from "./Place.ts"

export const DAY_MS = 86_400_000
/** The clocks of two runners may differ by this much. */
const SKEW_MS = 300_000

/** The latest moment up to `now` with this time of day in UTC. */
export const latestTime = (backupAt: string, now: number): number => {
  const offset = Date.parse(`1970-01-01T${backupAt}Z`)
  return Math.floor((now - offset) / DAY_MS) * DAY_MS + offset
}

/** After a change of these, the last backup is not what a restore would need: it lacks a new cell, for example. */
export const setupOf = (place: Place, configuration: Configuration): string =>
  hash("sha256", JSON.stringify([place.address, configuration.backupPublicKeys, KnownCells.namesOf(configuration)]))

/** A backup with a date in the future was made with a wrong clock, so its age is unknown. */
export const isOutdated = (
  last: ScheduledBackups.Last | undefined,
  { backupAt, now, setup }: { readonly backupAt: string; readonly now: number; readonly setup: string }
): boolean => last?.setup !== setup || last.beganAt < latestTime(backupAt, now) || last.beganAt > now + SKEW_MS

/** By the database alone. */
export const isDue = Effect.fnUntraced(function*(place: Place, configuration: Configuration) {
  const [last, now] = [yield* ScheduledBackups.last, yield* Clock.currentTimeMillis]
  return isOutdated(last, { backupAt: configuration.backupAt, now, setup: setupOf(place, configuration) })
})

/** Also if the place has no backup of this server any more. */
export const isDueOrMissing = Effect.fnUntraced(function*(place: Place, configuration: Configuration) {
  if (yield* isDue(place, configuration)) return true
  const own = new Set((yield* ScheduledBackups.own).map(({ name }) => name))
  return !Names.backupsIn(yield* place.list).some(({ name, state }) => own.has(name) && state !== "unchecked")
})
