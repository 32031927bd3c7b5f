/** While a stylesheet loads, such as the composer's, WebKit reports new elements as empty to a `ResizeObserver`. */
import { assert, it, onTestFinished } from "@effect/vitest"
import { Effect } from "effect"
import { hangingPath, startBadNetwork } from "../BadNetwork.ts"
import { callAs, soon, useSite } from "../Site.ts"
import { startWebKit } from "./WebKit.ts"

const site = useSite({ browser: Effect.void })

/** The rows that a long list renders. Reading a size or a position here would force a layout. */
const rendered = `return [...document.querySelectorAll("main [data-row]")].map(({ dataset }) => dataset.row)`

const tops = `return [...document.querySelectorAll("main [data-row]")].map((row) => row.getBoundingClientRect().top)`

const openProfile = async ({ openApp, run }) => {
  const network = await startBadNetwork(site().url)
  onTestFinished(network.close)
  const posts = await callAs(site(), "lena", "GET", `accounts/${site().seeded.people.get("lena")!.id}/statuses`)
  assert.lengthOf(posts, 3)
  await openApp(`${network.url}/@lena/${posts.at(-1).id}`)
  await run(`
    window.slow = Object.assign(document.createElement("link"), { rel: "stylesheet", href: "${hangingPath}" })
    slow.onload = slow.onerror = () => slow.hasEnded = true
    document.head.append(slow)
    document.querySelector("main a[href='/@lena']").click()`)
  await soon(async () => assert.isNotEmpty(await run(rendered)))
  assert.isFalse(await run(`return "hasEnded" in slow`), "the stylesheet has ended")
  await run("slow.remove()")
  await soon(async () => assert.strictEqual(new Set(await run(tops)).size, posts.length))
}

it.live.skipIf(process.platform !== "linux")(
  "shows all posts of a list that appears while a stylesheet loads",
  () => Effect.flatMap(startWebKit, (page) => Effect.promise(() => openProfile(page))),
  200_000
)
