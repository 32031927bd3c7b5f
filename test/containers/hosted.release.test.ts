/** A server on a platform that provides only DATABASE_URL. */
import { assert, inject, it } from "@effect/vitest"
import * as TemporaryStorage from "@rookery/cluster/health/TemporaryStorage"
import * as CellFolder from "@rookery/cluster/local/CellFolder"
import { load } from "@rookery/config/Load"
import { eventually } from "@rookery/testkit/runner/Waiting"
import { Effect } from "effect"
import { randomBytes } from "node:crypto"
import { existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import * as Program from "../cluster/Program.ts"
import { examine } from "../doctor/Examine.ts"
import { queryAt, withDatabase } from "../postgres/PostgresGroup.ts"

const serverUrl = inject("postgresUrl")

const create = (kind: "DATABASE" | "ROLE", options = "") => {
  const name = `test_${randomBytes(8).toString("hex")}`
  return Effect.acquireRelease(
    Effect.as(queryAt(serverUrl, `CREATE ${kind} ${name} ${options}`), name),
    () => Effect.orDie(queryAt(serverUrl, `DROP ${kind} ${name} ${kind === "DATABASE" ? "WITH (FORCE)" : ""}`))
  )
}

const start = (env) => Program.start("one", [], { ...env, PORT: "0", WEB_APP: "false" })

const doctorSays = (env, check) => Effect.map(examine(env, { millisMax: 60_000 }), ({ line }) => line(check))

it.live("doctor and the start name the roles with default grants, and the remedy works", () =>
  Effect.gen(function*() {
    const anon = yield* create("ROLE")
    const owner = yield* create("ROLE", "LOGIN PASSWORD 'secret'")
    const url = `postgres://${owner}:secret@${new URL(serverUrl).host}/${yield* create("DATABASE", `OWNER ${owner}`)}`
    const env = { DATABASE_URL: url, DATA_DIR: yield* Program.folder }
    yield* queryAt(url, `ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT ALL ON TABLES TO ${anon}`)
    yield* queryAt(url, "ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO PUBLIC")
    assert.include(yield* doctorSays(env, "Postgres grants"), `warning Postgres grants other roles (PUBLIC, ${anon})`)

    const [, remedy] = yield* (yield* start(env)).says(/other roles .*, run (REVOKE.*);/, 120_000)
    const mayRead = (table) => queryAt(url, `SELECT 1 WHERE has_table_privilege('${anon}', '${table}', 'SELECT')`)
    assert.lengthOf(yield* mayRead("accounts"), 1)
    for (const statement of remedy.split(";")) yield* queryAt(url, statement)
    yield* queryAt(url, "CREATE TABLE later ()")
    assert.isEmpty([...yield* mayRead("accounts"), ...yield* mayRead("later")])
    assert.match(yield* doctorSays(env, "Postgres grants"), /^ok/)
  }), 300_000)

it.live.skipIf(!existsSync("/dev/shm"))(
  "media without a disk get a warning before their loss, and after",
  () =>
    Effect.gen(function*() {
      const DATA_DIR = mkdtempSync("/dev/shm/rookery-")
      yield* Effect.addFinalizer(() => Effect.sync(() => rmSync(DATA_DIR, { recursive: true })))
      const url = withDatabase(serverUrl, yield* create("DATABASE"))
      const env = { DATABASE_URL: url, DATA_DIR }
      assert.match(yield* doctorSays(env, "Persistent storage"), /^warning .*media is in memory.*→ mount/)
      yield* (yield* start(env)).says(/the next deploy can lose all media/, 120_000)

      const keyOf = (id) => `00/${id}-${"0".repeat(32)}-original.webp`
      // The second upload is still arriving, and has no file yet.
      const rows = `(1, 1, 0, 1, '{${keyOf(1)}}'), (2, 1, 0, 0, '{${keyOf(2)}}')`
      yield* queryAt(url, `INSERT INTO media (id, account, purpose, state, objects) VALUES ${rows}`)
      const becomes = (pattern) =>
        eventually(Effect.delay(doctorSays(env, "Media files"), 5_000), (line) => pattern.test(line), 120_000)
      yield* becomes(/^warning .*Uploaded files are missing/)
      mkdirSync(join(DATA_DIR, "media/00"))
      writeFileSync(join(DATA_DIR, "media", keyOf(1)), "restored")
      yield* becomes(/^ok/)
    }),
  400_000
)

it.live("a container's own files and an emptyDir are temporary, and a volume is not", () =>
  Effect.gen(function*() {
    const DATA_DIR = realpathSync(yield* Program.folder)
    const configuration = yield* CellFolder.withEnvironment({ DATA_DIR, BACKUP_TO: join(DATA_DIR, "nightly") })(load)
    const withMount = (source, at) =>
      TemporaryStorage.problemOf(
        configuration,
        `1 0 0:1 / / rw master:1 - overlay overlay rw\n2 1 8:1 ${source} ${at} rw - ext4 /dev/sda1 rw\n`
      )
    assert.isUndefined(withMount("/volumes/rookery/_data", DATA_DIR))
    assert.match(withMount("/other", DATA_DIR.slice(0, -1)), /container's own.*the database.*all media.*the backups/)
    assert.include(withMount("/pods/1/volumes/kubernetes.io~empty-dir/data", DATA_DIR), "an emptyDir")
    assert.isUndefined(TemporaryStorage.problemOf(configuration, ""))
  }))
