/** A full destination, a wrong media folder and a rollback to a snapshot lose no data, and block no later backup. */
import { assert, describe, it } from "@effect/vitest"
import * as MediaStoreFolder from "@rookery/store/media/MediaStoreFolder"
import { Console, Effect } from "effect"
import { readdirSync, rmSync, truncateSync, writeFileSync } from "node:fs"
import { basename, join } from "node:path"
import { AdminError } from "../../src/admin/AdminError.ts"
import * as Backup from "../../src/backup/Backup.ts"
import { FILES_AT_ONCE } from "../../src/backup/media/MediaEntries.ts"
import * as Restore from "../../src/backup/Restore.ts"
import * as Find from "../../src/backup/scheduled/Find.ts"
import { findAndCheck } from "../../src/commands/backup/Backup.ts"
import { folder as temporaryFolder } from "../dependencies/Servers.ts"
import { contentOf, makeServer, without } from "./Nights.ts"

const LIMIT_MS = 300_000
const pooled = { BACKUP_MEDIA_POOL: "true", BACKUP_KEEP: "1" }
const full = Effect.fail(new AdminError({ message: "the disk is full" }))
const killed = Effect.die("killed")

/** Options for a backup whose destination has room for `capacity` media files. */
const withRoomFor = (server, capacity: number, onFull = full) => {
  let used: number | undefined
  const write = (name, bytes) =>
    Effect.suspend(() => {
      if (!name.includes(".pool/")) return server.destination.write(name, bytes)
      used = (used ?? server.pooled().length) + 1
      return used > capacity ? onFull : server.destination.write(name, bytes)
    })
  return { destination: { ...server.destination, write } }
}

/** Options for a backup that stores all media, and stops at its last file. */
const stoppingLast = ({ destination }, stop) => ({
  destination: {
    ...destination,
    write: (name, bytes) => name.endsWith(".sha256") ? stop : destination.write(name, bytes)
  }
})

const chosenIn = ({ destination }) => Effect.map(Find.one(destination.address, undefined), ({ source }) => source.name)

const wrongMediaOf = ({ folder }) => ({ media: MediaStoreFolder.make(join(folder, "wrong")) })

it.live("a backup that does not fit frees its space, and succeeds once there is room", () =>
  Effect.gen(function*() {
    const server = yield* makeServer(pooled)
    yield* Effect.replicateEffect(server.add(), 30)
    assert.strictEqual((yield* Effect.flip(server.night(withRoomFor(server, 24)))).message, "the disk is full")
    assert.isEmpty(server.pooled())
    assert.isEmpty(yield* server.destination.list)

    yield* Effect.exit(server.night(withRoomFor(server, 24, killed)))
    assert.isNotEmpty(server.pooled())
    const { address } = yield* server.night(withRoomFor(server, 30))
    assert.deepStrictEqual(yield* server.filesIn(address), server.files)
  }), LIMIT_MS)

it.live("a backup keeps its uploads through outages, unless the bucket is full", () =>
  Effect.gen(function*() {
    const server = yield* makeServer(pooled)
    yield* Effect.replicateEffect(server.add(), 36)
    const failAfter30 = (message) =>
      Effect.flip(server.night(withRoomFor(server, 30, Effect.fail(new AdminError({ message })))))
    for (const refusal of ["507: XMinioStorageFull", "403: QuotaExceeded"]) {
      yield* failAfter30("the object store did not answer")
      assert.isNotEmpty(server.pooled())
      yield* failAfter30(`PUT failed with status ${refusal}: `)
      assert.isEmpty(server.pooled())
    }
    yield* failAfter30("the object store did not answer")
    yield* failAfter30("PUT failed with status 503: SlowDown: ")
    const { address, pool } = yield* server.night()
    assert.isAtMost(pool.added, 6 + FILES_AT_ONCE, "only the rest, and the uploads that were under way")
    assert.strictEqual(pool.repaired, 0)
    assert.lengthOf(server.pooled(), 36)
    assert.deepStrictEqual(yield* server.filesIn(address), server.files)
  }), LIMIT_MS)

it.live("an interrupted backup records its uploads", () =>
  Effect.gen(function*() {
    const server = yield* makeServer(pooled)
    yield* Effect.replicateEffect(server.add(), 31)
    yield* Effect.exit(server.night(withRoomFor(server, 30, killed)))
    assert.isAtMost((yield* server.night()).pool.added, 1 + FILES_AT_ONCE)
  }), LIMIT_MS)

it.live(
  "a backup without space deletes only the files that it added, and a killed backup is resumed",
  () =>
    Effect.gen(function*() {
      const server = yield* makeServer(pooled)
      yield* server.add()
      const { address } = yield* server.night()
      rmSync(`${address}.media`)
      const before = server.pooled()
      yield* server.add()
      yield* Effect.flip(server.night(stoppingLast(server, full)))
      assert.deepStrictEqual(server.pooled(), before)
      assert.deepInclude((yield* server.night()).pool, { added: 1, repaired: 0 })

      yield* server.add()
      yield* Effect.exit(server.night(stoppingLast(server, killed)))
      assert.deepInclude((yield* server.night()).pool, { added: 0, repaired: 0 })
      assert.lengthOf(readdirSync(server.destination.address), 4)
    }),
  LIMIT_MS
)

it.live(
  "accepting changed media keeps the good copies of missing, empty and truncated files",
  () =>
    Effect.gen(function*() {
      const server = yield* makeServer(pooled)
      const [changed, ...lost] = yield* Effect.replicateEffect(server.add(), 4)
      yield* server.night()
      server.files.set(changed, contentOf("jpg", 3_000))
      writeFileSync(server.pathOf(changed), server.files.get(changed))
      rmSync(server.pathOf(lost[0]))
      truncateSync(server.pathOf(lost[1]))
      truncateSync(server.pathOf(lost[2]), 1_000)

      const options = { withPictures: true, acceptChangedMedia: true, onStep: () => {} }
      const byHand = yield* server.provide(Backup.backup(join(server.folder, "by-hand"), options))
      assert.lengthOf((yield* server.night()).damaged, 4)
      for (const acceptChangedMedia of [true, false]) {
        const { address, damaged, missing } = yield* server.night({ acceptChangedMedia })
        assert.strictEqual(missing, 0)
        assert.sameMembers(damaged.map(({ key }) => key), lost)
        assert.deepStrictEqual(yield* server.filesIn(address), server.files)
      }
      assert.deepStrictEqual(yield* server.filesIn(byHand.path), without(server.files, lost))
    }),
  LIMIT_MS
)

describe.each(["false", "true"])("with BACKUP_MEDIA_POOL=%s", (BACKUP_MEDIA_POOL) => {
  const env = { BACKUP_MEDIA_POOL, BACKUP_KEEP: "1" }

  it.live("a restored server without its media does not hide the complete backup", () =>
    Effect.gen(function*() {
      const lost = yield* makeServer(env)
      yield* lost.add()
      const { address } = yield* lost.night()
      const restored = yield* makeServer(env, lost.destination.address)
      const checked = yield* Restore.check(address, () => {})
      yield* restored.provide(Restore.restore(checked, { replace: true, onStep: () => {} }))
      yield* restored.night(wrongMediaOf(restored))
      const { message } = yield* Effect.flip(chosenIn(lost))
      assert.match(message, new RegExp(`${address} .*, complete`))
      assert.include(message, "lacks media")
      assert.deepStrictEqual(yield* restored.sql`SELECT held_backup FROM backup_damage`.values, [[basename(address)]])

      const mended = yield* restored.night()
      assert.strictEqual(yield* chosenIn(lost), mended.address)
    }), LIMIT_MS)

  it.live("a restore takes the newest backup after each rollback to a snapshot", () =>
    Effect.gen(function*() {
      const server = yield* makeServer(env)
      const forTables = (statementOf) =>
        Effect.forEach(
          ["scheduled_backups", "backup_media", "cluster_settings"],
          (table) => server.sql.unsafe(statementOf(table))
        )
      yield* server.add()
      for (const snapshot of ["monday", "tuesday"]) {
        yield* server.night()
        yield* forTables((table) => `CREATE MATERIALIZED VIEW ${snapshot}_${table} AS TABLE ${table}`)
      }
      yield* server.night()
      for (const snapshot of ["tuesday", "monday"]) {
        yield* forTables((table) => `DELETE FROM ${table}`)
        yield* forTables((table) => `INSERT INTO ${table} TABLE ${snapshot}_${table}`)
        for (let night = 0; night < 2; night++) {
          const { address } = yield* server.night()
          assert.strictEqual(yield* chosenIn(server), address)
        }
      }
      for (const path of yield* server.backups) assert.deepStrictEqual(yield* server.filesIn(path), server.files)
    }), LIMIT_MS)
})

it.live("a restore of an incomplete backup names the server's last complete backup", () =>
  Effect.gen(function*() {
    const server = yield* makeServer({})
    yield* server.add()
    const complete = yield* server.night()
    const incomplete = yield* server.night(wrongMediaOf(server))
    const warnings: Array<string> = []
    const recording = Object.assign(Object.create(console), { warn: (line) => warnings.push(line) })
    assert.strictEqual(yield* Effect.provideService(chosenIn(server), Console.Console, recording), incomplete.address)
    assert.include(warnings.join(), complete.address)
  }), LIMIT_MS)

it.live("a restore suggests an earlier backup only if the newest file itself is damaged", () =>
  Effect.gen(function*() {
    const folder = yield* temporaryFolder
    const server = yield* makeServer({ BACKUP_MEDIA_POOL: "true" }, join(folder, "damaged-server"))
    const failure = Effect.map(
      Effect.flip(findAndCheck(server.destination.address, undefined)),
      ({ message }) => message
    )
    yield* server.add()
    const earlier = yield* server.night()
    const newest = yield* server.night()
    rmSync(server.pooled()[0])
    assert.notInclude(yield* failure, earlier.address)
    truncateSync(newest.address, 100)
    assert.include(yield* failure, earlier.address)
    yield* server.night({ env: { BACKUP_PUBLIC_KEY: server.publicKey } })
    assert.match(yield* failure, /is encrypted: [^\n]*$/)
  }), LIMIT_MS)
