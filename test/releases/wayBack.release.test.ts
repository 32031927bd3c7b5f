/** Upgrades the data folder of an earlier release, and goes back with the command that the upgrade prints. */
import { assert, describe, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { migrations } from "@rookery/migrations/AllMigrations"
import { Effect } from "effect"
import { existsSync, utimesSync } from "node:fs"
import { join } from "node:path"
import { ask, startOne } from "../cluster/One.ts"
import { hasCommit, programsOf } from "../cluster/PreviousVersion.ts"
import * as Program from "../cluster/Program.ts"
import { until } from "../datacenters/People.ts"
import { fill, read } from "./Community.ts"
import { publicUrl } from "./Credentials.ts"
import { previous, releases } from "./Releases.ts"

const WAY_BACK = /^ {2}(DATA_DIR=\S{1,300}) rookery (restore --replace (\S{1,300})(?: --exact)?)$/m

const stop = (program) => Effect.andThen(Effect.sync(() => program.kill("SIGTERM")), program.ended)

/** Fills a data folder with the release, and stops it. */
const prepare = Effect.fnUntraced(function*(release) {
  const checkout = yield* programsOf(release)
  const port = yield* findFreePort
  const url = `http://127.0.0.1:${port}`
  const env = {
    DATA_DIR: yield* Program.folder,
    PORT: `${port}`,
    OPS_PORT: "0",
    PUBLIC_URL: publicUrl,
    WEB_APP: "false",
    RATE_LIMITS: "off",
    ROOKERY_COMMAND: "rookery"
  }
  const startOld = Effect.tap(
    Program.startCommand(process.execPath, [join(checkout, release.start)], env),
    (server) => server.says(/is running at/, 120_000)
  )
  const old = yield* startOld
  const filled = yield* fill(url)
  const shown = yield* read(url, filled)
  yield* stop(old)
  return { checkout, env, filled, shown, startOld, url }
})

/** Returns the output of a last start, which has nothing to migrate. */
const story = Effect.fnUntraced(function*(release) {
  const { checkout, env, filled, shown, startOld, url } = yield* prepare(release)
  const { one } = yield* startOne(env.DATA_DIR, env)
  const [, settings, command, file] = yield* one.says(WAY_BACK)
  assert.strictEqual((yield* ask(`${url}/api/v1/statuses`, filled.ada.token, { status: "lost" })).status, 200)
  yield* stop(one)

  const restored = yield* Program.shell(
    `${settings} '${process.execPath}' '${join(checkout, "cluster/src/rookery.ts")}' ${command}`
  )
  assert.strictEqual(restored.code, 0, restored.output)
  const again = yield* startOld
  assert.deepStrictEqual(yield* read(url, filled), shown)
  yield* stop(again)

  // A command migrates too. Its own output stays clean.
  const token = yield* Program.run("rookery", ["accounts", "token", "ada"], env)
  assert.match(token.output, WAY_BACK)
  assert.match(token.stdout, /^\S{1,200}\n$/)

  const lastWeek = new Date(Date.now() - 7.1 * 86_400_000)
  utimesSync(file, lastWeek, lastWeek)
  const later = yield* startOne(env.DATA_DIR, env)
  yield* until("the saved rows are deleted", Effect.sync(() => existsSync(file)), (exists) => !exists)
  return (yield* stop(later.one)).output
}, Effect.scoped)

/** Returns the output of today's server. The release then opens the same folder, and has what was written meanwhile. */
const storyWithoutMigration = Effect.fnUntraced(function*(release) {
  const { env, filled, shown, startOld, url } = yield* prepare(release)
  const { one } = yield* startOne(env.DATA_DIR, env)
  const { body } = yield* ask(`${url}/api/v1/statuses`, filled.mallory.token, { status: "kept" })
  const { output } = yield* stop(one)

  const again = yield* startOld
  assert.deepStrictEqual(yield* read(url, filled), shown)
  assert.include((yield* ask(`${url}/api/v1/statuses/${body.id}`, filled.ada.token)).body.content, "kept")
  yield* stop(again)
  return output
}, Effect.scoped)

const newestMigration = Object.keys(migrations).at(-1)

// 0.10 is the last release without --exact.
describe.each([releases.find(({ version }) => version === "0.10"), previous])("from $version", (release) => {
  const [how, run] = newestMigration === release.schema
    ? ["needs no saved rows, since the schema is the same", storyWithoutMigration]
    : ["leads through the saved rows, until they are a week old", story]
  it(`the way back ${how}`, async ({ skip }) => {
    if (!(await Effect.runPromise(hasCommit(release.commit)))) skip(`git does not have ${release.commit}`)
    assert.notMatch(await Effect.runPromise(run(release)), WAY_BACK)
  }, 400_000)
})
