/** Converts clips as cameras, phones and recorders write them, and compares the result with what a player shows. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import sharp from "sharp"
import * as Flac from "../../../src/features/video/Flac.ts"
import * as Converting from "../../fixtures/Converting.ts"

const test = (name: string, use: (clips: Converting.Converting) => Effect.Effect<void, unknown>) =>
  it.live(name, () => Effect.scoped(Effect.flatMap(Converting.make, use)), 600_000)

const h264 = "-c:v libx264 -preset veryfast -pix_fmt yuv420p"
const tone = "-f lavfi -i sine=d=3"
const frames = "-f lavfi -i testsrc=s=32x24:r=10:d=3"

const firstFrame = (matrix: string) =>
  `-frames:v 1 -vf scale=flags=accurate_rnd+full_chroma_int:in_color_matrix=${matrix} -pix_fmt rgb24 -f rawvideo`

const assertColour = (pixels: Uint8Array, expected: ReadonlyArray<number>, tolerance: number, what: string) =>
  expected.forEach((value, n) =>
    assert.closeTo(pixels[n]!, value, tolerance, `${what}: ${pixels.subarray(0, 3).join()}`)
  )

describe("the length and the sound", () => {
  test("are those of the default tracks, without a start offset", (clips) =>
    Effect.gen(function*() {
      yield* clips.ffmpeg(
        `-f lavfi -i color=s=16x16:r=1:d=9 ${frames} -f lavfi -i anullsrc=d=8 ${tone} -map 0 -map 1 -map 2 -map 3 ` +
          `${h264} -c:a aac -disposition 0 -disposition:1 default -disposition:3 default -output_ts_offset 10 a.mkv`
      )
      const { bytes, frames: shown, seconds } = yield* clips.convert("a.mkv")
      assert.include(shown, { width: 32 })
      assert.closeTo(seconds, 3, 0.3)
      assert.closeTo(yield* clips.heardIn(bytes), 3, 0.1)
    }))

  test("stay with uneven frames, which are neither repeated nor dropped", (clips) =>
    Effect.gen(function*() {
      yield* clips.ffmpeg(
        "-f lavfi -i testsrc=s=32x24:r=1000:d=0.01 -vf settb=1/1000,setpts=N*N*37 -fps_mode passthrough " +
          "-enc_time_base 1/1000 -c:v libvpx a.webm"
      )
      const { bytes } = yield* clips.convert("a.webm")
      assert.closeTo(yield* clips.secondsOf(bytes), 3, 0.1)
      assert.include((yield* clips.streamsOf(bytes))[0], { nb_frames: "10" })
    }))

  test("leave out what an edit list hides", (clips) =>
    Effect.gen(function*() {
      yield* clips.ffmpeg(`${frames} ${tone} ${h264} a.mp4`)
      yield* clips.ffmpeg("-ss 2 -i a.mp4 -c copy b.mp4")
      const { bytes, seconds } = yield* clips.convert("b.mp4")
      assert.closeTo(seconds, 1, 0.1)
      assert.include((yield* clips.streamsOf(bytes))[0], { nb_frames: "10" })
      assert.include((yield* Effect.flip(clips.convert("b.mp4", "remux"))).message, "trimmed off the start")
    }))

  test("stay with RF64, many channels, and a gap in a recording", (clips) =>
    Effect.gen(function*() {
      yield* clips.ffmpeg(
        `${tone} -rf64 always -af pan=hexadecagonal|c0=c0|c1=c0 -ar 8000 a.wav ` +
          "-af asetpts=PTS+gt(T\\,1)*2/TB -c:a libopus gap.webm"
      )
      assert.closeTo(yield* clips.heardIn((yield* clips.convert("a.wav")).bytes), 3, 0.1)
      assert.closeTo((yield* clips.convert("gap.webm")).seconds, 5, 0.15)
    }))

  test("are missing in a FLAC file without its last bytes, and in a download that ends in zeros", (clips) =>
    Effect.gen(function*() {
      yield* clips.ffmpeg(`${frames} ${tone} -map 1 a.flac -c:v libvpx -c:a libopus a.webm`)
      const webm = yield* clips.read("a.webm")
      for (const bytes of [(yield* clips.read("a.flac")).subarray(0, -20), webm.fill(0, webm.length >> 1)]) {
        writeFileSync(join(clips.folder, "cut"), bytes)
        assert.include((yield* Effect.flip(clips.convert("cut"))).message, "its end is missing")
      }
    }))
})

describe("FLAC", () => {
  // ffmpeg 9 encoded it from the formulas below, since version 5 cannot.
  const deep = readFileSync(new URL("../../fixtures/tone32.flac", import.meta.url))
  const samplesOf = (file: Uint8Array) => [...Flac.decode(file).pieces].flatMap((piece) => Array.from(piece))

  test("with 32 bits is accepted, unless it is cut off", (clips) =>
    Effect.gen(function*() {
      const samples = samplesOf(deep)
      assert.lengthOf(samples, 4_000)
      for (const [n, sample] of samples.entries()) {
        assert.closeTo(sample, 2 ** 15 * (n % 2 === 0 ? 0.9 : -0.8) * Math.sin(2_765 * (n >> 1) / 8_000), 1.01)
      }
      writeFileSync(join(clips.folder, "whole"), deep)
      assert.closeTo(yield* clips.heardIn((yield* clips.convert("whole")).bytes), 0.25, 0.03)
      writeFileSync(join(clips.folder, "cut"), deep.subarray(0, deep.length / 2))
      assert.include((yield* Effect.flip(clips.convert("cut"))).message, "its end is missing")
    }))

  test("is decoded to the samples that were encoded, in each of its modes", (clips) =>
    Effect.gen(function*() {
      // Silence, a tone, noise, and samples whose last bits are unused.
      const wave =
        "if(lt(t\\,0.1)\\,0\\,if(lt(t\\,0.2)\\,sin(3000*t)/2\\,if(lt(t\\,0.3)\\,2*random(0)-1\\,floor(9*sin(900*t))/16)))"
      const modes = ["indep -frame_size 16", "left_side -lpc_type fixed", "right_side -frame_size 300", "mid_side"]
      const outputs = modes.map((mode, n) => `-sample_fmt s16 -ch_mode ${mode} ${n}.flac`)
      yield* clips.ffmpeg(`-f lavfi -i aevalsrc=${wave}|0.7*${wave}:s=11025:d=0.4 ${outputs.join(" ")} -f s16le raw`)
      const raw = yield* clips.read("raw")
      const expected = Array.from({ length: raw.length / 2 }, (_, n) => raw.readInt16LE(2 * n))
      for (const n of modes.keys()) {
        assert.deepStrictEqual(samplesOf(yield* clips.read(`${n}.flac`)), expected, modes[n])
      }
    }))
})

describe("large and fast video", () => {
  test("is scaled down, or copied without ffmpeg", (clips) =>
    Effect.gen(function*() {
      yield* clips.ffmpeg(`-f lavfi -i color=s=4096x2160:r=1:d=1 ${h264} -preset ultrafast large.mp4`)
      assert.include((yield* clips.convert("large.mp4")).frames, { width: 1_920, height: 1_012 })
      assert.include((yield* clips.convert("large.mp4", "remux")).frames, { width: 4_096, height: 2_160 })
      yield* clips.ffmpeg(`-f lavfi -i testsrc=s=32x24:r=480:d=1 ${h264} faster.mp4 ${h264} -r 240 fast.mp4`)
      const fast = yield* clips.convert("fast.mp4")
      assert.closeTo(fast.frames!.rate, 60, 1)
      assert.closeTo(fast.seconds, 1, 0.02)
      assert.include(
        (yield* Effect.flip(clips.inspect("faster.mp4"))).message,
        "480 frames per second (maximum is 240)"
      )
    }))

  test("gets square pixels and even sides", (clips) =>
    Effect.gen(function*() {
      yield* clips.ffmpeg("-f lavfi -i testsrc=s=33x25:r=1:d=1,setsar=2 -c:v png a.mov")
      yield* clips.ffmpeg(`${clips.turning("a.mov")} b.mov`)
      assert.include((yield* clips.convert("b.mov")).frames, { width: 24, height: 66 })
    }))
})

describe("the colours of the preview and of the video", () => {
  const green = [40, 200, 60]
  const source = "-f lavfi -i color=0x28C83C:s=32x720:r=1:d=1,format=rgb24"
  const tagged = (matrix: string, range: string) =>
    `-vf scale=out_color_matrix=${matrix}:out_range=${range} -colorspace ${matrix} -color_range ${range}`

  const assertAll = Effect.fnUntraced(
    function*(clips: Converting.Converting, input: string, recipes: Record<string, string>, tolerance: number) {
      yield* clips.ffmpeg(
        `${input} ${Object.entries(recipes).map(([name, options]) => `${options} ${name}`).join(" ")}`
      )
      for (const name of Object.keys(recipes)) {
        const { picture } = yield* clips.inspect(name)
        assertColour(
          yield* Effect.promise(() => sharp(picture).raw().toBuffer()),
          green,
          tolerance,
          `preview of ${name}`
        )
        const { bytes } = yield* clips.convert(name)
        const { color_space = "reserved", color_transfer } = (yield* clips.streamsOf(bytes))[0]!
        // A copied stream may still lack its tag. Browsers then read this size as BT.709.
        const matrix = color_space === "reserved" ? "bt709" : "auto"
        assertColour(yield* clips.outputOf(bytes, firstFrame(matrix)), green, tolerance, name)
        assert.oneOf(color_transfer, ["bt709", "reserved", undefined], name)
      }
    }
  )

  test("are those of the source, whatever its matrix and range", (clips) =>
    assertAll(clips, source, {
      "709.mp4": `${tagged("bt709", "tv")} ${h264}`,
      "601full.webm": `${tagged("smpte170m", "pc")} -pix_fmt yuv420p -c:v libvpx-vp9`,
      "reserved.mp4": `-vf scale=out_color_matrix=bt709 ${h264} ` +
        "-bsf:v h264_metadata=colour_primaries=3:transfer_characteristics=3:matrix_coefficients=3"
    }, 5))

  // The green as BT.2100 encodes it, with white at 203 cd/m². zimg computed these values. One step of PQ
  // changes its red by 10.
  const wide = (transfer: string, [y, u, v]: ReadonlyArray<number>) =>
    `-vf format=yuv420p10le,lutyuv=y=${y}:u=${u}:v=${v} -c:v libx264 -qp 0 -color_range tv ` +
    `-colorspace bt2020nc -color_primaries bt2020 -color_trc ${transfer}`

  test("are mapped from HLG, PQ and BT.2020", (clips) =>
    assertAll(clips, source, {
      "hlg.mp4": wide("arib-std-b67", [562, 387, 439]),
      "pq.mkv": wide("smpte2084", [482, 445, 477]),
      "2020.mp4": wide("bt2020-10", [648, 358, 413])
    }, 14))
})
