import { assert, inject, it } from "@effect/vitest"
import * as Copy from "@rookery/cluster/admin/datacenters/split/Copy"
import * as Disk from "@rookery/observe/Disk"
import * as Client from "@rookery/store/db/Client"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { randomUUID } from "node:crypto"
import { tmpdir } from "node:os"
import { join } from "node:path"

it.live("a folder is copied only if both halves will fit on the disk, above its reserve", () =>
  Effect.gen(function*() {
    const copy = { kind: "folder", folder: join(tmpdir(), randomUUID(), "postgres") }
    assert.isEmpty(yield* Copy.obstacles(copy, { diskReserveMegabytes: 0 }))

    const { totalBytes } = yield* Disk.spaceOf(copy.folder, {})
    const [obstacle] = yield* Copy.obstacles(copy, { diskReserveMegabytes: Math.ceil(totalBytes / Disk.megabyte) })
    const needed = /^the split needs (\d+) MB, but the disk of .* is too full/.exec(obstacle)?.[1]
    const [{ bytes }] =
      yield* (yield* SqlClient.SqlClient)`SELECT pg_database_size(current_database())::float8 AS bytes`
    assert.isAbove(needed * Disk.megabyte, 1.5 * bytes, obstacle)
  }).pipe(Effect.provide(Client.operatorLayer({ url: Redacted.make(inject("postgresUrl")), applicationName: "test" }))))
