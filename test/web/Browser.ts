/** The real browser of tests, screenshots and the bench. */
import { requireServer } from "@rookery/cluster/servers/Debian"
import { Effect } from "effect"
import { chromium, type Page } from "playwright-core"
import { password } from "./Seed.ts"

/**
 * Chromium's sandbox needs rights that containers rarely have, and it only opens our pages here. A simulated GPU costs
 * much CPU time.
 */
const args = ["--no-sandbox", "--disable-gpu", "--disable-software-rasterizer"]

/** Starts Chromium, and closes it with the scope. */
export const startBrowser = Effect.flatMap(requireServer("chromium"), ({ env, file }) =>
  Effect.acquireRelease(
    Effect.promise(() => chromium.launch({ executablePath: file, env: { ...process.env, ...env }, args })),
    (running) => Effect.promise(() => running.close())
  ))

/** Sends the open log-in form as a person of `People.ts`, and waits for the app. */
export const logIn = async (page: Page, name: string): Promise<void> => {
  await page.getByLabel("Username or e-mail address").fill(name)
  await page.getByLabel("Password").fill(password)
  await page.locator("form").getByRole("button", { name: "Log in" }).click()
  await page.waitForURL(({ pathname }) => pathname !== "/log-in" && pathname !== "/signed-in")
}
