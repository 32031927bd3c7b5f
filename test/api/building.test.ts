/** What somebody does who builds on Rookery: tries the reference, and generates a client. One server does for all. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { readFileSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import sharp from "sharp"
import { makeToken, startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { startTestBrowser } from "../web/Browser.ts"

const root = fileURLToPath(new URL("../..", import.meta.url))

/** A workspace of its own, since the generator needs TypeScript 5. */
const tools = join(root, "test/api/generator")

const tryTheReference = async (browser, url, token) => {
  const page = await browser.newPage({ viewport: { width: 1280, height: 1400 } })
  const problems = []
  page.on("pageerror", (error) => problems.push(error.message))
  page.on("console", (line) => line.text().includes("Content Security Policy") && problems.push(line.text()))
  page.on("request", (request) => request.url().startsWith(url) || problems.push(request.url()))
  await page.goto(`${url}/api/x`)
  const open = async (name) => {
    await page.getByLabel("Search").fill(name)
    const entry = page.locator("details", { has: page.getByText(name, { exact: true }) })
    await entry.locator("summary").click()
    return entry
  }
  const send = async (entry, answer) => {
    await entry.getByRole("button", { name: "Send" }).click()
    await entry.getByRole("status").getByText(answer).waitFor()
    return await entry.getByRole("status").textContent()
  }

  const stream = await open("GET /api/v1/streaming/user")
  assert.isFalse(await page.getByText("GET /api/v1/lists", { exact: true }).isVisible())
  await send(stream, "401 Unauthorized")
  await page.getByLabel("Token").fill(token)
  await send(stream, "text/event-stream")

  const publishing = await open("POST /api/v1/statuses")
  await publishing.getByLabel("JSON").fill('{"status": "From the reference"}')
  const [, id] = /"id": "(\d+)"/.exec(await send(publishing, '"content": "<p>From the reference</p>"'))
  await stream.locator("pre", { hasText: "event: update" }).waitFor({ state: "attached" })

  const reading = await open("GET /api/v1/statuses/{id}")
  await reading.getByLabel("id").fill(id)
  await send(reading, "From the reference")
  await reading.getByRole("link", { name: "Status", exact: true }).click()
  await page.locator("#Status").getByText("favourites_count").waitFor()
  assert.deepStrictEqual(problems, [])
}

const run = (cwd, args, env = {}) =>
  Effect.gen(function*() {
    const { code, output } = yield* (yield* Program.startCommand(process.execPath, args, env, { cwd })).ended
    assert.strictEqual(code, 0, output)
    return output
  })

/** Each of these must be an error of types. */
const mistakes = `
// @ts-expect-error
await rookery.GET("/api/v1/nothing")
// @ts-expect-error
await rookery.POST("/api/v1/statuses", { body: { visibility: "secret" } })
// @ts-expect-error
await rookery.POST("/api/v1/lists", { body: {} })
// @ts-expect-error
data[0]!.id satisfies number
`

/** Runs the program of the manual, with types from the server's document. */
const useTheClient = Effect.fnUntraced(function*(url, token) {
  const folder = yield* Program.folder
  symlinkSync(join(root, "node_modules"), join(folder, "node_modules"))
  const blocks = readFileSync(join(root, "docs/api/openapi.md"), "utf8").split("```ts\n").slice(1)
  const program = blocks.map((block) => block.split("```")[0]).join("")
  const picture = sharp({ create: { width: 64, height: 64, channels: 3, background: "teal" } })
  yield* Effect.promise(() => picture.toFile(join(folder, "avatar.png")))
  writeFileSync(join(folder, "program.mts"), program.replace("http://127.0.0.1:8080", url))
  writeFileSync(join(folder, "mistakes.mts"), program + mistakes)
  const generator = join(tools, "node_modules/openapi-typescript/bin/cli.js")
  yield* run(folder, [generator, `${url}/api/x/openapi.json`, "--output", "rookery.d.ts"])
  const strictly = ["--noEmit", "--strict", "--skipLibCheck", "--module", "nodenext", "--types", "node"]
  yield* run(folder, [join(root, "node_modules/typescript/bin/tsc"), ...strictly, "mistakes.mts"])
  const output = yield* run(folder, ["program.mts"], { TOKEN: token })
  assert.include(output, "maria <p>Hello</p>")
  assert.include(output, `de ${url}/media/`)
})

it.live("a developer tries the reference, and uses a generated client", () =>
  Effect.scoped(Effect.gen(function*() {
    const DATA_DIR = yield* Program.folder
    const { url } = yield* startOne(DATA_DIR)
    const token = yield* makeToken({ DATA_DIR }, "maria")
    const browser = yield* startTestBrowser
    yield* Effect.promise(() => tryTheReference(browser, url, token))
    yield* useTheClient(url, token)
  })), 300_000)
