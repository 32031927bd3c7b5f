/** Uses an installed package. */
import { afterAll, assert, beforeAll } from "@effect/vitest"
import { fontFiles, fontFolder } from "@rookery/front/features/pages/PageStyle"
import { Effect } from "effect"
import { chmodSync, mkdirSync, mkdtempSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { delimiter, join } from "node:path"
import { ask } from "../cluster/One.ts"
import { typeAt, upload } from "../cluster/Pictures.ts"
import * as Program from "../cluster/Program.ts"
import * as Steps from "../docs/Steps.ts"
import * as Terminal from "../docs/Terminal.ts"
import { plainPath } from "./Install.ts"

export const INSTALL_MS = 900_000
export const USE_MS = 300_000
export const RUNNING = /is running at (http:\S+)/

/** Makes a folder that other users can read, and removes it after the file's tests. */
export const useFolder = () => {
  const top = mkdtempSync(join(tmpdir(), "rookery-package-"))
  chmodSync(top, 0o755)
  afterAll(() => rmSync(top, { recursive: true, force: true, maxRetries: 20 }), USE_MS)
  return top
}

/** Returns functions that run the installation in `folder`. Its data and its cache are in a home folder beside it. */
export const installation = (folder, [command, ...first], uid) => {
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
export const type = (...commands) =>
  Effect.flatMap(Terminal.open({ PATH: plainPath }), (terminal) => terminal.type(commands.join("\n")))
    .pipe(Effect.scoped, Effect.runPromise)

const NOBODY = 65_534

/** Packs the checkout before the tests, and installs it without install scripts for an unprivileged user. */
export const useTarball = (top) => {
  const folder = join(top, "from-tarball")
  const bin = join(folder, "node_modules/.bin/rookery")
  beforeAll(
    () => type(Steps.pack.replaceAll("../my-server", `'${folder}'`), `${Steps.installPacked} --ignore-scripts`),
    INSTALL_MS
  )
  return { folder, ...installation(folder, [bin], process.getuid() === 0 ? NOBODY : undefined) }
}

const textAt = (url) => Effect.promise(async () => (await fetch(url, { headers: { accept: "text/html" } })).text())

/** Signs up, posts with a picture, reads home, and opens the post's page. Returns the token. */
export const firstVisit = Effect.fnUntraced(function*(url) {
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
