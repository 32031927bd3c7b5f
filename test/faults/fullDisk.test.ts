/** A member fills a small disk with uploads. They stop at the reserve, all else goes on, and the owner is told. */
import { assert, it } from "@effect/vitest"
import * as Disk from "@rookery/observe/internal/Disk"
import * as MediaStoreFolder from "@rookery/store/internal/media/MediaStoreFolder"
import { Effect } from "effect"
import { statfsSync } from "node:fs"
import { mkdir, rm, writeFile } from "node:fs/promises"
import { join } from "node:path"
import clip from "../../cluster/src/demo/clip.json" with { type: "json" }
import { eventually, makeClient } from "../../packages/front/test/fixtures/FrontFixture.ts"
import { startSite } from "../../packages/front/test/fixtures/LoopbackSite.ts"
import * as Pictures from "../../packages/front/test/fixtures/Pictures.ts"
import { nextMail, smtpSink } from "../../packages/front/test/fixtures/SmtpSink.ts"
import { commandOn, makeToken, startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { filesIn } from "../doctor/Examine.ts"
import { smallDisk, zeros } from "./SmallDisk.ts"

const { megabyte } = Disk
/** A fifth of the disk. */
const reserve = 40 * megabyte
const onlyRoot = "only root can mount a small disk"

const freeIn = (folder) => statfsSync(folder).bavail * statfsSync(folder).bsize

it.live("of many files at once, those that fit are stored, and the others leave nothing", ({ skip }) =>
  Effect.gen(function*() {
    const folder = (yield* smallDisk) ?? skip(onlyRoot)
    const store = MediaStoreFolder.make(folder, {})
    const bytes = Buffer.alloc(30 * megabyte)
    const keys = Array.from({ length: 12 }, (_, i) => `aa/${i + 1}-${"a".repeat(32)}-original.bin`)
    const exits = yield* Effect.forEach(keys, (key) => Effect.exit(store.put(key, bytes)), { concurrency: 12 })
    assert.lengthOf(exits.filter(({ _tag }) => _tag === "Success"), 5)
    assert.strictEqual(freeIn(folder), 50 * megabyte)
    const fits = (megabytes, settings = {}) => Disk.fits(join(folder, "not", "yet"), megabytes * megabyte, settings)
    assert.deepStrictEqual(yield* Effect.all([fits(10), fits(11), fits(50, { diskReserveMegabytes: 0 })]), [
      true,
      false,
      true
    ])

    // A file of unknown size, or one beside the writes of another process, stops on its way.
    const written = Effect.tryPromise(() => writeFile(join(folder, "stream"), Disk.metered(folder, 0, zeros(), {})))
    assert.isTrue(Disk.isCauseOf(yield* Effect.flip(written)))
    assert.closeTo(freeIn(folder), reserve, megabyte)
  }))

it.live(
  "uploads of every kind stop at the reserve, while posting and deleting go on",
  ({ skip }) =>
    Effect.gen(function*() {
      const dataDir = (yield* smallDisk) ?? skip(onlyRoot)
      const [work, filler] = [join(dataDir, "work"), join(dataDir, "filler")]
      yield* Effect.promise(() => mkdir(work))
      const picture = yield* Pictures.bytesOf(Pictures.drawn(60, 40).png())
      const site = yield* startSite(({ url }, response) =>
        url === "/picture"
          ? response.end(picture)
          : response.writeHead(200, { "content-type": "text/html" })
            .end('<title>News</title><meta property="og:image" content="/picture">')
      )
      const { mails, url: SMTP_URL } = yield* smtpSink
      const { one, opsUrl, url } = yield* startOne(dataDir, {
        RATE_LIMITS: "off",
        VIDEO_WORK_FOLDER: work,
        LINK_PREVIEWS: "true",
        OUTGOING_ALLOWED_NETWORKS: "127.0.0.1",
        SMTP_URL,
        SMTP_FROM: "rookery@example.org"
      })
      const [client, rookery] = [makeClient(url), commandOn(dataDir)]
      const token = yield* makeToken({ DATA_DIR: dataDir }, "olga", "--admin")
      yield* rookery(["accounts", "role", "olga", "owner"], 0, /owner/)
      const get = (path) => client.ok("GET", path, { token })
      const send = (path, multipart, method = "POST") => client.call(method, path, { token, multipart })
      const problems = Effect.map(get("/api/x/admin/overview"), (overview) => overview.problems.map(({ kind }) => kind))
      const isDegraded = Effect.map(get("/ready"), ({ degraded }) => degraded.includes("disk"))
      assert.isEmpty(yield* problems)
      assert.isFalse(yield* isDegraded)

      const file = new File(["%PDF-1.4\n", Buffer.alloc(8 * megabyte), "\n%%EOF\n"], "large.pdf")
      const replies = yield* Effect.replicateEffect(send("/api/v2/media", { file }), 24, { concurrency: 6 })
      assert.sameMembers([...new Set(replies.map(({ status }) => status))], [200, 507])
      assert.closeTo(freeIn(dataDir), reserve + 4 * megabyte, 6 * megabyte)
      yield* eventually(isDegraded, Boolean)
      yield* eventually(problems, (kinds) => kinds.join() === "disk-full")
      assert.include((yield* nextMail(mails)).text, `The disk of ${dataDir} is`)
      assert.include((yield* get("/api/x/status")).meaning, "disk is full")
      assert.include((yield* makeClient(opsUrl).call("GET", "/metrics")).text, 'rookery_problems{check="disk"} 1')
      const { accounts, disks } = yield* get("/api/x/admin/storage")
      assert.deepStrictEqual([accounts[0].username, disks[0].reserve_bytes], ["olga", reserve])

      yield* Effect.promise(() => writeFile(filler, Buffer.alloc(12 * megabyte)))
      const [image, video] = [new File([picture], "a.png"), new File([Buffer.from(clip.mp4, "base64")], "a.mp4")]
      for (
        const { body, status } of [
          yield* send("/api/v2/media", { file: image }),
          yield* send("/api/v2/media", { file: video }),
          yield* send("/api/v1/accounts/update_credentials", { avatar: image }, "PATCH"),
          yield* send("/api/x/admin/emoji", { shortcode: "rook", image })
        ]
      ) {
        assert.strictEqual(status, 507)
        assert.include(body.error, "disk is too full")
      }
      assert.isEmpty(yield* filesIn(work))
      assert.isEmpty((yield* filesIn(dataDir)).filter((name) => name.endsWith(".part")))
      const graph = join(yield* Program.folder, "graph.txt")
      yield* Effect.promise(() => writeFile(graph, "1 2\n"))
      yield* rookery(
        ["import-graph", graph],
        1,
        /the disk of .* is too full: \d+ MB are free, and 40 MB must stay free/
      )

      const media_ids = [replies.find(({ status }) => status === 200).body.id]
      const post = yield* client.post({ token }, "With a file", { media_ids })
      yield* client.ok("DELETE", `/api/v1/statuses/${post.id}`, { token })
      const link = yield* client.post({ token }, site.url("/article", "127.0.0.1"))
      const { card } = yield* eventually(get(`/api/v1/statuses/${link.id}`), (status) => status.card !== null)
      assert.include(card, { title: "News", image: null })
      assert.include(site.requests, "127.0.0.1/picture")

      // Something else takes the reserve.
      yield* Effect.flip(Effect.tryPromise(() => writeFile(filler, zeros())))
      const write = client.call("POST", "/api/v1/statuses", { token, json: { status: "word ".repeat(90) } })
      const failed = yield* eventually(write, ({ status }) => status !== 200, 60_000)
      assert.strictEqual(failed.status, 503)
      assert.include(failed.body.error, "disk is full")
      const quickly = { CONNECT_ATTEMPTS_MAX: "1" }
      const { output } = yield* Program.run("rookery", ["doctor"], { DATA_DIR: dataDir, ...quickly })
      assert.match(output, /warning +Disk space +The disk of .* is full/)
      assert.notInclude(output, "correct DATABASE_URL")

      yield* Effect.promise(() => rm(filler))
      assert.strictEqual((yield* Program.shell(`mount -o remount,size=400m '${dataDir}'`)).code, 0)
      yield* eventually(write, ({ status }) => status === 200)
      assert.strictEqual((yield* send("/api/v2/media", { file: image })).status, 200)
      yield* eventually(problems, (kinds) => kinds.length === 0)
      assert.isFalse(yield* isDegraded)
      assert.isEmpty(mails)
      one.kill("SIGINT")
      assert.strictEqual((yield* one.ended).code, 0)
    }),
  240_000
)
