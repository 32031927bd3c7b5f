/** Logs the risks of a deployment that do not stop a start. `rookery doctor` shows those of the storage too. */
import type { Configuration } from "@rookery/config/Load"
import { requirePrivateTables } from "@rookery/store/db/ServerChecks"
import { Effect } from "effect"
import * as CacheSizes from "../dependencies/CacheSizes.ts"
import * as TemporaryStorage from "../health/TemporaryStorage.ts"

const warn = (problem: string, todo: string) => Effect.annotateLogs(Effect.logWarning(problem), { todo })

export const log = Effect.fnUntraced(function*(configuration: Configuration) {
  const temporary = TemporaryStorage.problemOf(configuration)
  if (temporary !== undefined) yield* warn(temporary, TemporaryStorage.advice)
  const caches = CacheSizes.problemOf(configuration.cacheMegabytesMax)
  if (caches !== undefined) yield* warn(caches, "lower it, or raise --max-old-space-size in NODE_OPTIONS")
  if (configuration.databaseUrl === undefined) return
  yield* Effect.catchTags(requirePrivateTables, {
    ServerUnsuitable: ({ advice, problem }) => warn(problem, advice),
    SqlError: (error) => Effect.logWarning("the grants on the tables could not be checked", error)
  })
})
