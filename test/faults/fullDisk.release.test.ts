/** A member fills a small disk with uploads. They stop at the reserve, all else goes on, and the owner is told. */
import { assert, it } from "@effect/vitest"
import * as Disk from "@rookery/observe/Disk"
import * as MediaStoreFolder from "@rookery/store/media/MediaStoreFolder"
import { smtpSink } from "@rookery/testkit/servers/SmtpSink"
import { Effect } from "effect"
import { readFileSync, statfsSync } from "node:fs"
import { mkdir, rm, writeFile } from "node:fs/promises"
import { createServer } from "node:http"
import { join } from "node:path"
import sharp from "sharp"
import { commandOn, makeToken, startOne } from "../cluster/One.ts"
import * as Program from "../cluster/Program.ts"
import { filesIn, listen } from "../doctor/Examine.ts"
import { smallDisk, zeros } from "./SmallDisk.ts"

const { megabyte } = Disk
/** A fifth of the disk. */
const reserve = 40 * megabyte
const onlyRoot = "only root can mount a small disk"

const freeIn = (folder) => statfsSync(folder).bavail * statfsSync(folder).bsize

const clip = JSON.parse(readFileSync(new URL("../../cluster/src/demo/clip.json", import.meta.url), "utf8"))

const eventually = (ask, isThere) =>
  Effect.gen(function*() {
    for (const until = Date.now() + 60_000;; yield* Effect.sleep(25)) {
      const answer = yield* ask
      if (isThere(answer)) return answer
      if (Date.now() > until) assert.fail(`still ${JSON.stringify(answer)}`)
    }
  })

/** Sends the fields as a multipart form. */
const callAt = (url, token) => (method, path, fields?) =>
  Effect.promise(async () => {
    const form = new FormData()
    for (const [name, value] of Object.entries(fields ?? {})) form.set(name, value)
    const headers = { authorization: `Bearer ${token}` }
    const response = await fetch(url + path, { method, headers, ...fields && { body: form } })
    return { status: response.status, body: await response.json() }
  })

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
      const create = { width: 60, height: 40, channels: 3, background: "teal" } as const
      const picture = yield* Effect.promise(() => sharp({ create }).png().toBuffer())
      const requests = []
      const site = createServer(({ url }, response) => {
        requests.push(url)
        if (url === "/picture") return void response.end(picture)
        response.setHeader("content-type", "text/html")
        response.end('<title>News</title><meta property="og:image" content="/picture">')
      })
      const sitePort = yield* listen((socket) => site.emit("connection", socket))
      const { mails, url: SMTP_URL } = yield* smtpSink
      const { one, opsUrl, url } = yield* startOne(dataDir, {
        RATE_LIMITS: "off",
        VIDEO_WORK_FOLDER: work,
        LINK_PREVIEWS: "true",
        OUTGOING_ALLOWED_NETWORKS: "127.0.0.1",
        SMTP_URL,
        SMTP_FROM: "rookery@example.org"
      })
      const rookery = commandOn(dataDir)
      const token = yield* makeToken({ DATA_DIR: dataDir }, "olga", "--admin")
      yield* rookery(["accounts", "role", "olga", "owner"], 0, /owner/)
      const call = callAt(url, token)
      const ok = (method, path, fields?) =>
        Effect.map(call(method, path, fields), ({ body, status }) => {
          assert.strictEqual(status, 200, JSON.stringify(body))
          return body
        })
      const get = (path) => ok("GET", path)
      const send = (path, fields, method = "POST") => call(method, path, fields)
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
      yield* eventually(Effect.sync(() => mails.length), Boolean)
      assert.include(mails.shift().text, `The disk of ${dataDir} is`)
      assert.include((yield* get("/api/x/status")).meaning, "disk is full")
      const metrics = yield* Effect.promise(async () => (await fetch(`${opsUrl}/metrics`)).text())
      assert.include(metrics, 'rookery_problems{check="disk"} 1')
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

      const { id } = replies.find(({ status }) => status === 200).body
      const post = yield* ok("POST", "/api/v1/statuses", { status: "With a file", "media_ids[]": id })
      yield* ok("DELETE", `/api/v1/statuses/${post.id}`)
      const link = yield* ok("POST", "/api/v1/statuses", { status: `http://127.0.0.1:${sitePort}/article` })
      const { card } = yield* eventually(get(`/api/v1/statuses/${link.id}`), (status) => status.card !== null)
      assert.include(card, { title: "News", image: null })
      assert.include(requests, "/picture")

      // Something else takes the reserve.
      yield* Effect.flip(Effect.tryPromise(() => writeFile(filler, zeros())))
      const write = send("/api/v1/statuses", { status: "word ".repeat(90) })
      const failed = yield* eventually(write, ({ status }) => status !== 200)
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
