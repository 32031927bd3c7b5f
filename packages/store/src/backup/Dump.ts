/** Reads a whole database as it is at one moment, while servers use it. */
import { Effect, Option, Stream } from "effect"
import { SqlClient, type SqlConnection, type SqlError } from "effect/sql"
import * as MemberSecret from "../cluster/MemberSecret.ts"
import { SchemaMismatch, schemaOf } from "../db/Migrate.ts"
import { schemaLock } from "../db/Partitions.ts"
import { states } from "../media/MediaRows.ts"
import { hasReplicas, tryLongRead } from "../replicas/Routing.ts"
import { neededKeys } from "../secrets/Rotation.ts"
import { isCopy } from "./Copy.ts"
import { isOurs, type Layout, quoted, readLayout, type Rows, runAll, sessionSettings } from "./Layout.ts"

/** A batch aims at this many characters. The size of the previous batch says how many rows that are. */
const batchCharacters = 1_000_000
const firstBatchRows = 32
const batchRowsMax = 2_000

/** Read `rows` to its end first, then `pictures`. */
export interface Dump {
  readonly layout: Layout
  /** Ids of the keys that encrypt its secrets. */
  readonly keys: ReadonlyArray<string>
  /** From the statistics of Postgres. */
  readonly estimatedRows: number
  readonly pictureCount: number
  /** Whether some of `pictures` are video, audio or other files. */
  readonly hasClips: boolean
  readonly isCopy: boolean
  readonly rows: Stream.Stream<Rows & { readonly count: number }, SqlError.SqlError>
  /** Keys of the objects that the rows refer to. */
  readonly pictures: Stream.Stream<string, SqlError.SqlError>
}

/** Reads an open cursor with one column, in batches. */
export const fetchAll = (sql: SqlClient.SqlClient, cursor: string) =>
  Stream.paginate(
    firstBatchRows,
    (wanted) =>
      Effect.map(sql.unsafe<{ value: string }>(`FETCH ${wanted} FROM ${cursor}`).unprepared, (rows) => {
        const values = rows.map(({ value }) => value)
        const characters = values.reduce((sum, value) => sum + value.length, 1)
        const next = Math.min(batchRowsMax, Math.ceil(wanted * batchCharacters / characters))
        return [
          values.length === 0 ? [] : [values],
          values.length < wanted ? Option.none() : Option.some(next)
        ] as const
      })
  )

const rowsOf = (sql: SqlClient.SqlClient, { columns, name }: Layout["tables"][number]) => {
  const texts = columns.map((column) => `${quoted(column)}::text`).join(", ")
  const source = name === "cluster_settings" ? `${name} WHERE name <> '${MemberSecret.setting}'` : quoted(name)
  return fetchAll(sql, "backup_rows").pipe(
    Stream.map((rows) => ({ table: name, json: `[${rows.join(",")}]`, count: rows.length })),
    Stream.onStart(
      runAll([
        `DECLARE backup_rows NO SCROLL CURSOR FOR SELECT to_json(ARRAY[${texts}])::text AS value FROM ${source}`
      ])
    ),
    Stream.onEnd(runAll(["CLOSE backup_rows"]))
  )
}

const storedObjects =
  `SELECT id, unnest(objects) AS value FROM media WHERE state NOT IN (${states.pending}, ${states.expired})`

/** Also those of clips that are not converted yet, so that their jobs continue after a restore. */
const savedObjects = `${storedObjects} OR (state = ${states.pending} AND shown->'clip' IS NOT NULL)`

/** Deleted objects that reports keep, before and after the media sweep copies them. */
const reportedObjects = `
  SELECT copy FROM kept_files
  UNION ALL SELECT key FROM media, unnest(objects) key WHERE state = ${states.expired} AND key IN (SELECT key FROM report_files)`

/** Whether the database still expects the object to exist. An uploaded clip is deleted after its conversion. */
export const isObjectStored = (id: bigint, key: string) =>
  Effect.flatMap(
    SqlClient.SqlClient,
    (sql) =>
      Effect.map(
        sql`SELECT 1 FROM (${sql.literal(storedObjects)}) o WHERE id = ${id} AND value = ${key}`,
        (rows) => rows.length > 0
      )
  )

const unlock = "SELECT pg_advisory_unlock_all()"

/**
 * Prepares the current session, and takes the schema lock. Migrations, new partitions and the archive wait for this
 * lock. If they waited for a table instead, all queries would queue behind them. It comes before the snapshot, since a
 * partition that was replaced later would seem incomplete.
 */
const lockSchema = Effect.andThen(
  // If this fails, the connection is lost, and Postgres does the same by itself.
  Effect.addFinalizer(() => Effect.ignore(runAll(["ROLLBACK", "CLOSE ALL", "RESET ALL", unlock]))),
  runAll([...sessionSettings.map((setting) => `SET ${setting}`), `SELECT pg_advisory_lock_shared(${schemaLock})`])
)

const openOn = (
  sql: SqlClient.SqlClient,
  connection: SqlConnection.Connection,
  afterRows: Effect.Effect<void, SqlError.SqlError, SqlClient.SqlClient>
) => {
  const session = [connection, 0] as const
  const inSession = <A>(stream: Stream.Stream<A, SqlError.SqlError, SqlClient.SqlClient>) =>
    stream.pipe(Stream.provideService(sql.transactionService, session), Stream.provideService(SqlClient.SqlClient, sql))

  return Effect.gen(function*() {
    yield* lockSchema
    yield* runAll(["BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"])
    const schema = yield* schemaOf
    if (schema === undefined) return yield* new SchemaMismatch({ found: undefined, isNewer: false })
    const layout = yield* readLayout(schema)
    const hasReports = layout.tables.some(({ name }) => name === "kept_files")
    const objects = `SELECT value FROM (${savedObjects}) o ${hasReports ? `UNION ALL ${reportedObjects}` : ""}`
    yield* runAll([
      `LOCK TABLE ${layout.tables.map(({ name }) => quoted(name)).join(", ")} IN ACCESS SHARE MODE`,
      // This cursor outlives the transaction. Pictures can take hours, and Postgres removes no dead rows while the
      // snapshot is open.
      `DECLARE backup_pictures NO SCROLL CURSOR WITH HOLD FOR ${objects}`
    ])
    const [sizes] = yield* sql<Pick<Dump, "estimatedRows" | "hasClips" | "pictureCount">>`
      SELECT sum(greatest(reltuples, pg_stat_get_live_tuples(oid)))::float8 AS "estimatedRows",
        (SELECT count(*) FROM (${sql.literal(objects)}) o)::float8 AS "pictureCount",
        EXISTS (SELECT FROM media WHERE shown->'clip' IS NOT NULL OR shown->'file' IS NOT NULL) AS "hasClips"
      FROM pg_class WHERE ${sql.literal(isOurs("oid", "relnamespace"))} AND relkind = 'r'`
    const rows = Stream.flatMap(Stream.fromIterable(layout.tables), (table) => rowsOf(sql, table))
    return {
      ...sizes!,
      layout,
      keys: yield* neededKeys,
      isCopy: yield* isCopy,
      rows: inSession(Stream.onEnd(rows, Effect.andThen(runAll(["COMMIT", unlock]), afterRows))),
      pictures: inSession(Stream.flattenIterable(fetchAll(sql, "backup_pictures")))
    } satisfies Dump
  }).pipe(Effect.provideService(sql.transactionService, session))
}

/**
 * Takes the snapshot on the primary. It uses one connection until the scope closes. Fails with `SchemaMismatch` if the
 * database is empty.
 */
export const open = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  return yield* openOn(sql, yield* sql.reserve, Effect.void)
})

/**
 * Advisory locks are not replicated, so a session on the primary holds the schema lock. If that session was lost
 * meanwhile, unlocking fails, and the dump with it.
 */
const tryReplica = <A, E, R>(sql: SqlClient.SqlClient, use: (dump: Dump) => Effect.Effect<A, E, R>) =>
  Effect.scoped(Effect.gen(function*() {
    const onPrimary = Effect.provideService(sql.transactionService, [yield* sql.reserve, 0])
    yield* onPrimary(lockSchema)
    return yield* tryLongRead(
      sql,
      (connection) => Effect.scoped(Effect.flatMap(openOn(sql, connection, onPrimary(runAll([unlock]))), use))
    )
  }))

/**
 * Passes a dump to `use`, from a replica if possible. If the replica fails, `use` is called again with a dump from the
 * primary, and must discard what it has written.
 */
export const read = <A, E, R>(use: (dump: Dump) => Effect.Effect<A, E, R>) =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const done = hasReplicas(sql) ? yield* tryReplica(sql, use) : Option.none()
    return Option.isSome(done) ? done.value : yield* Effect.scoped(Effect.flatMap(open, use))
  })
