/** What backups do for an owner who reads no manual. */
import { assert, it } from "@effect/vitest"
import { load } from "@rookery/config/Load"
import * as LastBackup from "@rookery/store/backup/LastBackup"
import { Effect } from "effect"
import { copyFileSync, readdirSync, readFileSync, renameSync, rmSync, statSync, symlinkSync } from "node:fs"
import { basename, join } from "node:path"
import * as Restore from "../../src/backup/Restore.ts"
import * as Due from "../../src/backup/scheduled/Due.ts"
import * as FolderDestination from "../../src/backup/scheduled/FolderDestination.ts"
import * as Upkeep from "../../src/backup/scheduled/Upkeep.ts"
import * as BackupCheck from "../../src/health/BackupCheck.ts"
import * as CellFolder from "../../src/local/CellFolder.ts"
import { makeServer } from "./Nights.ts"

const local = { BACKUP_LOCAL: "true" }
const bucket = { MEDIA_STORE: "s3", S3_BUCKET: "media", S3_ACCESS_KEY_ID: "id", S3_SECRET_ACCESS_KEY: "secret" }

const settingsOf = (server, env = {}) => CellFolder.withEnvironment({ DATA_DIR: server.folder, ...env })(load)

const problemsOf = Effect.fnUntraced(function*(server, env = {}) {
  const found = yield* server.provide(BackupCheck.make(yield* settingsOf(server, env), false).run)
  return found.map(({ kind }) => kind)
})

it.live("local backups link the media, also after a restore and a copy of the folder", () =>
  Effect.gen(function*() {
    const server = yield* makeServer(local)
    const keys = [yield* server.add(), yield* server.add("mp4", 300_000)]
    const links = () => keys.map((key) => statSync(server.pathOf(key)).nlink)
    yield* server.night()
    const { address } = yield* server.night()
    assert.deepStrictEqual(links(), [2, 2])

    yield* server.provide(Restore.restore(yield* Restore.check(address, () => {}), { replace: true, onStep: () => {} }))
    assert.deepStrictEqual(links(), [2, 2])

    copyFileSync(server.pathOf(keys[0]), join(server.folder, "copy"))
    renameSync(join(server.folder, "copy"), server.pathOf(keys[0]))
    assert.deepInclude((yield* server.night()).pool, { added: 0, repaired: 0 })
    assert.deepStrictEqual(links(), [2, 2])

    rmSync(server.pathOf(""), { recursive: true })
    assert.deepStrictEqual(yield* server.filesIn(address), server.files)
  }))

it.live("local backups leave out media that are in a bucket, or that would have to be encrypted", () =>
  Effect.gen(function*() {
    const server = yield* makeServer(local)
    yield* server.add()
    const media = { ...server.media, get: () => Effect.die("the media were read") }
    for (const env of [bucket, { BACKUP_PUBLIC_KEY: server.publicKey }]) {
      const { address } = yield* server.night({ env, media })
      assert.isEmpty(yield* server.filesIn(address))
    }
    assert.isEmpty(server.pooled())
    assert.match(readFileSync((yield* server.backups)[0], "latin1"), /^age-encryption/)
  }))

it.live("a new server waits for the night, and its owner is still told to keep a copy elsewhere", () =>
  Effect.gen(function*() {
    const server = yield* makeServer(local)
    const isDue = server.provide(Due.isDueOrMissing(server.destination, yield* settingsOf(server)))
    yield* server.sql`UPDATE rookery_migrations SET created_at = now()`
    assert.isFalse(yield* isDue)
    yield* server.sql`UPDATE rookery_migrations SET created_at = now() - interval '9 days'`
    assert.isTrue(yield* isDue)
    yield* server.night()
    assert.isFalse(yield* isDue)
    assert.deepStrictEqual(yield* problemsOf(server), ["backup-only-local"])
    yield* server.provide(LastBackup.note)
    assert.isEmpty(yield* problemsOf(server))
  }))

it.live("deleted media leave the local backups after three nights, or a week after the last (I22)", () =>
  Effect.gen(function*() {
    const server = yield* makeServer(local)
    const [deleted] = [yield* server.add(), yield* server.add()]
    yield* server.night()
    yield* server.remove(deleted)
    const sizes = yield* Effect.replicateEffect(Effect.map(server.night(), () => server.pooled().length), 3)
    assert.deepStrictEqual(sizes, [2, 2, 1])

    const filesAfter = Effect.fnUntraced(function*(days, env) {
      yield* server.provide(Upkeep.expireLocal(yield* settingsOf(server, env), Date.now() + days * Due.DAY_MS))
      return readdirSync(server.destination.address).length
    })
    assert.strictEqual(yield* filesAfter(8, {}), 10)
    assert.strictEqual(yield* filesAfter(6, { BACKUP_WARN_DAYS: "0" }), 10)
    assert.strictEqual(yield* filesAfter(8, { BACKUP_TO: join(server.folder, "never-written") }), 10)
    assert.strictEqual(yield* filesAfter(8, { BACKUP_WARN_DAYS: "0" }), 0)
  }))

it.live("backups in BACKUP_TO do not expire as local ones, if that is the same folder under another name", () =>
  Effect.gen(function*() {
    const server = yield* makeServer(local)
    yield* server.night()
    const BACKUP_TO = join(server.folder, "link")
    symlinkSync(server.destination.address, BACKUP_TO)
    yield* server.night({ env: { BACKUP_TO }, destination: FolderDestination.make(BACKUP_TO) })
    yield* server.provide(Upkeep.expireLocal(yield* settingsOf(server, { BACKUP_TO }), Date.now() + 8 * Due.DAY_MS))
    assert.lengthOf(yield* server.backups, 2)
  }))

it.live("backups by hand and after a restore push out no nightly backup", () =>
  Effect.gen(function*() {
    const server = yield* makeServer({})
    const make = (count, isExtra) =>
      Effect.replicateEffect(Effect.map(server.night({ isExtra }), ({ address }) => address), count)
    const [nightly, extra] = [yield* make(3, false), yield* make(4, true)]
    assert.sameMembers(yield* server.backups, [...nightly, ...extra.slice(1)])
    const next = yield* make(1, false)
    assert.sameMembers(yield* server.backups, [...nightly.slice(1), ...extra.slice(2), ...next])

    const isExtra = server.provide(Due.isExtra(yield* settingsOf(server)))
    yield* server.sql`UPDATE backup_schedule SET began_at = began_at - interval '1 day'`
    assert.isFalse(yield* isExtra)
    yield* server.provide(Restore.restore(yield* Restore.check(next[0], () => {}), { replace: true, onStep: () => {} }))
    assert.isTrue(yield* isExtra)
  }))

it.live("a clone deletes none of the original's backups, even if it makes the first backup", () =>
  Effect.gen(function*() {
    const live = yield* makeServer({})
    yield* Effect.replicateEffect(live.night(), 2)
    const before = yield* live.backups
    const clone = yield* makeServer({ BACKUP_KEEP: "1" }, live.destination.address)
    for (const table of ["scheduled_backups", "backup_schedule"]) {
      const [{ rows }] = yield* live.sql`SELECT json_agg(t)::text AS rows FROM ${live.sql(table)} t`
      const insert = `INSERT INTO ${table} SELECT * FROM json_populate_recordset(NULL::${table}, $1::text::json)`
      yield* clone.sql.unsafe(insert, [rows])
    }
    yield* Effect.replicateEffect(clone.night(), 2)
    assert.includeMembers(yield* live.backups, before)
    assert.lengthOf(yield* live.backups, 3)
    const serverOf = (path) => basename(path).split(".")[1]
    assert.strictEqual(serverOf((yield* live.night()).address), serverOf(before[0]))
  }))

it.live.each([{}, local])("the overview names no backup whose file is gone: %j", (env) =>
  Effect.gen(function*() {
    const server = yield* makeServer(env)
    const settings = yield* settingsOf(server, env === local ? {} : { BACKUP_TO: server.destination.address })
    const shown = server.provide(Effect.andThen(
      Upkeep.forgetVanished(server.destination, settings),
      Effect.map(LastBackup.status, ({ localAt, writtenAt }) => localAt ?? writtenAt)
    ))
    const [first, between, second] = [yield* server.night(), Date.now(), yield* server.night()]
    assert.isAtLeast(yield* shown, between)
    rmSync(second.address)
    assert.isBelow(yield* shown, between)
    rmSync(first.address)
    assert.isNull(yield* shown)
  }))
