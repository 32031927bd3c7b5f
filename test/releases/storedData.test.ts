/** Runs each released commit, fills it through its API, and opens its data folder and its backup with today's code. */
import { assert, describe, expect, inject, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import * as SingleProcessFile from "@rookery/cluster/local/SingleProcessFile"
import * as Functions from "@rookery/scripts/migrations/Functions"
import { schemaText } from "@rookery/scripts/migrations/SchemaText"
import { migrate } from "@rookery/store/db/Migrate"
import * as PostErasure from "@rookery/store/erasure/PostErasure"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { mkdirSync, readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { ask, startOne } from "../cluster/One.ts"
import { hasCommit, programsOf } from "../cluster/PreviousVersion.ts"
import * as Program from "../cluster/Program.ts"
import { fill, type Filled, read } from "./Community.ts"
import { publicUrl } from "./Credentials.ts"
import * as Features from "./Features.ts"
import { moderate, type Moderated, readAndUnsuspend } from "./Moderated.ts"
import { onDatabase } from "./OnDatabase.ts"
import * as Receiver from "./Receiver.ts"
import { isAtLeast, type Release, releases } from "./Releases.ts"

const readSchema = Effect.all({ tables: schemaText, functions: Functions.installed })

const settingsFor = (port: number) => ({
  PORT: String(port),
  OPS_PORT: "0",
  PUBLIC_URL: publicUrl,
  WEB_APP: "false",
  RATE_LIMITS: "off",
  ...Receiver.env
})

const succeeds = (ended: Program.Ended) => assert.strictEqual(ended.code, 0, ended.output)

const backupsIn = (folder: string) => ({
  byHand: join(folder, "backup"),
  nightly: join(folder, "nightly"),
  key: join(folder, "key.txt")
})

type Backups = ReturnType<typeof backupsIn>

/** Runs the command that the release's server runs at night, with a key that the release has made. */
const backUpNightly = Effect.fnUntraced(
  function*(checkout: string, env: Readonly<Record<string, string>>, { key, nightly }: Backups, hasPool: boolean) {
    const backups = (args: ReadonlyArray<string>, more = {}) =>
      Program.startCommand(process.execPath, [join(checkout, "cluster/src/rookery.ts"), "backups", ...args], {
        ...env,
        ...more
      })
        .pipe(Effect.flatMap(({ ended }) => ended))
    const made = yield* backups(["new-key", key])
    succeeds(made)
    mkdirSync(nightly)
    const settings = { BACKUP_TO: nightly, BACKUP_PUBLIC_KEY: made.stdout.trim().split("=")[1] }
    succeeds(yield* backups(["now", "--if-due"], { ...settings, ...hasPool && { BACKUP_MEDIA_POOL: "true" } }))
    assert.strictEqual(readdirSync(nightly).some((name) => name.endsWith(".pool")), hasPool)
    const file = readdirSync(nightly).find((name) => name.endsWith(".age")) ?? assert.fail("no encrypted backup")
    assert.strictEqual(readFileSync(join(nightly, file), "latin1").split("\n", 1)[0], "age-encryption.org/v1")
  }
)

/** Returns what the release showed of its data. A release without a command for backups is backed up by today's. */
const runRelease = Effect.fnUntraced(
  function*(release: Release, dataDir: string, backups: Backups, receiver: Receiver.Receiver) {
    const checkout = yield* programsOf(release)
    const port = yield* findFreePort
    const [url, env] = [`http://127.0.0.1:${port}`, { ...settingsFor(port), DATA_DIR: dataDir }]
    const start = (file: string, ...args: ReadonlyArray<string>) =>
      Program.startCommand(process.execPath, [join(checkout, file), ...args], env)
    const server = yield* start(release.start)
    yield* server.says(/is running at/, 120_000)
    const filled = yield* fill(url)
    const embedded = yield* Effect.promise(() => SingleProcessFile.read(dataDir))
    const probes = yield* Features.fill(release.version, url, embedded!.postgresUrl, receiver)
    const rookery = Effect.fnUntraced(function*(...args: ReadonlyArray<string>) {
      const ended = yield* (yield* start("cluster/src/rookery.ts", ...args)).ended
      succeeds(ended)
      return ended.stdout
    })
    const moderated = yield* moderate(url, filled, rookery)
    const shown = { ...yield* read(url, filled), ...yield* Features.read(url, probes) }
    if (release.hasBackup) yield* rookery("backup", backups.byHand)
    else succeeds(yield* Program.run("rookery", ["backup", backups.byHand], { DATA_DIR: dataDir }))
    const hasPool = isAtLeast(release.version, "0.7")
    if (isAtLeast(release.version, "0.6")) yield* backUpNightly(checkout, env, backups, hasPool)
    server.kill("SIGTERM")
    succeeds(yield* server.ended)
    return { stored: { filled, moderated, probes }, shown }
  },
  Effect.scoped
)

/** The webhook of `Features.ts` has added it, and a new database lacks it. */
const dropTriggerOfHook = Effect.flatMap(
  SqlClient.SqlClient,
  (sql) => sql`DROP TRIGGER IF EXISTS webhook_posted ON posts`
)

/** A post that was deleted before 0.6 keeps its text for a week. The reads afterwards show that nothing else changed. */
const eraseEarlier = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const step = Effect.andThen(PostErasure.queueEarlier(sql), PostErasure.step(sql, { deletedContentHours: 0 }))
  const left = sql`SELECT FROM posts WHERE deleted_at IS NOT NULL AND text <> ''`
  assert.isNotEmpty(yield* Effect.andThen(step, left))
  yield* sql`UPDATE erasure_backlog SET begins_at = begins_at - interval '7 days'`
  yield* Effect.repeat(Effect.andThen(step, sql`SELECT FROM erasure_backlog UNION ALL SELECT FROM post_erasures`), {
    until: (rows) => rows.length === 0
  })
  assert.isEmpty(yield* left)
})

/** Since 0.6, a release queues the post that it deletes, and nothing waits for a week. */
const eraseQueued = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const left = sql`SELECT FROM posts WHERE deleted_at IS NOT NULL AND text <> ''`
  assert.isEmpty(yield* sql`SELECT FROM erasure_backlog`)
  assert.isNotEmpty(yield* left)
  yield* PostErasure.step(sql, { deletedContentHours: 0 })
  assert.isEmpty(yield* left)
})

/** Starts today's server, and returns what it shows of the data, its schema, and the status of a new post. */
const open = Effect.fnUntraced(function*(
  { version }: Release,
  settings: Readonly<Record<string, string>> & { readonly DATA_DIR: string },
  { filled, moderated, probes }: { filled: Filled; moderated: Moderated; probes: Features.Probes }
) {
  const port = yield* findFreePort
  const url = `http://127.0.0.1:${port}`
  const { one } = yield* startOne(settings.DATA_DIR, { ...settingsFor(port), ...settings })
  const embedded = yield* Effect.promise(() => SingleProcessFile.read(settings.DATA_DIR))
  const hasBacklog = !isAtLeast(version, "0.6")
  if (hasBacklog) yield* one.says(/deleted before the upgrade will be erased/, 60_000)
  yield* onDatabase(settings["DATABASE_URL"] ?? embedded!.postgresUrl)(hasBacklog ? eraseEarlier : eraseQueued)
  const shown = { ...yield* read(url, filled), ...yield* Features.read(url, probes) }
  const schema = yield* onDatabase(settings["DATABASE_URL"] ?? embedded!.postgresUrl)(
    Effect.andThen(dropTriggerOfHook, readSchema)
  )
  const { status } = yield* ask(`${url}/api/v1/statuses`, filled.ada.token, { status: "still here" })
  const moderation = yield* readAndUnsuspend(url, filled, moderated)
  one.kill("SIGTERM")
  yield* one.ended
  return { shown, schema, status, moderation }
}, Effect.scoped)

describe.each(releases)("what $version stored", (release) => {
  it(
    "opens whole, from its data folder and from its backups, with the schema of a new database",
    ({ skip }) =>
      Effect.runPromise(Effect.scoped(Effect.gen(function*() {
        if (!(yield* hasCommit(release.commit))) {
          skip(`git does not have ${release.commit}: run "git fetch --unshallow"`)
        }
        const [dataDir, backups] = [yield* Program.folder, backupsIn(yield* Program.folder)]
        const { shown, stored } = yield* runRelease(release, dataDir, backups, yield* Receiver.start)
        const { filled, moderated } = stored
        const [account, mallory] = [{ id: filled.bob.id }, { id: filled.mallory.id }]
        const moderation = {
          staff: [
            { username: "grace", role: { name: "Admin" } },
            ...isAtLeast(release.version, "0.3") ? [{ username: "olga", role: { name: "Owner" } }] : []
          ],
          suspended: [
            ...isAtLeast(release.version, "0.11") ? [{ username: "troll", suspended: true }] : [],
            { ...mallory, suspended: true }
          ],
          open: [{
            id: moderated.open,
            action_taken: false,
            category: "other",
            comment: "Those are crows",
            account,
            target_account: { id: filled.ada.id },
            statuses: [{ id: filled.post, content: expect.stringContaining("Two rooks") }]
          }],
          resolved: [{
            id: moderated.resolved,
            action_taken: true,
            category: "spam",
            comment: "Sells feathers",
            account,
            target_account: mallory
          }],
          log: [
            { report_id: moderated.resolved, reason: "suspended" },
            { action: "suspend", account_id: mallory.id, reason: "spam" }
          ],
          weights: expect.arrayContaining([{ source: "related_posts", weight: 5, origin: "default" }]),
          mayRead: { before: false, after: true }
        }
        const empty = { serverUrl: inject("postgresUrl"), template: "empty", migrate: () => Effect.void }
        const schema = yield* onDatabase(yield* TestDatabase.make(empty))(Effect.andThen(migrate, readSchema))
        // Today's answers may have more fields.
        const whole = { shown: Features.withCurrentNames(release.version, shown), schema, status: 200, moderation }
        expect(yield* open(release, { DATA_DIR: dataDir }, stored)).toMatchObject(whole)

        const restores = Effect.fnUntraced(function*(...args: ReadonlyArray<string>) {
          const restored = { DATA_DIR: yield* Program.folder, DATABASE_URL: yield* TestDatabase.make(empty) }
          succeeds(yield* Program.run("rookery", ["restore", ...args], restored))
          expect(yield* open(release, restored, stored)).toMatchObject(whole)
        })
        yield* restores(backups.byHand)
        if (isAtLeast(release.version, "0.6")) yield* restores(backups.nightly, "--identity", backups.key)
      }))),
    600_000
  )
})
