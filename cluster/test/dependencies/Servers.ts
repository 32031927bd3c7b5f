/** Helpers for tests that start servers of their own. */
import * as Dependencies from "@rookery/observe/Dependencies"
import { dependencyUp } from "@rookery/observe/Metrics"
import { Effect, Logger, References, Schedule } from "effect"
import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"

export const folder = Effect.acquireRelease(
  Effect.promise(() => mkdtemp(join(tmpdir(), "rookery-servers-"))),
  (path) => Effect.promise(() => rm(path, { recursive: true, force: true }))
)

/** Repeats until it succeeds, for 40 s at most. */
export const untilOk = Effect.retry({ schedule: Schedule.spaced("50 millis"), times: 800 })

export const retryPolicy = { attemptsMax: 2, pauseMillis: 10 }

/** Waits until the metric of a dependency has this value. Returns what `/ready` then lists as degraded. */
export const degradedOnceUp = (part: string, value: 0 | 1) =>
  Effect.suspend(() => {
    const { degraded } = Dependencies.stateOf()
    return dependencyUp.at(part).value === value && degraded.includes(part) === (value === 0)
      ? Effect.succeed(degraded)
      : Effect.fail(`${part} is not ${value}`)
  }).pipe(untilOk)

/** Returns a logger that collects the reasons of log lines. */
export const reasonLog = () => {
  const reasons: Array<string> = []
  const logger = Logger.make(({ fiber }) => {
    const { reason } = fiber.getRef(References.CurrentLogAnnotations)
    if (typeof reason === "string") reasons.push(reason)
  })
  return { reasons, layer: Logger.layer([logger]) }
}
