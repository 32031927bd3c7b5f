/**
 * Tests writing in the web app: drafts, pictures, undo, schedules, and the menu of a post. All by keyboard where people
 * would.
 */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import type { Page } from "playwright-core"
import sharp from "sharp"
import { makeClips } from "../video/MakeClips.ts"
import { seriousProblems } from "./Accessibility.ts"
import { describeComposing } from "./Composing.ts"
import { useTool } from "./PageSteps.ts"
import { callAs, postWith, until, useSite, visit, visitAs } from "./Site.ts"

const site = useSite()

/**
 * The first test also waits for the first log-in and for the rules of accessibility. On a busy machine that takes long.
 */
const longMillisMax = 120_000

const field = (page: Page) => page.getByLabel("Text of the post")

const openMenu = async (page: Page, text: string): Promise<void> => {
  await postWith(page, text).getByRole("button", { name: "More" }).press("Enter")
  await page.getByRole("menu").waitFor()
}

/** Returns the texts of a person's posts, the newest first. */
const postsOf = async (name: string): Promise<ReadonlyArray<string>> => {
  const answer = await fetch(`${site().url}/api/v1/accounts/${site().seeded.people.get(name)!.id}/statuses?limit=5`)
  return (await answer.json() as ReadonlyArray<{ readonly content: string }>).map(({ content }) =>
    content.replaceAll(/<[^<>]*>/g, "")
  )
}

const picture = () => sharp({ create: { width: 600, height: 400, channels: 3, background: "#47a" } }).png().toBuffer()

describe("a new post", () => {
  it("is formatted with keys and buttons, has a preview, and keeps its format in an edit", async () => {
    const { close, page, problems } = await visitAs(site(), "ada", "/write")
    await field(page).fill("Steps")
    await page.keyboard.press("Control+A")
    await page.keyboard.press("Control+B")
    await page.keyboard.press("Control+End")
    const preview = page.getByRole("region", { name: "Preview" })
    await preview.locator("strong").waitFor()
    await page.keyboard.type("\nfold `@kenji` as in the guide")
    for (let i = 0; i < "the guide".length; i++) await page.keyboard.press("Shift+ArrowLeft")
    await page.keyboard.press("Control+K")
    await page.keyboard.type(`${site().url}/about`)
    await useTool(page, "Formatting")
    await page.getByRole("button", { name: "Numbered list" }).click()
    await preview.getByRole("listitem").getByText(`(${new URL(site().url).host})`).waitFor()
    assert.deepStrictEqual(await seriousProblems(page), [])
    await page.keyboard.type("\ncrease\nturn\npress\nopen\n\nDone")
    assert.include(await field(page).inputValue(), "/about)\n2. crease\n3. turn\n4. press\n5. open\n\nDone")
    for (const [width, height] of [[390, 450], [1280, 450], [390, 800], [1280, 900]] as const) {
      await page.setViewportSize({ width, height })
      const boxOf = async (selector: string) => (await page.locator(selector).boundingBox())!
      const [dialog, footer] = [await boxOf(".write-dialog"), await boxOf(".composer-footer")]
      assert.isAtMost(footer.y + footer.height, dialog.y + dialog.height + 1, "the toolbars are in the dialog")
      assert.isAbove((await boxOf(".composer-body")).height, 150, "the text has room")
    }
    await page.getByLabel("Plain text").check()
    await preview.getByRole("list").waitFor({ state: "detached" })
    await page.getByLabel("Plain text").uncheck()
    await page.keyboard.press("Control+Enter")
    await postWith(page, "the guide").locator("li code").getByText("@kenji").waitFor()
    await openMenu(page, "the guide")
    await page.getByRole("menuitem", { name: "Edit", exact: true }).click()
    assert.match(await field(page).inputValue(), /^\*\*Steps\*\*\n1\. fold/)
    await field(page).fill("**Stages**\n```\nfold(a)\n  unfold()\n```\n> Slowly\n\n- مرحبا")
    await page.keyboard.press("Control+Enter")
    await postWith(page, "Stages").locator("pre").waitFor()
    assert.deepStrictEqual(problems, [])
    await close()
  }, longMillisMax)

  it(
    "completes names and hashtags, survives a reload, and shows at once; undo brings text and picture back",
    async () => {
      const { close, page, problems } = await visitAs(site(), "ada", "/")
      await page.locator("main .post").first().waitFor()
      await page.keyboard.press("n")
      await field(page).waitFor()
      await page.keyboard.type("Look @ken")
      await page.getByRole("option", { name: "@kenji" }).waitFor()
      await page.keyboard.press("Enter")
      await page.keyboard.type("a heron #bir")
      await page.getByRole("option", { name: "#birds" }).waitFor()
      await page.keyboard.press("Tab")
      await page.locator("input[type=file]").setInputFiles({
        name: "heron.png",
        mimeType: "image/png",
        buffer: await picture()
      })
      await page.getByRole("button", { name: "Describe (picture 1)" }).press("Enter")
      await page.keyboard.type("A heron")
      assert.deepStrictEqual(await seriousProblems(page), [])
      await page.reload()
      await page.getByText("Draft restored.").waitFor()
      assert.strictEqual(await field(page).inputValue(), "Look @kenji a heron #birds ")
      await page.getByRole("heading", { name: "Home" }).waitFor()
      await page.keyboard.press("Control+Enter")
      await postWith(page, "a heron").getByRole("img", { name: "A heron" }).waitFor()

      await page.getByRole("button", { name: "Undo", exact: true }).click()
      await field(page).waitFor()
      await postWith(page, "a heron").waitFor({ state: "detached" })
      await page.getByRole("img", { name: "A heron" }).waitFor()
      await page.getByRole("button", { name: "Start over" }).click()
      await page.keyboard.press("Escape")
      await field(page).waitFor({ state: "detached" })
      assert.notInclude((await postsOf("ada")).join(), "heron")
      assert.deepStrictEqual(problems, [])
      await close()
    },
    longMillisMax
  )

  it("is posted once if the answer is lost and the author tries again", async () => {
    const { close, page } = await visitAs(site(), "sam", "/write")
    await field(page).fill("The 7:14 is on time")
    await page.route("**/api/v1/statuses", async (route) => {
      await route.fetch()
      await route.abort()
    }, { times: 1 })
    await page.keyboard.press("Control+Enter")
    await page.getByText("The server didn’t respond. Your text is saved. Try again.").waitFor()
    await page.reload()
    await page.getByText("Draft restored.").waitFor()
    await page.getByRole("button", { name: "Post", exact: true }).click()
    await page.getByText("Posted", { exact: true }).waitFor()
    assert.deepStrictEqual((await postsOf("sam")).filter((text) => text === "The 7:14 is on time").length, 1)
    await close()
  })

  it("is not public if the author's default visibility cannot be loaded", async () => {
    await callAs(site(), "kenji", "PATCH", "accounts/update_credentials", { source: { privacy: "private" } })
    const { close, page } = await visitAs(site(), "kenji", "/about")
    await page.route(
      "**/api/v1/accounts/verify_credentials",
      (route) => route.fulfill({ status: 403, json: { error: "No" } })
    )
    await page.goto("/write")
    await field(page).fill("Only for friends")
    const [answer] = await Promise.all([
      page.waitForResponse("**/api/v1/statuses"),
      page.keyboard.press("Control+Enter")
    ])
    assert.propertyVal(await answer.json(), "visibility", "private")
    await close()
  })

  it("has sensitive pictures if the author's settings say so", async () => {
    await callAs(site(), "omar", "PATCH", "accounts/update_credentials", { source: { sensitive: true } })
    const { close, page } = await visitAs(site(), "omar", "/write")
    await page.locator("input[type=file]").setInputFiles({
      name: "heron.png",
      mimeType: "image/png",
      buffer: await picture()
    })
    const [answer] = await Promise.all([
      page.waitForResponse("**/api/v1/statuses"),
      page.getByRole("button", { name: "Post", exact: true }).click()
    ])
    assert.propertyVal(await answer.json(), "sensitive", true)
    await close()
  })

  it("can be a reply to a post that is gone, and then reaches no more people", async () => {
    const { id } = await callAs(site(), "ada", "POST", "statuses", { status: "@noor between us", visibility: "direct" })
    const { close, page } = await visitAs(site(), "noor", `/write?reply=${id}`)
    await field(page).fill("@ada of course")
    await callAs(site(), "ada", "DELETE", `statuses/${id}`)
    await page.reload()
    await page.getByText("You can send this draft as a new post").waitFor()
    const [answer] = await Promise.all([page.waitForResponse("**/api/v1/statuses"), field(page).press("Control+Enter")])
    assert.include(await answer.json(), { visibility: "direct", in_reply_to_id: null })
    await close()
  })

  it("can wait for its time, and be changed and deleted until then", async () => {
    const { close, page, problems } = await visitAs(site(), "lena", "/write")
    await field(page).fill("Tomorrow")
    await useTool(page, "Post later")
    await page.getByRole("button", { name: "Schedule" }).click()
    await page.getByRole("button", { name: "Show", exact: true }).click()
    await page.getByRole("link", { name: "Edit" }).click()
    await field(page).fill("The day after tomorrow")
    await page.getByRole("button", { name: "Schedule" }).click()
    await page.getByText("The day after tomorrow").waitFor()
    await page.getByText("Tomorrow", { exact: true }).waitFor({ state: "detached" })
    await page.getByRole("button", { name: "Delete" }).click()
    await page.getByRole("dialog").getByRole("button", { name: "Delete" }).click()
    await page.getByText("No scheduled posts").waitFor()
    assert.deepStrictEqual(problems, [])
    await close()
  })
})

describe("the menu of a post", () => {
  it("answers, edits, explains and deletes; everybody can read the versions", async () => {
    const { close, page, problems } = await visitAs(site(), "marta", `/@ada/${site().seeded.posts[1]}`)
    await page.locator(".post-main .action-reply").press("Enter")
    await field(page).waitFor()
    await page.keyboard.type("They are up at four now")
    await page.keyboard.press("Control+Enter")
    await page.locator(".replies .post", { hasText: "up at four" }).waitFor()

    await openMenu(page, "up at four")
    await page.getByRole("menuitem", { name: "Edit" }).press("Enter")
    await until(page, "document.querySelector('textarea')?.value.includes('four')")
    await field(page).fill("@ada They are up at three now")
    await page.getByRole("button", { name: "Save", exact: true }).click()
    await postWith(page, "up at three").getByRole("link", { name: "edited" }).click()
    await page.locator("ins", { hasText: "three" }).waitFor()
    const visitor = await visit(site(), new URL(page.url()).pathname, { javaScriptEnabled: false })
    await visitor.page.locator("del", { hasText: "four" }).waitFor()
    await visitor.close()
    await page.goBack()

    await openMenu(page, "up at three")
    await page.getByRole("menuitem", { name: "Why am I seeing this?" }).press("Enter")
    await page.getByText("It’s part of the conversation you opened.").waitFor()
    await openMenu(page, "up at three")
    await page.getByRole("menuitem", { name: "Delete", exact: true }).press("Enter")
    await page.getByRole("dialog").getByRole("button", { name: "Delete" }).click()
    await postWith(page, "up at three").waitFor({ state: "detached" })
    assert.deepStrictEqual(problems, [])
    await close()
  })
})

describe("a video", () => {
  it("has its first frame as the preview, also if the server has no ffmpeg", async () => {
    const buffer = await Effect.runPromise(
      Effect.scoped(Effect.flatMap(makeClips, (clips) => clips.made("plain.mp4")))
    )
    const { close, page } = await visitAs(site(), "lena", "/write")
    await page.locator("input[type=file]").setInputFiles({ name: "flag.mp4", mimeType: "video/mp4", buffer })
    const preview = await page.locator(".draft-picture:not(.draft-upload) img").getAttribute("src")
    const [red, , blue] = await sharp(await (await fetch(preview!)).arrayBuffer()).raw().toBuffer()
    assert.isAbove(red! - blue!, 150)
    await close()
  }, longMillisMax)
})

describeComposing(site)
