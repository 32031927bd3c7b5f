import { assert, inject, it } from "@effect/vitest"
import * as ClockWatch from "@rookery/store/clock/ClockWatch"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { existsSync, mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { dirname, join } from "node:path"
import * as SavedRows from "../../src/upgrade/SavedRows.ts"

const story = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const dataDir = mkdtempSync(join(tmpdir(), "rookery-saved-"))
  yield* Effect.addFinalizer(() => Effect.sync(() => rmSync(dataDir, { recursive: true })))
  const [file, yearAgo] = [SavedRows.fileOf(dataDir, "0119_old"), new Date(Date.now() - 365 * 86_400_000)]
  mkdirSync(SavedRows.folderOf(dataDir))
  writeFileSync(file, "")
  utimesSync(file, yearAgo, yearAgo)
  const beforeRestores = [0, 1, 2, 3].map((millis) =>
    SavedRows.fileBeforeRestore({ dataDir, datacenter: "a-1" }, millis)
  )
  mkdirSync(dirname(beforeRestores[0]))
  for (const one of beforeRestores) writeFileSync(one, "")
  utimesSync(beforeRestores[0], yearAgo, yearAgo)
  yield* ClockWatch.observe(sql)
  yield* sql`UPDATE clock_state SET seen_at = ${BigInt(yearAgo.getTime())}`
  yield* SavedRows.expireUnlessPaused(dataDir)
  assert.isTrue(existsSync(file))
  yield* ClockWatch.confirm(sql)
  yield* SavedRows.expireUnlessPaused(dataDir)
  assert.isFalse(existsSync(file))
  assert.deepStrictEqual(beforeRestores.map(existsSync), [false, true, true, true])
})

it.live("saved rows outlast a jump of the clock, until the time is confirmed", () =>
  Effect.flatMap(
    TestCluster.database(inject("postgresUrl")),
    (url) => Effect.provide(story, TestCluster.stores(url, "test"))
  ))
