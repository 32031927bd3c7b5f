/** Uploads files from real encoders whose first bytes mislead: padded and cut sound, and animated AVIF. */
import { assert, it } from "@effect/vitest"
import { requireServer } from "@rookery/cluster/servers/Debian"
import * as Clips from "@rookery/testkit/Clips"
import { Effect } from "effect"
import { eventually, withFront } from "../../fixtures/FrontFixture.ts"
import { fetched, upload } from "../../fixtures/Pictures.ts"

const makeClips = Effect.flatMap(requireServer("ffmpeg"), (ffmpeg) => Clips.make(ffmpeg, process.env))
const after = (start: Buffer | string, sound: Buffer) => Buffer.concat([Buffer.from(start as string, "latin1"), sound])

it.live.each([true, false])(
  "accepts padded and cut sound; with ffmpeg: %s",
  (hasFfmpeg) =>
    Effect.scoped(Effect.gen(function*() {
      const clips = yield* makeClips
      const made = (name: string, options: string) =>
        Effect.andThen(clips.ffmpeg(`-f lavfi -i anoisesrc=d=3:seed=1 ${options} ${name}`), clips.read(name))
      const bare = "-id3v2_version 0 -write_xing 0"
      const mp3 = yield* made("a.mp3", `${bare} -ar 44100 -b:a 128k`)
      const tagged = yield* made("b.mp3", "-metadata title=Rooks")
      const files = {
        "417 zeros": after(Buffer.alloc(417), mp3),
        "20,000 zeros": after(Buffer.alloc(20_000), mp3),
        "zeros before a tag": after(Buffer.alloc(100), tagged),
        "cut": mp3.subarray(1_000),
        "cut, behind a tag": after("ID3\x04\0\0\0\0\0\x02\0\0", mp3.subarray(1_000)),
        "cut where it looks like AAC": after("\xff\xf1", mp3.subarray(1_000)),
        "cut, with a varying bit rate": (yield* made("c.mp3", `${bare} -q:a 2`)).subarray(777),
        "cut, small, at 8 kHz": (yield* made("d.mp3", `${bare} -ar 8000 -b:a 8k`)).subarray(50),
        ...hasFfmpeg && { "cut AAC": (yield* made("e.aac", "-ar 44100")).subarray(500) }
      }
      yield* withFront((client) =>
        Effect.gen(function*() {
          const ann = yield* client.signUp("ann")
          for (const [name, bytes] of Object.entries(files)) {
            const first = yield* upload(client, ann, bytes)
            assert.strictEqual(first.status, 202, `${name}: ${first.body.error}`)
            const read = client.call("GET", `/api/v1/media/${first.body.id}`, { token: ann.token })
            const { body } = yield* eventually(read, ({ status }) => status !== 206, 60_000)
            assert.strictEqual(body.type, "audio", `${name}: ${body.error}`)
            const samples = yield* clips.outputOf((yield* fetched(client, body.url)).bytes, "-ac 1 -ar 1000 -f s8")
            assert.closeTo(samples.length, 3_000, 200, name)
          }
        }), {
        settings: { video: { niceness: 0, folder: clips.folder, ...hasFfmpeg && { programs: clips.programs } } }
      })
    })),
  240_000
)

it.live("says that an AVIF is refused because it is animated", () =>
  Effect.scoped(Effect.gen(function*() {
    const clips = yield* makeClips
    yield* clips.ffmpeg("-f lavfi -i testsrc=s=64x64:r=3:d=1 -cpu-used 8 moving.avif")
    yield* withFront((client) =>
      Effect.gen(function*() {
        const { body, status } = yield* upload(client, yield* client.signUp("ann"), yield* clips.read("moving.avif"))
        assert.deepStrictEqual([status, /Animated AVIF is not supported/.test(body.error)], [422, true], body.error)
      })
    )
  })), 60_000)
