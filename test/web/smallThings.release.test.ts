/** Tests in a real browser what must fit on a small screen, and counts and addresses that must agree. */
import { assert, it } from "@effect/vitest"
import { clusterOf } from "./ClusterFixture.ts"
import { phone } from "./Phone.ts"
import { makeCall } from "./Seed.ts"
import { callAs, runSql, useSite, visitAs } from "./Site.ts"

const site = useSite()

const idOf = async (name: string) => (await callAs(site(), name, "GET", "accounts/verify_credentials")).id
const otherThan = (name: string) => [...site().seeded.people.keys()].find((one) => one !== name)!

it("a phone shows whole tabs and readable handles, and search tips in the reader's language", async () => {
  const name = otherThan("marta")
  await callAs(site(), name, "PATCH", "accounts/update_credentials", {
    display_name: "野鳥観察クラブ Wilhelmina W. Woodward"
  })
  await callAs(site(), name, "POST", "statuses", { status: "おはようございます" })
  await makeCall(site().url)("POST", "/api/x/groups", site().seeded.people.get("marta")!.token, {
    username: "walks",
    visibility: "public"
  })
  // The steps of the login are in English.
  await (await visitAs(site(), "marta", "/")).close()
  for (const locale of ["ja", "de"]) {
    const small = await visitAs(site(), "marta", `/@${name}`, {
      ...phone,
      viewport: { width: 340, height: 740 },
      locale
    })
    await small.page.locator("main .post").first().waitFor()
    const squeezed = `[...document.querySelectorAll(".post-author .handle")]
      .filter((one) => one.scrollWidth > one.clientWidth + 1 && one.clientWidth < 70).length`
    assert.strictEqual(await small.page.evaluate(squeezed), 0)
    for (const path of [`/@${name}`, "/explore", "/groups/@walks"]) {
      await small.page.goto(path)
      await small.page.locator(".tabs").first().waitFor()
      const cut = `[...document.querySelectorAll(".tabs")].filter((one) => one.scrollWidth > one.clientWidth).length`
      assert.strictEqual(await small.page.evaluate(cut), 0, `${locale} ${path}`)
    }
    await small.page.goto("/search?q=during:3/4/2026")
    await small.page.locator(".search-tips summary").click()
    await small.page.getByText(locale === "ja" ? "鳥 -カラス" : "Vögel -Krähen").waitFor()
    await small.page.getByText("during:2026-01-31").waitFor()
    await small.page.getByText(locale === "ja" ? "日付として読み取れません" : "kein eindeutiges Datum").waitFor()
    await small.close()
  }
}, 180_000)

it("the cards of cells stay above what follows them", async () => {
  await runSql(site(), (sql) => sql`UPDATE accounts SET admin = true WHERE username = 'marta'`)
  const { close, page } = await visitAs(site(), "marta", "/")
  for (const cells of [2, 3, 4]) {
    await page.route("**/api/x/admin/cluster?*", (route) => route.fulfill({ json: clusterOf({ cells, runners: 2 }) }))
    await page.goto("/admin/cluster")
    await page.locator(".cluster-diagram").waitFor()
    for (const width of [390, 1280]) {
      await page.setViewportSize({ width, height: 700 })
      const overlap = await page.evaluate(`{
        const diagram = document.querySelector(".cluster-diagram")
        const lowest = Math.max(...[...diagram.querySelectorAll(".cluster-card")].map((one) => one.getBoundingClientRect().bottom))
        lowest - diagram.getBoundingClientRect().bottom - parseFloat(getComputedStyle(diagram).marginBlockEnd)
      }`)
      assert.isAtMost(Number(overlap), 0, `${cells} cells at ${width} px`)
    }
  }
  await close()
}, 180_000)

it("a post's uri opens it, a poll counts people, and an import counts as its preview does", async () => {
  const name = otherThan("marta")
  const poll = { options: ["Tea", "Cake"], multiple: true, expires_in: 3_600 }
  const post = await callAs(site(), name, "POST", "statuses", { status: "Which?", visibility: "public", poll })
  await callAs(site(), "marta", "POST", `polls/${post.poll.id}/votes`, { choices: [0, 1] })
  await callAs(site(), "marta", "POST", `accounts/${await idOf(name)}/follow`)
  assert.strictEqual((await fetch(post.account.uri)).url, post.account.url)
  const { close, page } = await visitAs(site(), "marta", "/")
  await page.goto(post.uri)
  await page.getByText("1 person voted").first().waitFor()
  const address = `${name}@${new URL(site().url).host}`

  for (
    const [file, text, button] of [
      ["lists.csv", `Birds,${address}\nTrains,${address}\n`, "Add 1 account to lists"],
      ["bookmarks.csv", `${post.uri}\n${post.url}\n`, "Bookmark 1 post"]
    ]
  ) {
    await page.goto("/settings/account")
    await page.locator(".import input[type=file]").setInputFiles({
      name: file,
      mimeType: "text/csv",
      buffer: Buffer.from(text)
    })
    await page.getByRole("button", { name: button }).click()
    await page.getByText("Imported 1 of 1.").waitFor()
  }
  const lists = await callAs(site(), "marta", "GET", `accounts/${await idOf(name)}/lists`)
  assert.includeMembers(lists.map(({ title }) => title), ["Birds", "Trains"])
  await close()
}, 180_000)

it("a removed member deletes his post on the group's page", async () => {
  const name = otherThan("marta")
  const call = (who: string, method: string, path: string, body?: object) =>
    makeCall(site().url)(method, `/api/x/${path}`, site().seeded.people.get(who)!.token, body)
  const path = `groups/${(await call("marta", "POST", "groups", { username: "choir", visibility: "private" })).id}`
  await call("marta", "POST", `${path}/invitations`, { account_id: await idOf(name) })
  await call(name, "POST", `${path}/join`)
  await callAs(site(), name, "POST", "statuses", { status: "@choir I regret this" })
  await call("marta", "DELETE", `${path}/members/${await idOf(name)}`)

  const { close, page, problems } = await visitAs(site(), name, "/groups/@choir", phone)
  await page.getByText("I regret this").scrollIntoViewIfNeeded()
  await page.locator(".group-own").getByRole("button", { name: "Delete" }).click()
  await page.getByRole("alertdialog").or(page.getByRole("dialog")).getByRole("button", { name: "Delete" }).click()
  await page.locator(".group-own").waitFor({ state: "detached" })
  assert.isEmpty(await call(name, "GET", `${path}/own_statuses`))
  assert.deepStrictEqual(problems, [])
  await close()
}, 180_000)
