/** A filter works on the pages that it names, and on no others. */
import { assert, it } from "@effect/vitest"
import { press } from "./PageSteps.ts"
import { callAs, postWith, soon, useSite, visitAs } from "./Site.ts"

const site = useSite()

const write = (name, status, more = {}) => callAs(site(), name, "POST", "statuses", { status, ...more })

const addFilter = (name, title, keyword, context, filter_action = "warn") =>
  callAs(site(), name, "POST", "../v2/filters", { title, context, filter_action, keywords_attributes: [{ keyword }] })

it("covers a post, and its copy in a quote, only in its own context", async () => {
  const contexts = ["home", "notifications", "public", "thread", "account"]
  for (const context of contexts) await addFilter("ada", `for ${context}`, "plums", [context])
  await addFilter("ada", "for nothing here", "pears", ["notifications"], "hide")
  const { id } = await write("lena", "@ada Plums #fruit")
  await write("lena", "Look #fruit", { quoted_status_id: (await write("omar", "Ripe pears")).id })
  const { close, page } = await visitAs(site(), "ada", "/")
  const paths = ["/", "/notifications", "/tags/fruit", `/@lena/${id}`, "/@lena"]
  for (const [i, path] of paths.entries()) {
    await page.goto(path)
    assert.include(await postWith(page, "Plums").locator("summary").innerText(), `for ${contexts[i]}`)
    if (i % 2 === 0) await postWith(page, "Look").getByText("Ripe pears").waitFor()
  }
  await close()
}, 120_000)

it("an unnamed filter shows its new word after an edit", async () => {
  await addFilter("sam", "rain", "rain", ["home"])
  const { close, page } = await visitAs(site(), "sam", "/settings/filters")
  await page.getByRole("button", { name: "rain" }).click()
  await page.getByLabel("Words or phrases").fill("snow")
  await press(page, "Save")
  await soon(async () =>
    assert.deepEqual(await page.locator(".line-link:visible strong", { hasText: /rain|snow/ }).allInnerTexts(), [
      "snow"
    ])
  )
  await close()
}, 120_000)

it("Explore leaves out a dismissed post, also among the newest", async () => {
  const { id } = await write("omar", "Not again")
  await write("omar", "Something else")
  await callAs(site(), "noor", "POST", "../x/timelines/for-you/show_less", { status_id: id })
  const { close, page } = await visitAs(site(), "noor", "/about")
  await page.route(/trends\/(statuses|community)/, (route) => route.fulfill({ json: [] }))
  await page.goto("/explore")
  await postWith(page, "Something else").waitFor()
  assert.strictEqual(await postWith(page, "Not again").count(), 0)
  await close()
}, 120_000)
