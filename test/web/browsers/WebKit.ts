/**
 * Drives Debian's WebKit over WebDriver, since Playwright works only with its own build. WebKit finds its helper programs
 * by absolute paths, so it must be installed: the test runner cannot unpack it into a folder.
 */
import { findFreePort } from "@rookery/cluster/local/FreePort"
import { findBinary } from "@rookery/cluster/servers/Binaries"
import * as ServerProcess from "@rookery/cluster/servers/ServerProcess"
import { soon } from "@rookery/testkit/runner/Waiting"
import { placeKey } from "@rookery/web/StorageKeys"
import { Effect } from "effect"
import assert from "node:assert"
import { mkdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import * as Program from "../../cluster/Program.ts"

/** The toolbar would keep the window wider than a phone. */
const narrowToolbar = "* { min-width: 0; padding: 0; margin: 0; border-width: 0; font-size: 4px; }"

const spawn = (name: string, args: Array<string>, cwd: string, env = {}) => {
  const file = findBinary(name)
  assert(file, `${name} is missing. Install with: sudo apt-get install webkit2gtk-driver xvfb`)
  return ServerProcess.spawn({ name, file, args, cwd, env, stop: [["SIGTERM", 5_000]] })
}

const call = async (url: string, body?: object, method = body ? "POST" : "GET") => {
  const answer = await fetch(url, {
    method,
    ...body && { body: JSON.stringify(body) },
    signal: AbortSignal.timeout(60_000)
  })
  const { value } = await answer.json()
  assert(answer.ok, `${value?.error}: ${value?.message} ${JSON.stringify(body)?.slice(-200)}`)
  return value
}

/**
 * Runs in the page. Its text cannot tell posts that were never loaded from those that a long list does not render. Home's
 * place names its first loaded post.
 */
const describePage = `[
  location.pathname + " shows: " + document.body.innerText.slice(0, 600),
  "scrolled to " + scrollY + " of " + document.documentElement.scrollHeight,
  ...Object.entries(localStorage).filter(([key]) => key.startsWith("${placeKey}")).map((entry) => entry.join(" ")),
  ...performance.getEntriesByType("resource").filter(({ name }) => /follow|statuses|timelines.home/.test(name)).slice(-15)
    .map(({ name, responseEnd, startTime }) => Math.round(startTime) + " to " + Math.round(responseEnd) + " ms: " + name)
].join("\\n")`

/** Runs in the page. Finds the last visible element whose text or label contains the text. */
const finder = `const [selector, text] = arguments
  const found = [...document.querySelectorAll(selector)].findLast((one) => one.getClientRects().length > 0 &&
    [one.textContent, one.ariaLabel, one.labels?.[0]?.textContent].some((name) => name?.includes(text)))
  if (!found) throw new Error(${describePage})
  found.scrollIntoView({ block: "center" })
  return found`

/** Runs in the page. React marks the elements that it manages. `isLeft` marks the previous page. */
const hasApp = `return !window.isLeft &&
  Object.keys(document.querySelector("main")).some((key) => key.startsWith("__react"))`

const pageOf = (session: string) => {
  const run = (script: string, ...args: Array<string>) => call(`${session}/execute/sync`, { script, args })
  const find = async (selector: string, text: string) =>
    `${session}/element/${Object.values(await run(finder, selector, text)).join()}`
  const goTo = (url: string) => call(`${session}/url`, { url })
  return {
    run,
    goTo,
    /** Waits until the app has taken over from the server's page. */
    openApp: async (url: string) => {
      await run("window.isLeft = true")
      await goTo(url)
      await soon(async () => assert(await run(hasApp), `the app has not started at ${url}`))
    },
    back: () => call(`${session}/back`, {}),
    sees: (selector: string, text = "") => soon(() => find(selector, text)),
    click: (selector: string, text = "") => soon(async () => call(`${await find(selector, text)}/click`, {})),
    type: (label: string, text: string) =>
      soon(async () => call(`${await find("input, textarea", label)}/value`, { text }))
  }
}

/** Opens a window as wide as a phone, and closes it with the scope. */
export const startWebKit = Effect.gen(function*() {
  const home = yield* Program.folder
  for (const toolkit of ["gtk-3.0", "gtk-4.0"]) {
    mkdirSync(join(home, toolkit))
    writeFileSync(join(home, toolkit, "gtk.css"), narrowToolbar)
  }
  const screen = yield* spawn("Xvfb", ["-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "800x1000x24"], home)
  const display = () => /^\d{1,5}$/m.exec(screen.output())?.[0]
  yield* Effect.promise(() => soon(() => assert(display(), screen.output())))
  const port = yield* findFreePort
  yield* spawn("WebKitWebDriver", [`--port=${port}`], home, {
    DISPLAY: `:${display()}`,
    HOME: home,
    XDG_CONFIG_HOME: home,
    // Otherwise a machine without a default route is offline.
    GIO_USE_NETWORK_MONITOR: "base",
    WEBKIT_DISABLE_COMPOSITING_MODE: "1"
  })
  const driver = `http://127.0.0.1:${port}`
  yield* Effect.promise(() => soon(() => call(`${driver}/status`)))
  const capabilities = { alwaysMatch: { pageLoadStrategy: "none" } }
  const session = yield* Effect.acquireRelease(
    Effect.promise(async () => `${driver}/session/${(await call(`${driver}/session`, { capabilities })).sessionId}`),
    (url) => Effect.promise(() => call(url, undefined, "DELETE"))
  )
  yield* Effect.promise(() => call(`${session}/window/rect`, { width: 390, height: 844 }))
  return pageOf(session)
})
