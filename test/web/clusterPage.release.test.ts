/** Tests the page for the cluster with a single process, and with made-up responses of a large cluster. */
import { assert, beforeAll, it } from "@effect/vitest"
import { setTimeout } from "node:timers/promises"
import { seriousProblems } from "./Accessibility.ts"
import { clusterOf } from "./ClusterFixture.ts"
import { runSql, soon, until, useSite, visitAs } from "./Site.ts"

const site = useSite()

beforeAll(() => runSql(site(), (sql) => sql`UPDATE accounts SET admin = true WHERE username = 'marta'`))

const overview = "**/api/x/admin/cluster?*"

/** Returns the elements that stick out of the screen or of their card. */
const overflowing = (page) =>
  page.evaluate(`[...document.querySelectorAll(".cluster *:not(svg *, .hidden)")].filter((one) => {
    const [{ left, right }, card] = [one.getBoundingClientRect(), one.closest(".cluster-card")?.getBoundingClientRect()]
    return right > left && (left < (card?.left ?? 0) - 1 || right > (card?.right ?? innerWidth) + 1)
  }).map((one) => one.outerHTML.slice(0, 100))`)

it("shows a single process and a post's way, and asks nothing once it is left", async () => {
  const { close, page, problems } = await visitAs(site(), "marta", "/admin/cluster")
  await page.getByText("One process is both front and runner").waitFor()
  assert.deepStrictEqual(await page.locator(".cluster-title").allInnerTexts(), ["Rookery", "Postgres"])
  assert.strictEqual(await page.locator(".cluster-map, .cluster-cell").count(), 0)

  const field = page.getByLabel("Link or ID of a public post")
  await field.fill(`${site().url}/@marta/${site().seeded.posts[0]}?from=share`)
  await field.press("Enter")
  await page.getByRole("link", { name: "@marta" }).waitFor()
  await page.getByText("Pull begins at 10,000 followers.").waitFor()
  assert.deepStrictEqual(await seriousProblems(page), [])
  await field.fill("../settings")
  await field.press("Enter")
  await page.getByText("There is no such public post.").waitFor()
  await page.getByRole("button", { name: "Newest post" }).click()
  await page.locator(".cluster-way").waitFor()
  assert.deepStrictEqual(problems, [])

  await page.clock.install()
  await page.route(overview, (route) => route.abort())
  await page.getByRole("alert").getByText("The server does not respond").waitFor()
  let asked = 0
  page.on("request", (request) => request.url().includes("/admin/cluster") && asked++)
  const requestsInAMinute = async () => {
    asked = 0
    for (let n = 0; n < 3; n++) {
      await page.clock.fastForward(20_000)
      await page.evaluate("fetch('/api/x/status').then(() => {})")
    }
    return asked
  }
  assert.isAbove(await requestsInAMinute(), 0)
  await page.locator(".admin-home").click()
  await page.locator(".admin-queues").waitFor()
  // A request may still be under way.
  await soon(async () => assert.strictEqual(await requestsInAMinute(), 0))
  await close()
}, 120_000)

it("stays readable with 16 cells of 8 runners, and works by keyboard", async () => {
  const { close, page, problems } = await visitAs(site(), "marta", "/admin")
  let runners = 8
  await page.route(overview, (route) => {
    const cell = new URL(route.request().url()).searchParams.get("cell")
    return route.fulfill({ json: clusterOf({ cells: 16, runners, cell }) })
  })
  await page.getByRole("link", { name: "Cluster" }).click()
  const [cells, cards] = [page.locator(".cluster-cell"), page.locator(".cluster-runner")]
  await page.getByRole("status").getByText("Restore the link to").waitFor()
  const slowest = await page.locator(".cluster-slow tbody tr").innerText()
  assert.match(slowest, /statuses\s4\s3\ssecs?\sPostgres \(75%\)/, slowest)
  assert.deepStrictEqual([await cells.count(), await cards.count()], [16, 8])
  assert.match(await cells.nth(2).innerText(), /Not responding.*Cut 42 sec.*Backlog 1,250/s)
  assert.match(await cells.nth(1).innerText(), /Needs attention.*Lag 11 ms/s)
  assert.strictEqual(await cells.filter({ hasText: "Healthy" }).count(), 14)
  await page.getByText("More to do: 1", { exact: true }).waitFor()

  await cells.first().focus()
  await page.keyboard.press("Tab")
  await page.keyboard.press("Enter")
  await cards.filter({ hasText: "10.0.2.21" }).getByText("Not reporting").waitFor()
  await until(page, `document.activeElement.matches(".cluster-cell[aria-pressed=true]")`)
  await cards.first().press("Space")
  const lit = `[...document.querySelectorAll(".cluster-map [data-runner]:not([data-dimmed])")]`
  await until(page, `${lit}.length > 0 && ${lit}.every((shard) => shard.dataset.mark === "A")`)
  await cards.first().press("Space")
  assert.deepStrictEqual(await seriousProblems(page), [])

  runners = 7
  await page.getByText("Just moved").waitFor()
  assert.deepStrictEqual(await overflowing(page), [])
  await page.setViewportSize({ width: 390, height: 844 })
  assert.deepStrictEqual(await overflowing(page), [])
  assert.deepStrictEqual(problems, [])
  await close()
}, 120_000)

it("shows the shards without scrolling, a cut link as such, and runners by their number and phase", async () => {
  const { close, page, problems } = await visitAs(site(), "marta", "/admin", {
    viewport: { width: 1_280, height: 800 }
  })
  await page.route(overview, (route) => {
    const json = clusterOf({ cells: 3, runners: 3, hasDetour: true })
    json.details.processes.filter(({ kind }) => kind === "runner").forEach((runner, i) =>
      Object.assign(runner, { number: i + 2, phase: [undefined, "draining", "starting"][i] })
    )
    return route.fulfill({ json })
  })
  await page.getByRole("link", { name: "Cluster" }).click()
  const detour = /Not reachable from .?cell-1.?; .?cell-2.? reaches it/
  await page.getByRole("status").getByText(detour).waitFor()
  assert.match(await page.locator(".cluster-cell").last().innerText(), detour)
  assert.match(
    (await page.locator(".cluster-runner").allInnerTexts()).join(),
    /runner 2\s+Healthy.*runner 3\s+Draining.*runner 4\s+Starting/s
  )
  const marks = `[...new Set([...document.querySelectorAll("[data-mark]")].map((one) => one.dataset.mark))]`
  assert.sameMembers(await page.evaluate(marks), ["2", "3", "4"])
  const map = await page.locator(".cluster-map").boundingBox()
  assert.isBelow(map.y + map.height, 800)
  assert.strictEqual(await page.locator(".cluster-jobs dd").count(), 4)
  assert.deepStrictEqual([await overflowing(page), await seriousProblems(page), problems], [[], [], []])
  await close()
}, 120_000)

it("a post's way follows the cluster, and says when the post's cell is out of reach", async () => {
  const { close, page } = await visitAs(site(), "marta", "/admin")
  let [runners, isCut] = [2, true]
  await page.route(overview, (route) => route.fulfill({ json: clusterOf({ cells: 2, runners }) }))
  await page.route("**/api/x/admin/cluster/posts/7?*", async (route) => {
    if (isCut) return route.fulfill({ status: 503, json: { error: "Unavailable" } })
    const response = await route.fetch({ url: route.request().url().replace("/7?", `/${site().seeded.posts[0]}?`) })
    const json = await response.json()
    json.cells[0].delivery.author.runner = `runner-${runners}`
    return route.fulfill({ json })
  })
  await page.getByRole("link", { name: "Cluster" }).click()
  const field = page.getByLabel("Link or ID of a public post")
  await field.fill("7")
  await field.press("Enter")
  await page.getByText("The post’s cell does not respond.").waitFor()
  isCut = false
  await field.press("Enter")
  await page.locator(".cluster-way").getByText("runner-2").waitFor()
  await field.fill("half typed")
  runners = 1
  await page.locator(".cluster-way").getByText("runner-1").waitFor()
  assert.strictEqual(await field.inputValue(), "half typed")
  await close()
}, 120_000)

it("still shows a picture if every response is slow", async () => {
  const { close, page } = await visitAs(site(), "marta", "/admin")
  await page.route(overview, async (route) => {
    await setTimeout(5_000)
    await route.fulfill({ json: clusterOf({ cells: 2, runners: 2 }) })
  })
  await page.getByRole("link", { name: "Cluster" }).click()
  await page.locator(".cluster-map").waitFor({ timeout: 30_000 })
  assert.strictEqual(await page.locator(".cluster-runner").count(), 2)
  await close()
}, 120_000)

it("is translated, and a member loads none of it in any language", async () => {
  const options = { locale: "ar", viewport: { width: 390, height: 844 } }
  const scriptsOf = async (name, path, ready) => {
    // The first visit logs in, in English.
    await (await visitAs(site(), name, "/about")).close()
    const visit = await visitAs(site(), name, "about:blank", options)
    const scripts = []
    visit.page.on("response", (one) => one.url().includes("/assets/") && scripts.push(one.text().catch(() => "")))
    await visit.page.route(overview, (route) => route.fulfill({ json: clusterOf({ cells: 3, runners: 2 }) }))
    await visit.page.goto(path)
    await visit.page.locator(ready).first().waitFor()
    const all = (await Promise.all(scripts)).join()
    return { ...visit, found: ["cluster-map", "DATABASE_POOL_MAX", "أضف مشغّلًا"].filter((text) => all.includes(text)) }
  }
  const member = await scriptsOf("omar", "/", "main .post")
  assert.deepStrictEqual(member.found, [])
  await member.close()

  const { close, found, page } = await scriptsOf("marta", "/admin/cluster", ".cluster-map")
  assert.lengthOf(found, 3)
  await soon(async () => {
    const [first, second] = await Promise.all([0, 1].map((n) => page.locator(".cluster-cell").nth(n).boundingBox()))
    assert.isAbove(first.x, second.x + second.width)
  })
  assert.deepStrictEqual(await overflowing(page), [])
  await close()
}, 120_000)
