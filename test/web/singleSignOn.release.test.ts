/** Follows somebody who comes through a provider, in a real browser: from their first recording to their deletion. */
import { assert, it } from "@effect/vitest"
import { models, startModel } from "@rookery/testkit/servers/ProviderModels"
import { Effect } from "effect"
import type { Page } from "playwright-core"
import * as Program from "../cluster/Program.ts"
import { makeClips } from "../video/MakeClips.ts"
import { seriousProblems } from "./Accessibility.ts"
import { runSql, soon, until, useSite, visit } from "./Site.ts"

/** The second test goes on in the browser of the first. */
let page: Page
let provider: Effect.Success<ReturnType<typeof startModel>>

const site = useSite({
  isStory: true,
  isEmpty: true,
  more: Effect.gen(function*() {
    provider = yield* startModel(models.google, { "1001": { username: "Zoe Ray", email: "zoe@school.example" } })
    return (yield* makeClips).settings
  })
})

const button = (name: string) => page.getByRole("button", { name, exact: true })

/** As with a screen, there is a frame only when something changes. Returns a WebM file in Base64. */
const record = `(async () => {
  const canvas = Object.assign(document.createElement("canvas"), { width: 320, height: 180 })
  const pen = canvas.getContext("2d")
  const recorder = new MediaRecorder(canvas.captureStream(), { mimeType: "video/webm" })
  const recorded = new Promise((resolve) => recorder.ondataavailable = ({ data }) => resolve(data))
  let hasBegun = false
  recorder.onstart = () => hasBegun = true
  const show = (color, millis) => {
    pen.fillStyle = color
    pen.fillRect(0, 0, 320, 180)
    return new Promise((resolve) => setTimeout(resolve, millis))
  }
  recorder.start()
  while (!hasBegun) await show("white", 50)
  for (const [color, millis] of [["red", 40], ["lime", 900], ["blue", 60], ["black", 1200], ["red", 700]]) {
    await show(color, millis)
  }
  recorder.stop()
  return btoa(String.fromCharCode(...new Uint8Array(await (await recorded).arrayBuffer())))
})()`

it("logs in at a provider, posts a screen recording that another browser plays", async () => {
  const { client_id, client_secret, issuer, name } = provider.settings
  await runSql(site(), (sql) => sql`
    INSERT INTO sso_provider (name, issuer, client_id, client_secret, admits_everybody)
    VALUES (${name}, ${issuer}, ${client_id}, ${client_secret}, false)`)
  await soon(async () => assert.include(await (await fetch(`${site().url}/log-in`)).text(), "Log in with Google"))

  page = (await visit(site(), "/log-in")).page
  await page.getByRole("link", { name: "Log in with Google" }).click()
  await page.getByRole("link", { name: "Cancel" }).click()
  await page.getByRole("link", { name: "Try again" }).click()
  await page.getByRole("link", { name: "Zoe Ray" }).click()
  await page.getByRole("checkbox").check()
  await button("Create account").click()
  await page.waitForURL("**/welcome")

  await page.goto("/write")
  const buffer = Buffer.from(await page.evaluate<string>(record), "base64")
  await page.locator("input[type=file]").setInputFiles({ name: "Screen.webm", mimeType: "video/webm", buffer })
  await button("Describe (picture 1)").waitFor()
  const [posted] = await Promise.all([page.waitForResponse("**/api/v1/statuses"), button("Post").click()])

  const other = await visit(site(), `/@zoe/${(await posted.json()).id}`)
  const player = `document.querySelector("main video")`
  // The app replaces the page of the server when it starts, and with it the player.
  await until(other.page, `${player} && (${player}.muted = true, ${player}.play(), ${player}.currentTime > 1.5)`)
  assert.strictEqual(await other.page.evaluate(`${player}.videoWidth`), 320)
  await other.close()
}, 180_000)

it("downloads their data when suspended, confirms at the provider, and deletes the account", async () => {
  const env = { DATABASE_URL: site().databaseUrl }
  assert.strictEqual((await Effect.runPromise(Program.run("rookery", ["accounts", "suspend", "zoe"], env))).code, 0)
  await page.goto("/")
  await page.waitForURL("**/settings/sanctions")
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("button", { name: /^Download/ }).click()
  ])
  assert.isNull(await download.failure())
  await button("Delete account").click()
  await page.getByText("can’t be used to sign up here again").waitFor()
  assert.deepStrictEqual(await seriousProblems(page), [])
  await button("Confirm with Google").click()
  await page.getByRole("link", { name: "Zoe Ray" }).click()
  await button("Delete account").click()
  await page.getByText("You’ve confirmed").waitFor()
  await button("Delete permanently").click()
  await page.getByText("Your account has been deleted").waitFor()
}, 180_000)
