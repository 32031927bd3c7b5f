/**
 * Tests how people find out about each other, keep each other away, and get help from moderators, in a real browser.
 */
import { assert, beforeAll, describe, it } from "@effect/vitest"
import * as WebhookReceiver from "@rookery/testkit/servers/WebhookReceiver"
import { Effect } from "effect"
import { readFile } from "node:fs/promises"
import type { Page, Request } from "playwright-core"
import * as Program from "../cluster/Program.ts"
import { seriousProblems } from "./Accessibility.ts"
import { password } from "./Seed.ts"
import { callAs, hasTitle, postWith, runSql, soon, useSite, type Visit, visit, visitAs } from "./Site.ts"
import * as Webhooks from "./Webhooks.ts"

const site = useSite()

const call = (name: string, path: string, body: object = {}) => callAs(site(), name, "POST", path, body)

beforeAll(async () => {
  await Effect.runPromise(
    Program.run("rookery", [
      "accounts",
      "create",
      "mona",
      "--email",
      "mona@rookery.example",
      "--password",
      password,
      "--admin"
    ], { DATABASE_URL: site().databaseUrl })
  )
})

/** Closes the browser's profile. Returns what went wrong in it. */
const finish = async ({ close, problems }: Visit): Promise<ReadonlyArray<string>> => {
  await close()
  return problems
}

describe("notifications", () => {
  it("are counted in the title, and new ones wait until the reader wants them", async () => {
    const ada = await visitAs(site(), "ada", "/notifications")
    const { page } = ada
    await page.getByText("liked your post").first().waitFor()
    await hasTitle(page, /^Notifications$/)
    await page.getByRole("link", { name: "Home" }).click()
    await call("marta", "statuses", { status: "@ada will you come to the market?" })
    await hasTitle(page, /^\(1\) /)
    await page.getByRole("link", { name: /^Notifications/ }).click()
    await page.getByText("will you come to the market?").locator("visible=true").first().waitFor()
    await hasTitle(page, /^Notifications$/)
    // Otherwise the list would still count as being opened.
    await page.waitForTimeout(1_600)
    await call("marta", `statuses/${site().seeded.posts[4]}/favourite`)
    await page.getByRole("button", { name: "New notifications" }).click()
    assert.strictEqual(await page.locator("main:focus").count(), 1)
    await page.getByText(/^Marta .*liked your post/).locator("visible=true").last().waitFor()
    assert.deepStrictEqual(await finish(ada), [])
  })
})

describe("a profile's menu", () => {
  it("mutes a person for some time, by keyboard alone, and their posts leave home", async () => {
    const lena = await visitAs(site(), "lena", "/")
    const { page } = lena
    await postWith(page, "Yes.").getByRole("link", { name: "@sam" }).press("Enter")
    await page.getByRole("button", { name: "Options for sam" }).focus()
    await page.keyboard.press("Enter")
    await page.getByRole("menuitem", { name: "Mute sam" }).waitFor()
    assert.deepStrictEqual(await seriousProblems(page), [])
    await page.keyboard.type("Mute")
    await page.keyboard.press("Enter")
    const dialog = page.getByRole("dialog", { name: "Mute sam" })
    await dialog.getByLabel("1 day").focus()
    assert.deepStrictEqual(await seriousProblems(page), [])
    await page.keyboard.press("Space")
    await page.keyboard.press("Enter")
    await dialog.waitFor({ state: "detached" })
    await page.getByText("Muted", { exact: true }).waitFor()
    await page.goBack()
    await postWith(page, "new trees").waitFor()
    await postWith(page, "Yes.").waitFor({ state: "detached" })
    await page.goto("/settings/mutes")
    await page.getByText(/^Until /).waitFor()
    await page.getByRole("button", { name: "Unmute" }).click()
    await page.getByRole("button", { name: "Mute", exact: true }).waitFor()
    assert.deepStrictEqual(await finish(lena), [])
  })
})

describe("For you", () => {
  it("says why each post is there, shows less of one, ends, and follows the reader's controls", async () => {
    // On a busy machine, the first reader gets the common list.
    await soon(async () =>
      assert.notInclude(JSON.stringify(await callAs(site(), "omar", "GET", "../x/timelines/for-you")), "common_list")
    )
    const sam = await visitAs(site(), "sam", "/")
    const { page } = sam
    await page.getByRole("link", { name: "For you" }).click()
    const first = page.locator(".ranked:visible").first()
    await first.locator(".ranked-reason", { hasText: /Ada Birk/ }).waitFor()
    const path = await first.locator(".post").getAttribute("data-href")
    await first.getByRole("button", { name: "More" }).last().click()
    await page.getByRole("menuitem", { name: /^Why/ }).click()
    await page.getByText(/^Score [0-9.]+ · .*Ada Birk/).waitFor()
    await first.getByRole("button", { name: "More" }).last().click()
    await page.getByRole("menuitem", { name: "Show less like this" }).click()
    await page.locator(`.ranked .post[data-href="${path}"]`).waitFor({ state: "detached" })
    await page.getByRole("link", { name: "Adjust this timeline" }).click()
    await page.getByRole("radio", { name: "None" }).check()
    await page.getByLabel("Add a language").selectOption("de")
    await page.getByRole("button", { name: "Undo for all posts (1)" }).click()
    await soon(async () => {
      const controls = await callAs(site(), "sam", "GET", "../x/timelines/for-you/controls")
      assert.deepStrictEqual<unknown>(controls, { strangers: 0, languages: ["de"], show_less: [] })
    })
    await page.goBack()
    await page.getByRole("button", { name: "Look for more" }).waitFor()
    assert.deepStrictEqual(await finish(sam), [])
  })

  it("counts only posts on the screen as seen, and shows earlier ones when all are seen", async () => {
    const read = async (query: string) =>
      Object.values(await callAs(site(), "noor", "GET", `../x/timelines/for-you?limit=40&${query}`))
        .map(({ id }: { id: string }) => id)
    const before = await read("mark_seen=false")
    const noor = await visitAs(site(), "noor", "/")
    const { page } = noor
    await page.setViewportSize({ width: 1_024, height: 400 })
    await page.getByRole("link", { name: "For you" }).click()
    const first = page.locator(".ranked:visible .post").first()
    const shown = (await first.getAttribute("data-href"))!.split("/").at(-1)
    await soon(async () => assert.notInclude(await read("mark_seen=false"), shown))
    assert.isAtLeast((await read("mark_seen=false")).length, Math.max(1, before.length - 3))

    await soon(async () => assert.isEmpty(await read("mark_seen=true")))
    await page.reload()
    await page.locator(".ranked-end ~ .ranked").waitFor()
    assert.isTrue(await page.locator(".ranked-end + .ranked .post").first().and(first).isVisible())
    assert.deepStrictEqual(await finish(noor), [])
  })
})

describe("a report", () => {
  it("reaches moderators, who delete the post and close it", async () => {
    const noor = await visitAs(site(), "noor", "/@sam")
    const dialog = noor.page.getByRole("dialog", { name: "Report sam" })
    // The posts to choose from arrive only after the first step.
    const held = Promise.withResolvers()
    await noor.page.route("**/accounts/*/statuses?*", (route) => held.promise.then(() => route.continue()))
    await noor.page.getByRole("button", { name: "Options for sam" }).click()
    await noor.page.getByRole("menuitem", { name: "Report sam" }).click()
    await dialog.getByLabel("It’s spam").check()
    await dialog.getByRole("button", { name: "Next" }).click()
    held.resolve()
    await dialog.getByLabel("Yes.").check()
    await dialog.getByRole("button", { name: "Next" }).click()
    await dialog.getByLabel("What should moderators know?").fill("Again and again")
    await dialog.getByRole("button", { name: "Send report" }).click()
    await dialog.getByText("A moderator will review your report").waitFor()
    assert.deepStrictEqual(await finish(noor), [])

    const mona = await visitAs(site(), "mona", "/admin/reports")
    const { page } = mona
    await page.locator(".menu").getByLabel("1 waiting").waitFor()
    await page.getByText("Again and again").click()
    await page.getByRole("button", { name: "Assign to me" }).click()
    await page.getByText("Assigned to mona").waitFor()
    await page.getByLabel("Note for other moderators").fill("Third time")
    await page.getByRole("button", { name: "Add note" }).click()
    await page.locator("blockquote", { hasText: "Third time" }).waitFor()
    await page.getByRole("button", { name: "Delete post" }).click()
    await page.getByRole("dialog").getByRole("button", { name: "Delete post" }).click()
    await page.locator(".kept", { hasText: "Yes." }).getByText("Deleted since").waitFor()
    await page.getByRole("button", { name: "Resolve" }).click()
    await page.getByLabel("Reason (saved in the log)").fill("Talked to him")
    await page.getByRole("dialog").getByRole("button", { name: "Resolve" }).click()
    await page.getByRole("button", { name: "Reopen" }).click()
    await page.getByRole("dialog").getByRole("button", { name: "Reopen" }).click()
    await page.locator(".menu").getByLabel("1 waiting").click()
    await page.getByRole("link", { name: "Reports 1 Review" }).click()
    await page.getByRole("checkbox", { name: "Select all" }).check()
    await page.getByRole("button", { name: "Resolve selected (1)" }).click()
    await page.getByRole("dialog").getByRole("button", { name: "Resolve selected (1)" }).click()
    await page.getByText("No open reports").waitFor()
    await page.goto("/admin/status")
    await page.getByText("Requests per second").waitFor()
    assert.deepStrictEqual(await finish(mona), [])
  })

  it("shows the earlier posts that the moderator may see, and says where one is missing", async () => {
    const hidden = await call("noor", "statuses", { status: "A note to myself", visibility: "private" })
    const open = await call("noor", "statuses", {
      status: "An open question",
      in_reply_to_id: hidden["id"],
      visibility: "public"
    })
    const rude = await call("sam", "statuses", {
      status: "@noor a rude answer",
      visibility: "direct",
      in_reply_to_id: open["id"]
    })
    const report = await call("noor", "reports", {
      account_id: site().seeded.people.get("sam")!.id,
      status_ids: [rude["id"]]
    })
    const { close, page } = await visitAs(site(), "mona", `/moderation/reports/${report["id"]}`)
    await soon(async () =>
      assert.match(
        await page.locator(".reported-post").innerText(),
        /^An earlier post was deleted.*An open question.*a rude answer/s
      )
    )
    assert.strictEqual(await postWith(page, "A note to myself").count(), 0)
    await close()
  })
})

describe("the staff", () => {
  it("suspends from a post's menu, hears the appeal, and appoints a moderator", async () => {
    const post = await call("sam", "statuses", { status: "Buy my seeds" })
    const mona = await visitAs(site(), "mona", `/@sam/${post["id"]}`)
    const { page } = mona
    await postWith(page, "Buy my seeds").getByRole("button", { name: "More" }).click()
    await page.getByRole("menuitem", { name: "Moderate" }).waitFor()
    assert.deepStrictEqual(await page.locator(".menu-line-danger").allTextContents(), ["Block sam"])
    await page.getByRole("menuitem", { name: "Moderate" }).click()
    await page.getByRole("menuitem", { name: "Warn or restrict @sam" }).click()
    await page.getByRole("radio", { name: /^Suspend/ }).check()
    await page.getByLabel("Duration").selectOption("7 days")
    await page.getByLabel("Message to the person").fill("No advertising")
    assert.deepStrictEqual(await seriousProblems(page), [])
    await page.getByRole("dialog").getByRole("button", { name: "Suspend" }).click()
    await page.getByText("@sam will be told").waitFor()

    const sam = await visit(site(), "/@sam")
    await sam.page.getByText("This account is suspended").waitFor()
    await sam.page.goto("/log-in")
    await sam.page.locator("[name=username]").fill("sam")
    await sam.page.locator("[name=password]").fill(password)
    await sam.page.keyboard.press("Enter")
    // A post that the staff has deleted has its own form.
    const suspension = sam.page.locator("section", { hasText: "Account suspended" })
    await suspension.getByLabel("Why should this be lifted?").fill("They are free")
    await sam.page.getByText("No advertising").waitFor()
    await sam.page.getByText("Buy my seeds").waitFor()
    assert.deepStrictEqual(await seriousProblems(sam.page), [])
    await suspension.getByRole("button", { name: "Send appeal" }).click()
    await sam.page.getByText("The appeal is waiting").waitFor()
    await sam.close()

    await page.goto("/admin/appeals")
    await page.getByRole("link", { name: "Appeals 1 waiting" }).waitFor()
    await page.getByText("They are free").waitFor()
    await page.getByRole("button", { name: "Approve appeal" }).click()
    await page.getByRole("dialog").getByRole("button", { name: "Approve appeal" }).click()
    await page.getByText("No open appeals").waitFor()
    await page.goto("/admin/roles")
    await page.getByLabel("Username").fill("sam")
    await page.getByRole("button", { name: "Set role" }).click()
    await page.locator(".person", { hasText: "@sam" }).getByText("Moderator").waitFor()
    await page.goto("/@sam")
    await postWith(page, "Buy my seeds").locator(".post-time + .staff-badge").waitFor()

    await page.goto("/admin/people")
    await page.getByRole("link", { name: "@sam" }).first().click()
    await page.getByLabel("New username").fill("mods")
    await page.getByRole("button", { name: "Rename" }).click()
    await page.getByText("This name is reserved.").waitFor()
    await page.getByLabel("New username").fill("Samuel")
    await page.getByRole("button", { name: "Rename" }).click()
    await page.getByText("sam → Samuel").waitFor()
    await mona.close()
  })
})

/**
 * Finds names in a source file of the app, so that new pages are checked too. Node cannot import the file, since it
 * leads to JSX.
 */
const namesIn = async (file: string, pattern: RegExp): Promise<ReadonlyArray<string>> => {
  const names = [
    ...(await readFile(new URL(`../../packages/web/src/${file}`, import.meta.url), "utf8")).matchAll(pattern)
  ].map(([, name]) => name!)
  assert.isNotEmpty(names)
  return names
}

/** Returns an address for each route of the app. */
const allPaths = async (): Promise<ReadonlyArray<string>> => {
  const { people, posts } = site().seeded
  const kenji = people.get("kenji")!.id
  const list = await call("ada", "lists", { title: "Birds" })
  await call("ada", `lists/${list["id"]}/accounts`, { account_ids: [kenji] })
  await call("kenji", "statuses", { status: "@ada between us", visibility: "direct" })
  const report = await call("ada", "reports", { account_id: kenji, status_ids: [posts[5]] })
  const examples = {
    ":name/:id": `ada/${posts[1]}`,
    ":name": "lena",
    ":tag": "birds",
    "lists/:id": `lists/${list["id"]}`,
    "reports/:id": `reports/${report["id"]}`,
    "people/:id": `people/${kenji}`
  }
  // owner.release.test.ts checks the sections of the administration area.
  const sections = await namesIn("settings/Sections.ts", /name: "([\w-]+)"/g)
  const paths = (await namesIn("Routes.ts", /"(\/[^"]*)",\s+(?:\(\) => import|load)/g))
    .filter((pattern) => pattern !== "/admin/:section")
    .flatMap((pattern) => pattern.endsWith(":section") ? sections.map((name) => `/settings/${name}`) : [pattern])
    .map((pattern) => Object.entries(examples).reduce((path, [part, example]) => path.replace(part, example), pattern))
  assert.deepStrictEqual(paths.filter((path) => path.includes(":")), [], "these routes need an example")
  return ["/search?q=birds", "/nothing", "/admin/reports", "/admin/people", "/admin/log", "/admin/status", ...paths]
}

/** Opens pages as a link in the app does, and returns their problems. */
const problemsOf = async (page: Page, paths: ReadonlyArray<string>): Promise<ReadonlyArray<string>> => {
  const loading = new Set<Request>()
  page.on("request", (request) => loading.add(request)).on("requestfinished", (request) => loading.delete(request)).on(
    "requestfailed",
    (request) => loading.delete(request)
  )
  const problems: Array<string> = []
  for (const path of paths) {
    await page.evaluate(
      `history.pushState(null, "", "${path}"); dispatchEvent(new PopStateEvent("popstate")); new Promise(requestAnimationFrame)`
    )
    await soon(async () => assert.strictEqual(await page.locator(".skeleton:visible").count() + loading.size, 0, path))
    problems.push(...(await seriousProblems(page)).map((problem) => `${path} ${problem}`))
  }
  return problems
}

it("the server answers a reload of any page of the app", async () => {
  const failing: Array<string> = []
  for (const path of await allPaths()) {
    const answer = await fetch(site().url + path)
    await answer.arrayBuffer()
    if (answer.status >= 500) failing.push(path)
  }
  assert.deepStrictEqual(failing, [])
})

describe("axe finds nothing serious in either theme", () => {
  it("on any page of the app", async () => {
    const paths = (await allPaths()).filter((path) => path !== "/signed-in")
    for (
      const [name, own] of Map.groupBy(
        paths,
        (path) => /^\/(?:admin|moderation)/.test(path) ? "mona" : "ada"
      )
    ) {
      const person = await visitAs(site(), name, "/about")
      assert.deepStrictEqual(await problemsOf(person.page, own), [])
      assert.deepStrictEqual(await finish(person), [])
    }
  }, 600_000)

  it("on the pages for visitors, with a tablet", async () => {
    const { close, page } = await visit(site(), "about:blank", { viewport: { width: 820, height: 900 } })
    for (const path of [
      "/",
      "/signed-in",
      "/log-in",
      "/sign-up",
      "/forgot-password",
      "/reset-password",
      "/oauth/authorize"
    ]) {
      await page.goto(path)
      assert.deepStrictEqual(await seriousProblems(page), [], path)
    }
    await close()
  })
})

describe("webhooks", () => {
  it.live(
    "are made, tried and removed by the owner",
    () =>
      Effect.scoped(Effect.flatMap(WebhookReceiver.start, (receiver) =>
        Effect.promise(async () => {
          await runSql(site(), (sql) => sql`UPDATE accounts SET role = 'owner' WHERE username = 'mona'`)
          const { close, page } = await visitAs(site(), "mona", "/admin/webhooks")
          await Webhooks.manage(page, receiver)
          await close()
        }))),
    180_000
  )
})
