/** What a reader does with each page of docs/api. All use one server, and later pages need what earlier ones made. */
import { assert } from "@effect/vitest"
import { Effect } from "effect"
import { cpSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { gunzipSync, gzipSync } from "node:zlib"
import { call, until } from "../datacenters/People.ts"
import { checkout, type Page } from "../docs/Manual.ts"
import type { Terminal } from "../docs/Terminal.ts"

export interface Reader {
  readonly url: string
  /** Has the libraries that the pages import. */
  readonly folder: string
  /** A terminal in that folder. */
  readonly terminal: Terminal
  /** The port that stands for 4000. */
  readonly receiverPort: number
}

/** Saves a program and runs it. Returns its output. */
const runProgram = ({ folder, terminal }: Reader, text: string) => {
  writeFileSync(join(folder, "program.mjs"), text)
  return terminal.run(`'${process.execPath}' '${folder}/program.mjs'`)
}

/** The token for an account of the app of apps.md, or its key alone. */
const keyOf = ({ terminal }: Reader, account = "") => terminal.run(`printf %s "$KEY${account && ":"}${account}"`)

const send = Effect.fnUntraced(function*({ url }: Reader, token: string, request: string, body?: object) {
  const [method, path] = request.split(" ")
  const answer = yield* call(url + path, { method, token, body })
  assert.strictEqual(answer.status, 200, `${request}: ${JSON.stringify(answer.json)}`)
  return answer.json
})

const awaitInHome = (reader: Reader, token: string, text: string) =>
  until(
    `the home timeline has "${text}"`,
    send(reader, token, "GET /api/v1/timelines/home"),
    (posts) => posts.some(({ content }) => content.includes(text))
  )

export const firstRequests = Effect.fnUntraced(function*(page: Page, reader: Reader) {
  const { folder, terminal } = reader
  yield* terminal.run(`cd '${checkout}'`)
  const outputs = yield* terminal.type(page.take("First requests"))
  const [follow, post, home] = outputs.slice(-3).map((output) => JSON.parse(output))
  assert.deepStrictEqual([follow.following, post.content], [true, "<p>Hello, Rookery</p>"])
  assert.isArray(home)
  yield* awaitInHome(reader, yield* terminal.run('printf %s "$BOB"'), post.content)
  assert.match(yield* runProgram(reader, page.take("First requests", "js")), /^2\n/)

  writeFileSync(join(folder, "graph.gz"), gzipSync("1 2\n2 3\n"))
  const imported = yield* terminal.run(page.inline("import-graph").replace("FILE", join(folder, "graph")))
  assert.include(imported, "15 posts")
  yield* terminal.run(`cd '${folder}'`)
})

export const apps = Effect.fnUntraced(function*(page: Page, reader: Reader) {
  const { terminal } = reader
  const listed = (yield* terminal.type(page.take("Create an app and its keys"))).at(-1)
  assert.match(listed, /server key \S+ read write, 6000 requests a minute\n {2}signing key \S+ read write\n/)

  const [grace, alan, post] = (yield* terminal.type(page.take("Server keys"))).slice(1).map((one) => JSON.parse(one))
  assert.deepStrictEqual([grace.external_id, alan.external_id, post.account.username], ["42", "43", "grace"])

  const look = `
    await new Promise((resolve, reject) => Object.assign(socket, { onopen: resolve, onerror: reject }))
    socket.close()
    console.log(JSON.stringify(await response.json()))`
  const program = [page.take("Signed tokens", "js"), page.take("Signed tokens", "js"), look].join("\n")
  assert.deepStrictEqual(JSON.parse(yield* runProgram(reader, program)).map(({ id }) => id), [post.id])

  yield* terminal.type(page.take("Notifications"))
  const notifications = send(reader, yield* keyOf(reader, "42"), "GET /api/v1/notifications")
  const [message] = yield* until("the notification arrives", notifications, (all) => all.length > 0)
  assert.deepStrictEqual([message.type, message.account.id], [page.inline("app.message"), post.account.id])
  assert.containsAllKeys(message.app_message, ["app_name", "text", "url", "custom"])

  const [anna] = yield* terminal.type(page.take("Your own handles"))
  assert.strictEqual(JSON.parse(anna).account.custom.handle, "anna.smith")
  const [switches] = yield* terminal.type(page.take("Switches"))
  assert.include(switches, "protect_fields: true\npublic_ids: true\nuser_groups: false")
  yield* terminal.run("rookery apps set Recipes --protect-fields false --public-ids false")

  const [renamed] = yield* terminal.type(page.take("Change a username"))
  assert.strictEqual(JSON.parse(renamed).account.username, "Alan_T")
  const [suspended, lifted, reports] = (yield* terminal.type(page.take("Moderate your users"))).slice(1)
  assert.deepStrictEqual([JSON.parse(suspended).suspended, JSON.parse(lifted).suspended, reports], [true, false, "[]"])

  const [, id] = /signing key (\S+):/.exec(listed)
  assert.include(yield* terminal.run(page.inline("keys revoke").replace("ID", id)), "revoked")
})

export const customFields = Effect.fnUntraced(function*(page: Page, reader: Reader) {
  const fields = JSON.parse(page.take("Custom fields, own ids and activities", "json"))
  const post = yield* send(reader, yield* keyOf(reader, "42"), page.inline("POST /api/v1/statuses"), fields)
  assert.deepInclude(post, { ...fields, content: "" })

  const [liked] = yield* reader.terminal.type(page.take("In place of Rookery's ids"))
  assert.deepInclude(JSON.parse(liked), { id: post.id, favourited: true })

  const change = JSON.parse(page.inline('{"statuses"'))
  const [result] = yield* send(reader, yield* keyOf(reader), page.inline("PATCH /api/x/app/statuses"), change)
  assert.deepStrictEqual([result.code, result.status.custom], [200, change.statuses[0].custom])
})

export const groups = Effect.fnUntraced(function*(page: Page, { terminal }: Reader) {
  const outputs = yield* terminal.type(page.take("Create a group and set its members"))
  const [{ group, skipped }, post, timeline] = outputs.map((output) => JSON.parse(output))
  assert.deepStrictEqual([group.followers_count, skipped, post.group.id], [2, [], group.id])
  assert.deepStrictEqual(timeline.map(({ id }) => id), [post.id])
})

export const feeds = Effect.fnUntraced(function*(page: Page, reader: Reader) {
  const [, posted] = yield* reader.terminal.type(page.take("Feeds for things"))
  const { content, feeds: [name], id } = JSON.parse(posted)
  const token = yield* keyOf(reader, "43")
  yield* awaitInHome(reader, token, content)
  const posts = yield* send(reader, token, page.inline("/statuses").replace(":name", name))
  assert.deepStrictEqual(posts.map((post) => post.id), [id])

  const socket = yield* Effect.acquireRelease(
    Effect.sync(() => new WebSocket(`ws${reader.url.slice(4)}/api/v1/streaming?access_token=${token}`)),
    (opened) => Effect.sync(() => opened.close())
  )
  const events = []
  socket.addEventListener("open", () => socket.send(page.inline('"subscribe"').replace("NAME", name)))
  socket.addEventListener("message", ({ data }) => events.push(JSON.parse(data)))
  // Nothing confirms a subscription.
  const tip = send(reader, token, "POST /api/v1/statuses", { status: "Or lemon", feeds: [name] })
  yield* until("the feed's stream has a post", Effect.delay(tip, 500), () => events.length > 0)
  assert.deepInclude(events[0], { event: "update", stream: ["feed", name] })
})

export const importing = Effect.fnUntraced(function*(page: Page, reader: Reader) {
  const { folder, terminal } = reader
  const lines = page.take("The lines", "json")
  writeFileSync(join(folder, "data.jsonl"), lines)
  yield* terminal.type(page.take("Importing and exporting data"))
  const { created_at, custom, id } = lines.split("\n").map((line) => JSON.parse(line)).find((one) =>
    one.type === "post"
  )
  const token = yield* keyOf(reader, "18")
  const post = (yield* awaitInHome(reader, token, "Lentil soup")).find((one) => one.external_id === id)
  assert.deepInclude(post, { created_at: new Date(created_at).toISOString(), custom, favourited: true })
  assert.include(gunzipSync(readFileSync(join(folder, "data.csv.gz"))).toString(), "Lentil soup #dinner")

  writeFileSync(join(folder, "groups.jsonl"), `${page.take("Groups", "json")}\n`)
  yield* terminal.run("rookery import groups.jsonl --app Recipes")
  yield* awaitInHome(reader, token, "Menu for Friday")

  writeFileSync(join(folder, "people-and-posts.jsonl"), `${page.take("Pictures", "json")}\n`)
  for (const file of ["people/19.png", "2/soup.jpg", "2/bread.jpg"]) {
    cpSync(join(checkout, "packages/web/public/icon-192.png"), join(folder, "photos", file))
  }
  yield* terminal.type(page.take("Pictures"))
  const [withPictures] = yield* send(reader, yield* keyOf(reader), "GET /api/v1/accounts/ext:19/statuses")
  assert.deepStrictEqual(withPictures.media_attachments.map(({ description }) => description), ["A bowl of soup", null])
})

/** Needs `psql`, with a database that it may change. */
export const importingCsv = Effect.fnUntraced(function*(block: string, reader: Reader) {
  yield* reader.terminal.run(`psql -c "CREATE TABLE users AS SELECT 77 AS id, 'edsger' AS name"`)
  yield* reader.terminal.type(block)
  const found = yield* send(reader, yield* keyOf(reader), "GET /api/x/app/accounts/77")
  assert.strictEqual(found.account.username, "edsger")
})
