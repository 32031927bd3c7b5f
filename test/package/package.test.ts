/** Installs the tarball of the npm package without install scripts, and uses it as an unprivileged user. */
import { assert, describe, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { findBinary } from "@rookery/cluster/servers/Binaries"
import * as NatsServer from "@rookery/cluster/servers/NatsServer"
import * as RedisServer from "@rookery/cluster/servers/RedisServer"
import { legacyNames } from "@rookery/testkit/files/LegacyNames"
import * as TestDatabase from "@rookery/testkit/TestDatabase"
import { Effect, Schedule } from "effect"
import { isAscii } from "node:buffer"
import { lstatSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { publint } from "publint"
import { inject } from "vitest"
import { ask } from "../cluster/One.ts"
import { typeAt } from "../cluster/Pictures.ts"
import * as Program from "../cluster/Program.ts"
import { checkout } from "./Install.ts"
import { firstVisit, RUNNING, USE_MS, useFolder, useTarball } from "./Installation.ts"

const top = useFolder()

const filesIn = (folder) =>
  readdirSync(folder, { recursive: true, encoding: "utf8" }).sort().map((path) =>
    `${path} ${lstatSync(join(folder, path)).mtimeMs}`
  )

const emptyDatabase = Effect.suspend(() =>
  TestDatabase.make({ serverUrl: inject("postgresUrl"), template: "empty", migrate: () => Effect.void })
)

describe("the tarball", () => {
  const { folder, home, run, serve } = useTarball(top)
  const own = join(folder, "node_modules/rookery")

  it("has built code and notices, and no sources, tests or development tools", async () => {
    assert.deepStrictEqual(filesIn(own).filter((file) => /(?<!\.d)\.tsx? |(^|\/)test\/|\.env /.test(file)), [])
    assert.deepStrictEqual(
      readdirSync(join(folder, "node_modules")).filter((name) => /vite|rolldown|typescript|lint/.test(name)),
      []
    )
    const notices = readFileSync(join(own, "dist/THIRD-PARTY-NOTICES.txt"), "utf8")
    for (const name of [
      "effect",
      "ioredis",
      "@aws-sdk/client-s3",
      "react-dom",
      "@phosphor-icons/core",
      "emojibase-data"
    ]) {
      assert.include(notices, `=\n${name} `)
    }
    assert.include(notices, "SIL OPEN FONT LICENSE")
    assert.deepStrictEqual((await publint({ pkgDir: own, pack: false, level: "error" })).messages, [])
  })

  it("has a bundle that V8 can keep with one byte for each character", () => {
    const advice = "the bundler escapes other characters, but not in tagged templates: use HTML entities there"
    assert.isTrue(isAscii(readFileSync(join(own, "dist/rookery.cjs"))), advice)
  })

  it("keeps the libraries that few processes use out of the bundle that all load", () => {
    const holds = (file: string, text: string) => readFileSync(join(own, "dist", file), "utf8").includes(text)
    assert.deepStrictEqual(["s3.cjs", "rookery.cjs"].map((file) => holds(file, "AWS4-HMAC-SHA256")), [true, false])
    // Effect's package for Node brings undici along, and no process uses it.
    assert.isFalse(holds("rookery.cjs", "UND_ERR_HEADERS_OVERFLOW"))
  })

  it.live(
    "serves in one process, runs the commands of operators, and writes nothing into its folder",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const before = filesIn(folder)
        const { stop, url } = yield* serve(["start"], RUNNING)
        const token = yield* firstVisit(url)
        const heic = new FormData()
        heic.set(
          "file",
          new Blob([readFileSync(join(checkout, "packages/front/test/fixtures/heif/tiles.heic"))]),
          "tiles.heic"
        )
        const headers = { authorization: `Bearer ${token}` }
        assert.strictEqual(
          (yield* Effect.promise(() => fetch(`${url}/api/v2/media`, { method: "POST", body: heic, headers }))).status,
          200
        )
        assert.include(yield* run(["graph", "run"]), "last result:")
        yield* run(["backup", join(home, "first.backup")])
        assert.strictEqual((yield* stop).code, 0)

        // This start uses the compiled code of the first one.
        assert.include(readdirSync(join(home, ".cache/rookery")), "command-start")
        const DATA_DIR = join(home, "restored")
        yield* run(["restore", join(home, "first.backup")], { DATA_DIR })
        const again = yield* serve(["start"], RUNNING, { DATA_DIR })
        assert.lengthOf((yield* ask(`${again.url}/api/v1/timelines/home`, token)).body, 1)
        yield* again.stop
        assert.deepStrictEqual(filesIn(folder), before)
      })),
    USE_MS
  )

  it.live("imports files in Shift_JIS and EUC-KR", () =>
    Effect.scoped(Effect.gen(function*() {
      const env = { DATABASE_URL: yield* emptyDatabase }
      yield* run(["migrate"], env)
      yield* run(["apps", "add", "Recipes"], env)
      const path = join(home, "people.csv")
      for (const [id, encoding] of ["shift_jis", "euc-kr"].entries()) {
        const { name, save } = legacyNames.find((one) => one.encoding === encoding)
        writeFileSync(path, save(`id,username,display_name\n${id},a${id},${name}\n`))
        yield* run(["import", path, "--app", "Recipes", "--encoding", encoding], env)
        assert.include(yield* run(["export", "--app", "Recipes"], env), `"${name}"`)
      }
    })), USE_MS)

  it.live("runs a cluster, and names its own command in errors", () =>
    Effect.scoped(Effect.gen(function*() {
      const DATABASE_URL = yield* emptyDatabase
      // Clusters of other tests use the same names for their keys and subjects.
      const redis = yield* RedisServer.start({ folder: join(top, "redis") })
      const nats = yield* NatsServer.start({ folder: join(top, "nats") })
      const env = {
        DATABASE_URL,
        REDIS_URL: redis.url,
        NATS_URL: nats.url,
        RATE_LIMITS: "off",
        SHUTDOWN_DELAY_MILLIS: "0"
      }
      assert.include(yield* run(["status"], env, 1), 'run "npx rookery migrate" first')
      yield* run(["migrate"], env)
      const PORT = `${yield* findFreePort}`
      const member = (kind, more) =>
        Effect.flatMap(findFreePort, (port) => serve([kind], /"ready"/, { ...env, ...more, RUNNER_PORT: `${port}` }))
      yield* member("runner", {})
      yield* member("front", { PORT, OPS_PORT: `${yield* findFreePort}` })
      const url = `http://127.0.0.1:${PORT}`
      const ready = Effect.filterOrFail(typeAt(`${url}/ready`), (answer) => answer.startsWith("200"))
      yield* Effect.retry(ready, { schedule: Schedule.spaced(100), times: 600 })
      yield* firstVisit(url)
    })), USE_MS)

  it.live(
    "runs through the script of the systemd units and the image, on a machine without Node",
    () =>
      Effect.scoped(Effect.gen(function*() {
        const tools = join(home, "tools")
        mkdirSync(tools)
        symlinkSync(findBinary("readlink"), join(tools, "readlink"))
        const env = { PATH: tools, DATABASE_URL: yield* emptyDatabase }
        const { output } = yield* (yield* Program.startCommand(join(own, "cluster/deploy/rookery"), ["status"], env))
          .ended
        assert.include(output, 'run "rookery migrate" first')
      })),
    USE_MS
  )

  it.live("loads every command, also with a damaged cache", () =>
    Effect.gen(function*() {
      const help = yield* run(["--help"])
      assert.match(help, /\bstart\b[^]*\bmigrate\b/)
      const cache = join(home, ".cache/rookery/command---help")
      writeFileSync(cache, readFileSync(cache).fill(0xff, 1_000, 500_000))
      assert.strictEqual(yield* run(["--help"]), help)
    }), USE_MS)
})
