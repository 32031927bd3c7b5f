/** Crops avatars and headers by mouse and keyboard. With ROOKERY_SCREENSHOT_FOLDER, it saves the editor to look at. */
import { assert, it } from "@effect/vitest"
import { preferences as arabic } from "@rookery/web/words/ar/preferences"
import type { Page } from "playwright-core"
import sharp from "sharp"
import { seriousProblems } from "./Accessibility.ts"
import { makeCall } from "./Seed.ts"
import { useSite, visit, visitAs } from "./Site.ts"

const site = useSite()

const colours = { red: [255, 0, 0], green: [0, 255, 0], blue: [0, 0, 255] }

/** Three stripes of the same size: side by side, or in a tall picture one below the other. */
const stripes = (width: number, height: number) => {
  const raw = { width: width > height ? 3 : 1, height: width > height ? 1 : 3, channels: 3 } as const
  return sharp(Buffer.from(Object.values(colours).flat()), { raw }).resize(width, height, {
    fit: "fill",
    kernel: "nearest"
  })
    .png().toBuffer()
}

const give = (page: Page, which: string, buffer: Buffer) =>
  page.locator(`.own-${which} input[type=file]`).setInputFiles({ name: "a.png", mimeType: "image/png", buffer })

const open = async (page: Page, which: string, buffer: Buffer) => {
  await give(page, which, buffer)
  await page.locator(".crop-area:focus").waitFor()
}

const pressTimes = async (page: Page, key: string, times: number) => {
  for (let i = 0; i < times; i++) await page.keyboard.press(key)
}

/** Returns the colours that make up more than 2 % of the picture that `save` stores. */
const saved = async (page: Page, which: string, save: () => Promise<void>) => {
  const [response] = await Promise.all([page.waitForResponse((one) => one.request().method() === "PATCH"), save()])
  const address = (await response.json())[which]
  await page.locator(`.own-${which} img[src="${address}"]`).waitFor()
  const { channels } = await sharp(await (await page.request.get(address)).body()).stats()
  return Object.keys(colours).filter((_, i) => channels[i].mean > 5).join()
}

const look = async (page: Page, name: string) => {
  const folder = process.env["ROOKERY_SCREENSHOT_FOLDER"]
  if (folder !== undefined) await page.screenshot({ path: `${folder}/crop-${name}.png` })
}

it("a person crops by keyboard, and the editor loads only then", async () => {
  const { close, page, problems } = await visitAs(site(), "ada", "/settings/profile")
  await page.locator(".own-avatar").waitFor()
  const isLoaded = () =>
    page.evaluate("performance.getEntriesByType('resource').some((r) => /CropEditor/.test(r.name))")
  assert.isFalse(await isLoaded())
  const [wide, enter] = [await stripes(900, 300), () => page.keyboard.press("Enter")]
  await open(page, "avatar", wide)
  assert.isTrue(await isLoaded())
  assert.deepStrictEqual(await seriousProblems(page), [])
  await look(page, "avatar")
  assert.strictEqual(await saved(page, "avatar", enter), "green")

  await open(page, "avatar", await stripes(30, 10))
  await pressTimes(page, "ArrowRight", 30)
  assert.strictEqual(await saved(page, "avatar", enter), "red")

  await open(page, "header", wide)
  await look(page, "header")
  assert.strictEqual(await saved(page, "header", enter), "red,green,blue")
  await open(page, "header", wide)
  await pressTimes(page, "+", 22)
  assert.strictEqual(await saved(page, "header", enter), "green")

  await open(page, "avatar", wide)
  await page.keyboard.press("Escape")
  await page.getByRole("dialog").waitFor({ state: "detached" })
  assert.strictEqual(await page.locator(".own-avatar").getAttribute("aria-busy"), "false")
  assert.deepStrictEqual(problems, [])

  await give(page, "avatar", wide.subarray(0, 20))
  await page.getByText("The picture is damaged or incomplete").waitFor()
  await close()
}, 120_000)

it("a group's picture is dragged and zoomed, on a phone in Arabic", async () => {
  const group = { username: "club", visibility: "public" }
  await makeCall(site().url)("POST", "/api/x/groups", site().seeded.people.get("ada")!.token, group)
  const english = await visitAs(site(), "ada", "/about")
  const storageState = await english.page.context().storageState()
  await english.close()
  const options = { locale: "ar", viewport: { width: 360, height: 640 }, storageState }
  const { close, page, problems } = await visit(site(), "/groups/@club/manage?show=settings", options)
  const save = () => page.getByRole("dialog").locator(".button-main").click()
  const drag = async (x: number, y: number) => {
    const box = (await page.getByRole("application", { name: arabic.profile.cropArea }).boundingBox())!
    assert.isTrue(box.x >= 0 && box.x + box.width <= 360)
    const start = { x: box.x + box.width / 2 - x / 2, y: box.y + box.height / 2 }
    await page.mouse.move(start.x, start.y)
    await page.mouse.down()
    await page.mouse.move(start.x + x, start.y + y, { steps: 4 })
    await page.evaluate("new Promise(requestAnimationFrame)")
    await page.mouse.up()
  }
  await open(page, "avatar", await stripes(900, 300))
  await drag(-200, 0)
  await look(page, "arabic-avatar")
  await drag(-200, 0)
  assert.strictEqual(await saved(page, "avatar", save), "blue")

  await open(page, "header", await stripes(300, 450))
  await drag(0, 200)
  await page.getByRole("slider", { name: arabic.profile.zoom }).fill("2")
  await look(page, "arabic-header")
  assert.strictEqual(await saved(page, "header", save), "red")
  assert.deepStrictEqual(problems, [])
  await close()
}, 120_000)
