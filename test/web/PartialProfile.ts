/** A profile whose posts are in a datacenter that is unavailable. */
import { assert } from "@effect/vitest"
import { type Site, visitAs } from "./Site.ts"

export const claimsNoPostsOnlyIfWhole = async (site: Site): Promise<void> => {
  const { close, page } = await visitAs(site, "sam", "/about")
  let headers = {}
  await page.route(/\/api\/v1\/accounts\/\d+\/statuses/, (route) => route.fulfill({ json: [], headers }))
  const claim = page.getByText("hasn’t posted yet").filter({ visible: true })
  await page.goto("/@ada")
  await page.getByRole("link", { name: "Pictures" }).click()
  await claim.waitFor()
  headers = { "x-rookery-partial": "true" }
  for (const tab of ["With replies", "Posts"]) {
    await page.getByRole("link", { name: tab, exact: true }).click()
    await page.locator("a[aria-current=page]:visible").getByText(tab, { exact: true }).waitFor()
    await page.locator(".partial-note:visible").waitFor()
    assert.strictEqual(await claim.count(), 0, tab)
  }
  await close()
}
