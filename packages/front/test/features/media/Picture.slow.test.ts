/** Tests which pictures are accepted, and their stored sizes and colours. */
import { assert, describe, expect, it } from "@effect/vitest"
import { Effect } from "effect"
import { readFileSync } from "node:fs"
import sharp from "sharp"
import * as Picture from "../../../src/features/media/pictures/Picture.ts"
import { check, originalSize, smallSize } from "../../../src/features/media/pictures/PictureLimits.ts"
import { defaultLimits } from "../../../src/Settings.ts"
import { apng, drawn } from "../../fixtures/Pictures.ts"

const { picturePixelsMax } = defaultLimits
const prepare = (file: Uint8Array) => Effect.runPromise(Picture.prepare(file, picturePixelsMax))
const reasonFor = async (file: Uint8Array, pixelsMax = picturePixelsMax) =>
  (await Effect.runPromise(Effect.flip(Picture.prepare(file, pixelsMax)))).reason
const heif = (name: string) => readFileSync(new URL(`../../fixtures/heif/${name}`, import.meta.url))

/** In Display P3, this is (185, 72, 50). */
const red = [200, 60, 40]
const plain = (width: number, height: number) =>
  sharp({ create: { width, height, channels: 3, background: `rgb(${red.join(",")})` } })

/** The largest difference of a channel from the expected colour, near the left edge. Encoding alone causes up to 4. */
const errorAt = async (bytes: Uint8Array, top: number, expected: ReadonlyArray<number>) => {
  const pixel = await sharp(bytes).extract({ left: 20, top, width: 1, height: 1 }).raw().toBuffer()
  return Math.max(...expected.map((value, i) => Math.abs(pixel[i]! - value)))
}

const gif = (width: number, height: number, frames: number) => {
  const film = Buffer.concat(Array.from({ length: frames }, (_, i) => Buffer.alloc(width * height, i % 2 * 255)))
  return sharp(film, { raw: { width, height: height * frames, channels: 1, pageHeight: height } })
    .gif({ effort: 1, colours: 2, loop: 3, delay: Array.from({ length: frames }, () => 40) }).toBuffer()
}

describe("colours", () => {
  it.each([
    ["a PNG of 16 bits in sRGB", () => plain(64, 64).toColourspace("rgb16").png()],
    ["a JPEG in Display P3", () => plain(64, 64).withIccProfile("p3").jpeg({ quality: 100 })],
    ["a WebP in Display P3", () => plain(64, 64).withIccProfile("p3").webp({ lossless: true })]
  ])("stay in %s", async (_, picture) => {
    assert.isAtMost(await errorAt((await prepare(await picture().toBuffer())).original.bytes, 20, red), 4)
  })

  it.each(["srgb", "p3"])("stay in a PNG of 16 bits with the profile %s, also in an avatar", async (profile) => {
    const narrow = await plain(64, 64).withIccProfile(profile).png().toBuffer()
    const file = await sharp(narrow).keepIccProfile().toColourspace("rgb16").png().toBuffer()
    assert.deepInclude(await sharp(file).metadata(), { depth: "ushort", hasProfile: true })
    const { original, small } = await prepare(file)
    const { still } = await Effect.runPromise(Picture.crop(file, picturePixelsMax, "avatar"))
    for (const bytes of [original.bytes, small.bytes, still]) assert.isAtMost(await errorAt(bytes, 20, red), 4)
  })

  it.each([
    ["p3.heic", red],
    ["hlg.heic", [100, 100, 100]],
    ["pq.avif", [124, 124, 124]]
  ])("are converted from the code points of %s", async (name, expected) => {
    assert.isAtMost(await errorAt((await prepare(heif(name))).original.bytes, 20, expected), 4)
  })

  it.each(["tiles.heic", "tiles.avif"])("stay in %s, which is put together and turned upright", async (name) => {
    const { extension, original } = await prepare(heif(name))
    assert.deepStrictEqual([extension, original.size], ["jpg", { width: 384, height: 512 }])
    assert.isAtMost(await errorAt(original.bytes, 20, [0, 0, 0]), 4)
    assert.isAtMost(await errorAt(original.bytes, 490, red), 4)
  })
})

describe("sizes", () => {
  it.each([
    ["a photo of 48 megapixels", 8_064, 6_048, 1, "3325x2494", "554x415"],
    ["a photo of 200 megapixels", 16_320, 12_240, 1, "3325x2494", "554x415"],
    ["a panorama", 16_000, 3_600, 1, "6400x1440", "1011x227"],
    ["a phone's screen", 1_170, 2_532, 1, "1170x2532", "326x706"],
    ["a long screenshot", 1_080, 9_000, 1, "1080x9000", "600x5000"],
    ["a longer one", 1_080, 30_000, 1, "1080x30000", "546x15178"],
    ["an animation", 480, 480, 150, "480x480", "326x326"],
    ["a recording of a screen", 1_280, 720, 250, "533x300", "337x189"]
  ])("of %s", (_, width, height, frames, original, small) => {
    check({ width, height, frames }, picturePixelsMax)
    const stored = originalSize({ width, height }, frames)
    const shown = [stored, smallSize(stored, frames)].map((size) => `${size.width}x${size.height}`)
    assert.deepStrictEqual(shown, [original, small])
  })

  it("of a photo of 48 megapixels are those of the stored file", async () => {
    const { original } = await prepare(await plain(8_064, 6_048).jpeg({ optimiseCoding: false }).toBuffer())
    assert.deepInclude(await sharp(original.bytes).metadata(), { width: 3_325, height: 2_494 })
  })

  it("of a screenshot that is too long for WebP stay, and its transparency becomes white", async () => {
    const file = await plain(69, 17_000).ensureAlpha(0).png().toBuffer()
    const { extension, original } = await prepare(file)
    assert.deepStrictEqual([extension, original.size], ["jpg", { width: 69, height: 17_000 }])
    assert.isAtMost(await errorAt(original.bytes, 16_990, [255, 255, 255]), 4)
  })

  it.each([[1, 60_000], [60_000, 1]])("of a header are reached from a line of %i×%i", async (width, height) => {
    const { still } = await Effect.runPromise(
      Picture.crop(await plain(width, height).png().toBuffer(), 60_000, "header")
    )
    assert.deepInclude(await sharp(still).metadata(), { width: 1_500, height: 500 })
  })

  it("of an animation with many frames stay, with its timing", async () => {
    const { original } = await prepare(await gif(16, 12, 301))
    const { delay, loop, pages } = await sharp(original.bytes).metadata()
    assert.deepStrictEqual(
      [original.size, pages, loop, new Set(delay)],
      [{ width: 16, height: 12 }, 301, 3, new Set([40])]
    )
  })
})

describe("a refusal", () => {
  it.each([
    [{ width: 100, height: 70_000, frames: 1 }, "The picture is 70,000 pixels tall (maximum is 65,500)"],
    [{ width: 20_000, height: 20_000, frames: 1 }, "The picture has 400,000,000 pixels (maximum is 250,000,000)"],
    [
      { width: 5_000, height: 5_000, frames: 2 },
      "The animation has 25,000,000 pixels in each frame (maximum is 16,777,216)"
    ],
    [
      { width: 1_000, height: 1_000, frames: 300 },
      "300,000,000 pixels in all frames together (maximum is 250,000,000)"
    ],
    [{ width: 8_000, height: 6_000, frames: 1, decodedWhole: "AVIF" }, "(maximum is 35,000,000 for AVIF)"],
    [
      { width: 12_000, height: 9_000, frames: 1, decodedWhole: "HEIC" },
      "108,000,000 pixels (maximum is 70,000,000 for HEIC)"
    ]
  ])("names the limit for %o", (header, reason) => {
    expect(() => check(header, picturePixelsMax))
      .toThrow(expect.objectContaining({ reason: expect.stringContaining(reason) }))
  })

  it("names the limit that a file exceeds", async () => {
    const frames = "The animation has 2,001 frames (maximum is 2,000)"
    assert.strictEqual(await reasonFor(await gif(2, 2, 2_001)), frames)
    assert.strictEqual(
      await reasonFor(apng(Array.from({ length: 2_001 }, () => ({ grey: 0, left: 0, size: 2, disposal: 0 })))),
      frames
    )
    assert.strictEqual(
      await reasonFor(heif("tiles.heic"), 1_000),
      "The picture has 196,608 pixels (maximum is 1,000 for HEIC)"
    )
    assert.match(
      await reasonFor(await drawn(40, 40).jpeg({ progressive: true }).toBuffer(), 1_000),
      /for progressive JPEG/
    )
  })

  it("tells a damaged picture from another kind of file", async () => {
    const jpeg = await drawn(400, 300).jpeg().toBuffer()
    for (const file of [
      jpeg.subarray(0, jpeg.length / 2),
      heif("tiles.heic").subarray(0, 3_000),
      heif("p3.heic").subarray(0, 380)
    ]) {
      assert.strictEqual(await reasonFor(file), "The picture is damaged or incomplete")
    }
    assert.match(
      await reasonFor(await drawn(9, 9).tiff().toBuffer()),
      /supported type \(JPEG, PNG, GIF, WebP, AVIF or HEIC\)/
    )
  })

  it.each([["avis", "AVIF"], ["msf1", "HEIF"], ["hevc", "HEIF"]])(
    "names an animation of the brand %s",
    async (brand, name) => {
      const file = Buffer.from(`\0\0\0\x14ftyp${brand}\0\0\0\0msf1\0\0\0\x08moov`)
      assert.strictEqual(
        await reasonFor(file),
        `Animated ${name} is not supported. Save the animation as GIF, WebP or PNG`
      )
    }
  )

  it("is not given to a JPEG with a video after it, as in a motion photo", async () => {
    const file = Buffer.concat([
      await plain(64, 64).jpeg({ quality: 100 }).toBuffer(),
      Buffer.from("\0\0\0\x18ftypmp42")
    ])
    assert.isAtMost(await errorAt((await prepare(file)).original.bytes, 20, red), 4)
  })

  it("is not given to a JPEG with a gain map, as in an HDR photo", async () => {
    const { extension, original } = await prepare(await plain(64, 48).withGainMap().jpeg().toBuffer())
    assert.deepStrictEqual([extension, original.size], ["jpg", { width: 64, height: 48 }])
  })
})
