/** The id under which a restored or cloned database makes its scheduled backups. Others take it from the names of their backups. */
import { Effect, Schema } from "effect"
import { SqlClient } from "effect/sql"
import * as Moments from "../db/Moments.ts"

const setting = "backupServer"

const BackupServer = Schema.Struct({
  server: Schema.String,
  /** The newest scheduled backup that the restored rows knew of. */
  restoredFrom: Schema.Struct({ server: Schema.String, number: Schema.Int }),
  /** When the server found unknown backups under its id, in milliseconds since 1970. `restoredFrom` is the newest. */
  partedAt: Schema.optionalKey(Schema.Finite)
})
export type BackupServer = typeof BackupServer.Type

const asText = Schema.fromJsonString(BackupServer)

export const read = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [row] = yield* sql<{ value: string }>`SELECT value FROM cluster_settings WHERE name = ${setting}`
  return row && Schema.decodeSync(asText)(row.value)
})

/** In milliseconds since 1970; 0 if it never was. */
export const restoredAt = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [row] = yield* sql<{ at: number }>`SELECT ${sql.literal(Moments.millisOf("restoredAt"))}::float8 AS at`
  return row!.at
})

export const write = (server: BackupServer) =>
  Effect.flatMap(SqlClient.SqlClient, (sql) => sql`
    INSERT INTO cluster_settings (name, value) VALUES (${setting}, ${JSON.stringify(server)})
    ON CONFLICT (name) DO UPDATE SET value = excluded.value`)

/** For the new half of a split. It has no backups yet, so its first one gets a new id. */
export const forget = Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => sql`DELETE FROM cluster_settings WHERE name = ${setting}`
)

/** False for an empty database, and for a schema from before scheduled backups. */
export const isKnown = Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => Effect.map(sql`SELECT WHERE to_regclass('scheduled_backups') IS NOT NULL`, (rows) => rows.length > 0)
)
