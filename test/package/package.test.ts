/**
 * Installs the npm package into empty folders and uses it. Installing is most of the cost, so there are only two
 * installations, which differ in everything: a tarball without install scripts, run by an unprivileged user, and a git
 * URL, built from a clean clone and run with npx.
 */
import { afterAll, assert, beforeAll, describe, it } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/internal/local/FreePort"
import { findBinary } from "@rookery/cluster/internal/servers/Binaries"
import * as NatsServer from "@rookery/cluster/internal/servers/NatsServer"
import * as RedisServer from "@rookery/cluster/internal/servers/RedisServer"
import { fontFiles, fontFolder } from "@rookery/front/internal/features/pages/PageStyle"
import * as TestDatabase from "@rookery/testkit/internal/TestDatabase"
import { Effect, Schedule } from "effect"
import { isAscii } from "node:buffer"
import {
  chmodSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync
} from "node:fs"
import { tmpdir } from "node:os"
import { delimiter, join } from "node:path"
import { publint } from "publint"
import { inject } from "vitest"
import { ask } from "../cluster/One.ts"
import { typeAt, upload } from "../cluster/Pictures.ts"
import * as Program from "../cluster/Program.ts"
import * as Steps from "../docs/Steps.ts"
import * as Terminal from "../docs/Terminal.ts"
import { followTheGuide } from "./Guide.ts"
import { checkout, makeRepository, plainPath } from "./Install.ts"

const NOBODY = 65_534
const INSTALL_MS = 900_000
const USE_MS = 300_000

const top = mkdtempSync(join(tmpdir(), "rookery-package-"))
chmodSync(top, 0o755)
afterAll(() => rmSync(top, { recursive: true, force: true, maxRetries: 20 }), USE_MS)

/** Returns functions that run the installation in `folder`. Its data and its cache are in a home folder beside it. */
const installation = (folder, [command, ...first], uid) => {
  const home = `${folder}-home`
  mkdirSync(home)
  chmodSync(home, 0o777)
  // An unprivileged user may be unable to reach the machine's Node.
  const PATH = [plainPath, join(folder, "node_modules/.bin")].join(delimiter)
  const own = {
    PATH,
    HOME: home,
    XDG_CACHE_HOME: undefined,
    NODE_COMPILE_CACHE: undefined,
    DATA_DIR: join(home, "data"),
    PORT: "0"
  }
  const start = (args, env = {}) =>
    Program.startCommand(command, [...first, ...args], { ...own, ...env }, { cwd: folder, uid })
  const run = (args, env = {}, code = 0) =>
    Effect.scoped(Effect.gen(function*() {
      const ended = yield* (yield* start(args, env)).ended
      assert.strictEqual(ended.code, code, ended.output)
      return ended.output
    }))
  const serve = Effect.fnUntraced(function*(args, ready, env = {}) {
    const server = yield* start(args, env)
    const stop = Effect.andThen(Effect.sync(() => server.kill("SIGTERM")), server.ended)
    // npx cannot pass on the SIGKILL that would end it otherwise.
    yield* Effect.addFinalizer(() => stop)
    return { stop, says: server.says, url: (yield* server.says(ready, 120_000))[1] }
  })
  return { home, run, serve }
}

/** Types commands in the checkout. */
const type = (...commands) =>
  Effect.flatMap(Terminal.open({ PATH: plainPath }), (terminal) => terminal.type(commands.join("\n")))
    .pipe(Effect.scoped, Effect.runPromise)

const filesIn = (folder) =>
  readdirSync(folder, { recursive: true, encoding: "utf8" }).sort().map((path) =>
    `${path} ${lstatSync(join(folder, path)).mtimeMs}`
  )

const textAt = (url) => Effect.promise(async () => (await fetch(url, { headers: { accept: "text/html" } })).text())

/** Signs up, posts with a picture, reads home, and opens the post's page. Returns the token. */
const firstVisit = Effect.fnUntraced(function*(url) {
  const app = (yield* ask(`${url}/api/v1/apps`, "", {
    client_name: "test",
    redirect_uris: "urn:ietf:wg:oauth:2.0:oob",
    scopes: "read write"
  })).body
  const grant = {
    grant_type: "client_credentials",
    client_id: app.client_id,
    client_secret: app.client_secret,
    scope: "read write"
  }
  const appToken = (yield* ask(`${url}/oauth/token`, "", grant)).body.access_token
  const person = {
    username: "ada",
    email: "ada@example.org",
    password: "correct-horse",
    agreement: "true",
    locale: "en"
  }
  const signedUp = yield* ask(`${url}/api/v1/accounts`, appToken, person)
  assert.strictEqual(signedUp.status, 200, JSON.stringify(signedUp.body))
  const token = signedUp.body.access_token

  const picture = yield* upload(url, token)
  const post =
    (yield* ask(`${url}/api/v1/statuses`, token, { status: "Hello from a package", "media_ids[]": picture.id })).body
  const home = (yield* ask(`${url}/api/v1/timelines/home`, token)).body
  assert.deepStrictEqual(home.map(({ id, media_attachments }) => [id, media_attachments[0].id]), [[
    post.id,
    picture.id
  ]])
  assert.match(yield* typeAt(url + new URL(picture.url).pathname), /^200 image\//)

  const page = yield* textAt(`${url}/@ada/${post.id}`)
  assert.match(page, /<article[^]*Hello from a package/)
  const script = /"(\/assets\/[\w-]+\.js)"/.exec(page)[1]
  assert.match(yield* typeAt(url + script), /^200 text\/javascript/)
  assert.strictEqual(yield* typeAt(`${url}${fontFolder}/${fontFiles[0]}`), "200 font/woff2")
  return token
})

const emptyDatabase = Effect.suspend(() =>
  TestDatabase.make({ serverUrl: inject("postgresUrl"), template: "empty", migrate: () => Effect.void })
)

const RUNNING = /is running at (http:\S+)/

describe("the tarball", () => {
  const folder = join(top, "from-tarball")
  const bin = join(folder, "node_modules/.bin/rookery")
  const own = join(folder, "node_modules/rookery")
  const { home, run, serve } = installation(folder, [bin], process.getuid() === 0 ? NOBODY : undefined)

  beforeAll(
    () => type(Steps.pack.replaceAll("../my-server", `'${folder}'`), `${Steps.installPacked} --ignore-scripts`),
    INSTALL_MS
  )

  it("has built code and notices, and no sources, tests or development tools", async () => {
    assert.deepStrictEqual(filesIn(own).filter((file) => /\.tsx? |(^|\/)test\/|\.env /.test(file)), [])
    assert.deepStrictEqual(
      readdirSync(join(folder, "node_modules")).filter((name) => /vite|rolldown|typescript|lint/.test(name)),
      []
    )
    const notices = readFileSync(join(own, "dist/THIRD-PARTY-NOTICES.txt"), "utf8")
    for (const name of ["effect", "ioredis", "react-dom", "@phosphor-icons/core", "emojibase-data"]) {
      assert.include(notices, `=\n${name} `)
    }
    assert.include(notices, "SIL OPEN FONT LICENSE")
    assert.deepStrictEqual((await publint({ pkgDir: own, pack: false, level: "error" })).messages, [])
  })

  it("has a bundle that V8 can keep with one byte for each character", () => {
    const advice = "the bundler escapes other characters, but not in tagged templates: use HTML entities there"
    assert.isTrue(isAscii(readFileSync(join(own, "dist/rookery.cjs"))), advice)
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

  it.live("has an example that works as its guide says", () => followTheGuide(folder), INSTALL_MS)

  it.live("runs the demo", () =>
    Effect.scoped(Effect.gen(function*() {
      const { url } = yield* serve(["demo"], RUNNING, { TMPDIR: home })
      assert.isNotEmpty((yield* ask(`${url}/api/v1/timelines/public`, "")).body)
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

describe("a git URL", () => {
  const folder = join(top, "from-git")
  const [npx, rookery, ...start] = Steps.startInstalled.split(" ")
  const { run, serve } = installation(folder, [npx, "--no", "--", rookery], undefined)

  beforeAll(async () => {
    const url = await makeRepository(join(top, "repository"))
    await type(`mkdir '${folder}' && cd '${folder}'`, Steps.installFromGit.replace("git+file:///path/to/checkout", url))
  }, INSTALL_MS)

  it.live(
    "gives a server that knows its commit, names its own command, and stops with npx",
    () =>
      Effect.scoped(Effect.gen(function*() {
        assert.match(yield* run(["--version"]), /\(build [0-9a-f]{7,} of /)
        const { stop, url } = yield* serve(start, RUNNING)
        yield* firstVisit(url)
        // The output ends only when the server has ended too.
        const { output } = yield* stop
        assert.include(output, "stopping")
        assert.include(output, "npx rookery ")
        assert.notInclude(output, "npm run")
      })),
    USE_MS
  )
})
