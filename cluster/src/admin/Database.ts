/**
 * Finds the database for an operator's command. `DATABASE_URL` comes first. Without it, this looks for a local cluster
 * that runs on the data folder, and then for a single process. If neither runs, it starts the embedded database until
 * the scope closes.
 */
import type { Configuration } from "@rookery/config/Load"
import { Effect, type Scope } from "effect"
import { existsSync } from "node:fs"
import { join } from "node:path"
import * as ClusterFile from "../local/ClusterFile.ts"
import * as FolderAccess from "../local/FolderAccess.ts"
import * as SingleProcessFile from "../local/SingleProcessFile.ts"
import * as Derive from "../programs/Derive.ts"
import { packaged } from "../programs/Packaged.ts"
import * as EmbeddedPostgres from "../servers/EmbeddedPostgres.ts"
import { AdminError } from "./AdminError.ts"

export interface Database {
  readonly url: string
  /** Description for messages. */
  readonly what: string
  /** True if nobody else writes to it until the command ends. */
  readonly isOurs: boolean
  /** Describes the build of PostgreSQL, if the single process runs it. */
  readonly build?: string | undefined
}

/** Folder of the single process's embedded Postgres. */
export const embeddedFolder = (dataDir: string): string => join(dataDir, "postgres")

/** Folder of a local cluster with one datacenter. */
export const clusterFolder = (dataDir: string): string => join(dataDir, "cluster")
export const datacentersFolder = (dataDir: string): string => join(dataDir, "datacenters")
export const cellsFolder = (dataDir: string): string => join(dataDir, "cells")

/** Starts nothing. Undefined if the database is the embedded one, and no server runs it. */
export const findRunning = Effect.fnUntraced(function*(configuration: Configuration) {
  const { dataDir, databaseUrl } = configuration
  if (databaseUrl !== undefined) return { url: databaseUrl, what: "the database of DATABASE_URL", isOurs: false }
  const cluster = yield* stateOf(() => ClusterFile.read(dataDir))
  if (cluster?.datacenters !== undefined) return yield* new AdminError({ message: severalMessage(cluster.datacenters) })
  if (cluster?.postgresUrl !== undefined) {
    return { url: cluster.postgresUrl, what: "the local cluster's database", isOurs: false }
  }
  const one = yield* stateOf(() => SingleProcessFile.read(dataDir))
  return one && { url: one.postgresUrl, what: "the running server's database", isOurs: false, build: one.postgresBuild }
})

/** With `mustExist`, it fails instead of creating an embedded database. */
export const find = Effect.fnUntraced(function*(configuration: Configuration, mustExist: boolean = false) {
  return (yield* findRunning(configuration)) ?? (yield* startEmbedded(configuration, mustExist))
})

const severalMessage = (datacenters: ReadonlyArray<{ readonly name: string; readonly envFile: string }>): string =>
  [
    "several datacenters run here; choose one:",
    ...datacenters.map(({ envFile, name }) => `  ${name}: env $(cat ${envFile}) npm run rookery -- …`)
  ].join("\n")

/** URL of the NATS server of the cluster that uses this database. Undefined for a single process. */
export const findNats = Effect.fnUntraced(function*({ dataDir, databaseUrl, natsUrl }: Configuration) {
  if (natsUrl !== undefined || databaseUrl !== undefined) return natsUrl
  return (yield* stateOf(() => ClusterFile.read(dataDir)))?.natsUrl
})

/** The same for Redis. */
export const findRedis = Effect.fnUntraced(function*({ dataDir, databaseUrl, redisUrl }: Configuration) {
  if (redisUrl !== undefined || databaseUrl !== undefined) return redisUrl
  return (yield* stateOf(() => ClusterFile.read(dataDir)))?.redisUrl
})

/**
 * Address under which people reach the server, without a slash at the end. Without `PUBLIC_URL`, it is that of the
 * server that runs on the data folder.
 */
export const findPublicUrl = Effect.fnUntraced(function*(configuration: Configuration) {
  const { dataDir, databaseUrl, publicUrl } = configuration
  if (publicUrl !== undefined || databaseUrl !== undefined) return Derive.publicUrlOf(configuration)
  const front = (yield* stateOf(() => ClusterFile.read(dataDir)))?.members.find(({ kind }) => kind === "front")
  return (front ?? (yield* stateOf(() => SingleProcessFile.read(dataDir))))?.url ?? Derive.publicUrlOf(configuration)
})

/** Where the pictures of this database are. A local cluster has its own folder for them. */
export const findMedia = Effect.fnUntraced(function*(configuration: Configuration) {
  const { dataDir, databaseUrl } = configuration
  const isCluster = databaseUrl === undefined && (yield* stateOf(() => ClusterFile.read(dataDir))) !== undefined
  return Derive.mediaPlace(
    isCluster ? { ...configuration, dataDir: clusterFolder(dataDir), mediaFolder: "" } : configuration
  )
})

const stateOf = <A>(read: () => Promise<A>): Effect.Effect<A, AdminError> =>
  Effect.tryPromise({
    try: read,
    catch: (cause) =>
      new AdminError({
        message: `cannot find out what runs here: ${cause instanceof Error ? cause.message : String(cause)}`
      })
  })

/** Data folders of clusters that are not running. A new database beside them would be mistaken for theirs. */
const sleeping = [
  { folder: clusterFolder, start: "npm run cluster" },
  { folder: datacentersFolder, start: "npm run cluster -- --datacenters N" },
  { folder: cellsFolder, start: "npm run cluster -- --cells 3" }
] as const

const sleepingMessage = (folder: string, start: string): string =>
  `${folder} has the data of a local cluster that is not running: start it with "${start}" first${
    packaged === undefined ? "" : " (in a checkout)"
  }, or choose another database with DATA_DIR or DATABASE_URL`

const startEmbedded = (
  configuration: Configuration,
  mustExist: boolean
): Effect.Effect<Database, AdminError, Scope.Scope> => {
  const { dataDir } = configuration
  const folder = embeddedFolder(dataDir)
  const isNew = !existsSync(folder)
  const asleep = sleeping.find((one) => isNew && existsSync(one.folder(dataDir)))
  if (asleep !== undefined) {
    return Effect.fail(new AdminError({ message: sleepingMessage(asleep.folder(dataDir), asleep.start) }))
  }
  if (isNew && mustExist) {
    return Effect.fail(
      new AdminError({ message: `${dataDir} has no database: set DATA_DIR or DATABASE_URL as for the server` })
    )
  }
  return (isNew ? FolderAccess.closeDataDir(configuration) : Effect.void).pipe(
    Effect.andThen(EmbeddedPostgres.start({ folder })),
    Effect.mapError((error) => new AdminError({ message: error.message })),
    Effect.map(({ url }) => ({
      url,
      what: isNew ? `a new database in ${folder}` : `the database in ${folder}`,
      isOurs: true
    }))
  )
}
