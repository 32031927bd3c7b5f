/** Tests the pictures, comments and reposts of an import, in two cells, and that an export keeps them. */
import { assert, inject, it } from "@effect/vitest"
import { exportData } from "@rookery/cluster/admin/imports/ExportData"
import { defaultLimits } from "@rookery/front/Settings"
import { checkCounters } from "@rookery/store/db/CounterRepair"
import { MediaStore } from "@rookery/store/media/MediaStore"
import { Effect, References, Stream } from "effect"
import { randomBytes } from "node:crypto"
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import sharp from "sharp"
import { png, typeAt } from "../cluster/Pictures.ts"
import * as Program from "../cluster/Program.ts"
import * as Deployment from "../datacenters/inProcess/Deployment.ts"
import * as Fronts from "../datacenters/inProcess/Fronts.ts"
import { query } from "../datacenters/inProcess/People.ts"
import { until } from "../datacenters/People.ts"
import * as Apps from "./AppClient.ts"
import { exportFrom, follow, importInto, like, linesOf, person, post, repost } from "./Data.ts"

const setUp = Effect.fnUntraced(function*(datacenters: number) {
  const site = datacenters > 1 ? { site: "main" } : {}
  const { all } = yield* Deployment.make({ postgresUrl: inject("postgresUrl"), seed: 1, datacenters, ...site })
  const fronts: Array<Array<string>> = []
  for (const cell of all) fronts.push([yield* Fronts.serve(cell, { topology: { fronts } })])
  const [east, client] = [all[0]!, Apps.makeClient(fronts[0]![0]!)]
  const onlyOpen = (open: number) =>
    Effect.forEach(all, (at) => query(at, `UPDATE gossip_datacenters SET takes_accounts = ${at.number === open}`))
  yield* onlyOpen(0)
  const olga = yield* Apps.signUp(client, "olga")
  yield* query(east, "UPDATE accounts SET admin = true, role = 'owner' WHERE username = 'olga'")
  const app = yield* Apps.add(client, olga, "recipes")
  if (datacenters > 1) yield* client.ok("PATCH", app.path, { ...olga, json: { spread_accounts: true } })
  const by = (id: string, path: string, method = "GET") =>
    client.ok(method, `/api/v1/${path}`, { token: `${app.server.secret}:${id}` })
  const objects = yield* east.run(Effect.service(MediaStore))
  return {
    all,
    east,
    by,
    onlyOpen,
    rename: (id: string, username: string) =>
      client.ok("POST", `/api/x/app/accounts/${id}/rename`, { token: app.server.secret, json: { username } }),
    setOptions: (json: object) => client.ok("PATCH", "/api/x/admin/settings", { ...olga, json }),
    statusesOf: (id: string) =>
      Effect.flatMap(by(id, "accounts/verify_credentials"), (me) => by(id, `accounts/${me.id}/statuses?limit=40`)),
    /** A front of these tests serves only its own cell's pictures, at the default port. */
    load: (cell: number, url: string) => typeAt(url.replace(/^http:\/\/[^/]+/, fronts[cell]![0]!)),
    run: (content: string, folder: string, more = {}) =>
      importInto(east, content, { pictures: { folder, objects, settings: { limits: defaultLimits } }, ...more })
  }
})

const makeFolder = Effect.gen(function*() {
  const outer = yield* Program.folder
  const folder = join(outer, "pictures")
  mkdirSync(join(folder, "sub"), { recursive: true })
  // Noise needs several parts between cells, also after it is encoded.
  const noise = sharp(randomBytes(800 * 800 * 3), { raw: { width: 800, height: 800, channels: 3 } })
  const photo = yield* Effect.promise(() => noise.jpeg({ quality: 95 }).toBuffer())
  const files = {
    "dot.png": png,
    "sub/pure\u0301e.jpg": photo,
    "cut.jpg": photo.subarray(0, 9_000),
    "a.txt": "Hi",
    "../out.png": png
  }
  for (const [name, bytes] of Object.entries(files)) writeFileSync(join(folder, name), bytes)
  symlinkSync("../out.png", join(folder, "link.png"))
  symlinkSync("..", join(folder, "up"))
  symlinkSync("dot.png", join(folder, "inside.png"))
  return folder
})

const refusals = [
  ["https://pictures.example/a.png", "the import loads no URLs"],
  ["/dot.png", "expected a path relative to the folder"],
  ["../out.png", '"../out.png": it leads out of the folder'],
  ["link.png", '"link.png": it leads out of the folder'],
  ["up/out.png", '"up/out.png": it leads out of the folder'],
  ["sub", '"sub": it is not a file'],
  ["none.png", '"none.png": it does not exist'],
  ["a.txt", '"a.txt": The file is'],
  ["cut.jpg", '"cut.jpg": The picture is damaged'],
  [{ file: "dot.png", alt: "A dot" }, "expected the name of a file"]
] as const

const data = [
  person("ann", { avatar: { file: "dot.png", description: "Ann" }, header: "inside.png" }),
  person("bob", { avatar: "dot.png" }),
  follow("bob", "ann"),
  post("soup", "bob", "2021-01-01", {
    text: null,
    pictures: [{ file: "sub/pur\u00e9e.jpg", description: "A soup" }, "dot.png"]
  }),
  post("secret", "bob", "2021-01-02", { visibility: "private", pictures: ["dot.png"] }),
  // More than one batch.
  ...[1, 2, 3, 4, 5].map((n) => post(`p${n}`, "ann", `2020-01-0${n}`, { pictures: Array(4).fill("dot.png") })),
  repost("ann", "soup", "2022-03-04T05:06:07Z"),
  repost("ann", "soup", "2022-03-05"),
  repost("bob", "p1", "2019-01-01", { visibility: "unlisted" }),
  repost("bob", "secret", "2023-01-01"),
  post("remark", "ann", "2021-01-03", { in_reply_to: "secret" }),
  repost("bob", "remark", "2023-01-01")
]

it.live(
  "comments and reposts of narrowed posts have the same readers when their people are in two cells",
  () =>
    Effect.gen(function*() {
      const { all, by, east, onlyOpen } = yield* setUp(2)
      yield* importInto(east, linesOf([person("eva"), person("kim")]))
      yield* onlyOpen(1)
      const people = ["eva", "jo", "kim", "sam"]
      const lines = [
        ...people.map((id) => person(id)),
        ...[["jo", "eva"], ["kim", "eva"], ["sam", "jo"]].map(([fan, author]) => follow(fan, author)),
        post("root", "eva", "2020-01-01", { visibility: "private" }),
        post("implied", "jo", "2020-01-02", { in_reply_to: "root", text: "@sam look" }),
        post("named", "kim", "2020-01-03", { in_reply_to: "implied", visibility: "comment" }),
        post("deep", "jo", "2020-01-04", { in_reply_to: "named" }),
        post("own", "jo", "2020-01-05", { in_reply_to: "root", visibility: "private" }),
        post("note", "eva", "2020-01-06", { visibility: "only_me" }),
        post("below note", "jo", "2020-01-07", { in_reply_to: "note", visibility: "comment" }),
        ...["root", "note"].map((id) => repost("jo", id, "2020-01-08"))
      ]
      assert.include((yield* importInto(east, linesOf(lines))).reposts, { written: 2 })
      const written = yield* Effect.forEach(
        all,
        (at) => query(at, "SELECT id::text FROM posts WHERE NOT is_remote(id) ORDER BY id")
      )
      assert.deepStrictEqual(written.map(({ length }) => length), [3, 6])

      const wanted = written.flat().map(({ id }) => `id[]=${String(id)}`).join("&")
      const nameOf = ({ external_id, reblog }) => external_id ?? `repost of ${reblog.external_id}`
      const thread = ["root", "implied", "named", "deep", "repost of root"]
      const expected = {
        eva: [...thread, "note", "below note", "repost of note"],
        jo: [...thread, "own", "below note"],
        kim: thread,
        sam: ["own"]
      }
      for (const [reader, names] of Object.entries(expected)) {
        const read = Effect.map(by(reader, `statuses?${wanted}`), (found) => found.map(nameOf).toSorted().join())
        yield* until(`${reader} reads ${names.join()}`, read, (found) => found === names.toSorted().join())
        assert.isEmpty(yield* by(reader, "notifications"))
      }
      const counted = by("kim", `statuses/${String(written[0][0].id)}`)
      yield* until("the root counts both", counted, (root) => root.replies_count === 1 && root.reblogs_count === 1)
      for (const at of all) {
        const steps = yield* at.run(Stream.runCollect(checkCounters({ repair: false })))
        assert.deepStrictEqual(steps.flatMap(({ wrong }) => wrong), [], at.name)
      }
    }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")),
  180_000
)

it.live(
  "pictures and reposts are imported once, in silence, and survive an export",
  () =>
    Effect.gen(function*() {
      const [folder, from] = [yield* makeFolder, yield* setUp(2)]
      const { all, by, east, load, run, statusesOf } = from
      yield* run(linesOf([person("ann")]), folder)
      yield* from.onlyOpen(1)

      const bad = refusals.map(([picture], n) => post(`bad${n}`, "ann", "2021-01-01", { pictures: [picture] }))
      const { message } = yield* Effect.flip(run(linesOf(bad), folder))
      refusals.forEach(([, cause], n) => assert.include(message, `line ${n + 1}: pictures: ${cause}`))
      assert.include((yield* Effect.flip(importInto(east, linesOf(data)))).message, "line 1: avatar: name the folder")

      // It stops after it has stored some pictures of ann's posts.
      yield* query(east, "ALTER TABLE posts ADD CONSTRAINT stops CHECK (text <> 'p5')")
      yield* Effect.flip(run(linesOf(data), folder))
      yield* query(east, "ALTER TABLE posts DROP CONSTRAINT stops")
      const done = yield* run(linesOf(data), folder)
      assert.deepStrictEqual([done.reposts.written, done.tooMany.repost], [3, 1])

      const [ownRepost, secret, soup, early] = yield* statusesOf("bob")
      assert.deepInclude(ownRepost, { visibility: "private", created_at: "2023-01-01T00:00:00.000Z" })
      assert.deepInclude(early, { visibility: "unlisted", created_at: "2020-01-01T00:00:01.000Z" })
      assert.deepInclude(soup, { edited_at: null, created_at: "2021-01-01T00:00:00.000Z" })
      assert.deepStrictEqual(soup.media_attachments.map(({ description }) => description), ["A soup", null])
      assert.strictEqual(yield* load(1, soup.media_attachments[0].url), "200 image/jpeg")
      assert.strictEqual(yield* load(1, soup.account.avatar), "200 image/webp")
      const signed = secret.media_attachments[0].url
      assert.strictEqual(yield* load(1, signed), "200 image/webp")
      assert.match(yield* load(1, signed.split("?")[0]), /^404/)
      const [annsRepost, ...annsPosts] = yield* statusesOf("ann")
      assert.deepNestedInclude(annsRepost, { created_at: "2022-03-04T05:06:07.000Z", "reblog.id": soup.id })
      assert.deepStrictEqual(annsPosts.map((one) => one.media_attachments.length), [4, 4, 4, 4, 4])
      assert.deepInclude(annsRepost.account, { avatar_description: "Ann" })
      for (const at of all) {
        const reposts = query(at, "SELECT FROM reposts WHERE NOT private")
        yield* until("each cell has both reposts", reposts, (rows) => rows.length === 2)
      }
      yield* until("the repost is counted", by("bob", `statuses/${soup.id}`), (one) => one.reblogs_count === 1)
      for (const id of ["ann", "bob"]) assert.isEmpty(yield* by(id, "notifications"))
      for (const at of all) {
        const steps = yield* at.run(Stream.runCollect(checkCounters({ repair: false })))
        assert.deepStrictEqual(steps.flatMap(({ wrong }) => wrong), [], at.name)
      }

      const [exported, to] = [yield* Program.folder, yield* setUp(1)]
      const { leftOut, text } = yield* exportFrom(east, "csv", undefined, exported)
      assert.deepStrictEqual([...leftOut], [])
      const moved = yield* to.run(text, exported)
      assert.deepStrictEqual([moved.profilePictures.written, moved.posts.written, moved.reposts.written], [3, 8, 3])
      assert.strictEqual((yield* exportFrom(to.east, "csv", undefined, yield* Program.folder)).text, text)
      const [, , copy] = yield* to.statusesOf("bob")
      assert.deepNestedInclude(copy.media_attachments[0], { description: "A soup", "meta.original.width": 800 })

      // A second run stores no picture again, and restores nothing that was taken back.
      yield* by("ann", `statuses/${soup.id}/unreblog`, "POST")
      yield* by("bob", "profile/avatar", "DELETE")
      const uploads = Effect.forEach(all, (at) => query(at, "SELECT max(id) FROM media"))
      const before = yield* uploads
      const again = yield* run(linesOf(data), folder)
      assert.deepStrictEqual([again.profilePictures.written, again.posts.written, again.reposts.written], [0, 0, 0])
      assert.deepStrictEqual(yield* uploads, before)

      const objects = yield* to.east.run(Effect.service(MediaStore))
      const elsewhere = { pictures: { folder, objects, settings: { limits: defaultLimits } } }
      assert.include((yield* Effect.flip(run(linesOf(data), folder, elsewhere))).message, "set DATA_DIR, MEDIA_FOLDER")
      const output = { write: () => Effect.void, finish: Effect.void }
      const options = { app: "recipes", format: "jsonl", output, pictures: { folder: exported, objects } } as const
      const refusal = yield* Effect.flip(east.run(exportData(options, () => Effect.undefined)))
      assert.include(refusal.message, "set DATA_DIR, MEDIA_FOLDER")
    }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")),
  240_000
)

it.live(
  "an import takes an export whole after a rename, a lost picture and narrower options",
  () =>
    Effect.gen(function*() {
      const [folder, from, to] = [yield* makeFolder, yield* setUp(1), yield* setUp(1)]
      const long = `@bob ${"a".repeat(495)}`
      const lines = [
        person("ann"),
        person("bob"),
        post("long", "ann", "2021-01-01", { text: long }),
        post("bold", "ann", "2021-01-02", { text: "**Hi**", content_type: "text/markdown" }),
        post("lost", "ann", "2021-01-03", { text: null, pictures: ["dot.png"] }),
        post("words", "ann", "2021-01-04", { pictures: ["dot.png"] }),
        post("half", "ann", "2021-01-05", { text: null, pictures: ["dot.png", "sub/pur\u00e9e.jpg"] }),
        post("photos", "ann", "2021-01-06", { text: null, pictures: Array(4).fill("sub/pur\u00e9e.jpg") }),
        post("early", "bob", "2020-01-01", { in_reply_to: "lost" }),
        like("bob", "lost"),
        repost("bob", "lost", "2022-01-01")
      ]
      yield* from.run(linesOf(lines), folder)
      const name = "b".repeat(30)
      yield* from.rename("bob", name)
      const objects = yield* from.east.run(Effect.service(MediaStore))
      const lost = (yield* from.statusesOf("ann")).flatMap((status) => status.media_attachments)
        .filter(({ url }) => url.endsWith(".webp")).map(({ url }) => url.split("/media/")[1])
      yield* objects.remove(lost)

      const exported = yield* Program.folder
      const { leftOut, text } = yield* exportFrom(from.east, "jsonl", undefined, exported)
      yield* to.setOptions({ formatting: false, quota_megabytes: 1 })
      assert.strictEqual((yield* to.run(text, exported)).posts.written, 6)
      assert.include(text, long.replace("bob", name))
      assert.deepInclude(Object.fromEntries(leftOut), {
        "pictures whose files are gone": 3,
        "posts that have only attachments": 1,
        "links of replies to posts that are not in the file": 1,
        "likes that refer to something that is not in the file": 1,
        "reposts that refer to something that is not in the file": 1
      })
      assert.strictEqual((yield* exportFrom(to.east, "jsonl", undefined, yield* Program.folder)).text, text)
    }).pipe(Effect.scoped, Effect.provideService(References.MinimumLogLevel, "Error")),
  240_000
)
