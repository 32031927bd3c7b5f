/** Backups go on when the server's circumstances change. */
import { assert, it } from "@effect/vitest"
import * as Disk from "@rookery/observe/Disk"
import { Effect } from "effect"
import * as FolderDestination from "../../src/backup/scheduled/FolderDestination.ts"
import { makeServer } from "./Nights.ts"

const LIMIT_MS = 200_000

it.live("at the disk's reserve, a local backup frees the space of deleted media, and a good backup stays", () =>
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
  }), LIMIT_MS)
