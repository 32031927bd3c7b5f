import { assert, inject, it } from "@effect/vitest"
import * as ScheduledBackups from "@rookery/store/backup/ScheduledBackups"
import * as Moments from "@rookery/store/db/Moments"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { DAY_MS } from "../../src/backup/scheduled/Due.ts"
import * as FolderDestination from "../../src/backup/scheduled/FolderDestination.ts"
import * as Lineage from "../../src/backup/scheduled/Lineage.ts"
import * as Names from "../../src/backup/scheduled/Names.ts"
import { isPrivateTmp } from "../../src/backup/scheduled/Safeguards.ts"

const begin = (name) => ScheduledBackups.begin({ name, isExtra: false })

const live = "0123abcd"

const setUp = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const folder = mkdtempSync(join(tmpdir(), "rookery-lineage-"))
  yield* Effect.addFinalizer(() => Effect.sync(() => rmSync(folder, { recursive: true })))
  const destination = FolderDestination.make(folder)
  const store = (number, daysAgo) => {
    const name = Names.format({ cell: "home", server: live, number }, Date.now() - daysAgo * DAY_MS, false)
    writeFileSync(join(folder, name), "")
    return name
  }
  const restore = (names) =>
    Lineage.assignIdAfter(Effect.all([
      sql`DELETE FROM scheduled_backups`,
      sql`DELETE FROM cluster_settings WHERE name = 'backupServer'`,
      ...names.map(begin),
      Moments.record(sql, "restoredAt")
    ]))
  const prepare = Effect.map(
    Effect.flatMap(destination.list, (files) => Lineage.prepare(destination, files, "home")),
    ({ next, own }) => ({ ...next, own: own.map(({ name }) => name) })
  )
  return { folder, destination, prepare, restore, sql, store }
})

const story = Effect.gen(function*() {
  const { folder, destination, prepare, restore, sql, store } = yield* setUp
  const first = store(1, 30)

  // A server that goes back to its own backup stays itself.
  yield* begin(first)
  yield* restore([first])
  assert.deepStrictEqual(yield* prepare, { server: live, number: 2, own: [first] })

  // In an empty database it is another server, also after a second attempt.
  yield* sql`DELETE FROM scheduled_backups`
  yield* restore([first])
  const { server } = yield* prepare
  assert.notStrictEqual(server, live)
  yield* restore([first])
  assert.deepStrictEqual(yield* prepare, { server, number: 2, own: [] })
  assert.deepStrictEqual(Lineage.originsIn(yield* destination.list), [{
    server,
    restoredFrom: { server: live, number: 1 }
  }])

  // After a week it takes over the earlier backups, unless their server goes on.
  yield* sql`UPDATE cluster_settings SET value = ${`${Date.now() - 8 * DAY_MS}`} WHERE name = 'restoredAt'`
  assert.deepStrictEqual((yield* prepare).own, [first])
  const second = store(2, 6)
  assert.deepStrictEqual((yield* prepare).own, [])

  for (const name of [first, second]) rmSync(join(folder, name))
  yield* prepare
  assert.isEmpty(readdirSync(folder))
})

const withDatabase = (effect) => () =>
  Effect.flatMap(
    TestCluster.database(inject("postgresUrl")),
    (url) => Effect.provide(effect, TestCluster.stores(url, "test"))
  )

it.live(
  "a restored server leaves the backups of the earlier one alone, until that has been silent for a week",
  withDatabase(story)
)

for (const [when, number] of [["in the same night", 5], ["later", 6]]) {
  it.live(
    `a server takes a new id when a clone of its disk has made a backup ${when}`,
    withDatabase(Effect.gen(function*() {
      const { destination, prepare, store } = yield* setUp
      const own = store(5, 2)
      yield* begin(own)
      // The operator has put an old one back.
      store(1, 9)
      assert.deepStrictEqual(yield* prepare, { server: live, number: 6, own: [own] })

      store(number, 1)
      const next = yield* prepare
      assert.notStrictEqual(next.server, live)
      assert.deepStrictEqual([next.own, yield* prepare], [[], next])
      const notes = Lineage.originsIn(yield* destination.list)
      assert.deepStrictEqual(notes, [{ server: next.server, restoredFrom: { server: live, number } }])
      const name = Names.format({ cell: "home", ...next }, Date.now(), false)
      const successor = Effect.map(
        destination.list,
        (files) => Lineage.successorOf(Names.backupsIn(files)[0], [{ ...Names.parse(name), state: "complete" }], notes)
      )
      // So far, this may be a rollback. Once the clone goes on, a restore does not choose between the two.
      assert.strictEqual(yield* successor, next.server)
      store(number + 1, 0)
      assert.isUndefined(yield* successor)
    }))
  )
}

it.live(
  "a server that has gone back to an earlier backup takes its later ones for no clone's",
  withDatabase(Effect.gen(function*() {
    const { prepare, restore, store } = yield* setUp
    const names = [store(1, 2), store(2, 1)]
    yield* Effect.forEach(names, begin)
    yield* restore([names[0]])
    assert.deepStrictEqual(yield* prepare, { server: live, number: 3, own: [names[0]] })
  }))
)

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
