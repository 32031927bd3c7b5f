/** Runs each released commit, fills it through its API, and opens its data folder and its backup with today's code. */
import { assert, describe, expect, inject, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/internal/local/FreePort"
import * as SingleProcessFile from "@rookery/cluster/internal/local/SingleProcessFile"
import * as TestDatabase from "@rookery/testkit/internal/TestDatabase"
import { Effect } from "effect"
import { join } from "node:path"
import { ask, startOne } from "../cluster/One.ts"
import { checkoutOf, hasCommit } from "../cluster/PreviousVersion.ts"
import * as Program from "../cluster/Program.ts"
import { fill, type Filled, read } from "./Community.ts"
import { moderate, type Moderated, readAndUnsuspend } from "./Moderated.ts"
import { type Release, releases } from "./Releases.ts"
import { onDatabase, schemaText, writtenSchema } from "./SchemaText.ts"

/** Links in answers must be the same in all versions, so the servers have a public address. */
const settingsFor = (port: number) => ({
  PORT: String(port),
  OPS_PORT: "0",
  PUBLIC_URL: "https://rookery.example",
  WEB_APP: "false",
  RATE_LIMITS: "off"
})

const succeeds = (ended: Program.Ended) => assert.strictEqual(ended.code, 0, ended.output)

/** Returns what the release showed of its data. A release without a command for backups is backed up by today's. */
const runRelease = Effect.fnUntraced(function*(release: Release, dataDir: string, backup: string) {
  const checkout = yield* checkoutOf(release.commit)
  const port = yield* findFreePort
  const [url, env] = [`http://127.0.0.1:${port}`, { ...settingsFor(port), DATA_DIR: dataDir }]
  const start = (file: string, ...args: ReadonlyArray<string>) =>
    Program.startCommand(process.execPath, [join(checkout, file), ...args], env)
  const server = yield* start(release.start)
  yield* server.says(/is running at/, 120_000)
  const filled = yield* fill(url)
  const rookery = Effect.fnUntraced(function*(...args: ReadonlyArray<string>) {
    const ended = yield* (yield* start("cluster/src/rookery.ts", ...args)).ended
    succeeds(ended)
    return ended.stdout
  })
  const moderated = yield* moderate(url, filled, rookery)
  const shown = yield* read(url, filled)
  if (release.hasBackup) yield* rookery("backup", backup)
  else succeeds(yield* Program.run("rookery", ["backup", backup], { DATA_DIR: dataDir }))
  server.kill("SIGTERM")
  succeeds(yield* server.ended)
  return { filled, moderated, shown }
}, Effect.scoped)

/** Starts today's server, and returns what it shows of the data, its schema, and the status of a new post. */
const open = Effect.fnUntraced(function*(
  settings: Readonly<Record<string, string>> & { readonly DATA_DIR: string },
  filled: Filled,
  moderated: Moderated
) {
  const port = yield* findFreePort
  const url = `http://127.0.0.1:${port}`
  const { one } = yield* startOne(settings.DATA_DIR, { ...settingsFor(port), ...settings })
  const embedded = yield* Effect.promise(() => SingleProcessFile.read(settings.DATA_DIR))
  const shown = yield* read(url, filled)
  const schema = yield* onDatabase(settings["DATABASE_URL"] ?? embedded!.postgresUrl)(schemaText)
  const { status } = yield* ask(`${url}/api/v1/statuses`, filled.ada.token, { status: "still here" })
  const moderation = yield* readAndUnsuspend(url, filled, moderated)
  one.kill("SIGTERM")
  yield* one.ended
  return { shown, schema, status, moderation }
}, Effect.scoped)

describe.each(releases)("what $version stored", (release) => {
  it(
    "opens whole, from its data folder and from a backup, with the schema of a new database",
    ({ skip }) =>
      Effect.runPromise(Effect.scoped(Effect.gen(function*() {
        if (!(yield* hasCommit(release.commit))) {
          skip(`git does not have ${release.commit}: run "git fetch --unshallow"`)
        }
        const [dataDir, other] = [yield* Program.folder, yield* Program.folder]
        const backup = join(other, "backup")
        const { filled, moderated, shown } = yield* runRelease(release, dataDir, backup)
        const [account, mallory] = [{ id: filled.bob.id }, { id: filled.mallory.id }]
        const moderation = {
          staff: [{ username: "grace", role: { name: "Admin" } }],
          suspended: [{ ...mallory, suspended: true }],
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
          mayRead: { before: false, after: true }
        }
        // Today's answers may have more fields.
        const whole = { shown, schema: writtenSchema(), status: 200, moderation }
        expect(yield* open({ DATA_DIR: dataDir }, filled, moderated)).toMatchObject(whole)

        const empty = { serverUrl: inject("postgresUrl"), template: "empty", migrate: () => Effect.void }
        const restored = { DATA_DIR: other, DATABASE_URL: yield* TestDatabase.make(empty) }
        succeeds(yield* Program.run("rookery", ["restore", backup], restored))
        expect(yield* open(restored, filled, moderated)).toMatchObject(whole)
      }))),
    300_000
  )
})
