/** Follows the guide of the example with an installed package. Only the ports differ from its text. */
import { assert } from "@effect/vitest"
import { findFreePort } from "@rookery/cluster/internal/local/FreePort"
import { Effect } from "effect"
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import type { Browser } from "playwright-core"
import * as Program from "../cluster/Program.ts"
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
  await share("Fish <b>&</b> chips")
  const dish = bob.locator("article", { hasText: "Fish <b>&</b> chips" })
  await dish.getByText("25 minutes").waitFor()
  await dish.getByRole("button", { name: "Like · 0" }).click()
  await dish.getByRole("button", { name: "Liked · 1" }).waitFor()

  await bob.locator("article", { hasText: "Lentil soup" }).getByRole("link", { name: "Tips" }).click()
  await bob.getByRole("heading", { name: "Tips for recipe/1" }).waitFor()
  await bob.getByRole("button", { name: "I cooked it" }).click()
  await ann.getByText("Bob cooked your recipe").waitFor()
  await ann.reload()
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
  assert.deepStrictEqual(errors, [])
}

export const followTheGuide = Effect.fnUntraced(function*(folder: string) {
  const own = join(folder, "node_modules/rookery")
  const example = join(own, "examples/recipes")
  const lines = readdirSync(example).flatMap((file) => readFileSync(join(example, file), "utf8").trimEnd().split("\n"))
  assert.isBelow(lines.length, 250)

  const [PORT, sitePort] = [`${yield* findFreePort}`, `${yield* findFreePort}`]
  const guide = readFileSync(join(own, "docs/api/example.md"), "utf8")
    .replaceAll(/\b(?:8080|3000)\b/g, (port) => port === "8080" ? PORT : sitePort)
  const [first, ...others] = guide.split("```sh\n").slice(1).map((block) => block.split("```")[0]!)
  const env = { PATH: plainPath, PORT, DATA_DIR: yield* Program.folder, npm_config_prefer_offline: "true" }
  const terminal = Effect.fnUntraced(function*(commands: string, ready: RegExp) {
    // The last command keeps running. It takes the place of the shell, so that it gets the signal.
    const typed = commands.trimEnd().split("\n")
    const script = [...typed.slice(0, -1), `exec env ${typed.at(-1)}`].join("\n")
    const program = yield* Program.startCommand("/bin/sh", ["-e", "-c", script], env, { cwd: folder })
    yield* Effect.addFinalizer(() => Effect.andThen(Effect.sync(() => program.kill("SIGTERM")), program.ended))
    yield* program.says(ready, PATIENCE_MS)
    return program
  })
  yield* terminal(first!, /is running at/)
  const site = yield* terminal(others.join(""), /Recipes is at/)

  const url = `http://127.0.0.1:${sitePort}`
  const browser = yield* startTestBrowser
  yield* Effect.promise(() => tryIt(browser, url))
  yield* site.says(/bob likes recipe\/\d+/)
  const unsigned = yield* Effect.promise(() => fetch(`${url}/webhook`, { method: "POST", body: "{}" }))
  assert.strictEqual(unsigned.status, 400)
}, Effect.scoped)
