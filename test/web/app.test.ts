/** Tests the web app in a real browser, as people use it. No page may log an error or lose a request. */
import { assert, describe, it } from "@effect/vitest"
import { languages } from "@rookery/domain/words/Languages"
import { wordsIn } from "@rookery/domain/words/Words"
import { ensureBuilt } from "@rookery/web/Build"
import { readdirSync, readFileSync } from "node:fs"
import type { Locator, Response } from "playwright-core"
import { seriousProblems } from "./Accessibility.ts"
import { logIn } from "./Browser.ts"
import * as FirstVisit from "./FirstVisit.ts"
import { openWithMockSockets } from "./PageSteps.ts"
import { withoutPushService } from "./Phone.ts"
import { arriveInHome, callAs, postWith, runSql, soon, until, useSite, visit, visitAs, withWorker } from "./Site.ts"

const site = useSite()

const write = async (name: string, status: string, more: object = {}): Promise<string> =>
  (await callAs(site(), name, "POST", "statuses", { status, ...more }))["id"]!

/** Pixels from the top of the screen. */
const topOf = async (post: Locator): Promise<number> => (await post.boundingBox())!.y

describe("the first visit", () => {
  it("loads little JavaScript, and shows the same post before and after it has started", async () => {
    assert.deepStrictEqual(await FirstVisit.asVisitor(site()), [])
  })

  it("gets only the texts about sanctions from the server's catalogue", async () => {
    const client = `${await ensureBuilt(() => {})}/client`
    const scripts = readdirSync(client, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith(".js"))
      .map((name) => readFileSync(`${client}/${name}`, "utf8")).join("")
    for (const { consent, sanctions } of ["en", "de", "ar"].map(wordsIn)) {
      assert.deepStrictEqual([sanctions.appealLabel, consent.staleHint].map((text) => scripts.includes(text)), [
        true,
        false
      ])
    }
  })
})

describe("the reader's place", () => {
  it("stays when posts come and go, after Back, after a reload, and on another device", async () => {
    const doomed = await write("lena", "Soon gone")
    const { close, page, problems } = await visitAs(site(), "ada", "/", withWorker)
    await postWith(page, "Soon gone").waitFor()
    const post = postWith(page, "eleven years")
    const marker = async () => {
      await page.evaluate(`dispatchEvent(new Event("blur"))`)
      return JSON.stringify(await callAs(site(), "ada", "GET", "markers?timeline[]=home"))
    }
    await soon(async () => assert.include(await marker(), doomed))
    await page.evaluate(`scrollBy(0, ${await topOf(post) - 30})`)
    await soon(async () => assert.notInclude(await marker(), doomed))
    const before = await topOf(post)
    const hasNotMoved = () => soon(async () => assert.closeTo(await topOf(post), before, 2))

    await callAs(site(), "lena", "DELETE", `statuses/${doomed}`)
    for (let i = 0; i < 12; i++) await write(i === 0 ? "ada" : "sam", `Train ${i}`)
    await page.getByRole("button", { name: "11 new posts" }).waitFor()
    await postWith(page, "Soon gone").waitFor({ state: "detached" })
    await hasNotMoved()
    for (const goHome of [() => page.goBack(), () => page.getByRole("link", { name: "Home" }).click()]) {
      await post.getByText("eleven years").click()
      await page.getByText("No replies yet").locator("visible=true").waitFor()
      await goHome()
      await page.getByRole("heading", { name: "Home" }).waitFor()
      await hasNotMoved()
    }

    await page.reload()
    await page.getByRole("button", { name: "11 new posts" }).waitFor()
    const phone = await visitAs(site(), "ada", "/", { viewport: { width: 390, height: 844 } })
    for (const one of [page, phone.page]) {
      assert.include(await one.locator("main .post:visible").first().innerText(), "eleven years")
    }
    assert.deepStrictEqual([...problems, ...phone.problems], [])
    await Promise.all([close(), phone.close()])
  })

  it("gets a summary after a break, and a line where the unread posts end", async () => {
    const lastRead = await write("omar", "Good night")
    await callAs(site(), "noor", "POST", "markers", { home: { last_read_id: lastRead } })
    // The break must begin well before the next post: the time of a post can be some milliseconds behind a marker's.
    await runSql(
      site(),
      (sql) => sql`UPDATE markers SET updated_at = now() - interval '1 hour' WHERE last_read_id = ${BigInt(lastRead)}`
    )
    // The server learns of this change from its change log.
    const markers = () => callAs(site(), "noor", "GET", "markers?timeline[]=home")
    await soon(async () => assert.isBelow(Date.parse((await markers()).home.updated_at), Date.now() - 1_800_000))
    const question = await write("omar", "Tea or coffee?")
    const missed = [question]
    for (const name of ["ada", "marta"]) missed.push(await write(name, "Coffee", { in_reply_to_id: question }))
    for (let i = 0; i < 7; i++) missed.push(await write("marta", `Seedling ${i}`))
    await arriveInHome(site(), "noor", missed)
    const { close, page, problems } = await visitAs(site(), "noor", "/")
    const card = page.getByRole("region", { name: "While you were away" })
    assert.match(
      await card.innerText(),
      /10 posts from 3 people\s+Marta\s+8 posts.*Tea or coffee\?\s+2 people you follow replied/s
    )
    assert.deepStrictEqual(await seriousProblems(page), [])
    await card.getByRole("button", { name: "Show new posts" }).click()
    await postWith(page, "Seedling 0").scrollIntoViewIfNeeded()
    assert.include(await page.locator(".caught-up + .post").textContent(), "Good night")
    assert.deepStrictEqual(problems, [])
    await close()
  })
})

describe("reading", () => {
  it("misses no post when the stream breaks", async () => {
    const { close, page } = await visitAs(site(), "kenji", "/about")
    const sockets = await openWithMockSockets(page, "/")
    await page.locator("main .post:visible").first().waitFor()
    const id = await write("lena", "Did you get this?")
    await arriveInHome(site(), "kenji", [id])
    await sockets[0]!.close()
    await page.getByRole("button", { name: "1 new post" }).click()
    await soon(async () => assert.strictEqual(await postWith(page, "Did you get this?").count(), 1))
    await close()
  })

  it("begins before the app's code is there, asks for nothing twice, and misses no post until the stream opens", async () => {
    assert.deepStrictEqual(await FirstVisit.asMember(site()), [])
  })

  it("logs in and shows a conversation without the functions of Safari 17", async () => {
    const { close, page, problems } = await visit(site(), `/log-in?next=/@marta/${site().seeded.posts[0]}`)
    assert.notInclude(await page.content(), "light-dark(")
    await page.addInitScript("delete AbortSignal.any; delete Map.groupBy; delete Object.groupBy")
    await logIn(page, "noor")
    await postWith(page, "").nth(1).waitFor()
    assert.deepStrictEqual(problems, [])
    await close()
  })

  it("tells an outdated browser so in its language, and leaves it the server's page", async () => {
    const { close, page } = await visit(site(), "about:blank")
    await page.addInitScript(`delete window.CompressionStream
      Object.defineProperty(navigator, "languages", { value: ["fi", location.search.slice(1)] })`)
    for (const { code } of languages) {
      await page.goto(`/@marta/${site().seeded.posts[0]}?${code}`)
      assert.include(await page.locator(`[role=alert][lang=${code}]`).innerText(), "16.4")
    }
    await postWith(page, "Does anybody know what is nesting").waitFor()
    await close()
  })

  it("keeps no offline copy of a post that the server says is gone", async () => {
    const id = await write("lena", "A mistake")
    const { close, page } = await visit(site(), "/about", withWorker)
    const copiesAfterRead = () =>
      page.evaluate<string>(`fetch("/api/v1/statuses/${id}", { cache: "no-store" })
        .then(() => caches.open("answers")).then((cache) => cache.keys()).then((keys) => keys.map(({ url }) => url).join())`)
    await soon(async () => assert.include(await copiesAfterRead(), id))
    await callAs(site(), "lena", "DELETE", `statuses/${id}`)
    await soon(async () => assert.notInclude(await copiesAfterRead(), id))
    await close()
  })

  it("gets offline copies of styles, but not of answers, for a request that forbids caches", async () => {
    const { close, page } = await visit(site(), "/about", withWorker)
    await until(page, "navigator.serviceWorker.controller !== null")
    const paths = ["/theme.css", "/api/v2/instance"]
    const read = (headers: object) =>
      page.evaluate(`Promise.all(${JSON.stringify(paths)}.map((path) =>
        fetch(path, { headers: ${JSON.stringify(headers)}, cache: "no-store" }).then(({ ok }) => ok, () => false)))`)
    // The worker stores a copy after it has answered.
    await soon(async () => {
      await page.context().setOffline(false)
      await read({})
      await page.context().setOffline(true)
      assert.deepStrictEqual(await read({}), [true, true])
    })
    assert.deepStrictEqual(await read({ "cache-control": "no-cache" }), [true, false])
    await close()
  })

  it("takes back a like in all lists, also in one that has not seen it", async () => {
    const id = await write("lena", "Liked elsewhere")
    const { close, page } = await visitAs(site(), "sam", "/@lena")
    const post = postWith(page, "Liked elsewhere")
    await post.waitFor()
    await callAs(site(), "sam", "POST", `statuses/${id}/favourite`)
    await post.getByText("Liked elsewhere").click()
    await post.getByRole("button", { name: "Unlike" }).click()
    await page.goBack()
    await page.locator(".post-main").waitFor({ state: "hidden" })
    assert.strictEqual(await post.locator(".action-like").getAttribute("aria-pressed"), "false")
    await close()
  })

  it("reacts with the keyboard, shows the reactions of others live, and says who reacted", async () => {
    const id = await write("lena", "Worth a party")
    const { close, page, problems } = await visitAs(site(), "sam", `/@lena/${id}`)
    const post = page.locator(".post-main")
    const chips = () => post.locator(".reactions button").allInnerTexts()
    const shows = (...expected: Array<string>) => soon(async () => assert.deepStrictEqual(await chips(), expected))
    await post.getByRole("button", { name: "React" }).waitFor()
    await post.focus()
    await page.keyboard.press("e")
    const usual = page.getByRole("dialog").getByRole("group", { name: "Reactions" }).getByRole("button")
    await soon(async () =>
      assert.strictEqual((await usual.allInnerTexts()).join("").replaceAll("\ufe0f", ""), "👍❤😂🎉😮😢")
    )
    await page.getByRole("dialog").getByRole("searchbox").fill("party popper")
    await page.getByRole("dialog").getByRole("button", { name: "party popper" }).click()
    await shows("🎉 1")
    await post.getByRole("button", { name: "Unlike, 1" }).waitFor()

    await callAs(site(), "marta", "PUT", `../x/statuses/${id}/reaction?emoji=👀`)
    await shows("🎉 1", "👀 1")
    await page.setViewportSize({ width: 320, height: 640 })
    assert.isAtMost(await page.evaluate("document.documentElement.scrollWidth"), 320)
    await post.getByRole("button", { name: "👀 1" }).click()
    await shows("👀 2")
    await post.getByRole("button", { name: "👀 2", pressed: true }).click()
    await shows("👀 1")
    await post.getByRole("button", { name: "Like, 1" }).click()
    await post.getByRole("link", { name: "2 likes" }).click()
    await page.getByRole("navigation", { name: "Reactions" }).getByRole("link", { name: "👀 1" }).click()
    await soon(async () =>
      assert.deepStrictEqual(await page.locator("main .person .handle:visible").allInnerTexts(), ["@marta"])
    )
    assert.deepStrictEqual(problems, [])
    await close()
  })

  it("takes no letters as shortcuts while the search still loads", async () => {
    const { close, page } = await visit(site(), "/public")
    await page.locator("time", { hasText: /^(?:now|\d+[smhd])$/ }).first().waitFor()
    await page.route("**/assets/*.js", () => {})
    await page.keyboard.type("/nest")
    assert.strictEqual(await page.evaluate("location.pathname"), "/search")
    await close()
  })

  it("shows new bookmarks at each visit, and searches beyond their first page", async () => {
    const { close, page, problems } = await visitAs(site(), "marta", "/bookmarks")
    await page.getByText("No bookmarks yet").waitFor()
    const bookmark = (id: string) => callAs(site(), "marta", "POST", `statuses/${id}/bookmark`)
    await bookmark(site().seeded.posts[6]!)
    for (let i = 0; i < 41; i++) await bookmark(await write("sam", `Timetable ${i}`))
    // A busy browser reports an older position of the list's end together with the current one.
    await page.evaluate(`window.IntersectionObserver = class extends IntersectionObserver {
      constructor(report, options) { super((entries) => report([{ isIntersecting: false }, ...entries]), options) }
    }; undefined`)
    await page.getByRole("link", { name: "About" }).click()
    await page.getByRole("link", { name: "Bookmarks" }).click()
    await page.getByRole("searchbox", { name: "Search these posts" }).fill("baume lena")
    await postWith(page, "Bäume").waitFor()
    assert.strictEqual(await postWith(page, "Timetable").count(), 0)
    assert.deepStrictEqual(problems, [])
    await close()
  })

  it("shows what is popular in one's community, says why, and takes back a like that fails", async () => {
    const { close, page } = await visitAs(site(), "omar", "/about")
    // Communities come from a nightly job over a larger graph.
    const json = [await callAs(site(), "omar", "GET", `statuses/${site().seeded.posts[9]}`)]
    await page.route("**/api/x/trends/community?*", (route) => route.fulfill({ json }))
    await page.getByRole("link", { name: "Explore" }).click()
    const section = page.getByRole("region", { name: "Popular in your community" })
    await section.getByRole("button", { name: "More" }).click()
    await page.getByRole("menuitem", { name: "Why am I seeing this?" }).click()
    await page.getByText("It’s popular with people close to those you follow").waitFor()
    await page.route(
      "**/favourite",
      (route) => section.getByRole("button", { name: "Unlike" }).waitFor().then(() => route.abort())
    )
    await section.getByRole("button", { name: "Like" }).click()
    await page.getByText("That didn’t work").waitFor()
    assert.strictEqual(
      await section.getByRole("button", { name: "Like", exact: true }).getAttribute("aria-pressed"),
      "false"
    )
    await close()
  })

  it("shows pictures over the whole screen, by keyboard", async () => {
    const { close, page, problems } = await visit(site(), `/@noor/${site().seeded.posts[10]}`)
    // Until the app has started, the link opens the file. The server writes dates, and the app writes ages.
    await page.locator("time", { hasText: /^(?:now|\d+[smhd])$/ }).waitFor()
    await page.getByRole("img", { name: "The view from my window, evening 1" }).click()
    const viewer = page.getByRole("dialog")
    await viewer.getByText("evening 1").waitFor()
    assert.deepStrictEqual(await seriousProblems(page), [])
    await page.keyboard.press("ArrowRight")
    await until(page, "document.querySelector('.viewer-strip').scrollLeft > 100")
    await page.keyboard.press("Escape")
    await viewer.waitFor({ state: "detached" })
    assert.deepStrictEqual(problems, [])
    await close()
  })
})

// This comes last, since home opens behind the dialog and moves the marker of its reader.
describe("a link", () => {
  it("cannot choose which path of the API the app calls", async () => {
    const evil = encodeURIComponent("../statuses?status=evil#")
    for (const path of [
      `/lists/${evil}/edit`,
      `/admin/people/${evil}`,
      `/@ada/${evil}`,
      `/tags/${evil}`,
      "/tags/...rss"
    ]) {
      assert.strictEqual((await fetch(site().url + path, { headers: { accept: "text/html" } })).status, 404, path)
    }
    const { close, page, problems } = await visitAs(
      site(),
      "ada",
      `/write?reply=${evil}&edit=${evil}&scheduled=${evil}`
    )
    await page.getByLabel("Text of the post").waitFor()
    assert.notInclude(
      await page.evaluate<string>("performance.getEntriesByType('resource').map(({ name }) => name).join()"),
      "evil"
    )
    assert.deepStrictEqual(problems, [])
    await close()
  })
})

/** Clicks a switch, and returns its state before any timer that the click has started. */
const flip = (input: Locator): Promise<boolean> =>
  input.evaluate((element: { readonly checked: boolean; readonly click: () => void }) =>
    new Promise<boolean>((resolve) => {
      setTimeout(() => resolve(element.checked))
      element.click()
    })
  )

describe("push notifications", () => {
  it("are chosen in the settings, shown by the service worker, and open the post as their account", async () => {
    const id = await write("lena", "Pushed to a phone")
    const { close, page, problems } = await visitAs(site(), "sam", "/about", {
      ...withWorker,
      permissions: ["notifications"]
    })
    await page.addInitScript(withoutPushService)
    await page.goto("/log-in?next=/settings/notifications")
    await logIn(page, "omar")
    const saved = async (method: string, change: Promise<unknown>) => {
      const isSaving = (response: Response) =>
        response.url().includes("/push/") && response.request().method() === method
      const [response] = await Promise.all([page.waitForResponse(isSaving), change])
      return await response.json() as { readonly alerts: object }
    }
    const main = page.getByLabel("Notify me on this device")
    const isOn = flip(main)
    assert.include(await saved("POST", isOn), { endpoint: "https://push.test/1", standard: true })
    assert.isTrue(await isOn, "the switch jumped back for a moment")
    const { alerts } = await saved("PUT", page.getByLabel("Likes", { exact: true }).uncheck())
    assert.include(alerts, { favourite: false, follow_request: true, "admin.sign_up": true })
    assert.deepStrictEqual(await seriousProblems(page), [])
    assert.deepStrictEqual(await saved("DELETE", main.uncheck()), {})

    const tools = await page.context().newCDPSession(page)
    const registrationId = new Promise<string>((resolve) =>
      tools.on(
        "ServiceWorker.workerRegistrationUpdated",
        ({ registrations: [one] }) => one && resolve(one.registrationId)
      )
    )
    await tools.send("ServiceWorker.enable")
    const sam = site().seeded.people.get("sam")!.id
    const data = JSON.stringify({
      notification_id: 1,
      preferred_locale: "en",
      icon: "/icon-192.png",
      title: "Lena posted",
      body: "Pushed",
      account_id: sam,
      path: `/@lena/${id}`
    })
    const worker = page.context().serviceWorkers()[0]!
    // Chromium's headless shell shows no notifications, so the test collects them.
    await worker.evaluate(`globalThis.shown = []
      registration.showNotification = async (title, options) => void shown.push({ title, ...options, close() {} })
      undefined`)
    await tools.send("ServiceWorker.deliverPushMessage", {
      origin: site().url,
      registrationId: await registrationId,
      data
    })
    const shown = "shown.map(({ title, body }) => title + ': ' + body)"
    await soon(async () => assert.deepStrictEqual(await worker.evaluate(shown), ["Lena posted: Pushed"]))
    // DevTools cannot tap a notification.
    await worker.evaluate(
      `dispatchEvent(Object.assign(new Event("notificationclick"), { notification: shown[0], waitUntil() {} }))`
    )
    await page.locator(".post-main", { hasText: "Pushed to a phone" }).waitFor()
    assert.include(await page.evaluate<string>("Object.values(localStorage).join()"), `"current":"${sam}"`)
    assert.deepStrictEqual(problems, [])
    await close()
  })
})
