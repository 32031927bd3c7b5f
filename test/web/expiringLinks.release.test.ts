/** Tests that a tab which stays open, and a saved draft, still show media whose links have expired. */
import { assert, it } from "@effect/vitest"
import { readFileSync } from "node:fs"
import type { Locator } from "playwright-core"
import { landscape } from "./Pictures.ts"
import { fileForm, makeCall } from "./Seed.ts"
import { callAs, postWith, runSql, soon, useSite, visitAs } from "./Site.ts"

const site = useSite()

const clip = JSON.parse(readFileSync(new URL("../../cluster/src/demo/clip.json", import.meta.url), "utf8"))

const postPrivately = async (status: string, file: Buffer, type: string): Promise<void> => {
  const { token } = site().seeded.people.get("lena")!
  const { id } = await makeCall(site().url)("POST", "/api/v1/media", token, fileForm("file", file, type))
  await callAs(site(), "lena", "POST", "statuses", { status, visibility: "private", media_ids: [id] })
}

const linkOf = async (element: Locator): Promise<string> => (await element.getAttribute("src"))!

/** The server's clock cannot jump, but a new secret ends all links too. */
const expire = async (link: string): Promise<void> => {
  await runSql(site(), (sql) => sql`UPDATE server_secrets SET value = md5(value) WHERE name = 'media links'`)
  await soon(async () => assert.strictEqual((await fetch(link, { method: "HEAD" })).status, 404))
}

const isShown = (picture: Locator, expired: string): Promise<void> =>
  soon(async () => {
    assert.notStrictEqual(await linkOf(picture), expired)
    assert.isAbove(await picture.evaluate((image) => image.naturalWidth), 0)
  })

it("a tab that stays open gets new links, and a video that has begun goes on", async () => {
  await postPrivately("A film", Buffer.from(clip.mp4, "base64"), "video/mp4")
  await postPrivately("A view", await landscape(0), "image/jpeg")
  const { close, page } = await visitAs(site(), "lena", "/@lena", { viewport: { width: 1280, height: 2_000 } })
  await page.clock.install()
  await page.reload()
  const [picture, video] = [postWith(page, "A view").locator(".picture img"), postWith(page, "A film").locator("video")]
  await video.evaluate((player) => player.play().then(() => player.pause()))
  const [pictureLink, videoLink] = [await linkOf(picture), await linkOf(video)]
  await expire(pictureLink)
  await soon(async () => {
    const posts = await callAs(site(), "lena", "GET", `accounts/${site().seeded.people.get("lena")!.id}/statuses`)
    assert.notInclude(JSON.stringify(posts), pictureLink)
  })
  await page.clock.fastForward(3 * 3_600_000)
  await isShown(picture, pictureLink)
  assert.strictEqual(await linkOf(video), videoLink, "a new source would restart it")
  // The browser has all of this short clip. The next part of a long one would fail to load.
  await video.dispatchEvent("error")
  await soon(async () => assert.notInclude(await linkOf(video), videoLink))
  await video.evaluate((player) => player.play())
  await close()
})

it("a saved draft gets new links in the list of drafts and in the composer", async () => {
  const { close, page } = await visitAs(site(), "lena", "/write")
  await page.locator("input[type=file]").setInputFiles({
    name: "a.jpg",
    mimeType: "image/jpeg",
    buffer: await landscape(1)
  })
  const inComposer = page.locator(".draft-picture:not(.draft-upload) img")
  const link = await linkOf(inComposer)
  assert.include(link, "?expires=")
  await expire(link)
  await page.goto("/drafts")
  await isShown(page.locator(".draft-row-pictures img"), link)
  await page.goto("/write")
  await isShown(inComposer, link)
  await close()
})
