import { assert, it } from "@effect/vitest"
import * as CellFolder from "@rookery/cluster/local/CellFolder"
import * as FolderAccess from "@rookery/cluster/local/FolderAccess"
import { load } from "@rookery/config/Load"
import { Effect, Logger } from "effect"
import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync, statSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"

const modeOf = (path: string) => (statSync(path).mode & 0o7777).toString(8)
const settingsOf = (env) => CellFolder.withEnvironment(env)(load)

const folderWith = (mode: number) =>
  Effect.acquireRelease(
    Effect.sync(() => mkdtempSync(join(tmpdir(), "rookery-access-"))),
    (folder) => Effect.sync(() => rmSync(folder, { recursive: true }))
  ).pipe(Effect.tap((folder) => Effect.sync(() => chmodSync(folder, mode))))

it.live("only other users lose access, and a media folder elsewhere stays as it is", () =>
  Effect.gen(function*() {
    const [DATA_DIR, MEDIA_FOLDER] = [yield* folderWith(0o2775), yield* folderWith(0o755)]
    yield* FolderAccess.closeIfUsed(yield* settingsOf({ DATA_DIR, MEDIA_FOLDER }))
    assert.deepStrictEqual([DATA_DIR, MEDIA_FOLDER].map(modeOf), ["2770", "755"])
  }))

it.live("a member makes no folder that it does not need, and a command closes only one that it makes", () =>
  Effect.gen(function*() {
    const parent = yield* folderWith(0o755)
    const DATA_DIR = join(parent, "data")
    yield* FolderAccess.closeIfUsed(yield* settingsOf({ DATA_DIR, MEDIA_FOLDER: parent }))
    assert.isFalse(existsSync(DATA_DIR))
    for (const folder of [parent, DATA_DIR]) yield* FolderAccess.closeIfNew(yield* settingsOf({ DATA_DIR: folder }))
    assert.deepStrictEqual([modeOf(parent), modeOf(DATA_DIR).at(-1)], ["755", "0"])
  }))

it.live("in a folder that all users share, only the media are closed", () =>
  Effect.gen(function*() {
    const DATA_DIR = yield* folderWith(0o1777)
    yield* FolderAccess.closeDataDir(yield* settingsOf({ DATA_DIR }))
    assert.deepStrictEqual([modeOf(DATA_DIR), modeOf(join(DATA_DIR, "media")).at(-1)], ["1777", "0"])
  }))

it.live.runIf(process.getuid?.() === 0)(
  "a volume of another owner gives a warning, and no error",
  () =>
    Effect.gen(function*() {
      const DATA_DIR = yield* folderWith(0o777)
      mkdirSync(join(DATA_DIR, "media"))
      chmodSync(join(DATA_DIR, "media"), 0o777)
      const settings = yield* settingsOf({ DATA_DIR })
      const said = []
      yield* Effect.acquireUseRelease(
        Effect.sync(() => process.seteuid(65_534)),
        () => FolderAccess.closeDataDir(settings),
        () => Effect.sync(() => process.seteuid(0))
      ).pipe(Effect.provide(Logger.layer([Logger.make(({ message }) => said.push(message))])))
      assert.match(said.join(), /other users of this machine can read .*media.*EPERM/)
      assert.strictEqual(modeOf(DATA_DIR), "777")
    })
)
