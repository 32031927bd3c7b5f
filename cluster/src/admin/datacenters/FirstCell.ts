/** Chooses the machine numbers of a server that was alone, so that it keeps all its ids when others are added. */
import { load } from "@rookery/config/Load"
import { withoutPassword } from "@rookery/config/Setting"
import type * as Topology from "@rookery/config/Topology"
import { parts } from "@rookery/domain/ids/IdGenerator"
import { machineMax } from "@rookery/domain/ids/Snowflake"
import { reasonOf } from "@rookery/observe/ReasonOf"
import * as Client from "@rookery/store/db/Client"
import { schemaOf } from "@rookery/store/db/Migrate"
import { keptMax, sharedHolder } from "@rookery/store/ids/MachineRanges"
import { Console, Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { existsSync } from "node:fs"
import { AdminError } from "../AdminError.ts"
import * as Database from "../Database.ts"

/** The machine numbers of a server without other datacenters. */
export interface Usage {
  readonly lowest: number
  readonly highest: number
  /** The highest that may still be used for ids after `now`. */
  readonly highestActive: number | null
  readonly now: Date
}

const machines = machineMax + 1

/** Undefined if the database is unused, or has other datacenters. It may have the schema of any release. */
export const readUsage = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  if ((yield* schemaOf) === undefined) return undefined
  const [usage] = yield* sql<Usage>`
    SELECT min(number) AS lowest, max(number) AS highest, now() AS now, max(number) FILTER (
      WHERE greatest(high_water, CASE WHEN holder <> ${sharedHolder} THEN expires_at END) >= millis_of(now())) AS "highestActive"
    FROM machine_leases, LATERAL (
      SELECT CASE WHEN machine < ${machines}::int THEN machine ELSE (machine - ${machines}::int) / ${parts}::int END) n (number)
    WHERE high_water > 0 AND NOT EXISTS (SELECT FROM gossip_datacenters) HAVING max(high_water) > 1`
  return usage
})

const readMillis = 15_000

const readAt = (url: string) =>
  Effect.timeout(
    Effect.provide(readUsage, Client.operatorLayer({ url: Redacted.make(url), applicationName: "rookery cli" })),
    readMillis
  )

/** Looks where other commands do, but creates no database. The files of a new site can be made without one. */
export const findUsage: Effect.Effect<Usage | undefined> = Effect.gen(function*() {
  const configuration = yield* load
  const running = yield* Database.findRunning(configuration)
  if (running === undefined && !existsSync(Database.embeddedFolder(configuration.dataDir))) return undefined
  const database = running ?? (yield* Database.find(configuration, true))
  const usage = yield* readAt(database.url)
  if (usage !== undefined) {
    yield* Console.warn(
      `rookery: ${database.what} (${
        withoutPassword(database.url)
      }) has been used, so the first datacenter is taken to be that server, ` +
        "and keeps its machine numbers and all username slots. For an unrelated site, use an empty folder and --new-site"
    )
  }
  return usage
}).pipe(
  Effect.scoped,
  Effect.catch((error) =>
    Effect.as(
      Console.warn(`rookery: no database could be read, so all machine numbers count as unused: ${reasonOf(error)}`),
      undefined
    )
  )
)

/** Fails unless the settings lead to a server that has run, and that is alone. */
export const requireUsage = Effect.scoped(Effect.gen(function*() {
  const { url, what } = yield* Database.find(yield* load, true)
  const usage = yield* Effect.mapError(
    readAt(url),
    (error) => new AdminError({ message: `${what} cannot be read: ${reasonOf(error)}` })
  )
  return usage ?? (yield* new AdminError({
    message: `${what} is unused, or belongs to a site: start the server once, and run this with its settings`
  }))
}))

type Numbers = Pick<Topology.Datacenter, "formerMachines" | "machines">

/**
 * Gives the server all numbers that it has used, rounded up to a multiple of `count`. If that is too many, it keeps only
 * the ids that it has made with them so far.
 */
export const numbersFor = (
  { highest, highestActive, now }: Usage,
  count: number
): Effect.Effect<Numbers, AdminError> => {
  const upTo = (number: number) => ({ first: 0, last: Math.min(machines, Math.ceil((number + 1) / count) * count) - 1 })
  if (highest < keptMax) return Effect.succeed({ machines: upTo(highest) })
  if (highestActive !== null && highestActive >= keptMax) {
    const message = `the server is using the machine number ${highestActive}, which leaves too few for others: ` +
      "stop it, or restart it with this version, which takes a low one. Then wait 10 seconds and repeat this command"
    return Effect.fail(new AdminError({ message }))
  }
  return Effect.succeed({
    machines: upTo(highestActive ?? 0),
    formerMachines: { first: 0, last: highest, until: now.toISOString() }
  })
}
