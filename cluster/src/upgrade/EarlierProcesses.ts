/** Keeps a migration from running beside processes that are older than the previous release. */
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import { sharedHolder } from "@rookery/store/ids/MachineRanges"
import { Effect, Schedule } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { AdminError } from "../admin/AdminError.ts"

interface Lease {
  readonly holder: string
  readonly expiresAt: bigint
}

/** Every release renews its lease well within these 10 s. A lease can outlast them if the clock was set back. */
const watch = { schedule: Schedule.spaced("250 millis"), times: 40 }

/** Works with the schema of every release. Those before 0.5 have no table of levels, and all their processes count. */
const earlierLeases = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [tables] = yield* sql<{ hasLeases: boolean; hasLevels: boolean }>`
    SELECT to_regclass('machine_leases') IS NOT NULL AS "hasLeases", to_regclass('lease_levels') IS NOT NULL AS "hasLevels"`
  if (!tables!.hasLeases) return []
  const isEarlier = tables!.hasLevels
    ? sql`(machine, holder) NOT IN (SELECT machine, holder FROM lease_levels WHERE level >= ${FeatureLevels.oldest}::int)`
    : sql`true`
  return yield* sql<Lease>`
    SELECT holder, expires_at AS "expiresAt" FROM machine_leases
    WHERE holder <> ${sharedHolder} AND expires_at > extract(epoch FROM now()) * 1000 AND ${isEarlier} ORDER BY holder`
})

const refusal = (leases: ReadonlyArray<Lease>): AdminError => {
  // A holder is the name of its process, a slash and a random part.
  const names = leases.map(({ holder }) => holder.slice(0, holder.lastIndexOf("/")))
  const previous = FeatureLevels.releaseOf(FeatureLevels.oldest)
  return new AdminError({
    message:
      `the database is not migrated, since processes of a release before ${previous} use it (${names.join(", ")}): ` +
      `upgrade every datacenter to ${previous} first, or stop all processes of all datacenters and try again`
  })
}

/**
 * Fails if such a process runs. A crash or a restore leaves leases behind, so only a renewal proves that one does.
 * Without a renewal, this waits until the leases have expired.
 */
export const refuse: Effect.Effect<void, AdminError | SqlError.SqlError, SqlClient.SqlClient> = Effect.gen(function*() {
  const first = yield* earlierLeases
  if (first.length === 0) return
  const isRenewed = (lease: Lease): boolean =>
    !first.some(({ expiresAt, holder }) => holder === lease.holder && expiresAt === lease.expiresAt)
  const last = yield* Effect.repeat(earlierLeases, {
    ...watch,
    until: (leases) => leases.length === 0 || leases.some(isRenewed)
  })
  if (last.some(isRenewed)) return yield* refusal(last)
})
