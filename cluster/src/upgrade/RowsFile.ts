/** Writes a backup without media that earlier releases can read: not encrypted, and in the first format. */
import * as Disk from "@rookery/observe/Disk"
import * as Dump from "@rookery/store/backup/Dump"
import { isOurs } from "@rookery/store/backup/Layout"
import { Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { appendFile, mkdir, rename, rm, stat, writeFile } from "node:fs/promises"
import { dirname } from "node:path"
import { AdminError } from "../admin/AdminError.ts"
import { bytes } from "../admin/Figures.ts"
import * as BackupFile from "../backup/BackupFile.ts"

/** Four files of the WAL. */
const ROOM_BYTES_MIN = 64 * Disk.megabyte

/**
 * The space that the copy leaves free for the change that follows it. Migrations rewrite only small tables: large ones
 * are converted online, in batches.
 */
const roomForChange = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [row] = yield* sql<{ bytes: number }>`
    SELECT sum(pg_table_size(oid))::float8 AS bytes FROM pg_class
    WHERE ${sql.literal(isOurs("oid", "relnamespace"))} AND relkind = 'r'`
  return ROOM_BYTES_MIN + row!.bytes / 10
})

/** Ignores the disk's reserve, which is kept for the database. */
const requireRoom = Effect.fnUntraced(function*(folder: string, size: number, room: number) {
  const { freeBytes } = yield* Disk.spaceOf(folder, {})
  if (freeBytes - size >= room) return
  return yield* new AdminError({
    message: `the disk of ${folder} is too full: ${bytes(room)} must stay free for the database after the copy`
  })
})

/** Returns the size of the file. A failure leaves an earlier one as it was. */
export const write = Effect.fnUntraced(function*(path: string) {
  const draft = `${path}.part`
  const removeDraft = Effect.tryPromise(() => rm(draft, { force: true }))
  yield* Effect.acquireRelease(removeDraft, () => Effect.ignore(removeDraft, { log: "Warn" }))
  const room = yield* roomForChange
  yield* Effect.tryPromise(async () => {
    await mkdir(dirname(path), { recursive: true, mode: 0o700 })
    await writeFile(draft, "", { mode: 0o600 })
  })
  const dump = yield* Dump.open
  const header = BackupFile.headerOf(dump, false)
  yield* Stream.succeed<BackupFile.Entry>({ kind: "header", header }).pipe(
    Stream.concat(Stream.map(dump.rows, ({ json, table }): BackupFile.Entry => ({ kind: "rows", table, json }))),
    BackupFile.encode,
    Stream.tap((chunk) => requireRoom(dirname(path), chunk.length, room)),
    Stream.runForEach((chunk) => Effect.tryPromise(() => appendFile(draft, chunk)))
  )
  yield* Effect.tryPromise(() => appendFile(draft, "", { flush: true }))
  yield* BackupFile.check(draft, () => {})
  yield* Effect.tryPromise(() => rename(draft, path))
  return (yield* Effect.tryPromise(() => stat(path))).size
}, Effect.scoped)
