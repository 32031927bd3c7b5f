import { assert, inject, it } from "@effect/vitest"
import * as Copy from "@rookery/cluster/admin/datacenters/split/Copy"
import * as Disk from "@rookery/observe/Disk"
import * as Client from "@rookery/store/db/Client"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { randomUUID } from "node:crypto"
import { tmpdir } from "node:os"
import { join } from "node:path"

const copy = { kind: "folder", folder: join(tmpdir(), randomUUID(), "postgres") }

it.live("a small database fits on the disk, unless the reserve takes all of it", () =>
  Effect.gen(function*() {
    assert.isEmpty(yield* Copy.obstacles(copy, { diskReserveMegabytes: 0 }))
    const { totalBytes } = yield* Disk.spaceOf(copy.folder, {})
    const [obstacle] = yield* Copy.obstacles(copy, { diskReserveMegabytes: Math.ceil(totalBytes / Disk.megabyte) })
    assert.match(obstacle, /^the split needs \d+ MB, but the disk of .* is too full/)
  }).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(inject("postgresUrl")), applicationName: "test" }))))

it.live("room for the copy is not enough, since both halves grow and write WAL", () =>
  Effect.gen(function*() {
    const { freeBytes } = yield* Disk.spaceOf(copy.folder, {})
    const megabytes = 2 * Math.round(0.4 * freeBytes / Disk.megabyte)
    const sizes = { database: megabytes * Disk.megabyte, wal: 16 * Disk.megabyte, walMax: 64 * Disk.megabyte }
    const [obstacle] = yield* Copy.obstacles(copy, { diskReserveMegabytes: 0 }).pipe(
      Effect.provideService(SqlClient.SqlClient, () => Effect.succeed([sizes]))
    )
    assert.include(obstacle, `the split needs ${1.5 * megabytes + 16 + 2 * 64} MB`)
  }))
