/** Follows docs/api/openapi.md: tries the reference, and generates a client. */
import { assert } from "@effect/vitest"
import { Effect } from "effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import sharp from "sharp"
import * as Program from "../cluster/Program.ts"
import { checkout, type Page, read } from "../docs/Manual.ts"
import * as Terminal from "../docs/Terminal.ts"
import { plainPath } from "../package/Install.ts"
import { startTestBrowser } from "../web/Browser.ts"
import type { Reader } from "./Pages.ts"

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

const useTheClient = Effect.fnUntraced(function*(page: Page, url: string, token: string) {
  const folder = yield* Program.folder
  // npm keeps to the versions of a project, so that no new release of these tools changes the test.
  const versionsIn = (path: string) => JSON.parse(read(`${path}/package.json`)).dependencies
  const { "openapi-typescript": generator, typescript } = versionsIn("scripts")
  const fetcher = versionsIn("packages/client")["openapi-fetch"]
  const devDependencies = { "openapi-fetch": fetcher, "openapi-typescript": generator, typescript }
  writeFileSync(join(folder, "package.json"), JSON.stringify({ devDependencies }))
  const terminal = yield* Terminal.open({ PATH: plainPath, TOKEN: token }, { cwd: folder })
  yield* terminal.type(page.take("Generate a client"))

  const program = [page.take("Generate a client", "ts"), page.take("Generate a client", "ts")].join("\n")
  const picture = sharp({ create: { width: 64, height: 64, channels: 3, background: "teal" } })
  yield* Effect.promise(() => picture.toFile(join(folder, "avatar.png")))
  writeFileSync(join(folder, "program.mts"), program)
  writeFileSync(join(folder, "mistakes.mts"), program + mistakes)
  const [node, modules] = [`'${process.execPath}'`, `'${join(checkout, "node_modules")}'`]
  const strictly = `--noEmit --strict --skipLibCheck --module nodenext --types node --typeRoots ${modules}/@types`
  yield* terminal.run(`${node} ${modules}/typescript/bin/tsc ${strictly} mistakes.mts`)
  const output = yield* terminal.run(`${node} program.mts`)
  assert.include(output, "ada <p>Hello</p>")
  assert.include(output, `de ${url}/media/`)
})

export const build = Effect.fnUntraced(function*(page: Page, { terminal, url }: Reader) {
  const token = (yield* terminal.run(page.inline("accounts token").replace("NAME", "ada"))).trim()
  const browser = yield* startTestBrowser
  yield* Effect.promise(() => tryTheReference(browser, url, token))
  yield* useTheClient(page, url, token)
})
