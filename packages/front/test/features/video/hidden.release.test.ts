/** A published clip has nothing that its author cannot see in it: no trimmed frames, and no user data. */
import { assert, describe, it } from "@effect/vitest"
import { place } from "@rookery/testkit/Clips"
import { Effect } from "effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import * as Converting from "../../fixtures/Converting.ts"

const test = (name: string, use: (clips: Converting.Converting) => Effect.Effect<void, unknown>) =>
  it.live(name, () => Effect.scoped(Effect.flatMap(Converting.make, use)), 600_000)

const both = ["ffmpeg", "remux"] as const

/** Four seconds, with a key frame in each, and reordered frames as phones write them. */
const recording = "-f lavfi -i testsrc=s=32x24:r=10:d=4 -f lavfi -i sine=d=4:r=48000 -c:v libx264 -preset veryfast " +
  "-pix_fmt yuv420p -g 10 -sc_threshold 0 -bf 2 -b_strategy 0 -c:a aac"

/** Replaces the edit of each track as an editor does, which leaves all packets in the file. Times are in seconds. */
const trimmed = (file: Buffer, from: number, seconds: number): Buffer => {
  const copy = Buffer.from(file)
  for (let at = copy.indexOf("elst"); at !== -1; at = copy.indexOf("elst", at + 1)) {
    const clock = copy.readUInt32BE(copy.indexOf("mdhd", at) + 16)
    copy.writeUInt32BE(1_000 * seconds, at + 12)
    copy.writeUInt32BE(copy.readUInt32BE(at + 16) + clock * from, at + 16)
  }
  return copy
}

/** Counts the packets that are in a file, whatever its edit lists say. */
const contentOf = (clips: Converting.Converting, bytes: Buffer) =>
  Effect.map(clips.streamsOf(bytes), ([video, audio]) => ({
    frames: Number(video!.nb_frames),
    soundSeconds: Number(audio!.nb_frames) * 1_024 / 48_000
  }))

describe("what was trimmed off", () => {
  test("is removed, with and without ffmpeg", (clips) =>
    Effect.gen(function*() {
      yield* clips.ffmpeg(`${recording} whole.mp4`)
      const whole = yield* clips.read("whole.mp4")
      // The last cut falls among reordered frames, of which two need a hidden one.
      for (const [from, seconds, lost] of [[0, 4, 0], [0, 2, 0], [1, 2, 0], [0, 1.4, 0], [2, 0.6, 2]]) {
        writeFileSync(join(clips.folder, "trimmed"), trimmed(whole, from, seconds))
        for (const by of both) {
          const what = `${by}: ${seconds} s from ${from}`
          const result = yield* clips.convert("trimmed", by)
          const { frames, soundSeconds } = yield* contentOf(clips, result.bytes)
          assert.strictEqual(frames, 10 * seconds - (by === "remux" ? lost : 0), what)
          assert.closeTo(soundSeconds, seconds, 0.1, what)
          assert.closeTo(result.seconds, seconds, 0.1, what)
        }
      }
    }))

  test("may be the first two frames, which recorders hide by themselves", (clips) =>
    Effect.gen(function*() {
      yield* clips.ffmpeg(`${recording.replace("r=10", "r=25")} whole.mp4`)
      const whole = yield* clips.read("whole.mp4")
      writeFileSync(join(clips.folder, "trimmed"), trimmed(whole, 0.08, 2))
      const { bytes, seconds } = yield* clips.convert("trimmed", "remux")
      assert.closeTo(seconds, 2, 0.1)
      const firstFrameOf = (file: Buffer) => clips.outputOf(file, "-an -frames:v 1 -f rawvideo")
      assert.isTrue((yield* firstFrameOf(bytes)).equals(yield* firstFrameOf(yield* clips.read("trimmed"))))
      // As many frames after a later key frame were trimmed by the author.
      writeFileSync(join(clips.folder, "trimmed"), trimmed(whole, 0.48, 2))
      assert.include((yield* Effect.flip(clips.convert("trimmed", "remux"))).message, "trimmed off the start")
    }))

  test("is removed before a key frame of an open GOP", (clips) =>
    Effect.gen(function*() {
      // The two frames before the second key frame follow it in the file.
      yield* clips.ffmpeg(`${recording.replace("-g 10", "-g 12")} -x264-params open-gop=1 whole.mp4`)
      writeFileSync(join(clips.folder, "trimmed"), trimmed(yield* clips.read("whole.mp4"), 1.2, 2.5))
      const { bytes } = yield* clips.convert("trimmed", "remux")
      assert.strictEqual((yield* contentOf(clips, bytes)).frames, 25)
      const pixelsOf = (file: Buffer) => clips.outputOf(file, "-an -frames:v 25 -f rawvideo")
      assert.isTrue((yield* pixelsOf(bytes)).equals(yield* pixelsOf(yield* clips.read("trimmed"))))
    }))

  test("is the reason for a refusal without ffmpeg, if frames that are shown need it", (clips) =>
    Effect.gen(function*() {
      yield* clips.ffmpeg(`${recording} whole.mp4`)
      writeFileSync(join(clips.folder, "trimmed"), trimmed(yield* clips.read("whole.mp4"), 1.5, 2))
      assert.include((yield* Effect.flip(clips.convert("trimmed", "remux"))).message, "trimmed off the start")
      assert.strictEqual((yield* contentOf(clips, (yield* clips.convert("trimmed")).bytes)).frames, 20)
    }))
})

describe("user data in the stream", () => {
  const unit = (header: number, ...messages: ReadonlyArray<Buffer>) =>
    Buffer.concat([Buffer.of(0, 0, 0, 1, header), ...messages, Buffer.of(0x80)])
  const message = (type: number, text: string) => Buffer.from([type, text.length, ...Buffer.from(text, "latin1")])
  /** One pair of characters, by ATSC A/53. */
  const caption = "\xb5\x00\x31GA94\x03\x41\xff\xfc\xc8\xe9\xff"
  const userData = Buffer.concat([
    unit(6, message(5, `a camera's UUID.${place}`), message(4, caption), message(4, `\xb5\x00\x99${place}`)),
    unit(30, Buffer.from(place))
  ])

  test("is removed, and captions and frames stay", (clips) =>
    Effect.gen(function*() {
      yield* clips.ffmpeg("-f lavfi -i testsrc=s=32x24:r=10:d=1 -c:v libx264 -pix_fmt yuv420p -bf 0 plain.h264")
      const plain = yield* clips.read("plain.h264")
      const slice = plain.indexOf("00000165", 0, "hex")
      writeFileSync(
        join(clips.folder, "a.h264"),
        Buffer.concat([plain.subarray(0, slice), userData, plain.subarray(slice)])
      )
      yield* clips.ffmpeg("-r 10 -i a.h264 -c copy a.mp4")
      yield* clips.ffmpeg(`${clips.turning("a.mp4")} turned.mp4`)
      const source = yield* clips.read("a.mp4")
      assert.isTrue(source.includes(place))
      const pixelsOf = (bytes: Buffer) => clips.outputOf(bytes, "-xerror -err_detect explode -f rawvideo")
      // The turned clip is encoded again.
      for (const [name, by] of [["a.mp4", "ffmpeg"], ["a.mp4", "remux"], ["turned.mp4", "ffmpeg"]] as const) {
        const { bytes } = yield* clips.convert(name, by)
        const found = [place, "x264 - core", "GA94", "\xfc\xc8\xe9"].map((text) => bytes.includes(text, 0, "latin1"))
        assert.deepStrictEqual(found, [false, false, true, true], `${by}: ${name}`)
        // This filter parses every message strictly.
        yield* clips.outputOf(bytes, "-xerror -c copy -bsf:v h264_metadata -f null")
        if (name === "a.mp4") assert.isTrue((yield* pixelsOf(bytes)).equals(yield* pixelsOf(source)), by)
      }
    }))
})
