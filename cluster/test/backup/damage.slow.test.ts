/** Whatever is wrong with a media file, a backup stores the rest, names the post, and keeps the good copy. */
import { assert, describe, it } from "@effect/vitest"
import * as Media from "@rookery/domain/media/Media"
import { Effect } from "effect"
import { mkdirSync, readFileSync, rmSync, symlinkSync, truncateSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { Readable } from "node:stream"
import * as Backup from "../../src/backup/Backup.ts"
import * as MediaScan from "../../src/backup/media/MediaScan.ts"
import * as Restore from "../../src/backup/Restore.ts"
import { makeServer, without } from "./Nights.ts"

const replacing = (make) => (path: string) => {
  rmSync(path)
  make(path)
}
const harms = {
  "is empty": (path) => truncateSync(path),
  "was not found": (path) => rmSync(path),
  "is cut off|has 1000 bytes instead of": (path) => truncateSync(path, 1_000),
  "cannot be read \\(ELOOP": replacing((path) => symlinkSync(path, path)),
  "cannot be read \\(EISDIR|bytes instead of": replacing(mkdirSync)
}
const flip = (path: string) => writeFileSync(path, readFileSync(path).map((byte, i) => i === 900 ? byte ^ 1 : byte))

/** Adds a file of each format for each harm. Returns a function that does the harms, and one that checks the findings. */
const addVictims = Effect.fnUntraced(function*(server) {
  const victims: Array<{ key: string; reason: string }> = []
  for (const extension of ["jpg", "webp", "mp4", "bin"]) {
    for (const reason of Object.keys(harms)) victims.push({ key: yield* server.add(extension), reason })
    yield* server.add(extension)
  }
  // An attached file may be empty.
  yield* server.add("bin", 0)
  return {
    keys: victims.map(({ key }) => key),
    harm: () => victims.forEach(({ key, reason }) => harms[reason](server.pathOf(key))),
    requireNamed: (findings) => {
      const { message } = MediaScan.damageError(findings)
      assert.lengthOf(findings.damaged, victims.length)
      for (const { key, reason } of victims) {
        assert.match(message, new RegExp(`post ${Media.idOf(key) + 1_000n}: ${key} .*(${reason})`))
      }
    }
  }
})

describe.each(["false", "true"])("with BACKUP_MEDIA_POOL=%s", (BACKUP_MEDIA_POOL) => {
  const env = { BACKUP_MEDIA_POOL, BACKUP_KEEP: "1" }

  it.live("the first backup leaves damaged files out", () =>
    Effect.gen(function*() {
      const server = yield* makeServer(env)
      const { harm, keys, requireNamed } = yield* addVictims(server)
      harm()
      const written = yield* server.night()
      requireNamed(written)
      assert.strictEqual(written.missing, keys.length)
      assert.deepStrictEqual(yield* server.filesIn(written.address), without(server.files, keys))
    }), 300_000)

  it.live("later ones keep the good copies", () =>
    Effect.gen(function*() {
      const server = yield* makeServer(env)
      const { harm, requireNamed } = yield* addVictims(server)
      yield* server.night()
      harm()
      requireNamed(yield* Effect.andThen(server.night(), server.night()))
      const backups = yield* server.backups
      assert.lengthOf(backups, BACKUP_MEDIA_POOL === "true" ? 1 : 2)
      assert.deepStrictEqual(yield* server.filesIn(backups.at(-1)!), server.files)
    }), 300_000)

  it.live("a file that breaks off is resumed, and otherwise does not spoil the next one", () =>
    Effect.gen(function*() {
      const server = yield* makeServer(env)
      const [once, always] = [yield* server.add("mp4", 200_000), yield* server.add("mp4", 200_000)]
      yield* server.add("mp4")
      async function* breaking(bytes: Buffer) {
        yield bytes
        await new Promise((resolve) => setImmediate(resolve))
        throw new Error("EIO")
      }
      const get = (key, range) =>
        Effect.map(server.media.get(key, range), (object) => {
          if (key !== always && (key !== once || range !== undefined)) return object
          object!.bytes.destroy()
          return { ...object!, bytes: Readable.from(breaking(server.files.get(key)!.subarray(object!.start, 70_000))) }
        })
      const { address, examples } = yield* server.night({ media: { ...server.media, get } })
      assert.deepStrictEqual(examples, [`post 1002: ${always} cannot be read (EIO)`])
      const target = yield* makeServer({})
      const checked = yield* Restore.check(address, () => {})
      yield* target.provide(Restore.restore(checked, { replace: true, onStep: () => {} }))
      assert.isUndefined(yield* target.media.get(always))
      for (const [key, bytes] of without(server.files, [always])) {
        assert.isTrue(bytes.equals(readFileSync(target.pathOf(key))))
      }
    }), 300_000)
})

it.live("the backup before a loss is held for 30 days, also if it is incomplete itself", () =>
  Effect.gen(function*() {
    const server = yield* makeServer({ BACKUP_KEEP: "1" })
    const first = yield* server.add()
    const complete = yield* server.night()
    flip(server.pathOf(first))
    const second = yield* server.add()
    const held = yield* server.night()
    assert.deepStrictEqual(held.examples, [`post 1001: ${first} has changed since an earlier backup`])
    rmSync(server.pathOf(second))
    const requireAfter = Effect.fnUntraced(function*(days: number, ...kept) {
      yield* server.sql`UPDATE backup_damage SET held_since = held_since - make_interval(days => ${days}::int)`
      const newest = yield* server.night()
      assert.deepStrictEqual(yield* server.backups, [newest, ...kept].map(({ address }) => address))
    })
    yield* requireAfter(0, held, complete)
    yield* requireAfter(29, held, complete)
    yield* requireAfter(2, complete)
    yield* server.remove(second)
    yield* server.night({ acceptChangedMedia: true })
    yield* requireAfter(0)
  }), 300_000)

it.live(
  "with a pool, a file that is lost for good keeps other deleted files only for those days",
  () =>
    Effect.gen(function*() {
      const server = yield* makeServer({ BACKUP_KEEP: "1", BACKUP_MEDIA_POOL: "true" })
      const [deleted] = [yield* server.add(), yield* server.add()]
      yield* server.night()
      yield* server.remove(deleted)
      rmSync(server.pathOf(yield* server.add()))
      yield* server.night()
      assert.lengthOf(server.pooled(), 2)
      yield* server.sql`UPDATE backup_damage SET held_since = held_since - interval '31 days'`
      yield* server.night()
      assert.lengthOf(server.pooled(), 1)
    }),
  300_000
)

it.live(
  "a backup by hand does not replace a good one with a changed file, and stays one file",
  () =>
    Effect.gen(function*() {
      const server = yield* makeServer({ BACKUP_MEDIA_POOL: "true" })
      const [key, path] = [yield* server.add("bin"), join(server.folder, "by-hand")]
      const backUp = server.provide(Backup.backup(path, { withPictures: true, onStep: () => {} }))
      yield* backUp
      flip(server.pathOf(key))
      assert.strictEqual((yield* backUp).path, `${path}.incomplete`)
      assert.deepStrictEqual(yield* server.filesIn(path), server.files)
    }),
  300_000
)

it.live("a backup by hand succeeds if the database cannot save checksums", () =>
  Effect.gen(function*() {
    const server = yield* makeServer({})
    yield* Effect.andThen(server.add(), server.sql`ALTER TABLE backup_media ADD CHECK (false)`)
    const options = { withPictures: true, onStep: () => {} }
    const { path } = yield* server.provide(Backup.backup(join(server.folder, "by-hand"), options))
    assert.deepStrictEqual(yield* server.filesIn(path), server.files)
  }), 300_000)
