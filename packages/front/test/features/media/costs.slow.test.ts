/** What one picture may cost the server, and pictures at the limits of the encoder. */
import { assert, describe, it } from "@effect/vitest"
import { Effect, Fiber } from "effect"
import sharp from "sharp"
import * as Picture from "../../../src/features/media/pictures/Picture.ts"
import * as Png from "../../../src/features/media/pictures/Png.ts"
import { defaultLimits } from "../../../src/Settings.ts"
import { withFront } from "../../fixtures/FrontFixture.ts"
import { added, apng, bytesOf, fetched, metadataOf, upload } from "../../fixtures/Pictures.ts"

const { picturePixelsMax } = defaultLimits

const plain = (width: number, height: number) => sharp({ create: { width, height, channels: 3, background: "red" } })
const twoFrames = () => sharp(Buffer.of(0, 255), { raw: { width: 1, height: 2, channels: 1, pageHeight: 1 } })
const framesOf = (count: number, size: number) =>
  Array.from({ length: count }, (_, n) => ({ grey: n % 256, left: 0, size: n === 0 ? size : 1, disposal: 0 } as const))

const withCopies = (file: Buffer, at: number, part: Buffer, copies: number): Buffer =>
  Buffer.concat([file.subarray(0, at), Buffer.alloc(copies * part.length, part), file.subarray(at)])

describe("an upload", () => {
  it.live("of too many parts is refused with the limit", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const [jpeg, gif, webp, avif] = yield* Effect.forEach(
          ["jpeg", "gif", "webp", "avif"],
          (format) => bytesOf(twoFrames().toFormat(format))
        )
        const colours = Png.fileOf([{ type: "sRGB", data: Buffer.of(0) }]).subarray(8)
        const hex = (text: string) => Buffer.from(text, "hex")
        const files = {
          "chunks (maximum is 100,000)": withCopies(apng(framesOf(2, 8)), 33, colours, 100_000),
          "segments (maximum is 10,000)": withCopies(jpeg, 2, hex("ffe1000300"), 10_000),
          "scans (maximum is 100)": withCopies(jpeg, jpeg.length - 2, hex("ffda0008010100003f00"), 100),
          "blocks (maximum is 10,000)": withCopies(gif, gif.length - 1, hex("21fe016100"), 10_000),
          "chunks (maximum is 10,000)": withCopies(webp, webp.length, webp.subarray(webp.lastIndexOf("ANMF")), 5_000),
          "boxes (maximum is 100)": withCopies(avif, avif.length, Buffer.from("\0\0\0\x08free"), 100)
        }
        for (const [limit, file] of Object.entries(files)) {
          const { body, status } = yield* upload(client, ann, file)
          assert.strictEqual(status, 422, limit)
          assert.include(body.error, `too many ${limit}`)
        }
      })
    ))

  it.live("with a frame of 100 seconds, or many repetitions, gets the most that can be stored", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const gif = yield* bytesOf(twoFrames().gif({ delay: [500, 500], loop: 2 }))
        gif.writeUInt16LE(10_000, gif.indexOf("21f904", 0, "hex") + 4)
        gif.writeUInt16LE(0xffff, gif.indexOf("NETSCAPE2.0") + 13)
        const png = apng(framesOf(2, 8))
        png.writeUInt16BE(500, png.indexOf("fcTL") + 24)
        png.writeUInt32BE(100_000, png.indexOf("acTL") + 8)
        for (const file of [gif, png]) {
          const { body, status } = yield* upload(client, ann, file)
          assert.strictEqual(status, 200)
          const { delay, loop } = yield* metadataOf((yield* fetched(client, body.url)).bytes)
          assert.deepStrictEqual([delay![0], loop], [65_535, 65_535])
        }
      })
    ))

  it.live("is no longer converted once its client has left", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        const body = new FormData()
        body.set("file", new Blob([apng(framesOf(2_000, 350))]))
        const headers = { authorization: `Bearer ${ann.token}` }
        const sending = yield* Effect.forkChild(
          Effect.promise((signal) => fetch(`${client.base}/api/v2/media`, { method: "POST", headers, body, signal }))
        )
        const isConverting = () => sharp.counters().process > 0
        yield* Effect.repeat(Effect.sleep(1), { until: isConverting })
        yield* Fiber.interrupt(sending)
        // An account's pictures are converted one after another, so the first one has ended after this.
        const steps = yield* stepsDuring(added(client, ann))
        assert.isBelow(steps, 2_000)
      })
    ), 120_000)
})

/** Counts how often the image library returns pixels or a file. */
const stepsDuring = <A, E, R>(effect: Effect.Effect<A, E, R>) =>
  Effect.suspend(() => {
    let changes = 0
    const count = () => void changes++
    sharp.queue.on("change", count)
    // Each step enters the library's queue, and leaves it.
    return Effect.map(Effect.ensuring(effect, Effect.sync(() => sharp.queue.off("change", count))), () => changes / 2)
  })

it.live("a link's picture may be longer than WebP allows", () =>
  Effect.gen(function*() {
    for (const [width, height] of [[10, 20_000], [20_000, 10]]) {
      const { size } = yield* Picture.still(yield* bytesOf(plain(width, height).png()), picturePixelsMax)
      assert.sameMembers([size.width, size.height], [8, 16_383])
    }
  }))

it.live("large pictures are converted one at a time, and a photo passes them", () =>
  Effect.gen(function*() {
    const [large, photo] = [apng(framesOf(2_000, 350)), yield* bytesOf(plain(400, 300).jpeg())]
    const first = yield* Effect.forkChild(Picture.prepare(large, picturePixelsMax))
    yield* Effect.repeat(Effect.sleep(1), { until: () => sharp.counters().process > 0 })
    // Its pixels are missing, so it fails as soon as it has its turn.
    const screenshot = (yield* bytesOf(plain(1_440, 11_500).png({ compressionLevel: 1 }))).subarray(0, 200)
    const second = yield* Effect.forkChild(Effect.flip(Picture.still(screenshot, picturePixelsMax)))
    yield* Picture.prepare(photo, picturePixelsMax)
    assert.deepStrictEqual([first.pollUnsafe(), second.pollUnsafe()], [undefined, undefined])
    yield* Fiber.interrupt(first)
    assert.include((yield* Fiber.join(second)).reason, "damaged")
  }), 120_000)
