/** Tests conversations in the web app: threads, replies, emoji, private posts, the order of pictures, video and files. */
import { assert, describe, it } from "@effect/vitest"
import type { Clips } from "@rookery/testkit/Clips"
import * as ManyReplies from "@rookery/testkit/ManyReplies"
import { Effect } from "effect"
import { readFile } from "node:fs/promises"
import type { Page } from "playwright-core"
import sharp from "sharp"
import { sendFile } from "../cluster/Pictures.ts"
import { makeClips } from "../video/MakeClips.ts"
import { seriousProblems } from "./Accessibility.ts"
import { describeFiles } from "./Files.ts"
import { openAudience, useTool } from "./PageSteps.ts"
import { tabsThatClaimNoPosts } from "./PartialProfile.ts"
import { listsThreads } from "./replies/ListsThreads.ts"
import { limitsReplies, locksThread } from "./replies/ReplySteps.ts"
import { foldsAnswersToDeleted, readsTopReplies, unfoldsWithheld } from "./replies/TopReplies.ts"
import { callAs, postWith, runSql, soon, until, useSite, visit, visitAs } from "./Site.ts"

let clips: Clips
const site = useSite({ more: Effect.map(makeClips, (made) => (clips = made).settings) })

const write = async (name: string, status: string, more: object = {}): Promise<string> =>
  (await callAs(site(), name, "POST", "statuses", { status, ...more }))["id"]!

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true })

const textsOn = (page: Page) => page.locator("main .post:visible .post-text").allInnerTexts()

/** Does something that sends a post, and returns the server's answer. */
const sentBy = async (page: Page, act: () => Promise<void>) =>
  await (await Promise.all([page.waitForResponse("**/api/v1/statuses"), act()]))[0].json()

describe("a thread", () => {
  it("survives a lost answer and a reload, and reads as one column, in Home too", async () => {
    const { close, page } = await visitAs(site(), "sam", "/write")
    await page.getByLabel("Text of the post").fill("First stop")
    for (const text of ["Second stop", "Last stop"]) {
      await useTool(page, "Add another post")
      await page.keyboard.type(text)
    }
    let requests = 0
    await page.route(
      "**/api/v1/statuses",
      (route) => ++requests === 2 ? route.fetch().then(() => route.abort()) : route.continue()
    )
    await button(page, "Post all").click()
    await page.getByRole("alert").waitFor()
    await page.reload()
    await page.getByText("1 post of this thread is already published").waitFor()
    assert.strictEqual(await page.getByLabel("Post 3 of the thread").inputValue(), "Last stop")
    await button(page, "Post all").click()
    await page.getByText("Posted", { exact: true }).waitFor()
    const stops = ["First stop", "Second stop", "Last stop"]
    await soon(async () => assert.deepStrictEqual((await textsOn(page)).filter((text) => text.endsWith("stop")), stops))

    await postWith(page, "First stop").getByText("First stop").click()
    await soon(async () => assert.deepStrictEqual(await textsOn(page), stops))
    const lefts = await Promise.all(stops.map(async (text) => (await postWith(page, text).boundingBox())!.x))
    assert.strictEqual(new Set(lefts).size, 1)
    assert.strictEqual(await page.locator(".post-joined:visible").count(), 2)
    await close()
  })
})

describe("a long thread", () => {
  const open = async (count: number): Promise<string> => {
    const to = await write("ada", "What did you see today?")
    await runSql(site(), () => ManyReplies.insert({ by: site().seeded.people.get("lena")!.id, to, count }))
    return `/@ada/${to}`
  }
  const shown = (page: Page) => page.locator(".replies .post-text").allInnerTexts()

  it("loads as the reader scrolls, and says so where there are no scripts", async () => {
    const path = await open(205)
    const texts = Array.from({ length: 205 }, (_, i) => `Reply ${i + 1}`)
    const { close, page } = await visitAs(site(), "sam", path)
    await page.locator(".reply-box").waitFor()
    await soon(async () => assert.deepStrictEqual(await shown(page), texts.slice(0, 60)))
    await page.getByText("Reply 60", { exact: true }).scrollIntoViewIfNeeded()
    await soon(async () => assert.deepStrictEqual(await shown(page), texts))
    assert.strictEqual(await page.locator(".thread-gap").count(), 0)
    await close()

    const plain = await visit(site(), path, { javaScriptEnabled: false })
    assert.deepStrictEqual(await shown(plain.page), texts.slice(0, 60))
    assert.include(await plain.page.locator(".thread-gap").innerText(), "only some of the replies")
    await plain.close()
  })

  it("begins with the top replies, folds side discussions, and has one's new reply under the box", async () => {
    assert.deepStrictEqual(await readsTopReplies(site()), [])
  }, 180_000)

  it("folds the answers to a deleted reply, and does not take the author's for their own thread", async () => {
    assert.deepStrictEqual(await foldsAnswersToDeleted(site()), [])
  }, 180_000)

  it("says why a fold opens to nothing, and offers its hidden replies", async () => {
    assert.deepStrictEqual(await unfoldsWithheld(site()), [])
  }, 180_000)

  it("says that it begins earlier, not that a post was deleted", async () => {
    const to = await write("ada", "Count with me")
    const by = site().seeded.people.get("lena")!.id
    const ids = await runSql(site(), () => ManyReplies.insert({ by, to, count: 102, isChain: true }))
    const { close, page } = await visitAs(site(), "sam", `/@lena/${ids.at(-1)}`)
    assert.include(await page.locator(".thread-gap").innerText(), "begins earlier")
    await close()
  })

  it("says in each language that replies are on no page", async () => {
    const path = await open(1)
    const notes = {
      en: "some of the replies",
      de: "Teil der",
      es: "una parte",
      ar: "بعض الردود",
      ja: "一部",
      zh: "部分"
    }
    const first = await visitAs(site(), "sam", "/about")
    const storageState = await first.page.context().storageState()
    await first.close()
    for (const [locale, note] of Object.entries(notes)) {
      const { close, page } = await visit(site(), "/robots.txt", { locale, storageState })
      await page.route("**/context?*", async (route) => {
        const response = await route.fetch()
        await route.fulfill({ response, json: { ...await response.json(), truncated: true } })
      })
      await page.goto(path)
      assert.include(await page.locator(".thread-gap").innerText(), note)
      await close()
    }
  })
})

describe("an answer that lacks a datacenter", () => {
  it("gets one note on its page, and a whole one gets none", async () => {
    const { close, page } = await visitAs(site(), "sam", "/about")
    const pages = [
      ["/", "v1/timelines/home"],
      ["/tags/rooks", "v1/timelines/tag"],
      ["/search?q=e", "v2/search"],
      ["/explore", "v1/(trends|timelines/public)"],
      [`/@ada/${site().seeded.posts[1]}`, "v1/statuses/\\d+/context"],
      ["/conversations", "v1/conversations"],
      ["/notifications", "v2/notifications\\?"],
      ["/@ada/followers", "v1/accounts/\\d+/followers"],
      ["/for-you", "x/timelines/for-you\\?"]
    ] as const
    await page.route(new RegExp(`/api/(${pages.map(([, read]) => read).join("|")})`), async (route) => {
      const response = await route.fetch()
      await route.fulfill({ response, headers: { ...response.headers(), "x-rookery-partial": "true" } })
    })
    const notes = page.getByText("Something may be missing").filter({ visible: true })
    for (const [path] of pages) {
      await page.goto(new URL(path, page.url()).href)
      await page.locator("main .post, main .state, main .partial-note").first().waitFor()
      await soon(async () => assert.strictEqual(await notes.count(), 1, path))
    }
    assert.deepStrictEqual(await seriousProblems(page), [])

    await page.unrouteAll({ behavior: "ignoreErrors" })
    await page.getByRole("link", { name: "Explore" }).click()
    await page.locator("main .post:visible").first().waitFor()
    await soon(async () => assert.strictEqual(await notes.count(), 0))
    await close()
  })

  it("does not make a profile say that the person has not posted", async () => {
    assert.deepStrictEqual(await tabsThatClaimNoPosts(site()), [])
  })
})

describe("an opened post", () => {
  it("takes a reply with an emoji, by keyboard and from right to left, and lists who reacted", async () => {
    const { close, page, problems } = await visitAs(site(), "omar", `/@ada/${site().seeded.posts[1]}`)
    const box = page.getByRole("textbox", { name: "Write your reply" })
    await box.click()
    await page.keyboard.type("شكرا ")
    assert.strictEqual(await box.getAttribute("dir"), "rtl")

    const picker = page.getByRole("dialog", { name: "Emoji" })
    await button(page, "Add an emoji").press("Enter")
    await picker.getByRole("button", { name: "grinning face", exact: true }).waitFor()
    await page.keyboard.type("thumbs")
    await picker.getByLabel("Skin tone").selectOption("medium")
    assert.deepStrictEqual(await seriousProblems(page), [])
    await picker.getByRole("searchbox").focus()
    for (const key of ["ArrowDown", "ArrowRight", "ArrowLeft", "Enter"]) await page.keyboard.press(key)
    await page.keyboard.type("!")
    assert.strictEqual(await box.inputValue(), "@ada شكرا 👍🏽!")
    await button(page, "Add an emoji").click()
    await picker.getByRole("group", { name: "Recently used" }).getByText("👍🏽").waitFor()
    await page.goBack()
    await picker.waitFor({ state: "detached" })

    await box.press("Control+Enter")
    assert.strictEqual(await postWith(page, "شكرا").locator(".post-text").getAttribute("dir"), "rtl")
    await soon(async () => assert.strictEqual(await box.inputValue(), ""))

    const people = async () => (await page.locator("main .person:visible .handle").allInnerTexts()).sort()
    await page.getByRole("link", { name: "3 likes" }).click()
    await soon(async () => assert.deepStrictEqual(await people(), ["@kenji", "@lena", "@marta"]))
    await page.getByRole("link", { name: "1 repost" }).click()
    await soon(async () => assert.deepStrictEqual(await people(), ["@kenji"]))
    assert.deepStrictEqual(problems, [])
    await close()
  })
})

describe("a quote", () => {
  it("is written from the menu, reads without scripts and in the feed, and loses its post when that is revoked", async () => {
    const original = await write("lena", "Rooks remember faces")
    const kenji = await visitAs(site(), "kenji", `/@lena/${original}`)
    await postWith(kenji.page, "Rooks remember").getByRole("button", { name: "More" }).click()
    await kenji.page.getByRole("menuitem", { name: "Quote", exact: true }).click()
    await kenji.page.locator(".draft-quote").getByText("Rooks remember faces").waitFor()
    await kenji.page.getByLabel("Text of the post").fill("So do I")
    await openAudience(kenji.page)
    await kenji.page.getByRole("combobox", { name: "Who can quote" }).selectOption("followers")
    assert.deepStrictEqual(await seriousProblems(kenji.page), [])
    const quote = await sentBy(kenji.page, () => button(kenji.page, "Post").click())
    assert.deepStrictEqual([quote.quote.quoted_status.id, quote.quote_approval.automatic], [original, ["followers"]])
    await kenji.page.getByRole("link", { name: "1 quote" }).waitFor()
    await kenji.close()

    for (const path of [`/@kenji/${quote.id}`, "/@kenji.rss"]) {
      assert.match(await (await fetch(site().url + path)).text(), /blockquote.{0,900}Rooks remember faces/, path)
    }

    const { close, page, problems } = await visitAs(site(), "lena", `/@lena/${original}/quotes`)
    const shown = postWith(page, "So do I")
    await shown.locator("blockquote").getByText("Rooks remember faces").waitFor()
    assert.notInclude(await shown.innerText(), "RE:")
    assert.deepStrictEqual(await seriousProblems(page), [])
    await shown.getByRole("button", { name: "More" }).click()
    await page.getByRole("menuitem", { name: "Remove my post from this quote" }).click()
    await button(page, "Remove my post from this quote").click()
    await page.getByText("No quotes yet").waitFor()
    assert.deepStrictEqual(problems, [])
    await close()
  })
})

describe("the rules of a thread", () => {
  it("are chosen in the composer and the menu, say why a reply is refused, and hide one", async () => {
    assert.deepStrictEqual(await limitsReplies(site()), [])
  }, 180_000)

  it("are set by a group's moderators too", async () => {
    assert.deepStrictEqual(await locksThread(site()), [])
  }, 180_000)
})

describe("a thread with many replies", () => {
  it("is one entry on its group's page and in Home, where one's own posts appear at once", async () => {
    assert.deepStrictEqual(await listsThreads(site()), [])
  }, 180_000)
})

describe("a private post", () => {
  it("stays out of Home, goes to somebody, and only to those whom its author confirms", async () => {
    const question = await write("ada", "Lunch at noon?")
    for (let i = 0; i < 40; i++) await write("ada", `Rook ${i}`)
    await write("marta", "Agreed.", { in_reply_to_id: question })
    const secret = await write("ada", "@noor a secret", { visibility: "direct" })
    await write("noor", "@ada my own secret", { visibility: "direct" })
    const apiHome = async () => JSON.stringify(await callAs(site(), "noor", "GET", "timelines/home"))
    await soon(async () => assert.match(await apiHome(), /my own secret.*Agreed.*Rook 39/))
    const { close, page } = await visitAs(site(), "noor", "/")
    await postWith(page, "Agreed.").waitFor()
    assert.deepStrictEqual((await textsOn(page)).slice(0, 3), ["Lunch at noon?", "Agreed.", "Rook 39"])
    await write("ada", "@noor another secret", { visibility: "direct" })
    await write("noor", "@ada one more secret", { visibility: "direct" })
    await write("ada", "For everybody")
    await button(page, "1 new post").click()
    await postWith(page, "For everybody").waitFor()
    assert.strictEqual(await postWith(page, "secret").count(), 0)

    await page.goto(`/write?reply=${secret}`)
    const field = page.getByLabel("Text of the post")
    await field.fill("@nobody_here hello")
    await field.press("Control+Enter")
    await page.getByRole("dialog").getByRole("alert").waitFor()
    await field.fill("@ada Between us, @sam is annoying")
    await field.press("Control+Enter")
    const sent = await sentBy(
      page,
      () => page.locator(".confirm-recipients").getByRole("button", { name: /without/ }).click()
    )
    assert.deepStrictEqual(
      [sent.visibility, sent.mentions.map(({ acct }: { acct: string }) => acct)],
      ["direct", ["ada"]]
    )
    await close()
  })
})

describe("pictures", () => {
  it("are posted in the order in which they were chosen, HEIC too, and a refusal says why", async () => {
    const { close, page } = await visitAs(site(), "lena", "/write")
    const input = page.locator("input[type=file]")
    await input.setInputFiles(
      { name: "notes.heic", mimeType: "application/octet-stream", buffer: Buffer.from("no picture\0") }
    )
    await page.getByRole("alert").getByText("doesn’t accept the format of notes.heic. It accepts pictures").waitFor()
    await button(page, "Cancel: notes.heic").click()

    const widths = [100, 200, 300]
    const { promise: othersAreDone, resolve } = Promise.withResolvers<void>()
    await page.route("**/api/v2/media", (route) => othersAreDone.then(() => route.continue()), { times: 1 })
    for (const width of widths) {
      const buffer = await sharp({ create: { width, height: 100, channels: 3, background: "#47a" } }).png().toBuffer()
      const file = { name: `${width}.png`, mimeType: "image/png", buffer }
      await Promise.all([page.waitForRequest("**/api/v2/media"), input.setInputFiles(file)])
    }
    const photo = await readFile(new URL("../../packages/front/test/fixtures/heif/p3.heic", import.meta.url))
    await input.setInputFiles({ name: "IMG_0001.HEIC", mimeType: "application/octet-stream", buffer: photo })
    for (const number of [2, 3, 4]) await button(page, `Describe (picture ${number})`).waitFor()
    assert.strictEqual(await button(page, "Describe (picture 1)").count(), 0, "the first one keeps its number")
    resolve()
    const sent = await sentBy(page, () => button(page, "Post").click())
    const posted: ReadonlyArray<{ meta: { original: { width: number } } }> = sent.media_attachments
    const { width: photoWidth } = await sharp(photo).metadata()
    assert.deepStrictEqual(posted.map(({ meta }) => meta.original.width), [...widths, photoWidth])
    await close()
  })
})

describe("video and audio", () => {
  it(
    "are uploaded, played and sought; only a silent clip starts by itself, and pages without scripts have them",
    async () => {
      const options = { reducedMotion: "no-preference" } as const
      const { close, page, problems } = await visitAs(site(), "lena", "/write", options)
      const phone = {
        name: "IMG_1.MOV",
        mimeType: "video/quicktime",
        buffer: await Effect.runPromise(clips.turned("hevc.mov"))
      }
      const input = page.locator("input[type=file]")
      const { promise: wasSeen, resolve } = Promise.withResolvers<void>()
      await page.route("**/api/v1/media/*", (route) => wasSeen.then(() => route.continue()), { times: 1 })
      await input.setInputFiles(phone)
      await page.getByRole("progressbar", { name: "Converting… IMG_1.MOV" }).waitFor()
      resolve()
      await button(page, "Describe (picture 1)").waitFor()
      await input.setInputFiles(phone)
      await page.getByRole("alert").getByText("must be the only attachment").waitFor()
      const sent = await sentBy(page, () => button(page, "Post").click())

      const { token } = site().seeded.people.get("lena")!
      for (const name of ["variable.webm", "sound.ogg", "silent.mov"] as const) {
        const bytes = await Effect.runPromise(clips.made(name))
        const { body, status } = await Effect.runPromise(
          sendFile(`${site().url}/api/v1/media`, token, bytes, { description: name })
        )
        assert.strictEqual(status, 200)
        await write("lena", name, { media_ids: [body.id], in_reply_to_id: sent.id })
      }
      const path = `/@lena/${sent.id}`
      await page.goto(path)
      const player = (label: string) => `document.querySelector('main [aria-label="${label}"]')`
      // The app replaces the page of the server when it starts.
      await until(page, `${player("silent.mov")}?.scrollIntoView(), ${player("silent.mov")}?.currentTime > 0`)
      // Colours would be checked while they change.
      await page.emulateMedia({ reducedMotion: "reduce" })
      assert.deepStrictEqual(await seriousProblems(page), [])
      for (const one of ["Video", "variable.webm", "sound.ogg"].map(player)) {
        assert.deepStrictEqual(await page.evaluate(`[${one}.paused, ${one}.readyState]`), [true, 0])
        await page.evaluate(`${one}.play().then(() => ${one}.pause())`)
        await page.evaluate(`${one}.currentTime = 1.5; ${one}.play()`)
        await until(page, `${one}.ended && ${one}.played.start(${one}.played.length - 1) > 1`)
      }
      assert.deepStrictEqual(await page.evaluate(`[${player("Video")}.videoWidth, ${player("Video")}.videoHeight]`), [
        96,
        160
      ])
      await page.getByLabel("variable.webm").click()
      assert.strictEqual(new URL(page.url()).pathname, path)
      assert.deepStrictEqual(problems.filter((problem) => !problem.includes("favicon")), [])
      await close()

      const { url } = sent.media_attachments[0]
      const plain = await visit(site(), path, { javaScriptEnabled: false })
      assert.strictEqual(await plain.page.locator("video[controls]").first().getAttribute("src"), url)
      await plain.close()
      assert.include(
        await (await fetch(`${site().url}/@lena.rss`)).text(),
        `<enclosure url="${url}" length="0" type="video/mp4"/>`
      )
    },
    180_000
  )
})

describeFiles(site)
