/** Uploads real video and audio files to a front, with and without ffmpeg, and inspects what it serves. */
import { assert, describe, it } from "@effect/vitest"
import { requireServer } from "@rookery/cluster/servers/Debian"
import { MediaStore } from "@rookery/store/media/MediaStore"
import * as Clips from "@rookery/testkit/Clips"
import { Effect, Stream } from "effect"
import { SqlClient } from "effect/sql"
import { createRestAPIClient } from "masto"
import { mkdirSync, readdirSync } from "node:fs"
import { join } from "node:path"
import sharp from "sharp"
import { problems } from "../../fixtures/Contract.ts"
import { withDatacenters } from "../../fixtures/DatacentersFixture.ts"
import { type Client, eventually, type Someone, withFront } from "../../fixtures/FrontFixture.ts"
import { added, fetched, unsigned } from "../../fixtures/Pictures.ts"
import * as SearchAndTrends from "../../fixtures/SearchAndTrends.ts"
import { unzip } from "../../fixtures/Unzip.ts"

const limit = 240_000

const makeClips = Effect.flatMap(requireServer("ffmpeg"), (ffmpeg) => Clips.make(ffmpeg, process.env))

const send = (client: Client, { token }: Someone, bytes: Uint8Array, more: Record<string, string | Blob> = {}, v = 2) =>
  client.call("POST", `/api/v${v}/media`, { token, multipart: { file: new Blob([bytes]), ...more } })

const settled = (client: Client, { token }: Someone, id: string) =>
  eventually(client.call("GET", `/api/v1/media/${id}`, { token }), ({ status }) => status !== 206, limit)

/** Returns the first answer if it is a refusal, else the one after the conversion. */
const upload = (client: Client, by: Someone, bytes: Uint8Array) =>
  Effect.flatMap(
    send(client, by, bytes),
    (first) => first.status === 202 ? settled(client, by, first.body.id) : Effect.succeed(first)
  )

const bytesAt = (client: Client, url: string) => Effect.map(fetched(client, url), ({ bytes }) => Buffer.from(bytes))

const hasIndexFirst = (bytes: Buffer): boolean =>
  bytes.includes("moov") && bytes.indexOf("moov") < bytes.indexOf("mdat")

const strongest = (pixel: Uint8Array) => ["red", "green", "blue"][pixel.indexOf(Math.max(...pixel.subarray(0, 3)))]

const cornerOf = (picture: Buffer) => Effect.promise(async () => strongest(await sharp(picture).raw().toBuffer()))

const green = () => sharp({ create: { width: 30, height: 20, channels: 3, background: "lime" } }).png().toBuffer()

/** Waits until the queue is empty, and returns the keys of all objects. */
const storedKeys = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  yield* eventually(sql`SELECT 1 FROM media_conversions`, (rows) => rows.length === 0)
  return (yield* Stream.runCollect((yield* MediaStore).list)).map(({ key }) => key)
})

describe("a server with ffmpeg", () => {
  const withFfmpeg = <E, R>(use: (client: Client, ann: Someone, clips: Clips.Clips) => Effect.Effect<void, E, R>) =>
    Effect.scoped(Effect.gen(function*() {
      const clips = yield* makeClips
      const folder = join(clips.folder, "work")
      mkdirSync(folder)
      yield* withFront((client) => Effect.flatMap(client.signUp("ann"), (ann) => use(client, ann, clips)), {
        settings: { video: { programs: clips.programs, niceness: 0, folder } },
        limits: { videoBytesMax: 2 ** 20, uploadBytesMax: 2 ** 16 }
      })
      assert.isEmpty(readdirSync(folder))
    }))

  it.live(
    "serves what masto uploads as H.264 and AAC, or MP3: upright, without the place, with a preview",
    () =>
      withFfmpeg((client, ann, clips) =>
        Effect.gen(function*() {
          const masto = createRestAPIClient({ url: client.base, accessToken: ann.token, mediaTimeout: limit })
          const served = Effect.fnUntraced(function*(source: Buffer) {
            assert.isTrue(source.includes(Clips.place))
            const { id } = yield* Effect.promise(() => masto.v2.media.create({ file: new Blob([source]) }))
            const { body } = yield* settled(client, ann, id)
            assert.isEmpty(problems("MediaAttachment", body))
            assert.closeTo(body.meta.original.duration, 2, 0.3)
            assert.lengthOf(body.blurhash, 36)
            const bytes = yield* bytesAt(client, body.url)
            // The second is the place as QuickTime's own box holds it.
            assert.isFalse(bytes.includes(Clips.place) || bytes.includes("loci"))
            const streams = yield* clips.streamsOf(bytes)
            const kinds = [body.type, ...streams.map(({ codec_name }) => codec_name)].join()
            return {
              body,
              bytes,
              kinds,
              first: streams[0]!,
              corner: yield* cornerOf(yield* bytesAt(client, body.preview_url))
            }
          })

          const phone = yield* served(yield* clips.turned("hevc.mov"))
          assert.strictEqual(phone.kinds, "video,h264,aac")
          assert.deepInclude(phone.first, { width: 96, height: 160, pix_fmt: "yuv420p" })
          assert.notProperty(phone.first, "side_data_list")
          assert.deepInclude(phone.body.meta.original, { width: 96, height: 160, frame_rate: "15/1" })
          const frame = yield* clips.outputOf(phone.bytes, "-frames:v 1 -pix_fmt rgb24 -f rawvideo")
          assert.deepStrictEqual(
            [strongest(frame), strongest(frame.subarray(-3)), phone.corner],
            ["blue", "red", "blue"]
          )
          assert.isTrue(hasIndexFirst(phone.bytes))

          const variable = yield* served(yield* clips.made("variable.webm"))
          assert.deepStrictEqual([variable.kinds, variable.first.nb_frames], ["video,h264,aac", "18"])

          const source = yield* clips.made("silent.mov")
          const silent = yield* served(source)
          assert.strictEqual(silent.kinds, "gifv,h264")
          // Only the supplemental messages differ, since user data is removed from them.
          const slices = "-c copy -bsf:v filter_units=remove_types=6 -f md5"
          const hashOf = (bytes: Buffer) => Effect.map(clips.outputOf(bytes, slices), String)
          assert.strictEqual(yield* hashOf(silent.bytes), yield* hashOf(source), "copied, not encoded")

          assert.strictEqual((yield* served(yield* clips.made("sound.ogg"))).kinds, "audio,mp3")
          assert.deepInclude(yield* served(yield* clips.made("sound.mp3")), { kinds: "audio,mp3", corner: "green" })
          const tag = Buffer.from("49443304000000000000", "hex")
          for (const name of ["sound.flac", "sound.wav", "sound.aac", "sound.m4a"] as const) {
            const bytes = Buffer.concat([name === "sound.aac" ? tag : Buffer.alloc(0), yield* clips.made(name)])
            assert.match((yield* upload(client, ann, bytes)).body.url, /\.mp3\?/, name)
          }

          const size = phone.bytes.length
          const ranges = [["0-", 0, size - 1], ["10-19", 10, 19], ["-7", size - 7, size - 1]] as const
          for (const [range, start, end] of ranges) {
            const { bytes, headers, status } = yield* fetched(client, phone.body.url, { range: `bytes=${range}` })
            assert.deepStrictEqual(
              [status, headers.get("content-type"), headers.get("content-range"), Buffer.from(bytes)],
              [206, "video/mp4", `bytes ${start}-${end}/${size}`, phone.bytes.subarray(start, end + 1)]
            )
          }
          assert.lengthOf(yield* storedKeys, 9 * 3)
        })
      ),
    limit
  )

  it.live(
    "refuses bad files with the reason, and keeps none of them",
    () =>
      withFfmpeg((client, ann, clips) =>
        Effect.gen(function*() {
          const [plain, indexFirst] = [yield* clips.made("plain.mp4"), yield* clips.made("indexFirst.mp4")]
          const half = (bytes: Buffer) => bytes.subarray(0, bytes.length * 0.6)
          const padded = (bytes: Buffer, size: number) => Buffer.concat([bytes], size)
          // It names a file of this test.
          const playlist = `#EXTM3U\n#EXT-X-TARGETDURATION:2\n#EXTINF:2,\n${clips.folder}/plain.mp4\n#EXT-X-ENDLIST\n`
          const cases = [
            [half(plain), 422, /damaged or incomplete/],
            [half(indexFirst), 422, /its end is missing/],
            [half(yield* clips.made("variable.webm")), 422, /its end is missing/],
            [yield* clips.made("huge.mp4"), 422, /36,080,000 pixels \(maximum is 35,389,440\)/],
            [
              Buffer.from(`${playlist}\0`),
              422,
              /unknown kind\. This server accepts pictures \(JPEG.*, video \(MP4.*WebM.* audio/
            ],
            [Buffer.concat([Buffer.from("49443304000000000000", "hex"), Buffer.from(playlist)]), 422, /damaged/],
            [padded(plain, 2 ** 20 + 1), 413, /maximum is 1 MB/],
            [padded(yield* Effect.promise(green), 2 ** 16 + 1), 413, /maximum is 0.06 MB/]
          ] as const
          for (const [bytes, status, reason] of cases) {
            const reply = yield* upload(client, ann, bytes)
            assert.match(reply.text, reason)
            assert.strictEqual(reply.status, status, reply.text)
          }
          assert.isEmpty((yield* storedKeys).filter((key) => !key.endsWith(".jpg")))
          assert.strictEqual((yield* upload(client, ann, padded(plain, 2 ** 20))).status, 200)
          const { media_attachments } = (yield* client.ok("GET", "/api/v2/instance")).configuration
          assert.includeMembers(media_attachments.supported_mime_types, ["image/png", "video/webm", "audio/flac"])
          assert.strictEqual(media_attachments.video_size_limit, 2 ** 20)
        })
      ),
    limit
  )
})

describe("a server without ffmpeg", () => {
  it.live(
    "takes what needs no encoding, says why it refuses the rest, and treats clips like pictures",
    () =>
      withFront((client) =>
        Effect.gen(function*() {
          const clips = yield* makeClips
          const ann = yield* client.signUp("ann")
          const { token } = ann
          const { supported_mime_types } = (yield* client.ok("GET", "/api/v2/instance")).configuration.media_attachments
          assert.sameMembers(supported_mime_types.filter((type: string) => type.startsWith("video")), [
            "video/mp4",
            "video/quicktime"
          ])
          const indexFirst = yield* clips.made("indexFirst.mp4")
          const refused = [
            [yield* clips.made("hevc.mov"), /no ffmpeg, so it cannot convert HEVC video/],
            [yield* clips.made("sound.ogg"), /no ffmpeg, so it cannot convert Ogg/],
            [indexFirst.subarray(0, indexFirst.length * 0.6), /incomplete/],
            [indexFirst.subarray(0, -1), /its end is missing/],
            [
              Buffer.from("Rar!\x1a\x07\0"),
              /is a RAR archive\. This server accepts pictures .*, video \(H.264 in MP4 or MOV/
            ]
          ] as const
          for (const [bytes, reason] of refused) assert.match((yield* upload(client, ann, bytes)).body.error, reason)

          const thumbnail = new Blob([yield* Effect.promise(green)])
          const first = yield* send(client, ann, yield* clips.turned("plain.mp4"), { thumbnail, focus: "-0.5,0.3" })
          assert.deepStrictEqual([first.status, first.body.type, first.body.url], [202, "video", null])
          const { id } = first.body
          yield* client.ok("PUT", `/api/v1/media/${id}`, { token, json: { description: "A flag" } })
          const { body: video } = yield* settled(client, ann, id)
          assert.deepInclude(video, { description: "A flag", preview_url: first.body.preview_url })
          assert.deepInclude(video.meta, { width: 96, height: 160, focus: { x: -0.5, y: 0.3 } })
          assert.strictEqual(yield* cornerOf(yield* bytesAt(client, video.preview_url)), "green")
          const bytes = yield* bytesAt(client, video.url)
          assert.deepStrictEqual([hasIndexFirst(bytes), bytes.includes(Clips.place)], [true, false])
          const [frames, sound] = yield* clips.streamsOf(bytes)
          assert.deepStrictEqual([frames!.side_data_list![0]!.rotation, sound!.codec_name], [90, "aac"])

          const sounds = []
          for (const [name, type] of [["sound.mp3", "audio/mpeg"], ["sound.m4a", "audio/mp4"]] as const) {
            const { body, status } = yield* send(client, ann, yield* clips.made(name), {}, 1)
            const file = yield* fetched(client, body.url)
            assert.deepStrictEqual([status, body.type, file.headers.get("content-type")], [200, "audio", type])
            assert.isFalse(Buffer.from(file.bytes).includes(Clips.place))
            sounds.push(body)
          }
          const changed = yield* client.ok("PUT", `/api/v1/media/${sounds[0].id}`, { token, multipart: { thumbnail } })
          assert.strictEqual(yield* cornerOf(yield* bytesAt(client, changed.preview_url)), "green")

          const both = { token, json: { media_ids: [id, sounds[0].id] } }
          assert.match((yield* client.call("POST", "/api/v1/statuses", both)).body.error, /must be the only attachment/)
          const post = yield* client.post(ann, "Look", { media_ids: [id] })
          assert.deepStrictEqual(post.media_attachments, [unsigned(video)])
          const path = `/api/v1/statuses/${post.id}`
          assert.match((yield* client.call("PUT", path, both)).body.error, /must be the only attachment/)
          const dataUrl = `data:image/png;base64,${(yield* Effect.promise(green)).toString("base64")}`
          const edited = yield* client.ok("PUT", path, {
            token,
            json: { media_attributes: [{ id, thumbnail: dataUrl }] }
          })
          assert.strictEqual(edited.media_attachments[0].url, unsigned(video).url)
          assert.notStrictEqual(edited.media_attachments[0].preview_url, unsigned(video).preview_url)
          assert.strictEqual((yield* fetched(client, edited.media_attachments[0].preview_url)).status, 200)

          const { url } = yield* client.ok("POST", "/api/x/account/archive", { token })
          const files = unzip(yield* bytesAt(client, url))
          const nameOf = (address: string) => `pictures/${new URL(address).pathname.split("/").at(-1)}`
          assert.deepStrictEqual(files.get(nameOf(video.url)), bytes)
          assert.isTrue(files.has(nameOf(sounds[0].url)))

          const song = yield* client.post(ann, "Listen", { media_ids: [sounds[0].id] })
          const still = yield* client.post(ann, "See", { media_ids: [(yield* added(client, ann)).id] })
          yield* SearchAndTrends.index
          const kinds = { "has:video": [post], "has:audio": [song], "has:image": [still], "-has:image": [song, post] }
          for (const [query, posts] of Object.entries(kinds)) {
            const { statuses } = yield* client.ok("GET", `/api/v2/search?type=statuses&q=has:media+${query}`, { token })
            assert.deepStrictEqual(statuses.map((one: { id: string }) => one.id), posts.map((one) => one.id), query)
          }
        }), { settings: { video: { niceness: 0 } } }),
    limit
  )

  it.live(
    "keeps a waiting upload to itself, and limits how many wait",
    () =>
      withFront((client) =>
        Effect.gen(function*() {
          const ann = yield* client.signUp("ann")
          const { token } = ann
          const sound = yield* (yield* makeClips).made("sound.mp3")
          const { id } = (yield* send(client, ann, sound)).body
          const waiting = yield* client.call("GET", `/api/v1/media/${id}`, { token })
          assert.deepStrictEqual([waiting.status, waiting.body.url], [206, null])
          const early = yield* client.call("POST", "/api/v1/statuses", { token, json: { media_ids: [id] } })
          assert.strictEqual(early.status, 422)
          const sql = yield* SqlClient.SqlClient
          const [job] = yield* sql<{ source: string }>`SELECT objects[1] AS source FROM media_conversions`
          assert.strictEqual((yield* client.call("GET", `/media/${job!.source}`)).status, 404)
          yield* sql`INSERT INTO media_conversions (id, account, format, needs_ffmpeg, objects)
          SELECT generate_series(1, 9), account, format, needs_ffmpeg, objects FROM media_conversions`
          assert.strictEqual((yield* send(client, ann, sound)).status, 429)
        }), { settings: { video: { atOnce: 0, niceness: 0 } } }),
    limit
  )

  it.live(
    "takes and serves a clip through another datacenter",
    () =>
      withDatacenters(({ all: [east, west] }) =>
        Effect.gen(function*() {
          const ann = yield* east!.client.signUp("ann")
          const { body } = yield* upload(west!.client, ann, yield* (yield* makeClips).made("plain.mp4"))
          const end = yield* fetched(west!.client, body.url, { range: "bytes=-100" })
          assert.strictEqual(end.status, 206)
          assert.deepStrictEqual(Buffer.from(end.bytes), (yield* bytesAt(east!.client, body.url)).subarray(-100))
        }), { video: { niceness: 0 } }),
    limit
  )
})
