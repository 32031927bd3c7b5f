/**
 * Restores a backup into a scratch folder, and starts an isolated server there. That server reaches neither the live
 * server's database, media and backups, nor any mail server, push service, webhook or identity provider.
 */
import { type Configuration, load } from "@rookery/config/Load"
import * as Contents from "@rookery/store/backup/Contents"
import * as Copy from "@rookery/store/backup/Copy"
import { storedShardCount } from "@rookery/store/db/Migrate"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { Console, Deferred, Effect, identity, Stream } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import * as AdminLayer from "../../admin/AdminLayer.ts"
import { count, counted } from "../../admin/Figures.ts"
import { withSteps } from "../../admin/ProgressBar.ts"
import * as CellFolder from "../../local/CellFolder.ts"
import type { Variant } from "../../programs/SingleProcess.ts"
import * as Start from "../../programs/Start.ts"
import { FILES_AT_ONCE } from "../media/MediaEntries.ts"
import * as Restore from "../Restore.ts"
import * as Scratch from "./Scratch.ts"
import * as ServerText from "./ServerText.ts"

export interface Options {
  /** The parent of the scratch folder. */
  readonly folder: string
  /** The port to serve on until Ctrl-C. If undefined, the rehearsal ends after the server's first response. */
  readonly port: number | undefined
}

const isolated: Variant = { ids: identity, front: { outgoing: { standIn: () => undefined } } }

/** The only settings that the rehearsal inherits from the live server. Other settings could break the isolation. */
const inheritedSettings = (live: Configuration) => ({
  encryptionKey: live.encryptionKey,
  encryptionOldKeys: live.encryptionOldKeys,
  instanceTitle: live.instanceTitle,
  instanceDescription: live.instanceDescription,
  ffmpegPath: live.ffmpegPath
})

const findMissingMedia = Effect.gen(function*() {
  const media = yield* MediaStore
  const found = { files: 0, missing: 0, example: "" }
  const checkFile = (key: string) =>
    Effect.map(media.get(key), (object) => {
      object?.bytes.destroy()
      found.files++
      if (object === undefined || object.total === 0) Object.assign(found, { missing: found.missing + 1, example: key })
    })
  yield* Stream.runDrain(Stream.mapEffect(Contents.mediaKeys, checkFile, { concurrency: FILES_AT_ONCE }))
  return found
})

const restoreAndReport = Effect.fnUntraced(function*(checked: Restore.Checked) {
  const { leftOut } = yield* withSteps((onStep) => Restore.restore(checked, { replace: false, onStep }))
  yield* Copy.unmark
  const summary = yield* Contents.summary
  const { posts } = yield* Contents.madeSince(0)
  const media = yield* findMissingMedia
  yield* Console.log(
    `restored ${ServerText.contentsOf(summary!)}: ${counted(posts, "post")}, and ${
      count(media.files - media.missing)
    } of ${counted(media.files, "media file")}`
  )
  if (leftOut.length > 0) yield* Console.log(`left out, since they are not Rookery's: ${leftOut.join(", ")}`)
  return { media, shardsPerGroup: yield* storedShardCount }
}, (effect) => effect.pipe(AdminLayer.withMedia, AdminLayer.withAnySchema({ mustExist: false })))

const requireAnswer = (url: string): Effect.Effect<void, AdminError> =>
  Effect.tryPromise({
    try: async (signal) => {
      const response = await fetch(`${url}/api/v2/instance`, { signal })
      await response.arrayBuffer()
      if (!response.ok) throw new Error(`status ${response.status}`)
    },
    catch: (cause) => new AdminError({ message: `the restored server does not answer: ${String(cause)}` })
  })

const serve = Effect.fnUntraced(function*(configuration: Configuration, keepsServing: boolean) {
  const done = yield* Deferred.make<void>()
  const onReady = Effect.fnUntraced(function*({ url }: { readonly url: string }) {
    yield* requireAnswer(url)
    yield* Console.log("a server starts on it, and answers")
    if (!keepsServing) return yield* Effect.asVoid(Deferred.succeed(done, undefined))
    yield* Console.log(
      `the copy is running at ${url}. It sends nothing, and Ctrl-C deletes it. From another machine, reach it with ` +
        `"ssh -L ${new URL(url).port}:${new URL(url).host} THIS-MACHINE"`
    )
  })
  yield* Effect.raceFirst(Effect.scoped(Start.run(configuration, onReady, isolated)), Deferred.await(done))
}, AdminLayer.withLogs)

/** Fails unless the restored server starts, and all media are present. */
export const run = Effect.fnUntraced(function*(checked: Restore.Checked, { folder, port }: Options) {
  const live = yield* load
  const dataDir = yield* Scratch.make(folder)
  const environment = {
    DATA_DIR: dataDir,
    POSTGRES_PROGRAMS: live.postgresPrograms,
    PORT: `${port ?? 0}`,
    OPS_PORT: "0",
    BACKUP_LOCAL: "false",
    LINK_PREVIEWS: "false",
    // The live server may keep the cores busy.
    REQUEST_WAIT_MILLIS_MAX: "0"
  }
  yield* Effect.gen(function*() {
    const { media, shardsPerGroup = live.shardsPerGroup } = yield* restoreAndReport(checked)
    if (shardsPerGroup !== live.shardsPerGroup) yield* Console.log(`it needs SHARDS_PER_GROUP=${shardsPerGroup}`)
    const lack = !checked.header.hasPictures || media.missing === 0
      ? undefined
      : `the backup lacks ${counted(media.missing, "media file")}, such as ${media.example}`
    if (lack !== undefined && port !== undefined) yield* Console.warn(`warning: ${lack}`)
    yield* serve({ ...yield* load, ...inheritedSettings(live), shardsPerGroup }, port !== undefined)
    if (lack !== undefined) return yield* new AdminError({ message: lack })
  }).pipe(CellFolder.withEnvironment(environment), Effect.raceFirst(Scratch.failAtDiskReserve(dataDir, live)))
}, Effect.scoped)
