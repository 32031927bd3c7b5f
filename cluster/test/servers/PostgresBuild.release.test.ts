/** Which build of PostgreSQL runs a data folder. */
import { PgClient } from "@effect/sql-pg"
import { assert, it } from "@effect/vitest"
import * as CondaForge from "@rookery/cluster/servers/CondaForge"
import * as EmbeddedPostgres from "@rookery/cluster/servers/EmbeddedPostgres"
import { UNSAFE_BUT_FAST } from "@rookery/cluster/servers/LocalServers"
import { findPostgres } from "@rookery/cluster/servers/PostgresBinaries"
import { ConfigProvider, Effect, Redacted } from "effect"
import { Reactivity } from "effect/reactivity"
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readlinkSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync
} from "node:fs"
import { tmpdir } from "node:os"
import { delimiter, dirname, join } from "node:path"
import { afterAll, beforeAll } from "vitest"
import { choose, MAJOR } from "../../src/servers/PostgresBuild.ts"
import { NOBODY, serverUid } from "../../src/servers/PostgresFolder.ts"

const top = realpathSync(mkdtempSync(join(tmpdir(), "rookery-builds-")))
const [installed, old, folder] = ["installed", "old", "postgres"].map((name) => join(top, name))
const path = process.env.PATH
const uid = await serverUid(folder, NOBODY)

/** conda-forge's build if the run has fetched it. Otherwise npm's programs stand in, in a folder of another name. */
const conda = CondaForge.isInstalled(CondaForge.POSTGRES)
  ? await CondaForge.ensure(CondaForge.POSTGRES, () => {})
  : undefined

beforeAll(async () => {
  chmodSync(top, 0o755)
  symlinkSync(dirname((await findPostgres(top, uid, conda)).postgres), installed)
  mkdirSync(old)
  for (const name of ["postgres", "initdb"]) {
    writeFileSync(join(old, name), `#!/bin/sh\necho "${name} (PostgreSQL) 15.8 (Debian 15.8-0)"\n`, { mode: 0o755 })
  }
  process.env.PATH = [old, installed, path].join(delimiter)
})

afterAll(() => {
  process.env.PATH = path
  rmSync(top, { recursive: true })
})

/** Starts the server, runs a statement, and stops it. */
const run = (env, text = "SELECT word FROM kept ORDER BY word") =>
  Effect.gen(function*() {
    const { build, pid, url } = yield* EmbeddedPostgres.start({ folder, settings: UNSAFE_BUT_FAST })
    if (process.platform === "linux" && uid === undefined && build.programs !== "npm") {
      assert.strictEqual(readlinkSync(`/proc/${pid}/exe`), realpathSync(join(build.programs, "postgres")))
    }
    const sql = yield* PgClient.make({ url: Redacted.make(url) })
    const [{ version }] = yield* sql`SELECT current_setting('server_version') AS version`
    assert.strictEqual(version.split(" ")[0], build.version)
    return { programs: build.programs, words: (yield* sql.unsafe(text)).map(({ word }) => word).join(" ") }
  }).pipe(
    Effect.scoped,
    Effect.provide(Reactivity.layer),
    Effect.provideService(ConfigProvider.ConfigProvider, ConfigProvider.fromEnv({ env }))
  )

const refusal = (env) => Effect.map(Effect.flip(run(env)), ({ message }) => message)

it.live("new data gets an installed build, and keeps its build until the operator chooses another", () =>
  Effect.gen(function*() {
    const words = "B a z ä"
    const made = yield* run({}, "CREATE TABLE kept AS SELECT unnest(ARRAY['ä', 'z', 'a', 'B']) AS word")
    assert.strictEqual(made.programs, installed)
    process.env.PATH = path
    assert.deepStrictEqual(yield* run({}), { programs: installed, words })

    const target = readlinkSync(installed)
    rmSync(installed)
    const gone = yield* refusal({})
    assert.include(gone, `there is no program ${installed}/postgres. Install it again, or set POSTGRES_PROGRAMS`)
    assert.include(yield* refusal({ POSTGRES_PROGRAMS: old }), `${old}/postgres is PostgreSQL 15.8, not 18`)
    assert.strictEqual(yield* refusal({}), gone)

    assert.deepStrictEqual(yield* run({ POSTGRES_PROGRAMS: "npm" }), { programs: "npm", words })
    symlinkSync(target, installed)
    process.env.PATH = installed + delimiter + path
    assert.strictEqual((yield* run({})).programs, "npm")
    assert.deepStrictEqual(yield* run({ POSTGRES_PROGRAMS: installed }), { programs: installed, words })

    // Earlier releases wrote no record.
    rmSync(join(folder, "build"))
    assert.deepStrictEqual(yield* run({}), { programs: "npm", words })
  }))

it("npm's copy has the major version of new data", async () => {
  assert.strictEqual(Number.parseInt((await choose(join(top, "new"), uid, "npm")).version), MAJOR)
})
