/** A pile-on in a real browser, on a phone. */
import { assert, it } from "@effect/vitest"
import { seriousProblems } from "./Accessibility.ts"
import { people } from "./People.ts"
import { callAs, useSite, visitAs } from "./Site.ts"

const site = useSite({ isStory: true })

it("a member turns safety mode on, spares one stranger and blocks the others", async () => {
  const asMarta = (method, path) => callAs(site(), "marta", method, path)
  for (const { name } of people.filter((one) => one.name !== "marta")) {
    const { account } = await callAs(site(), name, "POST", "statuses", { status: "@marta You are wrong" })
    await asMarta("POST", `accounts/${account.id}/unfollow`)
  }
  const phone = { viewport: { width: 390, height: 800 } }
  const { close, page, problems } = await visitAs(site(), "marta", "/settings/notifications", phone)
  const press = (name) => page.getByRole("button", { name, exact: true }).click()
  // Small pages, so that "Select all" spans several.
  await page.route("**/api/v1/notifications/requests*", (route) => {
    const url = new URL(route.request().url())
    url.searchParams.set("limit", "2")
    return route.continue({ url: url.href })
  })
  await press("Turn on for a day")
  await page.getByText("Safety mode is on until").waitFor()
  const [spared, ...others] = (await asMarta("GET", "notifications/requests")).map(({ account }) => account.acct)
  assert.isAbove(others.length, 2)

  await page.getByRole("link", { name: "Filtered notifications" }).click()
  await press("Select all")
  await page.getByRole("checkbox", { name: `@${spared}`, checked: true }).click()
  assert.deepStrictEqual(await seriousProblems(page), [])
  await press(`Block (${others.length})`)
  await press("Block")
  await press("Select all")
  await press("Dismiss (1)")
  await page.getByText("No filtered notifications").waitFor()
  assert.sameMembers((await asMarta("GET", "blocks")).map(({ acct }) => acct), others)

  await press("Turn off")
  await page.getByRole("button", { name: "Turn on for a week" }).waitFor()
  assert.deepStrictEqual(problems, [])
  await close()
}, 180_000)
