import { assert, inject, it } from "@effect/vitest"
import { load } from "@rookery/config/Load"
import * as LastBackup from "@rookery/store/backup/LastBackup"
import * as ScheduledBackups from "@rookery/store/backup/ScheduledBackups"
import { ProblemStore } from "@rookery/store/health/ProblemStore"
import { InstanceStore } from "@rookery/store/instance/InstanceStore"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as AllChecks from "../../src/health/AllChecks.ts"
import * as BackupCheck from "../../src/health/BackupCheck.ts"
import * as CheckJob from "../../src/health/CheckJob.ts"
import * as CellFolder from "../../src/local/CellFolder.ts"

const scheduled = { BACKUP_TO: "backups" }

const story = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const isTicked = Effect.map(InstanceStore.use((store) => store.progress(1n as never)), ({ hasBackup }) => hasBackup)
  const shows = Effect.fnUntraced(function*(env, kinds: ReadonlyArray<string>, ticked: boolean, isServer = false) {
    yield* CheckJob.makeRound("one", [BackupCheck.make(yield* CellFolder.withEnvironment(env)(load), isServer)])
    const open = yield* (yield* ProblemStore).open
    assert.deepStrictEqual([open.map(({ kind }) => kind), yield* isTicked], [kinds, ticked])
  })
  const age = (days: number) => sql`UPDATE last_backup SET written_at = now() - ${days}::int * interval '1 day'`

  const doctorFinds = Effect.fnUntraced(function*(env) {
    const checks = AllChecks.of(yield* CellFolder.withEnvironment(env)(load), { kind: "doctor" })
    return (yield* checks.find(({ title }) => title === "Backups").run).map(({ kind }) => kind)
  })

  yield* shows({}, [], false)
  // The doctor does not wait for days, unless something else makes the backups.
  assert.deepStrictEqual(yield* doctorFinds({}), ["backup-none"])
  for (const env of [scheduled, { BACKUP_WARN_DAYS: "0" }, { DATABASE_URL: "postgres://db/rookery" }]) {
    assert.deepStrictEqual(yield* doctorFinds(env), [])
  }
  yield* sql`UPDATE rookery_migrations SET created_at = now() - interval '9 days'`
  yield* shows({ DATABASE_URL: "postgres://db/rookery" }, [], false)
  yield* shows({}, ["backup-none"], false)
  yield* LastBackup.note
  assert.isTrue(yield* isTicked)
  assert.deepStrictEqual(yield* doctorFinds({}), [])
  yield* shows({}, [], true)

  yield* age(3)
  yield* shows({}, [], true)
  yield* shows(scheduled, ["backup-old"], false)
  yield* age(9)
  yield* shows({}, ["backup-old"], false)
  yield* shows({ BACKUP_WARN_DAYS: "0" }, [], true)
  yield* age(-400)
  yield* shows({}, ["backup-old"], false)

  yield* age(1)
  yield* ScheduledBackups.noteFailure("the bucket is gone")
  yield* shows(scheduled, ["backup-failed"], false, true)
  yield* ScheduledBackups.noteStored("", { beganAt: Date.now(), setup: "" })
  yield* shows(scheduled, [], true, true)
})

it.live("the owner and the checklist learn of a backup that has failed, is old, or was never made", () =>
  Effect.flatMap(
    TestCluster.database(inject("postgresUrl")),
    (url) => Effect.provide(story, TestCluster.stores(url, "test"))
  ))
