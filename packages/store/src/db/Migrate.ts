/** Migrates a database to the schema of this version, and checks that it belongs to this cluster. */
import { migrations } from "@rookery/migrations/AllMigrations"
import { Effect, Schema } from "effect"
import { Migrator, SqlClient } from "effect/sql"
import * as MigrationLocks from "./MigrationLocks.ts"
import * as OnlineChanges from "./online/OnlineChanges.ts"
import { ensurePartitions } from "./Partitions.ts"

const table = "rookery_migrations"

/** Runs those of the missing migrations that are wanted. The caller holds `schemaLock`. */
export const migrateOnly = (isWanted: (name: string) => boolean) =>
  Migrator.make({})({
    table,
    loader: Migrator.fromRecord(Object.fromEntries(Object.entries(migrations).filter(([name]) => isWanted(name))))
  })

export const migrateTo = (last: string) => migrateOnly((name) => name <= last)

/** Whether this program has the migration with this name. */
export const isKnownSchema = (name: string): boolean => Object.hasOwn(migrations, name)

/** Name of the newest migration that this program knows. */
const newest = Object.keys(migrations).sort().at(-1)!

const nameOf = (id: number, name: string): string => `${String(id).padStart(4, "0")}_${name}`

/** Reads the name of the database's newest migration, such as `0030_ends`. Undefined for an empty database. */
export const schemaOf = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [found] = yield* sql<{ exists: boolean }>`SELECT to_regclass(${table}) IS NOT NULL AS exists`
  if (found?.exists !== true) return undefined
  const [row] = yield* sql<{ id: number; name: string }>`
    SELECT migration_id AS id, name FROM ${sql(table)} ORDER BY migration_id DESC LIMIT 1`
  return row && nameOf(row.id, row.name)
})

/** The schema that `migrate` would change. Undefined for an empty database, and if there is nothing to do. */
export const outdatedSchema = Effect.map(schemaOf, (found) => found !== undefined && found < newest ? found : undefined)

/** The schema of the database is older or newer than this program needs. */
export class SchemaMismatch extends Schema.TaggedError<SchemaMismatch>()("SchemaMismatch", {
  found: Schema.UndefinedOr(Schema.String),
  isNewer: Schema.Boolean
}) {
  override get message(): string {
    if (this.found === undefined) return 'the database is empty: run "npm run rookery -- migrate" first'
    return this.isNewer
      ? `the database has the schema ${this.found} of a newer Rookery, and this one knows only ${newest}: start the newer version, or restore an older backup`
      : `the database has the schema ${this.found} of an older Rookery, and this one needs ${newest}: run "npm run rookery -- migrate" first`
  }
}

/**
 * Fails with `SchemaMismatch` if migrations are missing. Only logs a newer schema, since two versions run together
 * during an upgrade.
 */
export const requireSchema = Effect.gen(function*() {
  const found = yield* schemaOf
  if (found === undefined || found < newest) return yield* new SchemaMismatch({ found, isNewer: false })
  if (found > newest) yield* Effect.logWarning(new SchemaMismatch({ found, isNewer: true }).message)
})

/**
 * Fails with `SchemaMismatch` if the schema is newer. For the one-process program, which never runs beside another
 * version.
 */
export const refuseNewerSchema = Effect.gen(function*() {
  const found = yield* schemaOf
  if (found !== undefined && found > newest) return yield* new SchemaMismatch({ found, isNewer: true })
})

const migrateWithLocks = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* MigrationLocks.lockSchema(sql)
  // Another process may have migrated meanwhile.
  if (((yield* schemaOf) ?? "") >= newest) return []
  yield* MigrationLocks.lockTables(sql)
  return yield* Effect.tap(migrateTo(newest), OnlineChanges.finishWhileLocked(sql, "small tables"))
})

/**
 * Runs missing migrations in one transaction, and creates partitions for the coming months. Idempotent. If several
 * processes start together, one migrates and the others wait. Leaves a newer schema as it is.
 */
export const migrate = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const found = yield* schemaOf
  if (found !== undefined && found > newest) return []
  // A start with nothing to migrate must not wait for a backup, which holds the lock.
  const completed = found === newest ? [] : yield* MigrationLocks.retried(sql.withTransaction(migrateWithLocks))
  yield* ensurePartitions
  return completed
})

/** The process was started with another number of shards than the database has. */
class ShardCountMismatch extends Schema.TaggedError<ShardCountMismatch>()("ShardCountMismatch", {
  stored: Schema.String,
  given: Schema.String
}) {
  override get message(): string {
    return `this database has ${this.stored} shards, but SHARDS_PER_GROUP is ${this.given}: start with SHARDS_PER_GROUP=${this.stored}, or ` +
      `change the database with "npm run rookery -- shards ${this.given}"`
  }
}

/** The members of a cluster have different values of a shared setting. */
class MembersDiffer extends Schema.TaggedError<MembersDiffer>()("MembersDiffer", {
  name: Schema.String,
  stored: Schema.String,
  given: Schema.String
}) {
  override get message(): string {
    return `the members of this cluster run with ${this.name} ${this.stored}, this one was given ${this.given}: give it the same, or ` +
      `change it for all: stop every member, run "npm run rookery -- migrate" with the new value, and start them with it`
  }
}

/** Stores a setting if it is missing. Returns the stored value. */
const stored = (name: string, given: string) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    yield* sql`INSERT INTO cluster_settings (name, value) VALUES (${name}, ${given}) ON CONFLICT DO NOTHING`
    const rows = yield* sql<{ value: string }>`SELECT value FROM cluster_settings WHERE name = ${name}`
    return rows[0]!.value
  })

/** Name of the shard count in `cluster_settings`. */
export const shardCountSetting = "shardsPerGroup"

/** Undefined before the first start. */
export const storedShardCount = Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.map(
    sql<{ value: string }>`SELECT value FROM cluster_settings WHERE name = ${shardCountSetting}`,
    ([row]) => row && Number(row.value)
  ))

/** Stores the shard count at the first start. Fails with `ShardCountMismatch` if a later start has another one. */
export const checkShardCount = (shardsPerGroup: number) =>
  Effect.gen(function*() {
    const given = String(shardsPerGroup)
    const found = yield* stored(shardCountSetting, given)
    if (found !== given) return yield* new ShardCountMismatch({ stored: found, given })
  })

type SharedSettings = Readonly<Record<string, number>>

/**
 * Stores settings that all members must share at the first start. Fails with `MembersDiffer` if a later member has
 * other values.
 */
export const checkSharedSettings = (agreed: SharedSettings) =>
  Effect.forEach(
    Object.entries(agreed),
    ([name, value]) =>
      Effect.flatMap(
        stored(name, String(value)),
        (found) =>
          found === String(value)
            ? Effect.void
            : Effect.fail(new MembersDiffer({ name, stored: found, given: String(value) }))
      ),
    { discard: true }
  )

/**
 * Replaces the shared settings if no member is running. All running members hold `lock` in shared mode, so taking it
 * proves that there are none.
 */
export const replaceSharedSettings = (agreed: SharedSettings, lock: bigint) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const [row] = yield* sql<{ taken: boolean }>`SELECT pg_try_advisory_xact_lock(${lock}) AS taken`
    if (row?.taken !== true) return yield* checkSharedSettings(agreed)
    for (const [name, value] of Object.entries(agreed)) {
      yield* sql`
        INSERT INTO cluster_settings (name, value) VALUES (${name}, ${String(value)})
        ON CONFLICT (name) DO UPDATE SET value = excluded.value`
    }
  }).pipe((record) => Effect.flatMap(SqlClient.SqlClient, (sql) => sql.withTransaction(record)))
