/** Searches a server's stores for markers, and lets time pass for it. Both read the catalog, so they know every table. */
import * as Archive from "@rookery/store/archive/Archive"
import { allTables, quoted } from "@rookery/store/backup/Layout"
import { sweep, type SweepOptions } from "@rookery/store/db/Sweep"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { buffer } from "node:stream/consumers"
import * as zlib from "node:zlib"

const unpackers = [zlib.zstdDecompressSync, zlib.unzipSync, zlib.inflateRawSync, zlib.brotliDecompressSync]

/** The bytes as they are, and in each format in which they can be unpacked. */
const textsIn = (bytes: Uint8Array): string =>
  Buffer.from(bytes).toString() + unpackers.map((unpack) => {
    try {
      return unpack(bytes).toString()
    } catch {
      return ""
    }
  }).join()

const columnsOf = (type: string) =>
  SqlClient.SqlClient.use((sql) => sql<{ name: string; columns: Array<string> }>`
    SELECT relname::text AS name,
      ARRAY(SELECT quote_ident(attname) FROM pg_attribute WHERE attrelid = t.oid AND atttypid = ${type}::text::regtype) AS columns
    FROM (${sql.literal(allTables)}) t`)

/** Texts by the place that has them. */
export type Contents = ReadonlyArray<readonly [place: string, text: string]>

export const tables = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const selects = (yield* columnsOf("bytea")).map(({ columns, name }) =>
    `SELECT '${name}' AS name, t::text AS text, array_remove(ARRAY[${columns.join()}]::bytea[], NULL) AS bytes FROM ${
      quoted(name)
    } t`
  )
  const rows = yield* sql.unsafe<{ name: string; text: string; bytes: Array<Uint8Array> }>(selects.join(" UNION ALL "))
  return rows.map(({ bytes, name, text }) => [name, text + bytes.map(textsIn).join()] as const)
})

export const files = MediaStore.use(({ get, list }) =>
  Stream.runCollect(Stream.mapEffect(
    list,
    Effect.fnUntraced(function*({ key }) {
      const { bytes } = (yield* get(key))!
      return ["media store", key + textsIn(yield* Effect.promise(() => buffer(bytes)))] as const
    })
  ))
)

export const placesOf = (contents: Contents, marker: string): Array<string> =>
  [...new Set(contents.flatMap(([place, text]) => text.toLowerCase().includes(marker) ? place : []))].sort()

/** Moves every stored time back, without triggers, and then does the work of the jobs for tables. */
export const passHours = Effect.fnUntraced(function*(hours: number, options: Partial<SweepOptions> = {}) {
  const sql = yield* SqlClient.SqlClient
  const updates = (yield* columnsOf("timestamptz"))
    .filter(({ columns, name }) => columns.length > 0 && !name.startsWith("cluster_"))
    .map(({ columns, name }) => `SET LOCAL session_replication_role = replica;
      UPDATE ${quoted(name)} SET ${
        columns.map((one) => `${one} = ${one} - interval '${hours} hours'`).join()
      }; COMMIT;`
    )
  yield* sql.unsafe(`DO $$ BEGIN ${updates.join("\n")} END $$`).unprepared
  yield* sweep({ notificationDays: 90, ...options })
  yield* Effect.repeat(Archive.step(-1n), { until: ({ did }) => did === "idle" })
})
