import { assert, inject, it } from "@effect/vitest"
import * as ScheduledBackups from "@rookery/store/internal/backup/ScheduledBackups"
import * as Moments from "@rookery/store/internal/db/Moments"
import * as TestCluster from "@rookery/testkit/internal/TestCluster"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { DAY_MS } from "../../src/backup/scheduled/Due.ts"
import * as FolderPlace from "../../src/backup/scheduled/FolderPlace.ts"
import * as Lineage from "../../src/backup/scheduled/Lineage.ts"
import * as Names from "../../src/backup/scheduled/Names.ts"
import { isPrivateTmp } from "../../src/backup/scheduled/Safeguards.ts"

const live = "0123abcd"

const story = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const folder = mkdtempSync(join(tmpdir(), "rookery-lineage-"))
  yield* Effect.addFinalizer(() => Effect.sync(() => rmSync(folder, { recursive: true })))
  const place = FolderPlace.make(folder)
  const store = (number, daysAgo) => {
    const name = Names.format({ cell: "home", server: live, number }, Date.now() - daysAgo * DAY_MS, false)
    writeFileSync(join(folder, name), "")
    return name
  }
  const restore = (names) =>
    Lineage.across(Effect.all([
      sql`DELETE FROM scheduled_backups`,
      sql`DELETE FROM cluster_settings WHERE name = 'backupServer'`,
      ...names.map(ScheduledBackups.begin),
      Moments.record(sql, "restoredAt")
    ]))
  const prepare = Effect.map(
    Effect.flatMap(place.list, (files) => Lineage.prepare(place, files, "home")),
    ({ next, own }) => ({ ...next, own: own.map(({ name }) => name) })
  )
  const first = store(1, 30)

  // A server that goes back to its own backup stays itself.
  yield* ScheduledBackups.begin(first)
  yield* restore([first])
  assert.deepStrictEqual(yield* prepare, { server: live, number: 2, own: [first] })

  // In an empty database it is another server, also after a second attempt.
  yield* sql`DELETE FROM scheduled_backups`
  yield* restore([first])
  const { server } = yield* prepare
  assert.notStrictEqual(server, live)
  yield* restore([first])
  assert.deepStrictEqual(yield* prepare, { server, number: 2, own: [] })
  assert.deepStrictEqual(Lineage.notesIn(yield* place.list), [{ server, restoredFrom: { server: live, number: 1 } }])

  // After a week it takes over the earlier backups, unless their server goes on.
  yield* sql`UPDATE cluster_settings SET value = ${`${Date.now() - 8 * DAY_MS}`} WHERE name = 'restoredAt'`
  assert.deepStrictEqual((yield* prepare).own, [first])
  const second = store(2, 6)
  assert.deepStrictEqual((yield* prepare).own, [])

  for (const name of [first, second]) rmSync(join(folder, name))
  yield* prepare
  assert.isEmpty(readdirSync(folder))
})

it.live("a restored server leaves the backups of the earlier one alone, until that has been silent for a week", () =>
  Effect.flatMap(
    TestCluster.database(inject("postgresUrl")),
    (url) => Effect.provide(story, TestCluster.stores(url, "test"))
  ))

it("knows the folders that systemd empties", () => {
  const mounts = [
    "1 0 8:1 / / ro - ext4 /dev/sda1 rw",
    "2 1 8:1 /var/tmp/systemd-private-1-rookery-single.service-x/tmp /var/tmp rw - ext4 /dev/sda1 rw",
    String.raw`3 2 8:1 /var/tmp/my\040own /var/tmp/my\040own rw - ext4 /dev/sda1 rw`
  ].join("\n")
  assert.deepStrictEqual(
    ["/var/tmp", "/var/tmp/bk", "/var/tmp/my own/bk", "/var/tmp2"].map((folder) => isPrivateTmp(mounts, folder)),
    [true, true, false, false]
  )
})
