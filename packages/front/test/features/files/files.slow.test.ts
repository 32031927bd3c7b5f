/** Tests attached files over HTTP: who gets them, in which form, and where they meet other features. */
import { assert, it } from "@effect/vitest"
import { sweepMedia } from "@rookery/store/media/MediaSweep"
import { awkwardName, compound, openDocument, pdf, zip } from "@rookery/testkit/files/Documents"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Apps from "../../fixtures/Apps.ts"
import { problems } from "../../fixtures/Contract.ts"
import { atOnce, eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Groups from "../../fixtures/Groups.ts"
import * as Moderators from "../../fixtures/Moderators.ts"
import { added, fetched, metadataOf, upload } from "../../fixtures/Pictures.ts"
import * as Receivers from "../../fixtures/Receivers.ts"
import * as SearchAndTrends from "../../fixtures/SearchAndTrends.ts"
import { makeOwner } from "../../fixtures/SignUps.ts"
import * as Staff from "../../fixtures/Staff.ts"
import { unzip } from "../../fixtures/Unzip.ts"

const attach = (client, by, filename = "plan.pdf", bytes = pdf()) =>
  Effect.map(upload(client, by, bytes, {}, { filename }), ({ body, status }) => {
    assert.strictEqual(status, 200, body.error)
    return body
  })

const statusAt = (client, url) => Effect.map(fetched(client, url), ({ status }) => status)
const bare = (url) => url.split("?")[0]
const urlIn = (post) => post.media_attachments[0].url
const disposition = `attachment; filename="__ _b___.pdf"; filename*=UTF-8''%22%3B%20%3Cb%3E%E6%8A%A5%E5%91%8A.pdf`

it.live("a file is a download from the front, with its name, beside a placeholder", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const ann = yield* client.signUp("ann")
      const file = yield* attach(client, ann, awkwardName)
      const post = yield* client.post(ann, "", { media_ids: [file.id, (yield* added(client, ann)).id] })
      const [shown] = post.media_attachments
      assert.deepStrictEqual(problems("Status", post), [])
      assert.deepInclude(shown, {
        type: "unknown",
        url: bare(file.url),
        description: awkwardName,
        file: { name: awkwardName, size: pdf().length, format: "pdf", mime_type: "application/pdf" }
      })
      assert.match(shown.url, /^https:\/\/rookery\.example\/media\//)
      const { bytes, headers } = yield* fetched(client, shown.url)
      assert.deepStrictEqual(bytes, pdf())
      assert.deepInclude(Object.fromEntries(headers), {
        "content-type": "application/pdf",
        "content-disposition": disposition,
        "x-content-type-options": "nosniff",
        "cache-control": "private, no-cache"
      })
      assert.include(headers.get("content-security-policy"), "sandbox")
      const start = yield* fetched(client, shown.url, { range: "bytes=0-3" })
      assert.deepStrictEqual([start.status, String(start.bytes)], [206, "%PDF"])

      const preview = shown.preview_url.replace("https://cdn.example", `${client.base}/media`)
      assert.deepInclude(yield* metadataOf((yield* fetched(client, preview)).bytes), { width: 640, height: 360 })
      assert.strictEqual(yield* statusAt(client, preview.replace("small.webp", "original.bin")), 404)

      const texts = [
        ["page.html", Buffer.from("<script>alert(1)</script>"), "page.html.txt"],
        ["logo.svg", Buffer.from('\ufeff<svg onload="alert(1)"/>', "utf16le"), "logo.svg.txt"],
        ["codes.csv", Buffer.from("ID3,ID4\n".repeat(20)), "codes.csv"],
        ["empty.txt", Buffer.alloc(0), "empty.txt"]
      ] as const
      for (const [name, sent, saved] of texts) {
        const got = yield* fetched(client, (yield* attach(client, ann, name, sent)).url, { range: "bytes=-999" })
        assert.deepStrictEqual([got.bytes, got.headers.get("content-type")], [sent, "text/plain"])
        assert.include(got.headers.get("content-disposition"), `attachment; filename="${saved}"`)
      }
    }),
    { settings: { mediaUrl: "https://cdn.example" } }
  ))

it.live("the owner chooses the kinds and the size, and a refusal says why", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const [owner, ann] = [yield* makeOwner(client, sql), yield* client.signUp("ann")]
    const announced = Effect.map(client.ok("GET", "/api/v2/instance"), (all) => all.configuration.media_attachments)
    const refusal = (bytes) => Effect.map(upload(client, ann, bytes), ({ body, status }) => `${status} ${body.error}`)
    assert.deepInclude(yield* announced, {
      file_kinds: ["pdf", "office", "text", "zip"],
      file_size_limit: 25 * 2 ** 20
    })
    assert.match(yield* refusal(Buffer.concat([pdf()], 40 * 2 ** 20 + 1)), /^413 .*maximum is 25 MB/)
    assert.match(yield* refusal(compound("Other")), /^422 .*an installer, or a document in a format/)
    const earlier = yield* client.post(ann, "", { media_ids: [(yield* attach(client, ann)).id] })

    yield* owner.options({ file_kinds: ["zip", "pdf"], file_megabytes: 1 })
    const { file_size_limit, supported_mime_types } = yield* announced
    assert.strictEqual(file_size_limit, 2 ** 20)
    assert.deepStrictEqual(supported_mime_types.slice(-2), ["application/pdf", "application/zip"])
    assert.match(
      yield* refusal(openDocument("text")),
      /^422 .*an office document.* only PDF documents and ZIP archives$/
    )
    assert.match(yield* refusal(Buffer.from("7z\xbc\xaf\0", "latin1")), /^422 .*7z archive.* PDF documents and ZIP/)
    assert.match(yield* refusal(zip({ a: "a" }).subarray(0, -9)), /^422 .*end is missing/)
    assert.match(yield* refusal(Buffer.concat([pdf()], 2 ** 20 + 1)), /^413 .*maximum is 1 MB/)
    assert.lengthOf(yield* sql`SELECT FROM media`, 1)
    yield* attach(client, ann, "a.pdf", Buffer.concat([pdf()], 2 ** 20))

    for (const wrong of [{ file_kinds: ["exe"] }, { file_kinds: null }, { file_megabytes: 41 }]) {
      const { body, status } = yield* owner.as("PATCH", "/api/x/admin/settings", wrong)
      assert.deepStrictEqual([status, Object.keys(body.details)], [422, Object.keys(wrong)])
    }
    yield* owner.options({ file_kinds: [] })
    assert.deepInclude(yield* announced, { file_kinds: [], file_size_limit: 0 })
    assert.notInclude((yield* announced).supported_mime_types, "application/pdf")
    assert.match(yield* refusal(pdf()), /^422 .*is a PDF document\. This server accepts pictures .*\)$/)
    assert.strictEqual(yield* statusAt(client, urlIn(earlier)), 200, "what is posted stays")

    yield* owner.options({ members_only: true })
    const forMembers = urlIn(yield* client.ok("GET", `/api/v1/statuses/${earlier.id}`, ann))
    assert.deepStrictEqual([yield* statusAt(client, forMembers), yield* statusAt(client, bare(forMembers))], [200, 404])
  })))

it.live("a file needs a signed address unless everybody may read its post", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const [ann, bob, staff] = [yield* client.signUp("ann"), yield* client.signUp("bob"), yield* Moderators.make(client)]
    const other = yield* attach(client, ann)
    const needsSignature = Effect.fnUntraced(function*(url) {
      const tries = [url, bare(url), `${bare(url)}?${other.url.split("?")[1]}`, url.replace("expires=", "expires=9")]
      assert.deepStrictEqual(yield* Effect.forEach(tries, (one) => statusAt(client, one)), [200, 404, 404, 404], url)
    })
    const file = yield* attach(client, ann)
    yield* needsSignature(file.url)

    // One file is drafted anew for each audience.
    for (const visibility of ["private", "public", "direct", "unlisted"]) {
      const post = yield* client.post(ann, "@bob Look", { visibility, media_ids: [file.id] })
      const path = `/api/v1/statuses/${post.id}`
      const edited = yield* client.ok("PUT", path, { token: ann.token, json: { status: "@bob Look here" } })
      const [first] = yield* client.ok("GET", `${path}/history`, bob)
      for (const url of [post, edited, first, yield* client.ok("GET", path, bob)].map(urlIn)) {
        if (visibility === "private" || visibility === "direct") yield* needsSignature(url)
        else assert.deepStrictEqual([url, yield* statusAt(client, url)], [bare(url), 200])
      }
      yield* client.ok("DELETE", path, ann)
      assert.strictEqual(yield* statusAt(client, bare(file.url)), 404, "the open address ends with the post")
    }
    const scheduled_at = new Date(Date.now() + 3_600_000).toISOString()
    yield* needsSignature(urlIn(yield* client.post(ann, "Later", { media_ids: [file.id], scheduled_at })))

    const group = yield* Groups.make(client, ann, "class")
    yield* group.add(bob)
    const sheet = yield* attach(client, ann)
    const custom = { url: "https://ann.example/?ticket=", preview_url: "" }
    const { id } = yield* client.post(ann, "Homework", { group_id: group.id, media_ids: [sheet.id], custom })
    const homework = yield* client.ok("GET", `/api/v1/statuses/${id}`, bob)
    assert.deepStrictEqual(homework.custom, custom, "the reader's ticket goes only into the URLs of attachments")
    const bobs = urlIn(homework)
    const tries = yield* Effect.forEach([bobs, bare(bobs), sheet.url], (url) => statusAt(client, url))
    assert.deepStrictEqual(tries, [200, 404, 404])
    yield* group.ok(bob, "POST", "/leave")
    yield* atOnce(statusAt(client, bobs), (status) => status === 404)

    yield* staff.suspend(ann)
    yield* eventually(statusAt(client, other.url), (status) => status === 404)
  })))

it.live("a file is found, filtered, sent to webhooks, exported, and kept for a report", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const sql = yield* SqlClient.SqlClient
      const [owner, ann, bob] = [
        yield* makeOwner(client, sql),
        yield* client.signUp("ann"),
        yield* client.signUp("bob")
      ]
      const hook = yield* Receivers.hook(client, owner, ["status.created"])
      const [file, secret] = [yield* attach(client, ann, awkwardName), yield* attach(client, ann, "term_marks.pdf")]
      const hidden = yield* client.post(ann, "Mine", { visibility: "private", media_ids: [secret.id] })
      const post = yield* client.post(ann, "Read", { media_ids: [file.id] })
      yield* hook.until((events) => events.length > 0)
      yield* hook.settled
      assert.deepStrictEqual(hook.events().map(({ data }) => data.media_attachments), [post.media_attachments])

      yield* SearchAndTrends.index
      const found = (by, query) =>
        Effect.map(
          client.ok("GET", `/api/v2/search?type=statuses&q=${encodeURIComponent(query)}`, by),
          ({ statuses }) => Groups.idsOf(statuses)
        )
      assert.deepStrictEqual(yield* found(bob, "报告"), [post.id])
      assert.deepStrictEqual([yield* found(ann, "marks"), yield* found(bob, "marks")], [[hidden.id], []])
      assert.deepStrictEqual([yield* found(bob, "read has:file"), yield* found(bob, "read has:image")], [[post.id], []])
      const json = { title: "Reports", context: ["thread"], keywords_attributes: [{ keyword: "报告" }] }
      yield* client.ok("POST", "/api/v2/filters", { token: bob.token, json })
      assert.lengthOf((yield* client.ok("GET", `/api/v1/statuses/${post.id}`, bob)).filtered, 1)

      const unposted = yield* attach(client, ann, "notes", Buffer.from("later"))
      const archive = unzip(
        (yield* fetched(client, (yield* client.ok("POST", "/api/x/account/archive", ann)).url)).bytes
      )
      assert.deepStrictEqual(Object.fromEntries([...archive].filter(([name]) => name.startsWith("files/"))), {
        [`files/${file.id}/_; _b_报告.pdf`]: pdf(),
        [`files/${secret.id}/term_marks.pdf`]: pdf(),
        [`files/${unposted.id}/notes.txt`]: Buffer.from("later")
      })

      const reported = { account_id: ann.id, status_ids: [post.id] }
      const report = yield* client.ok("POST", "/api/v1/reports", { token: bob.token, json: reported })
      yield* client.ok("DELETE", `/api/v1/statuses/${post.id}?delete_media=true`, ann)
      assert.strictEqual(yield* sweepMedia, 1)
      assert.strictEqual(yield* statusAt(client, file.url), 404)
      const { statuses: [kept] } = yield* client.ok("GET", `/api/v1/admin/reports/${report.id}`, owner)
      const { bytes, headers } = yield* fetched(client, urlIn(kept))
      assert.deepStrictEqual([bytes, headers.get("content-disposition")], [pdf(), disposition])
      const renamed = yield* fetched(client, urlIn(kept).replace(/format=.*/, "format=html&name=a.html"))
      assert.include(renamed.headers.get("content-disposition"), 'attachment; filename="a.html.bin"')
    }),
    { limits: SearchAndTrends.limits, settings: Receivers.settings }
  ))

it.live("an edit withdraws a file, except from its author's data, and a deletion ends all addresses", () =>
  withFront(Effect.fnUntraced(function*(client) {
    const sql = yield* SqlClient.SqlClient
    const owner = yield* Staff.member(client, sql, "olga", "owner")
    const [app, other] = [yield* Apps.add(client, owner, "School"), yield* Apps.add(client, owner, "Shop")]
    const ann = yield* app.person("7", { username: "ann" })
    const all = [yield* attach(client, ann, "answers.pdf"), yield* attach(client, ann), yield* added(client, ann)]
    const path = `/api/v1/statuses/${(yield* client.post(ann, "Tasks", { media_ids: all.map(({ id }) => id) })).id}`
    const statuses = Effect.forEach(all, ({ url }) => statusAt(client, url))
    yield* client.ok("PUT", path, { token: ann.token, json: { status: "Tasks", media_ids: [all[1].id] } })
    const history = yield* client.ok("GET", `${path}/history`)
    assert.deepStrictEqual(history.map((one) => [one.media_attachments.length, one.removed_files]), [
      [2, 1],
      [1, undefined]
    ])
    assert.notInclude(JSON.stringify(history), "answers")
    assert.deepStrictEqual(yield* statuses, [404, 200, 200])

    const download = (token) =>
      Effect.promise(async () => {
        const response = await fetch(`${client.base}${Apps.accountsPath}/7/archive`, {
          headers: { authorization: `Bearer ${token}` }
        })
        return { status: response.status, bytes: Buffer.from(await response.arrayBuffer()) }
      })
    yield* sql`INSERT INTO invitations (code, account) VALUES ('opensesame', ${BigInt(ann.id)})`
    const data = unzip((yield* download((yield* app.key("server", { scopes: "read" })).secret)).bytes)
    assert.include([...data.keys()].join(), "answers.pdf")
    assert.notInclude([...data.values()].join(), "opensesame")
    const narrow = yield* app.key("server", { scopes: "read:accounts read:statuses write" })
    const tokens = [narrow.secret, ann.token, yield* Apps.sign(app.signing, "7"), owner.token, other.server.secret]
    assert.deepStrictEqual((yield* Effect.forEach(tokens, download)).map(({ status }) => status), [
      403,
      403,
      403,
      403,
      404
    ])

    yield* client.ok("DELETE", `${path}?delete_media=true`, ann)
    assert.deepStrictEqual(yield* statuses, [404, 404, 404])
    yield* sql`UPDATE accounts SET role = 'moderator' WHERE username = 'ann'`
    assert.strictEqual((yield* download(app.server.secret)).status, 403)
  })))
