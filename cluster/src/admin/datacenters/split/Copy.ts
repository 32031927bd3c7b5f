/** The copy of a cell's database that becomes the new cell: a standby, a database on the same server, or a copied folder. */
import type { Configuration } from "@rookery/config/Load"
import * as PostgresUrl from "@rookery/domain/servers/PostgresUrl"
import * as Disk from "@rookery/observe/Disk"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { quoted } from "@rookery/store/backup/Layout"
import * as Seal from "@rookery/store/cluster/SplitSeal"
import { Effect, Result } from "effect"
import { SqlClient } from "effect/sql"
import { existsSync } from "node:fs"
import { open, readdir, rename, rm } from "node:fs/promises"
import { dirname, join } from "node:path"
import { isDeepStrictEqual } from "node:util"
import * as EmbeddedPostgres from "../../../servers/EmbeddedPostgres.ts"
import { copyFolder, lockFolder, recover } from "../../../servers/PostgresFolder.ts"
import { AdminError } from "../../AdminError.ts"
import { embeddedFolder } from "../../Database.ts"
import * as Halves from "./Halves.ts"

export type Copy =
  | { readonly kind: "folder"; readonly folder: string }
  | { readonly kind: "standby"; readonly url: string }
  | { readonly kind: "database"; readonly url: string; readonly name: string }

const refuse = (message: string) => new AdminError({ message })

const catchUpSeconds = 300

const hostsOf = (url: string | undefined) =>
  url === undefined ? [] : Result.getOrUndefined(PostgresUrl.parse(url))?.hosts ?? []

/** `url` is the flag `--database`, and `dataDir` the data folder of the new cell. */
export const choose = Effect.fnUntraced(
  function*(configuration: Configuration, url: string | undefined, dataDir: string) {
    const { databaseReplicaUrls, databaseUrl } = configuration
    if (url === undefined) {
      if (databaseUrl !== undefined) {
        return yield* refuse("give --database with the URL of a standby, which becomes the new cell")
      }
      return { kind: "folder", folder: embeddedFolder(dataDir) } satisfies Copy
    }
    const { database, hosts } = yield* Effect.mapError(
      Effect.fromResult(PostgresUrl.parse(url)),
      (reason) => refuse(`--database cannot be used: ${reason}`)
    )
    if (databaseUrl === undefined) {
      return yield* refuse("an embedded Postgres is copied as a folder: leave out --database")
    }
    if (hosts.length > 1) return yield* refuse("--database must name one server")
    if (isDeepStrictEqual(hosts, hostsOf(databaseUrl))) {
      if (database === undefined) return yield* refuse("--database must name the new database")
      return { kind: "database", url, name: database } satisfies Copy
    }
    if ([databaseUrl, ...databaseReplicaUrls].flatMap(hostsOf).some((host) => isDeepStrictEqual(host, hosts[0]))) {
      return yield* refuse(
        "DATABASE_URL or DATABASE_REPLICA_URLS names the standby: take it out, and restart this cell"
      )
    }
    return { kind: "standby", url } satisfies Copy
  }
)

interface Server {
  readonly isStandby: boolean
  /** Equal in a database and its copies. */
  readonly origin: string
  readonly archive: string
  /** Null unless its commits wait for a standby. Then the number of its standbys, less one: -1 if it has none. */
  readonly spareStandbys: number | null
  readonly mayPromote: boolean
}

const readServer = Effect.flatMap(SqlClient.SqlClient, (sql) =>
  Effect.map(
    sql<Server>`
      SELECT pg_is_in_recovery() AS "isStandby",
        (SELECT concat(current_database(), extract(epoch FROM min(created_at))) FROM rookery_migrations) AS origin,
        CASE WHEN current_setting('archive_mode') = 'off' THEN ''
          ELSE concat(current_setting('archive_command'), current_setting('archive_library', true)) END AS archive,
        CASE WHEN current_setting('synchronous_standby_names') <> '' THEN (SELECT count(*)::int - 1 FROM pg_stat_replication) END
          AS "spareStandbys",
        has_function_privilege('pg_promote(boolean, integer)', 'EXECUTE') AS "mayPromote"`,
    ([row]) => row!
  ))

const hasDatabase = (name: string) =>
  Effect.flatMap(
    SqlClient.SqlClient,
    (sql) => Effect.map(sql`SELECT FROM pg_database WHERE datname = ${name}`, (rows) => rows.length > 0)
  )

/** In bytes. `walMax` is `max_wal_size`. */
interface Sizes {
  readonly database: number
  readonly wal: number
  readonly walMax: number
}

/** The copy, and the growth of both halves. In its sweep, a half grows by a quarter and writes twice its size as WAL. */
const roomFor = ({ database, wal, walMax }: Sizes): number =>
  database + wal + 2 * (database / 4 + Math.min(walMax, 2 * database))

const folderObstacles = Effect.fnUntraced(function*(folder: string, settings: Disk.Settings) {
  if (existsSync(folder)) return [`${folder} exists already`]
  const sql = yield* SqlClient.SqlClient
  const [sizes] = yield* sql<Sizes>`
    SELECT pg_database_size(current_database())::float8 AS database, sum(size)::float8 AS wal,
      pg_size_bytes(current_setting('max_wal_size'))::float8 AS "walMax" FROM pg_ls_waldir()`
  const bytes = roomFor(sizes!)
  return yield* Effect.match(Disk.requireRoom(folder, bytes, settings), {
    onSuccess: () => [],
    onFailure: ({ message }) => [`the split needs ${Math.ceil(bytes / Disk.megabyte)} MB, but ${message}`]
  })
})

/** Runs on the database that is split, before anything changes. Returns why the copy would not work. */
export const obstacles = Effect.fnUntraced(function*(copy: Copy, settings: Disk.Settings) {
  if (copy.kind === "folder") return yield* folderObstacles(copy.folder, settings)
  const sql = yield* SqlClient.SqlClient
  if (copy.kind === "database") {
    if (yield* hasDatabase(copy.name)) return [`the database ${copy.name} exists already: name a new one, or a standby`]
    const [guest] = yield* sql<{ name: string }>`
      SELECT concat(usename, ' ', application_name) AS name FROM pg_stat_activity
      WHERE datname = current_database() AND usename IS NOT NULL AND application_name NOT LIKE 'rookery%'`
    if (guest) {
      return [`Postgres copies a database only while nobody is connected: end the session of ${guest.name.trim()}`]
    }
    const allowed = yield* sql`SELECT FROM pg_roles WHERE rolname = current_user AND (rolcreatedb OR rolsuper)`
    return allowed.length > 0 ? [] : ["the user of DATABASE_URL may not create databases"]
  }
  const primary = yield* readServer
  const standby = yield* Effect.mapError(
    Halves.at(copy.url)(readServer),
    (error) => refuse(`the standby of --database cannot be read: ${reasonOf(error)}`)
  )
  if (!standby.isStandby || standby.origin !== primary.origin) return ["--database is not a standby of this database"]
  const found = [
    !standby.mayPromote && "the user of --database may not promote the standby: grant it EXECUTE on pg_promote",
    standby.archive !== "" && standby.archive === primary.archive &&
    "the standby would write into the WAL archive of this cell: change its archive_command",
    standby.spareStandbys === -1 &&
    "the standby would wait for standbys that it lacks: empty its synchronous_standby_names",
    primary.spareStandbys === 0 && "this cell would lose its only synchronous standby: add another standby first"
  ]
  return found.filter((one) => one !== false)
})

const flush = async (path: string): Promise<void> => {
  const file = await open(path)
  try {
    await file.sync()
  } finally {
    await file.close()
  }
}

/** Postgres trusts a data folder that was shut down in order, so the copy must be on the disk before it gets its name. */
const copyStopped = async (from: string, to: string): Promise<void> => {
  const draft = `${to}.new`
  const unlock = await lockFolder(from)
  try {
    await recover(from)
    await copyFolder(from, draft)
  } finally {
    await unlock()
  }
  for (const entry of await readdir(draft, { recursive: true, withFileTypes: true })) {
    if (entry.isFile() || entry.isDirectory()) await flush(join(entry.parentPath, entry.name))
  }
  await flush(draft)
  await rename(draft, to)
  await flush(dirname(to))
}

/** Copies a sealed database, unless that is done. Nothing may be connected to it, not even this command. */
export const make = Effect.fnUntraced(function*(configuration: Configuration, copy: Copy) {
  if (copy.kind === "folder" && !existsSync(copy.folder)) {
    yield* Effect.tryPromise({
      try: () => copyStopped(embeddedFolder(configuration.dataDir), copy.folder),
      catch: (cause) => refuse(`the database cannot be copied to ${copy.folder}: ${reasonOf(cause)}`)
    })
  }
  if (copy.kind !== "database") return
  yield* Halves.at(configuration.databaseUrl!)(Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    if (yield* hasDatabase(copy.name)) return
    const [own] = yield* sql<{ name: string }>`SELECT current_database() AS name`
    yield* sql.unsafe(`CREATE DATABASE ${quoted(copy.name)} TEMPLATE ${quoted(own!.name)}`)
  }))
})

/** Runs `effect` on the copy. */
export const within = (copy: Copy) => <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.scoped(Effect.gen(function*() {
    if (copy.kind !== "folder") return yield* Halves.at(copy.url)(effect)
    if (!existsSync(copy.folder)) return yield* refuse(`the copy in ${copy.folder} is missing`)
    const { url } = yield* EmbeddedPostgres.start({ folder: copy.folder })
    return yield* Halves.at(url)(effect)
  }))

/** Runs on the copy. Waits until it has the final seal, and so every write. Then lets it take writes. */
export const promote = Effect.fnUntraced(function*(seal: Seal.Seal) {
  const sql = yield* SqlClient.SqlClient
  const isStandby = Effect.map(sql`SELECT WHERE pg_is_in_recovery()`, (rows) => rows.length > 0)
  const lacksSeal = Effect.map(
    Seal.read,
    (found) =>
      found?.attempt === seal.attempt && found.step === "final"
        ? []
        : [`--database lacks the last writes of ${seal.from}`]
  )
  yield* Halves.awaitNone(lacksSeal, (yield* isStandby) ? catchUpSeconds : 0)
  if (yield* isStandby) yield* sql`SELECT pg_promote(false)`
  yield* Halves.awaitNone(Effect.map(isStandby, (is) => is ? ["the standby is not promoted yet"] : []), catchUpSeconds)
})

/** Removes the copied folder of a split that is cancelled. */
export const removeFolder = (dataDir: string): Effect.Effect<void> =>
  Effect.promise(async () => {
    const folder = embeddedFolder(dataDir)
    for (const path of [folder, `${folder}.new`]) await rm(path, { recursive: true, force: true })
  })
