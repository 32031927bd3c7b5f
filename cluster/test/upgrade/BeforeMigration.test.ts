/** test/releases/wayBack.release.test.ts restores such files with the releases. */
import { assert, inject, it } from "@effect/vitest"
import * as BackupFile from "@rookery/cluster/backup/BackupFile"
import * as Migrate from "@rookery/cluster/programs/Migrate"
import * as SavedRows from "@rookery/cluster/upgrade/SavedRows"
import { load } from "@rookery/config/Load"
import * as Client from "@rookery/store/db/Client"
import { migrateTo, outdatedSchema } from "@rookery/store/db/Migrate"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { ConfigProvider, Console, Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import * as fs from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"

const SCHEMA = "0119_for_you_less_wal"

const makeFolder = Effect.acquireRelease(
  Effect.sync(() => fs.mkdtempSync(join(tmpdir(), "rookery-upgrade-"))),
  (folder) => Effect.sync(() => fs.rmSync(folder, { recursive: true }))
)

const on = (url) => Effect.provide(Client.operatorLayer({ url: Redacted.make(url), applicationName: "test" }))

const setUp = Effect.gen(function*() {
  const dataDir = yield* makeFolder
  const migrate = (url) => on(url)(migrateTo(SCHEMA))
  const url = yield* TestDatabase.make({ serverUrl: inject("postgresUrl"), template: "before_upgrade", migrate })
  /** Returns what it has said. */
  const upgrade = Effect.fnUntraced(function*(settings = {}) {
    const provider = ConfigProvider.fromUnknown({ DATA_DIR: dataDir, DISK_RESERVE_MEGABYTES: "0", ...settings })
    const configuration = yield* Effect.provideService(load, ConfigProvider.ConfigProvider, provider)
    const said = []
    const output = { ...console, error: (line) => said.push(line) }
    yield* Effect.provideService(Migrate.withSettings(url, configuration, Effect.void), Console.Console, output)
    assert.isUndefined(yield* on(url)(outdatedSchema))
    return said.join("\n")
  })
  return { dataDir, upgrade, url }
})

it.live("saves the rows with the earlier schema, once, and not as a backup of the server", () =>
  Effect.gen(function*() {
    const { dataDir, upgrade, url } = yield* setUp
    const file = SavedRows.fileOf(dataDir, SCHEMA)
    assert.include(yield* upgrade(), `restore --replace ${file}\n`)
    assert.deepNestedInclude(yield* BackupFile.check(file, () => {}), { "layout.schema": SCHEMA, hasPictures: false })
    assert.strictEqual(fs.statSync(file).mode & 0o777, 0o600)
    assert.isEmpty(yield* on(url)(SqlClient.SqlClient.use((sql) => sql`SELECT FROM last_backup`)))
    assert.strictEqual(yield* upgrade(), "")
  }))

it.live("uses the disk's reserve for the copy", () =>
  Effect.gen(function*() {
    const { dataDir, upgrade } = yield* setUp
    yield* upgrade({ DISK_RESERVE_MEGABYTES: "100000000" })
    assert.isTrue(fs.existsSync(SavedRows.fileOf(dataDir, SCHEMA)))
  }))

it.live("migrates without the copy only if the operator allows it", () =>
  Effect.gen(function*() {
    const { dataDir, upgrade, url } = yield* setUp
    fs.writeFileSync(SavedRows.folderOf(dataDir), "no folder")
    assert.match((yield* Effect.flip(upgrade())).message, /database is unchanged.*ALLOW_NO_SAFETY_COPY=true/)
    assert.strictEqual(yield* on(url)(outdatedSchema), SCHEMA)
    assert.match(yield* upgrade({ ALLOW_NO_SAFETY_COPY: "true" }), /^warning: the rows are not saved/m)
  }))

it.live("leaves the database of DATABASE_URL to its operator", () =>
  Effect.gen(function*() {
    const { dataDir, upgrade, url } = yield* setUp
    assert.strictEqual(yield* upgrade({ DATABASE_URL: url }), "")
    assert.isEmpty(fs.readdirSync(dataDir))
  }))

it.live("keeps two files for a week, and touches no others", () =>
  Effect.gen(function*() {
    const dataDir = yield* makeFolder
    const folder = SavedRows.folderOf(dataDir)
    fs.mkdirSync(folder)
    const leftOf = (days) => {
      for (const [name, age] of Object.entries(days)) {
        const time = new Date(Date.now() - age * 86_400_000)
        fs.writeFileSync(join(folder, name), "")
        fs.utimesSync(join(folder, name), time, time)
      }
      return Effect.map(SavedRows.expire(dataDir), () => fs.readdirSync(folder).sort())
    }
    const first = { "0001_a.backup": 0, "0002_b.backup": 6.9, "0003_c.backup": 6.8, "0004_d.backup.part": 2, mine: 99 }
    assert.deepStrictEqual(yield* leftOf(first), ["0001_a.backup", "0003_c.backup", "mine"])
    assert.deepStrictEqual(yield* leftOf({ "0003_c.backup": 7.1, "0001_a.backup": -365 }), ["0001_a.backup", "mine"])
    assert.isAtMost(fs.statSync(join(folder, "0001_a.backup")).mtimeMs, Date.now() + 1)
  }))
