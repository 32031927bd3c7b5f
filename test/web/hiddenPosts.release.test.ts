/** Posts that a block or a slow search would keep out of sight. */
import { assert, it } from "@effect/vitest"
import { isAccessible } from "./PageSteps.ts"
import { makeCall } from "./Seed.ts"
import { callAs, postWith, runSql, soon, useSite, visitAs } from "./Site.ts"

const site = useSite()
const person = (name: string) => site().seeded.people.get(name)!
const write = async (name: string, status: string, to?: string) =>
  (await callAs(site(), name, "POST", "statuses", { status, in_reply_to_id: to }))["id"]!

it("a moderator reads and deletes the posts of somebody who blocks them", async () => {
  await runSql(site(), (sql) => sql`UPDATE accounts SET role = 'moderator' WHERE username = 'lena'`)
  const last = await write("omar", "Buy now", await write("omar", "Very cheap", await write("omar", "Fine watches")))
  await callAs(site(), "omar", "POST", `accounts/${person("lena").id}/block`)
  const report = await callAs(site(), "sam", "POST", "reports", { account_id: person("omar").id, status_ids: [last] })

  const { close, page } = await visitAs(site(), "lena", `/admin/reports/${report["id"]}`)
  await soon(async () =>
    assert.deepStrictEqual(await page.locator(".ancestors .post-text").allInnerTexts(), ["Fine watches", "Very cheap"])
  )
  await page.goto(`/admin/people/${person("omar").id}`)
  await postWith(page, "Very cheap").waitFor()
  await isAccessible(page)
  await postWith(page, "Very cheap").getByRole("button", { name: "Delete" }).click()
  await page.getByRole("dialog").getByRole("button", { name: "Delete" }).click()
  await postWith(page, "Very cheap").waitFor({ state: "detached" })
  await close()
}, 120_000)

it("the search page follows the link of an empty page", async () => {
  const id = await write("ada", "A purple heron")
  await soon(async () =>
    assert.lengthOf(
      (await makeCall(site().url)("GET", "/api/v2/search?q=purple+heron", person("sam").token))["statuses"],
      1
    )
  )
  const { close, page } = await visitAs(site(), "sam", "/search")
  await page.route(
    ({ pathname, searchParams }) => pathname === "/api/v2/search" && !searchParams.has("max_id"),
    (route) =>
      route.fulfill({
        json: { accounts: [], hashtags: [], statuses: [] },
        headers: { link: `<${site().url}/api/v2/search?max_id=${BigInt(id) + 1n}>; rel="next"` }
      })
  )
  await page.goto("/search?q=“purple heron”")
  await page.locator("mark", { hasText: "purple heron" }).waitFor()
  await page.goto("/search?q=“heron purple”")
  await page.locator("main .state-title", { hasText: "heron purple" }).waitFor()
  await close()
}, 120_000)
