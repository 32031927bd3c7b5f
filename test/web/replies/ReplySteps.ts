/** Who may reply, in a real browser. Each story returns the problems that the browser has logged. */
import { assert } from "@effect/vitest"
import type { Locator, Page } from "playwright-core"
import { audienceIs, choose, isAccessible, openAudience, press, sees, send, textBox } from "../PageSteps.ts"
import { makeCall } from "../Seed.ts"
import { callAs, postWith, type Site, visitAs } from "../Site.ts"

const inMenu = async (page: Page, post: Locator, item: string) => {
  await post.getByRole("button", { name: "More" }).click()
  await choose(page, item)
}

export const limitsReplies = async (site: Site) => {
  const { close, page, problems } = await visitAs(site, "lena", "/write")
  await textBox(page).fill("Ask me about magpies, @sam")
  await openAudience(page)
  await page.getByRole("combobox", { name: "Who can reply" }).selectOption("mentioned")
  const [answer] = await Promise.all([page.waitForResponse("**/api/v1/statuses"), send(page).click()])
  const { id, reply_policy } = await answer.json()
  assert.strictEqual(reply_policy, "mentioned")
  await callAs(site, "sam", "POST", "statuses", { status: "Magpies are thieves", in_reply_to_id: id })

  const other = await visitAs(site, "kenji", `/@lena/${id}`)
  const why = "Only people the author mentioned can reply in this thread."
  await audienceIs(other.page, why)
  const reply = postWith(other.page, "Magpies are thieves")
  assert.strictEqual(await reply.locator(".action-reply").getAttribute("aria-disabled"), "true")
  await reply.focus()
  await other.page.keyboard.press("r")
  await other.page.getByText(why).nth(1).waitFor()
  await isAccessible(other.page)

  await page.goto(`/@lena/${id}`)
  await inMenu(page, postWith(page, "Magpies are thieves"), "Hide reply from my thread")
  await postWith(page, "Magpies are thieves").waitFor({ state: "hidden" })
  await press(page, "Show hidden replies")
  await sees(page, "Hidden by the author of the thread")
  await inMenu(page, postWith(page, "Magpies are thieves"), "Show reply in my thread")
  await page.getByText("Hidden by the author of the thread").waitFor({ state: "hidden" })

  // The refusal of a reply that was begun before the change is not taken for a lost login.
  const setPolicy = async (name: string) => {
    await inMenu(page, postWith(page, "Ask me about magpies"), "Who can reply")
    await page.getByRole("radio", { name }).check()
    await Promise.all([page.waitForResponse("**/interaction_policy"), press(page, "Save")])
  }
  await setPolicy("Anyone can reply")
  await other.page.routeWebSocket(/streaming/, () => {})
  await other.page.goto(`/write?reply=${id}`)
  await textBox(other.page).fill("Do they sing?")
  await setPolicy("No replies")
  await send(other.page).click()
  await other.page.getByRole("alert").getByText("The author has turned off replies in this thread.").waitFor()
  await Promise.all([close(), other.close()])
  return problems
}

export const locksThread = async (site: Site) => {
  const callX = (name: string, path: string, body?: object) =>
    makeCall(site.url)("POST", `/api/x/${path}`, site.seeded.people.get(name)!.token, body)
  const group = await callX("lena", "groups", { username: "crows", visibility: "public", display_name: "Crows" })
  await callX("kenji", `groups/${group.id}/join`)
  const { id } = await callAs(site, "kenji", "POST", "statuses", { status: "Crows or ravens?", group_id: group.id })

  const { close, page, problems } = await visitAs(site, "lena", `/@kenji/${id}`)
  await inMenu(page, postWith(page, "Crows or ravens?"), "Lock thread")
  await sees(page, "Locked by the moderators")
  await page.goto(`/write?group=${group.id}`)
  await openAudience(page)
  for (const name of ["Members can reply", "Only my followers can reply"]) {
    await page.getByRole("option", { name }).waitFor({ state: "attached" })
  }
  await page.goto("/groups/@crows/manage")
  await page.getByLabel("Only moderators can start threads").check()
  await Promise.all([page.waitForResponse((one) => one.request().method() === "PATCH"), press(page, "Save")])

  const member = await visitAs(site, "kenji", "/groups/@crows")
  await sees(member.page, "Only moderators can start threads in this group.")
  await member.page.getByTitle("The group’s moderators have locked this thread.").waitFor()
  await member.page.goto(`/write?group=${group.id}`)
  await audienceIs(member.page, "Only moderators can start threads in this group.")
  await Promise.all([close(), member.close()])
  return [...problems, ...member.problems]
}
