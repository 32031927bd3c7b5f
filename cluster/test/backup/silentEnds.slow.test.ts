/** Backups go on when the server's circumstances change. */
import { assert, it } from "@effect/vitest"
import { load } from "@rookery/config/Load"
import * as Disk from "@rookery/observe/Disk"
import { Effect } from "effect"
import { cpSync, mkdirSync, renameSync } from "node:fs"
import { join } from "node:path"
import * as Restore from "../../src/backup/Restore.ts"
import * as FolderDestination from "../../src/backup/scheduled/FolderDestination.ts"
import * as Local from "../../src/backup/scheduled/Local.ts"
import * as BackupCheck from "../../src/health/BackupCheck.ts"
import * as CellFolder from "../../src/local/CellFolder.ts"
import { makeServer } from "./Nights.ts"

const LIMIT_MS = 200_000
const DATABASE_URL = "postgres://db/rookery"

it.live(
  "at the disk's reserve, a local backup frees the space of deleted media, and a good backup stays",
  () =>
    Effect.gen(function*() {
      const server = yield* makeServer({ BACKUP_LOCAL: "true" })
      const [deleted] = [yield* server.add(), yield* server.add()]
      for (let night = 0; night < 3; night++) yield* server.night()
      yield* server.remove(deleted)
      const { freeBytes } = yield* Disk.spaceOf(server.folder, {})
      const nightWith = (reserveBytes) => {
        const diskReserveMegabytes = Math.round(reserveBytes / Disk.megabyte)
        const destination = FolderDestination.make(server.destination.address, { diskReserveMegabytes })
        return server.night({ destination, env: { DISK_RESERVE_MEGABYTES: `${diskReserveMegabytes}` } })
      }

      const [newest] = yield* server.backups
      assert.include((yield* Effect.flip(nightWith(3 * freeBytes))).message, "too full")
      assert.deepStrictEqual(yield* server.backups, [newest])
      assert.strictEqual((yield* server.filesIn(newest)).size, 2)

      const { address } = yield* nightWith(1.4 * freeBytes)
      assert.deepStrictEqual(yield* server.backups, [address])
      assert.deepStrictEqual(yield* server.filesIn(address), server.files)
      assert.lengthOf(server.pooled(), 1)
    }),
  LIMIT_MS
)

it.live(
  "a server that moves to its own Postgres goes on with its local backups, or the doctor warns",
  () =>
    Effect.gen(function*() {
      const [server, moved] = [yield* makeServer({ BACKUP_LOCAL: "true" }), yield* makeServer({})]
      const checked = yield* Restore.check((yield* server.night()).address, () => {})
      yield* moved.provide(Restore.restore(checked, { replace: false, onStep: () => {} }))
      const settingsIn = (DATA_DIR) => CellFolder.withEnvironment({ DATA_DIR, DATABASE_URL })(load)
      assert.strictEqual(Local.addressOf(yield* settingsIn(server.folder)), server.destination.address)

      const elsewhere = yield* settingsIn(moved.folder)
      assert.isUndefined(Local.addressOf(elsewhere))
      const problems = yield* moved.provide(BackupCheck.make(elsewhere, false, true).run)
      assert.deepStrictEqual(problems.map(({ kind }) => kind), ["backup-none"])
    }),
  LIMIT_MS
)

it.live.each([{}, { DATABASE_URL }])(
  "a clone that differs only by a copied data folder deletes no backup of the original: %o",
  (env) =>
    Effect.gen(function*() {
      const server = yield* makeServer({ BACKUP_KEEP: "1" })
      const DATA_DIR = join(server.folder, "data")
      const night = server.night({ env: { ...env, DATA_DIR } })
      mkdirSync(DATA_DIR)
      yield* night
      const { address: original } = yield* night
      assert.deepStrictEqual(yield* server.backups, [original])

      renameSync(DATA_DIR, `${DATA_DIR}.original`)
      cpSync(`${DATA_DIR}.original`, DATA_DIR, { recursive: true, preserveTimestamps: true })
      yield* night
      const { address: ofClone } = yield* night
      assert.sameMembers(yield* server.backups, [original, ofClone])
    }),
  LIMIT_MS
)

it.live("a container that gets an empty data folder at each start stays the same server", () =>
  Effect.gen(function*() {
    const server = yield* makeServer({ BACKUP_KEEP: "1", DATABASE_URL })
    for (const start of ["first", "second"]) {
      mkdirSync(join(server.folder, start))
      yield* server.night({ env: { DATA_DIR: join(server.folder, start) } })
    }
    assert.lengthOf(yield* server.backups, 1)
  }), LIMIT_MS)
