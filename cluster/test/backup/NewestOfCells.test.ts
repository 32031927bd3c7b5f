import { assert, it } from "@effect/vitest"
import { Effect, Stream } from "effect"
import { mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import * as BackupFile from "../../src/backup/BackupFile.ts"
import { DAY_MS } from "../../src/backup/scheduled/Due.ts"
import * as Find from "../../src/backup/scheduled/Find.ts"
import * as FolderDestination from "../../src/backup/scheduled/FolderDestination.ts"
import * as Names from "../../src/backup/scheduled/Names.ts"
import * as NewestOfCells from "../../src/backup/site/NewestOfCells.ts"
import * as CellFolder from "../../src/local/CellFolder.ts"

const layout = { schema: "0030_ends", tables: [], partitions: [], sequences: [], functions: [], triggers: [] }
const datacenters = ["a", "b"].map((name, i) => ({ name, site: "main", machines: { first: i, last: i } }))
const filesOf = {
  a: { "site/topology.json": "of a", "site/b/links.json": "of a", "site/b/cell.env": "of a" },
  b: { "topology.json": "of b", "links.json": "of b", "cell.env": "of b" }
}

it.live("a site is made of each cell's newest backup, if they fit together", () =>
  Effect.gen(function*() {
    const folder = mkdtempSync(join(tmpdir(), "rookery-cells-"))
    yield* Effect.addFinalizer(() => Effect.sync(() => rmSync(folder, { recursive: true })))
    const add = (name: "a" | "b", number: number, day: number, server = name.repeat(8)) => {
      const files = Object.entries(filesOf[name]).map(([path, text]) => ({ path, text }))
      const cell = { name, datacenters, shardsPerGroup: 127, fingerprint: null, isEmbedded: true, files }
      const header = { createdAt: new Date(day * DAY_MS).toISOString(), hasPictures: true, layout, cell }
      const file = Names.format({ cell: name, server, number }, day * DAY_MS, false)
      return FolderDestination.make(folder).write(file, BackupFile.encode(Stream.succeed({ kind: "header", header })))
    }
    const none = { identity: undefined, servers: [], withoutBackup: [], acceptOldBackup: false }
    const check = (options = {}) =>
      Effect.flatMap(Find.newestAt(folder), (found) => NewestOfCells.check(found!, { ...none, ...options })).pipe(
        CellFolder.withEnvironment({ TOMBSTONE_DAYS: "10" })
      )
    const daysOf = (options = {}) =>
      Effect.map(check(options), ({ parts }) => parts.map(({ createdAt }) => Date.parse(createdAt) / DAY_MS))
    const refuses = (reason: string, options = {}) =>
      Effect.map(Effect.flip(check(options)), ({ message }) => assert.include(message, reason))

    yield* add("a", 1, 900)
    yield* add("a", 2, 20)
    yield* refuses("no backup of the cell b")
    assert.deepStrictEqual(yield* daysOf({ withoutBackup: ["b"] }), [20])
    yield* add("b", 1, 9)
    yield* refuses("more than TOMBSTONE_DAYS apart")
    assert.deepStrictEqual(yield* daysOf({ acceptOldBackup: true }), [20, 9])
    yield* add("b", 2, 11)
    assert.deepStrictEqual(yield* daysOf(), [20, 11])
    assert.deepStrictEqual((yield* check()).files.map(({ text }) => text), ["of a", "of a", "of b"])

    // b has lost its data, started empty, and made a backup of that.
    yield* add("b", 1, 21, "0123abcd")
    yield* refuses("several servers for one cell")
    yield* refuses("no backup of nobody", { servers: ["nobody"] })
    assert.deepStrictEqual(yield* daysOf({ servers: ["aaaaaaaa", "bbbbbbbb"] }), [20, 11])
  }))
