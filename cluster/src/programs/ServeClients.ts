/** Starts the front's HTTP server. If it cannot listen, the error names the settings to change. */
import * as Processor from "@rookery/front/features/media/pictures/Processor"
import * as Ffmpeg from "@rookery/front/features/video/Ffmpeg"
import * as Front from "@rookery/front/Front"
import type { FrontSettings } from "@rookery/front/Settings"
import * as Copy from "@rookery/store/backup/Copy"
import { MediaStore } from "@rookery/store/media/MediaStore"
import * as MediaStoreFolder from "@rookery/store/media/MediaStoreFolder"
import { Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { listenForSplits } from "../dependencies/OtherDatacenters.ts"
import * as OverloadLevel from "../jobs/OverloadLevel.ts"
import * as StartLog from "../telemetry/StartLog.ts"
import { CannotListen } from "./ListenError.ts"

const settings = { host: "HOST", port: "PORT" }

/** Adds ffmpeg to the settings, if it works. */
const withFfmpeg = Effect.fnUntraced(function*(own: FrontSettings) {
  const path = own.video?.ffmpegPath
  if (path === undefined || own.limits.videoBytesMax === 0) return own
  const programs = yield* Effect.promise(() => Ffmpeg.find(path, process.env))
  if (!("problem" in programs)) return { ...own, video: { ...own.video, programs } }
  const line = Effect.logInfo(StartLog.withoutFfmpeg)
  return yield* Effect.as(Effect.annotateLogs(line, { reason: programs.problem }), own)
})

/** Takes the arguments of `Front.serve`, except the level of overload, which it reads from Postgres. */
export const serveClients = (...[own, others, endedProcesses, web]: Parameters<typeof Front.serve>) =>
  Effect.gen(function*() {
    const reason = Processor.problem()
    if (reason !== undefined) {
      yield* Effect.annotateLogs(Effect.logWarning("uploads of pictures are refused"), { reason })
    }
    const levels = Stream.provideService(OverloadLevel.stream, SqlClient.SqlClient, yield* SqlClient.SqlClient)
    // All that a front stores is an upload, and so stops at the reserve.
    const folder = own.disks?.mediaFolder
    const objects = folder === undefined ? yield* MediaStore : MediaStoreFolder.make(folder, own.disks)
    const front = { ...yield* withFfmpeg(own), freesUploads: true, isCopy: yield* Copy.isCopy }
    const serve = Front.serve(front, others, endedProcesses, web, levels)
    return yield* Effect.tap(
      Effect.provideService(serve, MediaStore, objects),
      ({ server }) => listenForSplits(server)
    )
  }).pipe(
    Effect.catchTag(
      "ListenError",
      ({ cause, host, port }) => Effect.fail(new CannotListen({ host, port, settings, error: cause }))
    )
  )
