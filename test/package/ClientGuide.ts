/** Follows the page of the client library: installs it into an empty project, type-checks the page's code, and runs it. */
import { assert } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { Effect } from "effect"
import { chmodSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import sharp from "sharp"
import * as Program from "../cluster/Program.ts"
import * as Manual from "../docs/Manual.ts"
import * as Terminal from "../docs/Terminal.ts"
import { plainPath } from "./Install.ts"

const PATIENCE_MS = 240_000

/** Each marked line must be an error of types, and the others must be none. */
const typed = `
import { createClient, type Status } from "@rookery/client"
const rookery = createClient({ url: "" })
const posts: Array<Status> = await rookery.get("/api/v1/timelines/home")
for await (const page of rookery.pages("/api/v2/notifications")) page.notification_groups.length
// @ts-expect-error
await rookery.get("/api/v1/nothing")
// @ts-expect-error
await rookery.get("/api/v1/statuses/{id}")
// @ts-expect-error
await rookery.get("/api/v1/timelines/home", { query: { limt: 5 } })
// @ts-expect-error
await rookery.post("/api/v1/lists", { body: {} })
// @ts-expect-error
await rookery.post("/api/v1/lists", { body: { title: "a" }, idempotencyKey: "a" })
// @ts-expect-error
await rookery.publish({ visibility: "secret" })
// @ts-expect-error
rookery.items("/api/v2/instance")
// @ts-expect-error
posts[0]!.id satisfies number
`

/** Stands for the route of the site's server. */
const tokenRoute = `
const fetch = async (/** @type {string} */ path) => new Response(path === "/rookery-token" ? token : "")`

const club = `
const { id: clubId } = await rookery.post("/api/x/groups", { body: { username: "club", visibility: "private" } })`

const ending = `
while (home.getSnapshot().state !== "live") await new Promise((resolve) => setTimeout(resolve, 50))
await app.as("42").publish({ status: "Live" })
await app.as("42").post("/api/v1/accounts/{id}/follow", { path: { id: accountRef("43") } })`

export const followTheClientsPage = Effect.fnUntraced(function*(folder: string) {
  const [PORT, hookPort, project] = [`${yield* findFreePort}`, yield* findFreePort, yield* Program.folder]
  const page = Manual.open(join(folder, "node_modules/rookery/docs/api/client.md"), {
    ":8080": `:${PORT}`,
    "listen(4000": `listen(${hookPort}`,
    "./node_modules/rookery": join(folder, "node_modules/rookery")
  })
  const env = { PATH: plainPath, PORT, DATA_DIR: yield* Program.folder, WEBHOOK_ALLOWED_NETWORKS: "127.0.0.1" }
  yield* (yield* Terminal.start("npx rookery start", env, { cwd: folder })).says(/is running at/, PATIENCE_MS)
  const terminal = yield* Terminal.open(env, { cwd: folder })
  yield* terminal.type(`
    npx rookery apps add Recipes
    export KEY=$(npx rookery apps keys create Recipes | tail -n 1)
    npx rookery apps keys create Recipes --kind signing --json > '${project}/key.json'
    export WEBHOOK_SECRET=$(npx rookery webhooks add http://127.0.0.1:${hookPort} --events status.created)
    cd '${project}'
    echo '{ "type": "module" }' > package.json`)
  yield* terminal.type(page.take("Install"))
  assert.sameMembers(readdirSync(join(project, "node_modules")), [".package-lock.json", "@rookery"])

  const types = readFileSync(join(project, "node_modules/@rookery/client/types/Api.d.ts"), "utf8")
  const { paths } = yield* Effect.promise(async () =>
    (await fetch(`http://127.0.0.1:${PORT}/api/x/openapi.json`)).json()
  )
  const missing = Object.keys(paths).filter((path) => /^\/api\/(?!v1\/streaming)./.test(path))
    .filter((path) => !types.includes(`"${path}"`))
  assert.deepStrictEqual(missing, [], "the installed types lack routes of the installed server")

  const js = (heading: string) => page.take(heading, "js")
  const start = [js("On your server"), js("In a browser"), tokenRoute, js("In a browser")]
  const rest = ["Requests", "Posts and uploads", "Errors and retries", "Webhooks"].map(js)
  const live = Manual.open(join(folder, "node_modules/rookery/docs/api/live-lists.md"))
  const lists = ["Show a list", "Comments", "A group", "The bell"].map((heading) => live.take(heading, "js"))
  writeFileSync(join(project, "program.js"), [...start, ...rest, club, ...lists, ending].join("\n"))
  writeFileSync(join(project, "Home.tsx"), live.take("Show a list", "tsx"))
  writeFileSync(join(project, "typed.ts"), typed)
  page.assertAllTaken()
  live.assertAllTaken()
  const picture = sharp({ create: { width: 64, height: 64, channels: 3, background: "teal" } })
  yield* Effect.promise(() => picture.toFile(join(project, "soup.png")))

  mkdirSync(join(project, "node_modules/@types"))
  for (const name of ["@types/node", "@types/react"]) {
    symlinkSync(join(Manual.checkout, "node_modules", name), join(project, "node_modules", name))
  }
  const options = "--noEmit --strict --checkJs --module nodenext --jsx react-jsx --types node"
  const tsc = `'${process.execPath}' '${Manual.checkout}/node_modules/typescript/bin/tsc'`
  yield* terminal.run(`${tsc} ${options} program.js Home.tsx typed.ts`)

  const program = yield* terminal.start("node program.js")
  const lines = [/^42 1$/m, /follows grace/, /The post is gone/, /live \[\s+'<p>Live/, /msg_\d+ <p>Live/]
  for (const line of [...lines, /^1 1 \[ '<p>Looks good/m, /^club \[ '<p>Soup on Friday/m, /follow by grace/]) {
    yield* program.says(line, PATIENCE_MS)
  }
}, Effect.scoped)

/** Runs the test from the page on testing, in a project whose environment names another database. */
export const followThePageOnTesting = Effect.fnUntraced(function*(folder: string) {
  const [project, TMPDIR] = [yield* Program.folder, yield* Program.folder]
  // As root, PostgreSQL runs as another user.
  chmodSync(TMPDIR, 0o755)
  const page = Manual.open(join(folder, "node_modules/rookery/docs/api/testing.md"))
  const terminal = yield* Terminal.open({ PATH: plainPath, TMPDIR, DATABASE_URL: "not for tests" }, { cwd: project })
  yield* terminal.type(`echo '{ "type": "module" }' > package.json
    npm install "./$(npm pack --silent '${folder}/node_modules/rookery/dist/client')"`)
  symlinkSync(join(folder, "node_modules/rookery"), join(project, "node_modules/rookery"))
  writeFileSync(join(project, "feed.test.js"), page.take("A throwaway server", "js"))
  page.assertAllTaken()
  const run = yield* terminal.start("node --test --test-reporter tap feed.test.js")
  yield* run.says(/# pass 1\n# fail 0/, PATIENCE_MS)
  assert.isEmpty(readdirSync(TMPDIR).filter((name) => name.startsWith("rookery")))
}, Effect.scoped)
