/** A database with media, whose scheduled backups run in this process. */
import { inject } from "@effect/vitest"
import { load } from "@rookery/config/Load"
import * as Media from "@rookery/domain/media/Media"
import * as Client from "@rookery/store/db/Client"
import { MediaStore } from "@rookery/store/media/MediaStore"
import * as MediaStoreFolder from "@rookery/store/media/MediaStoreFolder"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect, Layer, Redacted, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { randomBytes } from "node:crypto"
import { readdirSync } from "node:fs"
import { join } from "node:path"
import * as Age from "../../src/backup/Age.ts"
import * as BackupFile from "../../src/backup/BackupFile.ts"
import * as FolderDestination from "../../src/backup/scheduled/FolderDestination.ts"
import * as Names from "../../src/backup/scheduled/Names.ts"
import * as Run from "../../src/backup/scheduled/Run.ts"
import * as Source from "../../src/backup/Source.ts"
import * as CellFolder from "../../src/local/CellFolder.ts"
import { folder as temporaryFolder } from "../dependencies/Servers.ts"

/** Random bytes that begin and end as their format demands. */
export const contentOf = (extension: Media.Extension, size: number): Buffer => {
  const bytes = randomBytes(size)
  if (extension === "jpg") {
    bytes.writeUInt16BE(0xffd8)
    bytes.writeUInt16BE(0xffd9, size - 2)
  } else if (extension === "webp") bytes.writeUInt32LE(size - 8, bytes.write("RIFF"))
  else if (extension === "mp4") {
    bytes.write("\0\0\0\x10ftyp")
    bytes.write("mdat", bytes.writeUInt32BE(size - 16, 16))
  }
  return bytes
}

export const makeServer = Effect.fnUntraced(
  function*(env: Readonly<Record<string, string>>, sharedDestination?: string) {
    const folder = yield* temporaryFolder
    const [mediaFolder, destinationFolder, identity] = [
      join(folder, "media"),
      sharedDestination ?? join(folder, env["BACKUP_LOCAL"] === "true" ? "nightly-backups" : "destination"),
      join(folder, "key")
    ]
    const publicKey = yield* Age.writeNewKey(identity)
    const url = Redacted.make(yield* TestCluster.database(inject("postgresUrl")))
    const context = yield* Layer.build(Layer.fresh(Client.operatorLayer({ url, applicationName: "test" })))
    const sql = yield* Effect.provide(SqlClient.SqlClient, context)
    const media = MediaStoreFolder.make(mediaFolder)
    const destination = FolderDestination.make(destinationFolder)
    const provide = (effect, store = media) =>
      effect.pipe(Effect.provideService(MediaStore, store), Effect.provide(context))
    /** The files that the server should have. */
    const files = new Map<string, Buffer>()
    let lastId = 0n
    const place = env["BACKUP_LOCAL"] === "true" ? {} : { BACKUP_TO: destinationFolder }
    return {
      files,
      folder,
      media,
      destination,
      provide,
      publicKey,
      sql,
      url,
      pathOf: (key: string) => join(mediaFolder, key),
      /** The post has the id of its file plus 1,000. */
      add: Effect.fnUntraced(function*(extension: Media.Extension = "jpg", size = 2_000) {
        const id = ++lastId
        const key = Media.keyOf(Media.stemOf(id, randomBytes(16).toString("hex")), "original", extension)
        files.set(key, contentOf(extension, size))
        yield* media.put(key, files.get(key)!)
        const shown = JSON.stringify(extension === "bin" ? { file: { key, size } } : {})
        yield* sql`INSERT INTO media (id, account, purpose, state, objects, shown, post_id)
        VALUES (${id}, 1, 0, 1, ARRAY[${key}::text], ${shown}::text::jsonb, ${id + 1_000n})`
        return key
      }),
      remove: (key: string) => {
        files.delete(key)
        return Effect.andThen(sql`DELETE FROM media WHERE id = ${Media.idOf(key)}`, media.remove([key]))
      },
      night: (
        changed: {
          env?: object
          destination?: typeof destination
          media?: typeof media
          acceptChangedMedia?: boolean
          isExtra?: boolean
        } = {}
      ) =>
        Effect.flatMap(
          CellFolder.withEnvironment({ DATA_DIR: folder, ...place, ...env, ...changed.env })(load),
          (configuration) => {
            const { acceptChangedMedia = false, isExtra = false } = changed
            const options = { acceptChangedMedia, isExtra, onStep: () => {} }
            return provide(Run.run(changed.destination ?? destination, configuration, options), changed.media)
          }
        ),
      /** The newest first. */
      backups: Effect.map(
        destination.list,
        (all) => Names.backupsIn(all).map(({ name }) => join(destinationFolder, name))
      ),
      pooled: () =>
        readdirSync(destinationFolder, { recursive: true, withFileTypes: true })
          .filter((entry) => entry.isFile() && entry.parentPath !== destinationFolder)
          .map(({ name, parentPath }) => join(parentPath, name)),
      /** The media that a restore would store. */
      filesIn: Effect.fnUntraced(function*(path: string) {
        const found = new Map<string, Buffer>()
        const source = (yield* Age.decrypterOf(identity))(Source.ofFile(path))
        for (const entry of yield* Stream.runCollect(BackupFile.read(source, () => {}))) {
          if (entry.kind === "header" || entry.kind === "rows") continue
          if (entry.isVoid) found.delete(entry.key)
          else found.set(entry.key, Buffer.concat([found.get(entry.key) ?? Buffer.alloc(0), entry.bytes]))
        }
        return found
      })
    }
  }
)

export const without = (files: ReadonlyMap<string, Buffer>, keys: ReadonlyArray<string>) =>
  new Map([...files].filter(([key]) => !keys.includes(key)))
