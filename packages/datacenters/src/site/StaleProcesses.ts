/** Finds the processes of this datacenter that run without a datacenter of the topology, and must be restarted. */
import { operations } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { randomUUID } from "node:crypto"

export const readerMillis = 10_000

/** In `cluster_settings`: the processes of other cells for which this cell waits, before it opens. */
const awaitedSetting = "joining_awaits"

/** Like the holder of a lease: the name of the process, a slash and a random part. */
export const readerOf = (processName: string): string => `${processName}/${randomUUID()}`

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  // A process that has been silent for three intervals has ended.
  const readersSince = sql.literal(`now() - interval '${3 * readerMillis} milliseconds'`)
  const nameIn = (column: string) => sql.literal(`regexp_replace(${column}, '/[^/]*$', '')`)
  return operations("StaleProcesses", {
    /** Records how many datacenters a process knows. Repeat it every `readerMillis`. */
    saveReader: (reader: string, datacenters: number) =>
      Effect.asVoid(sql`
        WITH ended AS (
          DELETE FROM topology_readers WHERE process IN (
            SELECT process FROM topology_readers WHERE process <> ${reader} AND seen_at < ${readersSince}
            FOR UPDATE SKIP LOCKED))
        INSERT INTO topology_readers VALUES (${reader}, ${datacenters}, now())
        ON CONFLICT (process) DO UPDATE SET datacenters = excluded.datacenters, seen_at = excluded.seen_at`),
    /**
     * The names of the running processes that do not know the datacenter with this number, by default the last one that
     * the database knows. A process without any topology reports nothing, so only its lease shows it. Commands hold
     * leases too, and never report.
     */
    unawareOf: (datacenter?: number) =>
      Effect.map(
        sql<{ name: string }>`
          WITH wanted AS (SELECT coalesce(${datacenter ?? null}::int, max(number)) AS number FROM gossip_datacenters),
          readers AS (
            SELECT ${nameIn("process")} AS name, datacenters FROM topology_readers WHERE seen_at >= ${readersSince})
          SELECT name FROM readers, wanted WHERE datacenters <= number
          UNION (
            SELECT ${nameIn("holder")} FROM process_levels(), wanted
            WHERE number > 0 AND holder NOT LIKE 'rookery cli/%'
            EXCEPT SELECT name FROM readers)
          ORDER BY name`,
        (rows) => rows.map(({ name }) => name)
      ),
    awaited: Effect.map(
      sql<{ value: string }>`SELECT value FROM cluster_settings WHERE name = ${awaitedSetting} AND value <> ''`,
      ([row]) => row?.value
    ),
    /** An empty text says that this cell waits for nobody. */
    setAwaited: (text: string) =>
      Effect.asVoid(sql`
        INSERT INTO cluster_settings (name, value) VALUES (${awaitedSetting}, ${text})
        ON CONFLICT (name) DO UPDATE SET value = excluded.value`)
  })
})

export type StaleProcesses = Effect.Success<typeof make>
