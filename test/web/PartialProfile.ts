/** A profile whose posts are in a datacenter that is unavailable. */
import { type Site, visitAs } from "./Site.ts"

/** Returns the tabs that say after an empty, partial response that there are no posts. */
export const tabsThatClaimNoPosts = async (site: Site): Promise<ReadonlyArray<string>> => {
  const { close, page } = await visitAs(site, "sam", "/about")
  let headers = {}
  await page.route(/\/api\/v1\/accounts\/\d+\/statuses/, (route) => route.fulfill({ json: [], headers }))
  const claim = page.getByText("No posts to show").filter({ visible: true })
  await page.goto("/@ada")
  await page.getByRole("link", { name: "Pictures" }).click()
  await claim.waitFor()
  headers = { "x-rookery-partial": "true" }
  const tabs: Array<string> = []
  for (const tab of ["With replies", "Posts"]) {
    await page.getByRole("link", { name: tab, exact: true }).click()
    await page.locator("a[aria-current=page]:visible").getByText(tab, { exact: true }).waitFor()
    await page.locator(".partial-note:visible").waitFor()
    if (await claim.count() > 0) tabs.push(tab)
  }
  await close()
  return tabs
}
