/** Stories in which the viewer acts in one window, while the other shows something that this changes. */
import * as Seeded from "@rookery/testkit/Seeded"
import type { Page } from "playwright-core"
import { choose, confirm, press, textBox, useTool } from "../PageSteps.ts"
import { postWith } from "../Site.ts"
import type { Story } from "./Run.ts"

const chooseFor = async (page: Page, text: string, item: string): Promise<void> => {
  await postWith(page, text).locator(".action-more").click()
  await choose(page, item)
}

const submit = async (page: Page, text: string): Promise<void> => {
  await textBox(page).fill(text)
  await page.locator(".composer:visible .button-main").click()
  await textBox(page).waitFor({ state: "detached" })
}

export const listSwitch: Story = async ({ lists, open, page, random, step, watch }) => {
  await watch("/")
  await open(`${lists.open}/edit?show=settings`)
  const toggle = async (): Promise<void> => {
    await page.getByLabel("Hide these posts from Home").filter({ visible: true }).click()
    await press(page, "Save")
  }
  await step("the viewer hides the list from Home", toggle)
  if (random.chance(0.5)) await step("the viewer shows it in Home again", toggle)
  else await open("/")
}

export const listDeleted: Story = async ({ lists, open, page, step, watch }) => {
  await watch("/", "/", "/lists", lists.exclusive)
  await open(`${lists.exclusive}/edit?show=settings`)
  await step("the viewer deletes a list that Home leaves out", async () => {
    await press(page, "Delete list")
    await confirm(page, "Delete list")
    await page.waitForURL("**/lists")
  })
  await open("/")
}

export const muteAgain: Story = async ({ eve, open, page, step, watch }) => {
  await watch("/settings/mutes", eve.profile)
  await open("/settings/mutes")
  await step("the viewer unmutes Eve, whose mute had an end, and mutes her again", async () => {
    const row = page.locator(".person:visible", { hasText: eve.name })
    for (const name of ["Unmute", "Mute"]) await row.getByRole("button", { name, exact: true }).click()
  })
}

export const relationEndsAndReturns: Story = async ({ bob, ned, open, page, random, step, watch }) => {
  const kind = random.pick(["Follow", "Mute", "Block"])
  await watch("/", "/public", kind === "Follow" ? `${bob.profile}/following` : `/settings/${kind.toLowerCase()}s`)
  await open(ned.profile)
  const toggle = async (item: string): Promise<void> => {
    if (kind === "Follow") return page.locator(".profile:visible button[aria-pressed]").click()
    await page.getByRole("button", { name: "Options for" }).click()
    await page.getByRole("menuitem", { name: new RegExp(`^${item} `) }).click()
    if (item === kind) await confirm(page, kind)
  }
  await step(`the viewer changes the relation to Ned: ${kind}`, () => toggle(kind))
  await step("the viewer changes it back", () => toggle(`Un${kind.toLowerCase()}`))
}

export const ownReactions: Story = async ({ ada, bob, open, page, random, step, tag, watch }) => {
  await open("/", ada.profile, `/tags/${tag}`)
  for (const kind of Seeded.shuffled(random, ["like", "bookmark", "repost"]).slice(1)) {
    await watch("/", { like: "/favourites", bookmark: "/bookmarks", repost: bob.profile }[kind])
    const toggle = async (): Promise<void> => {
      await postWith(page, "By Ada").locator(`.action-${kind}`).last().click()
      if (kind === "repost") await page.getByRole("menuitem").first().click()
    }
    await step(`the viewer presses ${kind}`, toggle)
    if (random.chance(0.7)) await step(`the viewer undoes the ${kind}`, toggle)
  }
}

export const ownVote: Story = async ({ ada, open, page, step, watch }) => {
  await watch("/", ada.profile)
  await open("/")
  await step("the viewer votes", async () => {
    await page.getByRole("radio", { name: "Rooks" }).first().check()
    await page.getByRole("button", { name: "Vote", exact: true }).first().click()
  })
}

export const ownPost: Story = async ({ bob, open, page, random, step, watch }) => {
  await watch("/", bob.profile, "/public")
  await open(bob.profile)
  await step("the viewer posts", async () => {
    await page.locator(".menu-write").click()
    await submit(page, "Lunch at 12")
  })
  await step("the viewer edits the post", async () => {
    await chooseFor(page, "Lunch at 12", "Edit")
    await submit(page, "Lunch at 1")
  })
  if (random.chance(0.5)) await step("the viewer pins it", () => chooseFor(page, "Lunch at 1", "Pin to profile"))
  await step("the viewer deletes it", async () => {
    await chooseFor(page, "Lunch at 1", "Delete")
    await confirm(page, "Delete")
  })
}

export const ownReply: Story = async ({ bob, open, page, sam, step, watch }) => {
  await watch("/", sam.profile, `${bob.profile}?show=replies`)
  await open("/", sam.profile)
  await step("the viewer replies to Sam", async () => {
    await postWith(page, `Hello from ${sam.name}`).locator(".action-reply").click()
    await submit(page, `@${sam.name} Hello to you`)
  })
}

export const ownMessage: Story = async ({ ada, open, page, step, watch }) => {
  await watch("/conversations", `/conversations/@${ada.name}`)
  await open(`/conversations/@${ada.name}`)
  await step("the viewer sends a message", async () => {
    await page.getByRole("textbox", { name: "Write a message" }).fill("On my way")
    await press(page, "Send")
  })
}

export const ownScheduledPost: Story = async ({ open, page, step, watch }) => {
  await watch("/drafts")
  await open("/lists")
  await step("the viewer schedules a post", async () => {
    await page.locator(".menu-write").click()
    await useTool(page, "Post later")
    await page.locator(".time-field input").fill("2099-01-01T12:00")
    await submit(page, "Much later")
  })
}

export const hashtagFollowed: Story = async ({ open, page, step, tag, watch }) => {
  await watch("/", "/followed-tags")
  await open(`/tags/${tag}`)
  const toggle = () => page.locator(".page-header:visible button[aria-pressed]").click()
  await step("the viewer follows the hashtag", toggle)
  await step("the viewer unfollows it", toggle)
}
