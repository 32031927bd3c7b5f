/**
 * Makes clips with random timing, tracks and containers. Each is accepted with its length and its sound, and refused
 * once ffmpeg calls it cut off. `ROOKERY_CLIPS` sets their number.
 */
import { assert, it } from "@effect/vitest"
import * as Replay from "@rookery/testkit/Replay"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { inject } from "vitest"
import * as Converting from "../../fixtures/Converting.ts"

const h264 = "libx264 -preset veryfast -pix_fmt yuv420p"
const mp4 = { video: [h264], audio: ["aac"], text: "mov_text" }
const webm = { video: ["libvpx", "libvpx-vp9"], audio: ["libopus", "libvorbis"], text: "webvtt" }

const containers = [
  { ...mp4, format: "mp4 -movflags +faststart" },
  { ...webm, format: "webm" },
  { video: [h264, "libvpx"], audio: ["aac", "flac", "ac3", "pcm_s16le"], text: "srt", format: "matroska" },
  // The next two are what browsers record.
  { ...mp4, text: undefined, format: "mp4 -movflags frag_keyframe+delay_moov -g 4" },
  { ...webm, format: "webm -live 1" },
  { video: [h264, "mpeg4"], audio: ["aac", "pcm_s16le"], text: "mov_text", format: "mov" }
]

/** Times are in milliseconds. */
const framesOf = (random: Seeded.Seeded, statesLength: boolean) => {
  if (random.chance(0.3)) {
    const [rate, seconds] = [random.pick([1, 15, 30, 240]), 1 + random.int(2)]
    return { input: `r=${rate}:d=${seconds}`, options: `-bf ${random.pick([0, 2])}`, end: 1_000 * seconds }
  }
  const steps = Array.from({ length: 3 + random.int(10) }, () => random.pick([8, 17, 40, 300, 1_100]))
  const last = random.pick(statesLength ? [20, 20, 1_500, 4_000] : [20])
  const times = steps.map((step, n) => `gt(N\\,${n})*${step}`).join("+")
  return {
    input: `r=50:d=${(steps.length + 1) / 50}`,
    options: `-vf settb=1/1000,setpts=${times} -fps_mode passthrough -enc_time_base:v 1/1000 ` +
      `-bf ${last === 20 ? random.pick([0, 2]) : 0} ` +
      `-bsf:v setts=pts=PTS:dts=DTS:duration=if(eq(N\\,${steps.length})\\,${last}\\,20)/1000/TB`,
    end: steps.reduce((sum, step) => sum + step, last)
  }
}

/** Only the default track has a tone. */
const clipOf = (random: Seeded.Seeded, container: typeof containers[number]) => {
  const frames = framesOf(random, !container.format.includes("-live"))
  const sounds = Array.from({ length: random.pick([0, 1, 1, 2, 3]) }, () => random.pick([0.5, 2, 3.5, 8]))
  const chosen = random.int(sounds.length)
  const [video, audio] = [random.pick(container.video), random.pick(container.audio)]
  const isMp4 = container.format.startsWith("mp4") || container.format === "mov"
  const inputs = [
    `-f lavfi -i testsrc=s=32x24:${frames.input}`,
    ...sounds.map((seconds, n) => `-f lavfi -i ${n === chosen ? "sine=" : "anullsrc=cl=mono:"}r=48000:d=${seconds}`),
    ...(container.text !== undefined && random.chance(0.3) ? [`-i text.srt -c:s ${container.text}`] : [])
  ]
  return {
    recipe: [
      ...inputs,
      ...inputs.map((_, n) => `-map ${n}`),
      `-c:v ${video} ${frames.options} -c:a ${audio} -ac ${random.pick([1, 2])}`,
      ...sounds.map((_, n) => `-disposition:a:${n} ${n === chosen ? "default" : 0}`),
      `-output_ts_offset ${random.pick([0, 0, 5, 10, 30_000])} -f ${container.format}`,
      // The clock of the last frame's duration.
      ...(isMp4 && frames.options.includes("setts") ? ["-video_track_timescale 1000"] : [])
    ].join(" "),
    seconds: Math.max(frames.end / 1_000, sounds[chosen] ?? 0),
    heard: sounds[chosen],
    needsNoEncoding: isMp4 && video === h264 && audio === "aac"
  }
}

const cutOff = /partial file|ended prematurely|Packet corrupt|moov atom not found|error reading header|End of file/

const count = Number(process.env["ROOKERY_CLIPS"] ?? containers.length)

/** Clips that chance makes too rarely. */
const rareSeeds = [
  // A fragmented MP4 in which a reordered frame seems to last past the end.
  3_058_511_025,
  // One whose first frame is decoded a second before it is shown.
  1_011,
  // A Matroska file that starts after 8 hours, and is cut off before its first frame.
  421_538_834
]

it.live(
  "accepts each whole clip with its length and sound, and refuses each that is cut off",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const clips = yield* Converting.make
      writeFileSync(join(clips.folder, "text.srt"), "1\n00:00:00,000 --> 00:00:12,000\nHello\n")
      const seeds = Array.from({ length: count }, (_, n) => inject("oracleSeed") + n)
      let refused = 0
      for (const seed of [...rareSeeds, ...seeds]) {
        const random = Seeded.make(seed)
        const { heard, needsNoEncoding, recipe, seconds } = clipOf(random, containers[seed % containers.length]!)
        const converters = needsNoEncoding ? ["ffmpeg", "remux"] as const : ["ffmpeg"] as const
        const check = Effect.gen(function*() {
          yield* clips.ffmpeg(`${recipe} whole`)
          assert.isDefined((yield* clips.inspect("whole")).picture)
          for (const by of converters) {
            const result = yield* clips.convert("whole", by)
            assert.strictEqual(result.type, heard === undefined ? "gifv" : "video", by)
            assert.closeTo(result.seconds, seconds, 0.25, `${by}: the length that clients are told`)
            assert.closeTo(yield* clips.secondsOf(result.bytes), seconds, 0.25, `${by}: the length of the file`)
            if (heard !== undefined) assert.closeTo(yield* clips.heardIn(result.bytes), heard, 0.15, `${by}: the sound`)
          }
          const whole = yield* clips.read("whole")
          const size = Math.floor(whole.length * (0.2 + 0.8 * random.next()))
          writeFileSync(join(clips.folder, "cut"), whole.subarray(0, size))
          if (!cutOff.test(yield* clips.warningsAbout("cut"))) return
          for (const by of converters) {
            const answer = yield* Effect.match(clips.convert("cut", by), {
              onSuccess: () => "accepted",
              onFailure: String
            })
            assert.include(answer, "incomplete", `${by}: ${size} of ${whole.length} bytes`)
          }
          if (seeds.includes(seed)) refused++
        })
        yield* Replay.nameSeedOnFailure(Replay.fromSeed(seed), check, () => `ffmpeg ${recipe}`)
      }
      assert.isAtLeast(refused, Math.floor(count / 3))
    })),
  120_000 * count
)
