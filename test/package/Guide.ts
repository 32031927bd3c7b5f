/** Follows the guide of the example with an installed package. Only the ports differ from its text. */
import { assert } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { Effect } from "effect"
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import type { Browser } from "playwright-core"
import * as Program from "../cluster/Program.ts"
import * as Manual from "../docs/Manual.ts"
import * as Terminal from "../docs/Terminal.ts"
import { startTestBrowser } from "../web/Browser.ts"
import { plainPath } from "./Install.ts"

const PATIENCE_MS = 240_000

const tryIt = async (browser: Browser, site: string): Promise<void> => {
  const errors: Array<string> = []
  const open = async (user: number) => {
    const page = await browser.newPage()
    page.on("pageerror", (error) => errors.push(error.message))
    await page.goto(`${site}/?user=${user}`)
    return page
  }
  const [bob, ann] = [await open(18), await open(17)]
  const share = async (dish: string) => {
    await ann.getByLabel("Dish").fill(dish)
    await ann.getByLabel("Minutes").fill("25")
    await ann.getByRole("button", { name: "Share" }).click()
  }
  // A page loads its timeline when its stream is open, so all later posts come through the stream.
  for (const page of [bob, ann]) await page.getByText("Ann · May 4, 2021 · 40 minutes").waitFor()
  await ann.getByLabel("Photo").setInputFiles(join(Manual.checkout, "packages/web/public/icon-192.png"))
  await share("Fish <b>&</b> chips")
  const dish = bob.locator("article", { hasText: "Fish <b>&</b> chips" })
  await dish.getByText("25 minutes").waitFor()
  await dish.locator("img").evaluate((picture) => picture.decode())
  await dish.getByRole("button", { name: "Like · 0" }).click()
  await dish.getByRole("button", { name: "Liked · 1" }).waitFor()
  await ann.getByRole("button", { name: "Like · 1" }).waitFor()
  await ann.getByText("Bell · 1").click()
  await ann.getByText("Bob liked your post").waitFor()
  await ann.getByText("Bell · 0").waitFor()

  await bob.locator("article", { hasText: "Lentil soup" }).getByRole("link", { name: "Tips" }).click()
  await bob.getByRole("heading", { name: "Tips for recipe/1" }).waitFor()
  await bob.getByRole("button", { name: "I cooked it" }).click()
  await ann.getByText("Bob cooked your recipe").waitFor()
  await ann.reload()
  await ann.getByText("Bell · 1").click()
  await ann.getByText("Bob cooked your recipe").waitFor()

  await ann.getByRole("link", { name: "Cat" }).click()
  await ann.getByText("What Cat's friends cook").waitFor()
  await share("Pancakes")
  await ann.locator("article", { hasText: "Pancakes" }).getByText("Cat ·").waitFor()
  await ann.goto(`${site}/?user=19&recipe=recipe/1`)
  await ann.getByRole("button", { name: "Follow" }).click()
  await ann.getByRole("button", { name: "Unfollow" }).waitFor()
  await ann.goBack()
  await ann.getByText("Pancakes").waitFor()
  await bob.getByLabel("Tip").fill("Add lime")
  await bob.getByRole("button", { name: "Share" }).click()
  for (const page of [bob, ann]) await page.locator("article", { hasText: "Add lime" }).getByText("a tip").waitFor()

  const write = async (page, text: string) => {
    await page.getByLabel("Text").fill(text)
    await page.getByRole("button", { name: "Send" }).click()
  }
  for (const page of [bob, ann]) {
    await page.locator("article", { hasText: "Add lime" }).getByRole("link", { name: "Comments · 0" }).click()
    await page.getByRole("heading", { name: "Comments" }).waitFor()
    await page.getByText("Add lime").waitFor()
  }
  await write(ann, "And mint")
  for (const page of [bob, ann]) {
    await page.getByText("And mint").waitFor()
    await page.getByText("Comments · 1").waitFor()
  }
  await bob.getByText("Bell · 1").click()
  await bob.getByText("Cat wrote to you").waitFor()

  for (const page of [bob, ann]) await page.getByRole("link", { name: "Club" }).click()
  await bob.getByRole("heading", { name: "The soup club" }).waitFor()
  await write(bob, "Friday at six")
  await bob.getByText("Friday at six").waitFor()
  await ann.getByRole("button", { name: "Join" }).waitFor()
  assert.strictEqual(await ann.locator("article").count(), 0)
  await ann.getByRole("button", { name: "Join" }).click()
  await ann.getByText("Friday at six").waitFor()
  await write(bob, "Bring bread")
  await ann.getByText("Bring bread").waitFor()
  assert.deepStrictEqual(errors, [])
}

export const followTheGuide = Effect.fnUntraced(function*(folder: string) {
  const own = join(folder, "node_modules/rookery")
  const example = join(own, "examples/recipes")
  const lines = readdirSync(example).flatMap((file) => readFileSync(join(example, file), "utf8").trimEnd().split("\n"))
  assert.isBelow(lines.length, 260)

  const [PORT, sitePort] = [`${yield* findFreePort}`, `${yield* findFreePort}`]
  const guide = Manual.open(join(own, "docs/api/example.md"), {
    ":8080": `:${PORT}`,
    ":3000": `:${sitePort}`,
    "=3000": `=${sitePort}`
  })
  const env = { PATH: plainPath, PORT, DATA_DIR: yield* Program.folder }
  const server = yield* Terminal.start(guide.take("1. Start Rookery"), env, { cwd: folder })
  yield* server.says(/is running at/, PATIENCE_MS)
  const second = yield* Terminal.open(env, { cwd: folder })
  yield* second.type(guide.take("2. Tell it about the site"))
  const site = yield* second.start(guide.take("3. Install the client, and start the site"))
  yield* site.says(/Recipes is at/, PATIENCE_MS)
  guide.assertAllTaken()

  const url = `http://127.0.0.1:${sitePort}`
  const browser = yield* startTestBrowser
  yield* Effect.promise(() => tryIt(browser, url))
  yield* site.says(/bob likes recipe\/\d+/)
  const unsigned = yield* Effect.promise(() => fetch(`${url}/webhook`, { method: "POST", body: "{}" }))
  assert.strictEqual(unsigned.status, 400)
}, Effect.scoped)
