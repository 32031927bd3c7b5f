/**
 * Makes the scheduled backups. Each is the work of a child process with a low priority: encoding and encrypting would
 * keep this one from its requests.
 */
import type { Configuration } from "@rookery/config/Load"
import * as Jobs from "@rookery/observe/Jobs"
import * as Copy from "@rookery/store/backup/Copy"
import * as ScheduledBackups from "@rookery/store/backup/ScheduledBackups"
import { Clock, Effect, Layer } from "effect"
import { dirname, join } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import * as Destinations from "../backup/scheduled/Destinations.ts"
import * as Due from "../backup/scheduled/Due.ts"
import * as Local from "../backup/scheduled/Local.ts"
import * as Upkeep from "../backup/scheduled/Upkeep.ts"
import * as KnownCells from "../backup/site/KnownCells.ts"
import * as MemberProcess from "../local/MemberProcess.ts"
import { packaged } from "../programs/Packaged.ts"

/** It looks this often, so that it notices a new cell, or a clock that has jumped. */
const LOOK_MS = 60_000
/** How often it lists the destination. A bucket charges for each request. */
const LIST_MS = 600_000
const RETRY_MS = 1_800_000
const LIMIT_HOURS = 20
/** With 19, a busy server could keep a backup, and so its snapshot, open all day. */
const NICENESS = 10

const program = (): string =>
  packaged === undefined ? join(import.meta.dirname, "..", "rookery.ts") : join(dirname(packaged.webApp), "main.js")

const runChild = Effect.fnUntraced(function*(configuration: Configuration, databaseUrl: string) {
  const lines: Array<string> = []
  const errorStart = "rookery: "
  const onLine = (line: string) => void (lines.length < 100 && lines.push(line))
  yield* MemberProcess.runToEnd({
    name: "the process of the backup",
    program: program(),
    args: ["backups", "now", "--if-due"],
    v8Flags: [],
    niceness: NICENESS,
    env: { DATABASE_URL: databaseUrl, ...KnownCells.environmentOf(configuration) },
    onLine
  }).pipe(
    Effect.scoped,
    Effect.mapError(({ reason }) => {
      const at = lines.findIndex((line) => line.startsWith(errorStart))
      const said = at === -1 ? [`its process ended with ${reason}`, ...lines].join(" ") : lines.slice(at).join(" ")
      return new AdminError({ message: said.replace(errorStart, "").slice(0, ScheduledBackups.FAILURE_LENGTH_MAX) })
    }),
    Effect.timeoutOrElse({
      duration: LIMIT_HOURS * 3_600_000,
      orElse: () => Effect.fail(new AdminError({ message: `it did not finish within ${LIMIT_HOURS} hours` }))
    })
  )
  for (const line of lines) yield* Effect.logInfo(`backup: ${line}`)
})

/** The first round also looks whether the backups are still there. */
const roundOf = (started: Configuration, databaseUrl: string) => {
  let isFirst = true
  let listedAt = -Infinity
  return Effect.gen(function*() {
    if (yield* Copy.isCopy) return Jobs.after(LIST_MS)
    const configuration = yield* KnownCells.refresh(started)
    const destination = yield* Destinations.ofSettings(configuration)
    if (performance.now() - listedAt >= LIST_MS) {
      listedAt = performance.now()
      yield* Effect.catch(
        Upkeep.forgetVanished(destination, configuration),
        (error) => Effect.logWarning("the stored backups could not be listed", error)
      )
    }
    if (yield* (isFirst ? Due.isDueOrMissing : Due.isDue)(destination, configuration)) {
      yield* Effect.tapError(
        Jobs.idle(runChild(configuration, databaseUrl)),
        ({ message }) => ScheduledBackups.noteFailure(message)
      )
    }
    isFirst = false
    const now = yield* Clock.currentTimeMillis
    return Jobs.after(Math.min(LOOK_MS, Due.latestTime(configuration.backupAt, now) + Due.DAY_MS - now))
  })
}

/** `databaseUrl` may be that of the embedded Postgres. */
export const layer = (configuration: Configuration, databaseUrl: string) =>
  Layer.effectDiscard(
    Local.addressOf(configuration) === undefined ? Effect.void : Jobs.singleton(
      {
        name: "backups",
        everyMillis: LOOK_MS,
        retryMillis: RETRY_MS,
        failure: "The backup failed; trying again later"
      },
      roundOf(configuration, databaseUrl)
    )
  )
