/** The real programs, for an owner who reads no manual. */
import { assert, inject, it } from "@effect/vitest"
import * as RowsFile from "@rookery/cluster/upgrade/RowsFile"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { existsSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { commandOn, makeToken, startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { smallDisk } from "../faults/SmallDisk.ts"

const LIMIT_MS = 480_000

it.live(
  "the embedded database is backed up at night, and a restore insists on its safety copy",
  () =>
    Effect.gen(function*() {
      const DATA_DIR = yield* Program.folder
      const rookery = commandOn(DATA_DIR)
      yield* makeToken({ DATA_DIR }, "ada")
      const BACKUP_AT = new Date(Date.now() + 60_000).toISOString().slice(11, 16)
      const { one } = yield* startOne(DATA_DIR, { BACKUP_LOCAL: undefined, BACKUP_AT })
      yield* one.says(/wrote and checked \S+\/nightly-backups\/\S+\.backup:/, 150_000)
      one.kill("SIGTERM")
      yield* one.ended

      const restore = ["restore", "--replace", "--exact", join(DATA_DIR, "nightly-backups")]
      writeFileSync(join(DATA_DIR, "before-restore"), "no folder")
      yield* rookery(restore, 1, /database is unchanged.*--allow-no-safety-copy/)
      yield* rookery([...restore, "--allow-no-safety-copy"], 0, /rows are not saved[^]*restored/)
    }),
  LIMIT_MS
)

it.live("backups by hand are encrypted, and a second key needs a flag", () =>
  Effect.gen(function*() {
    const folder = yield* Program.folder
    const [DATA_DIR, key, file, site] = ["data", "key", "file", "site"].map((name) => join(folder, name))
    const rookery = commandOn(DATA_DIR)
    const made = yield* Program.run("rookery", ["backups", "new-key", key], {})
    const env = { BACKUP_PUBLIC_KEY: made.stdout.trim().split("=")[1] }
    const isEncrypted = (path) => readFileSync(path, "latin1").startsWith("age-encryption.org/")
    yield* rookery(["accounts", "create", "ada", "--email", "ada@example.org", "--password", "correct-horse"], 0, /ada/)
    yield* rookery(["backup", file], 0, /wrote and checked/, env)
    assert.isTrue(isEncrypted(file))
    yield* rookery(["restore", "--check", "--identity", key, file], 0, /is complete/)
    yield* rookery(["site", "backup", site], 0, /wrote and checked/, env)
    assert.isTrue(isEncrypted(join(site, readdirSync(site).find((name) => name.endsWith(".backup")))))
    const restoreSite = ["site", "restore", "--replace", "--exact", "--identity", key, site]
    writeFileSync(join(DATA_DIR, "before-restore"), "no folder")
    yield* rookery(restoreSite, 1, /is complete[^]*database is unchanged/)
    yield* rookery([...restoreSite, "--allow-no-safety-copy"], 0, /rows are not saved[^]*restored/)

    const DATABASE_URL = yield* TestCluster.database(inject("postgresUrl"))
    yield* rookery(["backup", file], 1, /is an encrypted backup, and .* has no accounts/, { ...env, DATABASE_URL })

    renameSync(key, `${key}.kept`)
    yield* rookery(["backups", "new-key", key], 1, /BACKUP_PUBLIC_KEY is already set.*--another/, env)
    assert.isFalse(existsSync(key))
  }), LIMIT_MS)

it.live("a safety copy leaves the database room to change", (context) =>
  Effect.gen(function*() {
    const disk = yield* smallDisk
    if (disk === undefined) return context.skip("this user may not mount a disk")
    const stores = TestCluster.stores(yield* TestCluster.database(inject("postgresUrl")), "test")
    const write = Effect.provide(RowsFile.write(join(disk, "copy")), stores)
    writeFileSync(join(disk, "filler"), Buffer.alloc(150 * 2 ** 20))
    assert.match((yield* Effect.flip(write)).message, /must stay free for the database/)
    assert.deepStrictEqual(readdirSync(disk), ["filler"])
    rmSync(join(disk, "filler"))
    assert.isAbove(yield* write, 0)
  }))
