/** Somebody starts an empty server, becomes its owner, and renames it. */
import { assert, inject, it } from "@effect/vitest"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import type { Browser } from "playwright-core"
import { makeToken, startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { seriousProblems } from "./Accessibility.ts"
import { startTestBrowser } from "./Browser.ts"
import { password } from "./Seed.ts"

const setUp = async (browser: Browser, url: string, link: string): Promise<void> => {
  const page = await browser.newPage({
    baseURL: url,
    locale: "en-GB",
    reducedMotion: "reduce",
    serviceWorkers: "block"
  })
  const press = (name: string) => page.getByRole("main").getByRole("button", { name, exact: true }).click()
  const assertDescriptionIsLocked = async () => {
    await page.getByText("The environment variable INSTANCE_DESCRIPTION sets this.").waitFor()
    assert.isTrue(await page.getByLabel("Description").isDisabled())
    assert.deepStrictEqual(await seriousProblems(page), [])
  }

  await page.goto(link)
  await assertDescriptionIsLocked()
  await page.getByLabel("Username").fill("pat")
  await page.getByLabel("E-mail address").fill("pat@rookery.example")
  await page.getByLabel("Password").fill(password)
  await page.getByLabel("Name of the server").fill("Rook Wood")
  await page.getByLabel("Contact address").fill("hello@rookery.example")
  await press("Finish set-up")
  await page.getByRole("link", { name: "Rook Wood" }).waitFor()
  await press("Skip")

  // Nobody has followers yet. Home suggests the only other person, also after an own post, until they are followed.
  await page.goto("/write")
  await page.getByRole("dialog").locator("textarea").fill("Anybody here?")
  await page.getByRole("button", { name: "Post", exact: true }).click()
  await page.locator("main .post:visible", { hasText: "Anybody here?" }).waitFor()
  await page.locator("main .person:visible", { hasText: "@ann" }).getByRole("button", { name: "Follow", exact: true })
    .click()
  await page.getByRole("main").getByRole("heading", { name: "Who to follow" }).waitFor({ state: "detached" })

  await page.goto("/settings")
  await page.getByRole("link", { name: /^Server/ }).click()
  await assertDescriptionIsLocked()
  await page.getByLabel("Name of the server").fill("Crow Hill")
  await page.getByLabel("Contact address").fill("office@rookery.example")
  await press("Save")
  await page.getByRole("link", { name: "Crow Hill" }).waitFor()
}

it.live(
  "the printed link makes an owner, who renames the server in the web app",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const env = { DATABASE_URL: yield* TestCluster.database(inject("postgresUrl")), INSTANCE_DESCRIPTION: "Fixed" }
      const { one, url } = yield* startOne(yield* Program.folder, env)
      const [link] = yield* one.says(/http:\S+\/setup\?key=\S+/)
      yield* makeToken(env, "ann")
      const browser = yield* startTestBrowser
      yield* Effect.promise(() => setUp(browser, url, link))

      const read = (path: string) => Effect.promise(async () => (await fetch(url + path)).text())
      const { contact, description, title } = JSON.parse(yield* read("/api/v2/instance"))
      assert.deepStrictEqual([title, description, contact.email], ["Crow Hill", "Fixed", "office@rookery.example"])
      for (const path of ["/", "/log-in", "/manifest.webmanifest"]) assert.include(yield* read(path), "Crow Hill", path)
    })),
  180_000
)
