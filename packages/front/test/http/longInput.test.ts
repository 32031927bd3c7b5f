/** Tests that input that is too long, too large or nested too deeply is refused before it is parsed. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { type Call, type Client, withFront } from "../fixtures/FrontFixture.ts"

type Row = readonly [status: number, error: RegExp, method: string, path: string, call?: Call]

const walk = (client: Client, token: string, rows: ReadonlyArray<Row>) =>
  Effect.forEach(
    rows,
    ([status, error, method, path, call]) =>
      Effect.map(client.call(method, path, { token, ...call }), (reply) => {
        const where = `${method} ${path.slice(0, 60)} ${JSON.stringify(call ?? {}).slice(0, 80)}`
        assert.strictEqual(reply.status, status, `${where}: ${reply.text.slice(0, 200)}`)
        assert.match(reply.body.error, error, where)
      }),
    { discard: true }
  )

const json = { "content-type": "application/json" }
const status = (raw: string): Call => ({ raw, headers: json })
const nested = (depth: number) => "[".repeat(depth) + "]".repeat(depth)
/** A list of invalid ids. If the server decoded them, it would complain about the ids and not about the length. */
const noIds = (count: number) => Array.from({ length: count }, () => "x")

const names: ReadonlyArray<Row> = [
  [404, /./, "GET", `/api/v1/tags/-@${"a".repeat(15_000)}@`],
  [404, /./, "GET", `/api/v1/timelines/tag/-@${"a".repeat(15_000)}@`],
  [404, /./, "GET", `/api/v1/tags/${"a".repeat(101)}`],
  [404, /./, "GET", `/api/v1/accounts/${"9".repeat(15_000)}`],
  [404, /./, "GET", `/api/v1/accounts/lookup?acct=${"@".repeat(15_000)}`],
  [422, /^Validation failed: any.*at most 102/, "GET", `/api/v1/timelines/tag/a?any=${"a".repeat(103)}`],
  [422, /^Validation failed: tagged.*at most 102/, "GET", `/api/v1/accounts/1/statuses?tagged=${"a".repeat(103)}`]
]

const multipart = (...names: ReadonlyArray<string>): Call => ({
  raw: `${names.map((name) => `--x\r\ncontent-disposition: form-data; name=${name}\r\n\r\n1\r\n`).join("")}--x--\r\n`,
  headers: { "content-type": "multipart/form-data; boundary=x" }
})

const bodies: ReadonlyArray<Row> = [
  [422, /too many values/, "POST", "/api/v1/statuses", {
    raw: `status=x&${"a=1&".repeat(999)}visibility=direct`,
    headers: { "content-type": "application/x-www-form-urlencoded" }
  }],
  [422, /visibility/, "POST", `/api/v1/statuses?status=x&${"a=1&".repeat(999)}visibility=wrong`],
  [422, /visibility/, "POST", "/api/v1/statuses", multipart('"status"', '"visibility"; filename="blob"')],
  [
    422,
    /avatar takes only one file/,
    "PATCH",
    "/api/v1/accounts/update_credentials",
    multipart('"avatar"; filename="a.png"', '"avatar"; filename="b.png"')
  ],
  [422, /too many values/, "PATCH", "/api/v1/accounts/update_credentials", multipart(...noIds(100), "locked")],
  [
    422,
    /too many values/,
    "POST",
    "/api/v1/statuses",
    status(JSON.stringify({ status: "x", media_ids: noIds(60_000) }))
  ],
  [422, /media_ids.*at most 100/, "POST", "/api/v1/statuses", { json: { status: "x", media_ids: noIds(101) } }],
  [422, /media_attributes.*at most 100/, "POST", "/api/v1/statuses", {
    json: { status: "x", media_attributes: noIds(101) }
  }],
  [422, /fields_attributes.*at most 64/, "PATCH", "/api/v1/accounts/update_credentials", {
    json: { fields_attributes: noIds(65) }
  }],
  [422, /nested too deeply/, "POST", "/api/v1/statuses", status(`{"status":"x","poll":${nested(50_000)}}`)],
  [
    422,
    /nested too deeply/,
    "POST",
    "/api/v1/statuses",
    status(`{"status":"x","poll":${'{"a":'.repeat(5_000)}1${"}".repeat(5_000)}}`)
  ],
  [422, /nested too deeply/, "POST", "/api/v1/statuses", status("[".repeat(100_000))],
  [422, /^Validation failed: redirect_uris.*at most/, "POST", "/api/v1/apps", {
    json: { client_name: "x", redirect_uris: " ".repeat(200_000) }
  }],
  [422, /too many values/, "POST", "/api/v1/statuses", {
    raw: `${"--x\r\ncontent-disposition: form-data; name=a\r\n\r\n1\r\n".repeat(2_000)}--x--\r\n`,
    headers: { "content-type": "multipart/form-data; boundary=x" }
  }]
]

describe("input that is too large", () => {
  it.live("is refused for its length, its number of values, or its depth", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { token } = yield* client.signUp("ann")
        yield* walk(client, token, [...names, ...bodies])
      })
    ))

  it.live("does not count brackets, commas and quotation marks inside strings", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const ann = yield* client.signUp("ann")
        for (const text of [
          "[".repeat(400),
          '{"\\,'.repeat(100),
          ",".repeat(499),
          '\\"'.repeat(200),
          `#a${"\u200c".repeat(2_500)}b`
        ]) {
          const { id } = yield* client.post(ann, text)
          assert.strictEqual(
            (yield* client.ok("GET", `/api/v1/statuses/${id}/source`, { token: ann.token })).text,
            text
          )
        }
      })
    ))
})
