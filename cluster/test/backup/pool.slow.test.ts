/** The pool of media files: what a night moves, what it finds, and what it prunes (I22). */
import { assert, it } from "@effect/vitest"
import { Deferred, Effect, Fiber, Stream } from "effect"
import { cpSync, existsSync, readdirSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from "node:fs"
import { basename, dirname, join } from "node:path"
import * as BackupFile from "../../src/backup/BackupFile.ts"
import { VERIFY_ROUNDS } from "../../src/backup/pool/Pool.ts"
import * as PooledFiles from "../../src/backup/pool/PooledFiles.ts"
import * as Restore from "../../src/backup/Restore.ts"
import * as Find from "../../src/backup/scheduled/Find.ts"
import { makeServer, without } from "./Nights.ts"

const env = { BACKUP_MEDIA_POOL: "true", BACKUP_KEEP: "2" }
const flip = (path: string) => writeFileSync(path, readFileSync(path).map((byte, i) => i === 900 ? byte ^ 1 : byte))

/** Counts all bytes that pass from the media store, and to or from the destination, except those of the backup's own file. */
const metered = ({ media, destination }) => {
  const moved = { bytes: 0 }
  const add = (name: string, { length }) => void (moved.bytes += name.endsWith(".backup") ? 0 : length)
  return {
    moved,
    media: {
      ...media,
      get: (key, range) =>
        Effect.tap(media.get(key, range), ({ end, start }) => Effect.sync(() => moved.bytes += end - start + 1))
    },
    destination: {
      ...destination,
      write: (name, bytes) =>
        destination.write(name, Stream.tap(bytes, (chunk) => Effect.sync(() => add(name, chunk)))),
      source: (file) => ({
        ...destination.source(file),
        open: async function*(onProgress) {
          for await (const chunk of destination.source(file).open(onProgress)) {
            add(file.name, chunk)
            yield chunk
          }
        }
      })
    }
  }
}

it.live(
  "a night without uploads moves at most a tenth of the media, and the nights verify every file",
  () =>
    Effect.gen(function*() {
      const server = yield* makeServer(env)
      const keys = yield* Effect.replicateEffect(server.add("jpg", 40_000), 2 * VERIFY_ROUNDS)
      const total = keys.length * 40_000
      yield* server.night()
      const copyOf = (key: string) => server.pooled().find((path) => server.files.get(key)!.equals(readFileSync(path)))!
      const sorted = keys.toSorted()
      flip(copyOf(sorted.at(-1)!))
      flip(server.pathOf(sorted.at(-3)!))
      const found = { repaired: 0, verified: 0, damaged: new Set<string>() }
      for (let night = 0; night < VERIFY_ROUNDS; night++) {
        const { moved, ...counting } = metered(server)
        const { damaged, pool } = yield* server.night(counting)
        if (pool.repaired === 0 && damaged.length === 0) assert.isAtMost(moved.bytes, total / 10)
        found.repaired += pool.repaired
        found.verified += pool.verified
        for (const { key } of damaged) found.damaged.add(key)
      }
      assert.deepStrictEqual(found, { repaired: 1, verified: keys.length, damaged: new Set([sorted.at(-3)!]) })
      for (const path of yield* server.backups) assert.deepStrictEqual(yield* server.filesIn(path), server.files)
    }),
  600_000
)

it.live("a file that is larger than a night's share is verified too, one at a time", () =>
  Effect.gen(function*() {
    const server = yield* makeServer(env)
    yield* Effect.replicateEffect(server.add("mp4"), 2)
    const verified = Effect.map(server.night(), ({ pool }) => pool.verified)
    assert.deepStrictEqual(yield* Effect.replicateEffect(verified, 2), [0, 0])
    yield* server.sql`UPDATE backup_media SET verified_in = verified_in - ${VERIFY_ROUNDS}::int`
    assert.deepStrictEqual(yield* Effect.replicateEffect(verified, 3), [1, 1, 0])
  }), 300_000)

it.live("a file goes with the last backup that names it, and a pool with its key", () =>
  Effect.gen(function*() {
    const server = yield* makeServer(env)
    const [deleted] = [yield* server.add(), yield* server.add("mp4", 300_000)]
    const encrypted = { env: { BACKUP_PUBLIC_KEY: server.publicKey } }
    const sizesAfter = (options) =>
      Effect.replicateEffect(Effect.map(server.night(options), () => server.pooled().length), 2)
    assert.deepStrictEqual(yield* sizesAfter({}), [2, 2])
    assert.deepStrictEqual(yield* sizesAfter(encrypted), [4, 2])
    for (const path of server.pooled()) {
      assert.match(path, /\.[0-9a-f]{16}\.pool\/[0-9a-f]{2}\/[0-9a-f]{32}\.age$/)
      assert.isTrue(readFileSync(path, "latin1").startsWith("age-encryption.org/v1"))
      assert.strictEqual(statSync(path).mode & 0o777, 0o600)
    }
    assert.deepStrictEqual(yield* server.filesIn((yield* server.backups)[0]!), server.files)
    yield* server.remove(deleted)
    assert.deepStrictEqual(yield* sizesAfter(encrypted), [2, 1])
    assert.lengthOf(yield* server.sql`SELECT FROM backup_media`, 1)
    assert.deepStrictEqual(yield* sizesAfter({ env: { BACKUP_MEDIA_POOL: "false" } }), [1, 0])
    assert.lengthOf(readdirSync(server.destination.address), 4)
    assert.lengthOf(yield* server.sql`SELECT FROM scheduled_backups`, 2)
    assert.deepInclude((yield* server.night(encrypted)).pool, { added: 1, repaired: 0 })
  }), 300_000)

it.live(
  "a restore names lost files of the pool and can leave them out; the next night mends all backups",
  () =>
    Effect.gen(function*() {
      const server = yield* makeServer(env)
      const keys = [
        yield* server.add(),
        yield* server.add("mp4", 300_000),
        yield* server.add("bin"),
        yield* server.add()
      ]
      const { address } = yield* server.night()
      const [gone, cut, changed] = keys.map((key) =>
        server.pooled().find((path) => server.files.get(key)!.equals(readFileSync(path)))!
      )
      rmSync(gone!)
      truncateSync(cut!, 280_000)
      flip(changed!)
      const { message } = yield* Effect.flip(server.filesIn(address))
      for (const text of ["3 files are missing or damaged", "--accept-lost-media", ...keys.slice(0, 3)]) {
        assert.include(message, text)
      }
      const rest = yield* Effect.provideService(server.filesIn(address), PooledFiles.AcceptsLost, true)
      assert.deepStrictEqual(rest, without(server.files, keys.slice(0, 3)))

      writeFileSync(changed!, "")
      assert.deepInclude((yield* server.night()).pool, { added: 0, repaired: 3 })
      assert.deepStrictEqual(yield* server.filesIn(address), server.files)

      const alone = join(server.folder, basename(address))
      cpSync(address, alone)
      assert.include(
        (yield* Effect.flip(BackupFile.check(alone, () => {}))).message,
        "Copy that folder with the backup"
      )
    }),
  300_000
)

it.live("nothing is pruned while the index of a kept backup is damaged", () =>
  Effect.gen(function*() {
    const server = yield* makeServer(env)
    const key = yield* server.add()
    const { address } = yield* server.night()
    yield* server.remove(key)
    truncateSync(`${address}.media`, 40)
    assert.match((yield* server.night()).problems[0], /\.media is damaged/)
    assert.lengthOf(server.pooled(), 1)
    assert.isEmpty((yield* server.night()).problems)
    assert.isEmpty(server.pooled())
  }), 300_000)

it.live(
  "a server and a clone of its machine share a pool until they meet, and neither prunes what the other needs",
  () =>
    Effect.gen(function*() {
      const live = yield* makeServer({ ...env, BACKUP_KEEP: "1" })
      const [first, second] = [yield* live.add(), yield* live.add()]
      yield* live.night()
      const clone = yield* makeServer({ ...env, BACKUP_KEEP: "1" }, live.destination.address)
      cpSync(live.pathOf(""), clone.pathOf(""), { recursive: true })
      live.files.forEach((bytes, key) => clone.files.set(key, bytes))
      for (const table of ["media", "backup_media", "scheduled_backups"]) {
        const [{ rows }] = yield* live.sql`SELECT json_agg(t)::text AS rows FROM ${live.sql(table)} t`
        yield* clone.sql.unsafe(
          `INSERT INTO ${table} SELECT * FROM json_populate_recordset(NULL::${table}, $1::text::json)`,
          [rows]
        )
      }
      yield* Effect.andThen(live.remove(first), clone.remove(second))

      // The live server deletes the only backup that names the first file, while the clone's first backup runs.
      const [reached, released] = [yield* Deferred.make<void>(), yield* Deferred.make<void>()]
      const waiting = Effect.andThen(Deferred.succeed(reached, undefined), Deferred.await(released))
      const media = { ...clone.media, get: (key, range) => Effect.andThen(waiting, clone.media.get(key, range)) }
      const running = yield* Effect.forkScoped(clone.night({ media }))
      yield* Deferred.await(reached)
      const ofLive = yield* live.night()
      yield* Deferred.succeed(released, undefined)
      const ofClone = yield* Fiber.join(running)
      assert.deepInclude(ofClone.pool, { added: 0, repaired: 0 })
      const [shared, earlier] = [live.pooled(), [[ofLive, new Map(live.files)], [ofClone, new Map(clone.files)]]]

      // Each finds a backup of the other, and begins a pool of its own. The shared one stays for a week.
      for (const { address, files } of [{ ...yield* clone.night(), ...clone }, { ...yield* live.night(), ...live }]) {
        assert.deepStrictEqual(yield* live.filesIn(address), files)
      }
      yield* Effect.andThen(clone.remove(first), clone.night())
      assert.lengthOf(live.pooled().filter((path) => !shared.includes(path)), 1)
      for (const [{ address }, files] of earlier) assert.deepStrictEqual(yield* live.filesIn(address), files)
    }),
  300_000
)

it.live(
  "a crash before any change of the destination leaves every backup whole, and the next night cleans up",
  () =>
    Effect.gen(function*() {
      const server = yield* makeServer({ ...env, BACKUP_KEEP: "1" })
      const expected = new Map<string, Map<string, Buffer>>()
      let [key, steps] = [yield* server.add(), 0]
      for (let hasCrashed = true; hasCrashed; steps++) {
        const { address } = yield* server.night()
        expected.set(address, new Map(server.files))
        assert.sameMembers(
          readdirSync(dirname(address)).filter((name) => !name.endsWith(".pool")),
          ["", ".media", ".sha256"].map((end) => basename(address) + end)
        )
        assert.lengthOf(server.pooled(), 1)
        key = yield* Effect.andThen(server.remove(key), server.add())
        let left = steps
        const step = (change) => Effect.suspend(() => left-- > 0 ? change : Effect.die("killed"))
        const { destination } = server
        const dying = {
          ...destination,
          write: (name, bytes) => destination.write(name, Stream.onEnd(bytes, step(Effect.void))),
          remove: (name) => step(destination.remove(name)),
          abort: (name) => Effect.suspend(() => left < 0 ? Effect.void : destination.abort(name))
        }
        hasCrashed = (yield* Effect.exit(server.night({ destination: dying })))._tag === "Failure"
        const backups = yield* server.backups
        assert.isTrue(backups.some((path) => existsSync(`${path}.sha256`)))
        for (const path of backups) {
          assert.deepStrictEqual(yield* server.filesIn(path), expected.get(path) ?? server.files)
        }
      }
      assert.isAbove(steps, 10)
    }),
  600_000
)

it.live(
  "a server that is restored from the destination leaves the live one's pool alone",
  () =>
    Effect.gen(function*() {
      const live = yield* makeServer({ ...env, BACKUP_KEEP: "1" })
      const [key] = [yield* live.add(), yield* live.add("mp4")]
      const { address } = yield* live.night()
      const copy = yield* makeServer({ ...env, BACKUP_KEEP: "1" }, live.destination.address)
      const checked = yield* Restore.check((yield* Find.one(live.destination.address, undefined)).source, () => {})
      yield* copy.provide(Restore.restore(checked, { replace: true, onStep: () => {} }))
      yield* copy.remove(key)
      assert.deepStrictEqual(yield* copy.filesIn((yield* copy.night()).address), without(live.files, [key]))
      assert.deepStrictEqual(yield* live.filesIn(address), live.files)
    }),
  300_000
)
