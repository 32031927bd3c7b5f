/**
 * `rookery start`: starts an embedded PostgreSQL in DATA_DIR unless there is a DATABASE_URL, and then the single process
 * or several fronts. The rest of it loads while the database starts.
 */
import { type Configuration, load } from "@rookery/config/Load"
import { Deferred, Effect, type Scope } from "effect"
import { existsSync } from "node:fs"
import { resolve } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import { embeddedFolder } from "../admin/Database.ts"
import * as TemporaryStorage from "../health/TemporaryStorage.ts"
import * as CellFolder from "../local/CellFolder.ts"
import * as DataFolder from "../local/DataFolder.ts"
import * as FolderAccess from "../local/FolderAccess.ts"
import * as EmbeddedPostgres from "../servers/EmbeddedPostgres.ts"
import * as PostgresBuild from "../servers/PostgresBuild.ts"
import type { Supervision } from "../servers/Supervise.ts"
import * as Logs from "../telemetry/Logs.ts"
import * as StartLog from "../telemetry/StartLog.ts"
import * as Main from "./Main.ts"
import type { OnReady, Variant } from "./SingleProcess.ts"

const loadServer = () => import("./SingleProcess.ts")

/** The server is loaded again when it is needed, and an error is reported then. */
const preloadServer = (): void => void loadServer().catch(() => {})

const asAdminError = ({ message }: Error) => new AdminError({ message })

/** `lost` fails when a child process has ended and all restarts have failed. */
const makeSupervision = Effect.fnUntraced(function*({ connectAttemptsMax, connectPauseMillis }: Configuration) {
  const lost = yield* Deferred.make<never, AdminError>()
  const supervision: Supervision = {
    attemptsMax: connectAttemptsMax,
    pauseMillis: connectPauseMillis,
    onGivenUp: (error) => Effect.andThen(Main.exitWithError(error), Deferred.fail(lost, asAdminError(error)))
  }
  return { lost: Deferred.await(lost), supervision }
})

/** Starts the servers that keep data in the folder, which must be locked for them. Returns the database. */
const startServers = Effect.fnUntraced(function*(
  configuration: Configuration,
  supervision: Supervision,
  postgres: Omit<EmbeddedPostgres.Options, "folder">
) {
  const { dataDir, databaseUrl, linkNatsConfig } = configuration
  if (linkNatsConfig !== "") {
    const CellNats = yield* Effect.promise(() => import("../local/CellNats.ts"))
    yield* CellNats.requireOwnPort(configuration)
    yield* CellNats.keepRunning(configuration, supervision)
  }
  if (databaseUrl !== undefined) return { url: databaseUrl, build: undefined }
  const embedded = yield* EmbeddedPostgres.start({ ...postgres, folder: embeddedFolder(dataDir) }, supervision)
  return { url: embedded.socketUrl, build: PostgresBuild.describe(embedded.build) }
}, Effect.mapError(asAdminError))

/** Serves in this process until it is interrupted. `onReady` replaces the start message. */
export const run = Effect.fnUntraced(function*(given: Configuration, onReady?: OnReady, variant?: Variant) {
  const configuration = { ...given, dataDir: resolve(given.dataDir) }
  const isEmbedded = given.databaseUrl === undefined
  const { lost, supervision } = yield* makeSupervision(configuration)
  // Loading blocks this thread, so PostgreSQL is spawned first. Only the creation of a database takes longer than
  // loading.
  if (isEmbedded && !existsSync(embeddedFolder(configuration.dataDir))) preloadServer()
  yield* FolderAccess.closeDataDir(configuration)
  if (isEmbedded || given.linkNatsConfig !== "") yield* DataFolder.lock(configuration.dataDir)
  const { build, url } = yield* startServers(configuration, supervision, { onSpawned: preloadServer })
  const { serve } = yield* Effect.promise(loadServer)
  yield* Effect.raceFirst(serve(configuration, url, isEmbedded, onReady, build, variant), lost)
})

const runFronts = Effect.fnUntraced(function*(given: Configuration, fronts: number) {
  const configuration = { ...given, dataDir: resolve(given.dataDir) }
  const SeveralFronts = yield* Effect.promise(() => import("../local/SeveralFronts.ts"))
  yield* SeveralFronts.requireMachine(configuration, fronts)
  const { lost, supervision } = yield* makeSupervision(configuration)
  yield* FolderAccess.closeDataDir(configuration)
  yield* DataFolder.lock(configuration.dataDir)
  const settings = SeveralFronts.postgresSettings(configuration, fronts)
  const { build: postgresBuild, url: postgresUrl } = yield* startServers(configuration, supervision, { settings })
  yield* Effect.raceFirst(SeveralFronts.serve(configuration, { fronts, postgresUrl, postgresBuild, supervision }), lost)
})

const programOf = <E>(serve: (configuration: Configuration) => Effect.Effect<void, E, Scope.Scope>) =>
  Effect.scoped(
    Effect.flatMap(
      Effect.tap(load, (configuration) => TemporaryStorage.requireVolume(configuration)),
      (configuration) =>
        Effect.provide(
          serve(configuration),
          Logs.layer(configuration, (message) => StartLog.hides(configuration, message))
        )
    )
  ).pipe(CellFolder.provide)

export const program = programOf(run)

export const withFronts = (fronts: number) => programOf((configuration) => runFronts(configuration, fronts))
