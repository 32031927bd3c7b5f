/** The server makes its backups by itself. The longer stories, with S3 and cells, are beside this file. */
import { assert, inject, it } from "@effect/vitest"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { execFileSync } from "node:child_process"
import { mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { commandOn, startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"

it.live(
  "a server makes a backup at its start, and deletes only its own, after a success",
  () =>
    Effect.gen(function*() {
      const folder = yield* Program.folder
      const [dataDir, place] = [join(folder, "data"), join(folder, "backups")]
      const DATABASE_URL = yield* TestCluster.database(inject("postgresUrl"))
      const BACKUP_AT = new Date(Date.now() - 3_600_000).toISOString().slice(11, 16)
      const env = { DATABASE_URL, BACKUP_TO: place, BACKUP_KEEP: "1", BACKUP_AT }
      const rookery = commandOn(dataDir)
      const query = (text: string) =>
        Effect.provide(SqlClient.SqlClient.use((sql) => sql.unsafe(text)), TestCluster.stores(DATABASE_URL, "test"))
      const foreign = ["rookery-2020-01-01.backup", "home.0000aaaa.000001.2020-01-01T02-00-00-000Z.backup"]
      foreign.push(`${foreign[1]}.sha256`)
      mkdirSync(place)
      for (const name of foreign) writeFileSync(join(place, name), "")
      const requireOnly = (name: string) => assert.sameMembers(readdirSync(place), [...foreign, name, `${name}.sha256`])

      const { one } = yield* startOne(dataDir, env)
      const [, first] = yield* one.says(/wrote and checked \S+\/(\S+\.backup):/, 180_000)
      requireOnly(first!)
      assert.strictEqual(statSync(join(place, first!)).mode & 0o777, 0o600)
      execFileSync("sha256sum", ["--check", `${first}.sha256`], { cwd: place })
      one.kill("SIGTERM")
      assert.notInclude((yield* one.ended).output, "█")

      yield* rookery(["backups", "now", "--if-due"], 0, /no backup is due/, env)
      yield* rookery(["backups", "now"], 1, /too full.*must stay free/, { ...env, DISK_RESERVE_MEGABYTES: "1000000" })
      const full = { ...env, DISK_RESERVE_MEGABYTES: "1000000" }
      yield* rookery(["backup", join(place, "by-hand.backup")], 1, /too full/, full)
      yield* rookery(["backups", "now"], 1, /did you mean BACKUP_PUBLIC_KEY/, { ...env, BACKUP_PUBLICKEY: "age1" })
      requireOnly(first!)

      // A backup with a wrong clock was killed.
      const killed = first!.replace(/\.000001\.\d{4}/, ".000007.2099")
      writeFileSync(join(place, `${killed}.part`), "half")
      yield* query(`INSERT INTO scheduled_backups VALUES ('${killed}')`)
      yield* query("UPDATE backup_schedule SET began_at = '2099-01-01'")
      yield* rookery(["backups", "now", "--if-due"], 0, /wrote and checked \S+\.000008\./, env)
      requireOnly(readdirSync(place).find((name) => /000008.*backup$/.test(name))!)
      assert.lengthOf(yield* query("SELECT FROM scheduled_backups"), 1)
      yield* rookery(["restore", "--check", place], 1, /several servers[^]*000008/)

      // Its disk is no longer mounted.
      rmSync(place, { recursive: true })
      yield* rookery(["backups", "now"], 1, /000009[^]*all earlier ones are gone/, env)
      // The owner learns of it also if the command came from a timer of the operator's.
      const failure = Effect.map(query("SELECT failure FROM backup_schedule"), ([row]) => row!["failure"])
      assert.match(String(yield* failure), /all earlier ones are gone/)
      // The key has dropped out of the settings.
      yield* query("UPDATE scheduled_backups SET name = name || '.age' WHERE name LIKE '%.000009.%'")
      yield* rookery(["backups", "now"], 1, /the last backup is encrypted/, env)
      yield* rookery(["backups", "now", "--unencrypted"], 0, /wrote and checked/, { ...env, BACKUP_TO: `${place}2` })
      assert.isNull(yield* failure)
    }),
  300_000
)
