/** A new person's journey in WebKit, as wide as a phone, and without the functions that came after Safari 16.4. */
import { assert, it, onTestFinished } from "@effect/vitest"
import { Effect } from "effect"
import { startBadNetwork } from "../BadNetwork.ts"
import { password } from "../Seed.ts"
import { callAs, soon, useSite } from "../Site.ts"
import { imitation } from "./OldSafari.ts"
import { startWebKit } from "./WebKit.ts"

const site = useSite({ isStory: true, browser: Effect.void })

const noteErrors = `sessionStorage.wasOld = !Map.groupBy
  for (const name of ["error", "unhandledrejection"]) {
    addEventListener(name, (event) => sessionStorage.errors = (sessionStorage.errors ?? "") + (event.error ?? event.reason ?? ""))
  }`

const journey = async ({ back, click, openApp, run, sees, type }) => {
  const network = await startBadNetwork(site().url, imitation + noteErrors)
  onTestFinished(network.close)
  const until = (expression) => soon(async () => assert.isTrue(await run(`return ${expression}`), expression))
  const open = (path) => openApp(network.url + path)
  const asLena = (...request) => callAs(site(), "lena", ...request)
  const send = async (text) => {
    await type("Text of the post", text)
    await click("dialog .button-main")
    await until(`document.querySelector("dialog[open]") === null`)
  }

  // A visitor reads a conversation, and signs up.
  await open(`/@marta/${site().seeded.posts[0]}`)
  await until(`document.querySelectorAll("main .post").length > 1`)
  assert.deepStrictEqual(await run("return [innerWidth, sessionStorage.wasOld]"), [390, "true"])
  await open("/")
  await click("a", "Create account")
  await type("Username", "ines")
  await type("Email address", "ines@rookery.example")
  await type("Password", password)
  await click("[type=checkbox]")
  await click("button", "Create account")
  await click("button", "Skip")
  await sees("main", "Your timeline is empty")

  // She follows, posts, gets a reply, likes it and answers.
  await open("/@lena")
  await click("main .button-main", "Follow")
  await sees("main button", "Following")
  await click("nav a", "Home")
  await click("nav a", "Write")
  await send("a heron by the river")
  await sees("main .post", "a heron")
  const ines = await asLena("GET", "accounts/lookup?acct=ines")
  const [post] = await asLena("GET", `accounts/${ines.id}/statuses`)
  const reply = await asLena("POST", "statuses", { status: "@ines I saw it too", in_reply_to_id: post.id })
  await until(`document.title.startsWith("(1)")`)
  await click("nav a", "Notifications")
  await sees("main h1", "Notifications")
  await sees("main .post", "I saw it too")
  await click("main .action-like")
  await click("main .post a", "Reply")
  await send("it had a fish")
  await soon(async () =>
    assert.include(await asLena("GET", `statuses/${reply.id}`), { favourites_count: 1, replies_count: 1 })
  )
  await back()
  await sees("main h1", "Home")

  // A week later, Safari has cleared the storage.
  await run("localStorage.clear()")
  await open("/")
  await sees("main .post", "a heron")

  // The train enters a tunnel.
  await until("navigator.serviceWorker.controller !== null")
  network.fail("hangs")
  await open("/")
  await sees(".offline", "Offline")
  await sees("main .post", "a heron")
  await asLena("POST", "statuses", { status: "@ines Out of the tunnel?" })
  network.fail(undefined)
  await until(`document.querySelector(".offline") === null`)
  await click("nav a", "Notifications")
  await sees("main .post", "Out of the tunnel?")

  await click(".menu-me")
  await click("[role=menuitem]", "Log out")
  await sees("h1", "Welcome to Testville")
  await until(`document.cookie === ""`)
  assert.strictEqual(await run(`return sessionStorage.errors ?? ""`), "")
}

it.live.skipIf(process.platform !== "linux")(
  "signs up, writes, returns after a week, reads in a tunnel, and logs out",
  () => Effect.flatMap(startWebKit, (page) => Effect.promise(() => journey(page))),
  400_000
)
