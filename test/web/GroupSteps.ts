/** Longer steps on the pages of groups. */
import { assert } from "@effect/vitest"
import type { Page } from "playwright-core"
import { choose, confirm, follow, isAccessible, press, sees } from "./PageSteps.ts"
import { postWith } from "./Site.ts"

export const opensRequests = async (page: Page, group: string): Promise<void> => {
  await follow(page, /^Notifications/)
  await sees(page, `asked to join ${group}`)
  await isAccessible(page)
  await follow(page, "View requests")
}

/** A part of the name is not enough. */
export const deleteGroup = async (page: Page, name: string): Promise<void> => {
  await press(page, "Delete group")
  const typed = page.getByLabel("type the group’s name")
  await typed.fill(name.slice(0, -1))
  await typed.press("Enter")
  assert.isTrue(await page.getByRole("dialog").getByRole("button", { name: "Delete group" }).isDisabled())
  await isAccessible(page)
  await typed.fill(`${name} `)
  await confirm(page, "Delete group")
}

/** Waits for the response. The page shows the block earlier, and a reload would cancel the request. */
export const blockGroup = async (page: Page, name: string): Promise<void> => {
  await press(page, `Options for ${name}`)
  await choose(page, `Block ${name}`)
  await sees(page, "it can’t invite you")
  await Promise.all([page.waitForResponse("**/block"), confirm(page, "Block")])
}

export const findsOnly = async (page: Page, words: string, text: string): Promise<void> => {
  await page.locator("main").getByRole("link", { name: "Search" }).click()
  await page.getByLabel("Search this group’s posts").fill(words)
  await page.keyboard.press("Enter")
  await postWith(page, text).waitFor()
  assert.strictEqual(await page.locator("main .post:visible").count(), 1)
  await isAccessible(page)
}

/** The staff has the longest menu. On a small laptop it needs no scrolling. */
export const staffMenuFits = async (page: Page): Promise<void> => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await page.goto("/")
  await page.locator(".menu a[href='/admin']").waitFor()
  assert.strictEqual(await page.locator("nav.menu").evaluate((menu) => menu.scrollHeight - menu.clientHeight), 0)
}

export const readsAsStaff = async (page: Page, group: string, post: string): Promise<void> => {
  await page.locator(".group-row", { hasText: group }).getByRole("button", { name: "Read posts" }).click()
  await sees(page, "The moderation log records that you read it.")
  await confirm(page, "Read posts")
  await postWith(page, post).waitFor()
  await isAccessible(page)
  await page.goto("/admin/log")
  await sees(page, "read the private group")
}

/** Fills in the form for a private class, with the username of a member. */
export const triesTakenName = async (page: Page): Promise<void> => {
  await page.getByLabel("Name", { exact: true }).fill("Class 5b")
  await page.getByLabel("Username").fill("marta")
  await page.getByLabel("Description").fill("Homework, trips and questions.")
  await page.getByLabel("Rules", { exact: true }).fill("Be kind.\nNo answers before Friday.")
  await page.getByLabel("Private group").check()
  assert.isTrue(await page.getByLabel("By invitation only").isChecked())
  await press(page, "Create group")
  await sees(page, "This username is already taken.")
  await isAccessible(page)
}
