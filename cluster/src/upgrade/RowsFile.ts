/** Writes a backup without media that earlier releases can read: not encrypted, and in the first format. */
import * as Disk from "@rookery/observe/Disk"
import * as Dump from "@rookery/store/backup/Dump"
import { isOurs } from "@rookery/store/backup/Layout"
import { Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { appendFile, mkdir, rename, rm, stat, writeFile } from "node:fs/promises"
import { dirname } from "node:path"
import * as BackupFile from "../backup/BackupFile.ts"

/** The compressed rows are smaller than their tables, which leaves room for the migration. */
const tableBytes = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const [row] = yield* sql<{ bytes: number }>`
    SELECT sum(pg_table_size(oid))::float8 AS bytes FROM pg_class
    WHERE ${sql.literal(isOurs("oid", "relnamespace"))} AND relkind = 'r'`
  return row!.bytes
})

/** Returns the size of the file. A failure leaves an earlier one as it was. */
export const write = Effect.fnUntraced(function*(path: string, disk: Disk.Settings) {
  const draft = `${path}.part`
  const removeDraft = Effect.tryPromise(() => rm(draft, { force: true }))
  yield* Effect.acquireRelease(removeDraft, () => Effect.ignore(removeDraft, { log: "Warn" }))
  yield* Disk.requireRoom(dirname(path), yield* tableBytes, disk)
  yield* Effect.tryPromise(async () => {
    await mkdir(dirname(path), { recursive: true, mode: 0o700 })
    await writeFile(draft, "", { mode: 0o600 })
  })
  const { keys, layout, rows } = yield* Dump.open
  const header = { createdAt: new Date().toISOString(), hasPictures: false, layout, ...keys.length > 0 && { keys } }
  yield* Stream.succeed<BackupFile.Entry>({ kind: "header", header }).pipe(
    Stream.concat(Stream.map(rows, ({ json, table }): BackupFile.Entry => ({ kind: "rows", table, json }))),
    BackupFile.encode,
    Stream.runForEach((bytes) => Effect.tryPromise(() => appendFile(draft, bytes)))
  )
  yield* Effect.tryPromise(() => appendFile(draft, "", { flush: true }))
  yield* BackupFile.check(draft, () => {})
  yield* Effect.tryPromise(() => rename(draft, path))
  return (yield* Effect.tryPromise(() => stat(path))).size
}, Effect.scoped)
