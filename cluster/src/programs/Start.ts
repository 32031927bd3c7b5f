/**
 * Starts the single process, with an embedded PostgreSQL in DATA_DIR or the server of DATABASE_URL. The rest of it
 * loads while the database starts.
 */
import { type Configuration, load } from "@rookery/config/internal/Load"
import { Deferred, Effect } from "effect"
import { existsSync } from "node:fs"
import { resolve } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import { embeddedFolder } from "../admin/Database.ts"
import * as DataFolder from "../local/DataFolder.ts"
import * as EmbeddedPostgres from "../servers/EmbeddedPostgres.ts"
import * as PostgresBuild from "../servers/PostgresBuild.ts"
import * as Logs from "../telemetry/Logs.ts"
import * as Main from "./Main.ts"
import type { OnReady, Variant } from "./SingleProcess.ts"

const loadServer = () => import("./SingleProcess.ts")

/** The server is loaded again when it is needed, and an error is reported then. */
const preloadServer = (): void => void loadServer().catch(() => {})

/** Serves until it is interrupted. `onReady` replaces the start message. */
export const run = Effect.fnUntraced(function*(configuration: Configuration, onReady?: OnReady, variant?: Variant) {
  const dataDir = resolve(configuration.dataDir)
  const { databaseUrl } = configuration
  const lost = yield* Deferred.make<never, AdminError>()
  const { build, url } = databaseUrl === undefined
    ? yield* startEmbedded({ ...configuration, dataDir }, lost)
    : { url: databaseUrl, build: undefined }
  const { serve } = yield* Effect.promise(loadServer)
  yield* Effect.raceFirst(
    serve({ ...configuration, dataDir }, url, databaseUrl === undefined, onReady, build, variant),
    Deferred.await(lost)
  )
})

/** `lost` fails when the database has ended and all restarts have failed. */
const startEmbedded = (configuration: Configuration, lost: Deferred.Deferred<never, AdminError>) => {
  const { connectAttemptsMax: attemptsMax, connectPauseMillis: pauseMillis, dataDir } = configuration
  const onGivenUp = (error: Error) =>
    Effect.andThen(Main.exitWithError(error), Deferred.fail(lost, new AdminError({ message: error.message })))
  const folder = embeddedFolder(dataDir)
  // Loading blocks this thread, so PostgreSQL is spawned first. Only the creation of a database takes longer than
  // loading.
  if (!existsSync(folder)) preloadServer()
  return Effect.andThen(
    DataFolder.lock(dataDir),
    EmbeddedPostgres.start({ folder, onSpawned: preloadServer }, { attemptsMax, pauseMillis, onGivenUp }).pipe(
      Effect.map(({ build, socketUrl }) => ({ url: socketUrl, build: PostgresBuild.describe(build) })),
      Effect.mapError((error) => new AdminError({ message: error.message }))
    )
  )
}

export const program = Effect.scoped(
  Effect.flatMap(load, (configuration) => Effect.provide(run(configuration), Logs.layer(configuration)))
)
