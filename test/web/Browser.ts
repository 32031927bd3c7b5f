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

/**
 * For each new profile, Chromium would start three processes that tests never use. This list replaces Playwright's, so
 * it repeats the features that contact the internet or disturb automation.
 */
const unwantedFeatures = [
  "WebUIOmniboxPopup",
  "WebUIOmniboxAimPopup",
  "SpareRendererForSitePerProcess",
  // From Playwright's list.
  "AimEnabled",
  "AvoidCorsURLLoaderRestartOnRedirect",
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsFirstBalancedModeAutoEnable",
  "HttpsUpgrades",
  "LensOverlay",
  "MediaRouter",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PaintHolding",
  "PreconnectToSearch",
  "SuppressFullscreenFromUnfocusedView",
  "ThirdPartyStoragePartitioning"
]

const launch = (flags: Array<string>) =>
  Effect.flatMap(requireServer("chromium"), ({ env, file }) =>
    Effect.acquireRelease(
      Effect.promise(() => chromium.launch({ executablePath: file, env: { ...process.env, ...env }, args: flags })),
      (running) => Effect.promise(() => running.close())
    ))

/** Starts Chromium, and closes it with the scope. */
export const startBrowser = launch(args)

/** The same for tests, which open many profiles. */
export const startTestBrowser = launch([...args, `--disable-features=${unwantedFeatures.join(",")}`])

/** Sends the open log-in form as a person of `People.ts`, and waits for the app. */
export const logIn = async (page: Page, name: string): Promise<void> => {
  await page.getByLabel("Username or email address").fill(name)
  await page.getByLabel("Password").fill(password)
  await page.locator("form").getByRole("button", { name: "Log in" }).click()
  await page.waitForURL(({ pathname }) => pathname !== "/log-in" && pathname !== "/signed-in")
}
