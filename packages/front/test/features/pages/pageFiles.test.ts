/** Tests default avatars, and the font and languages of the front's own pages. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import sharp from "sharp"
import * as DefaultAvatar from "../../../src/features/accounts/DefaultAvatar.ts"
import { type Client, withFront } from "../../fixtures/FrontFixture.ts"

const fetched = (client: Client, path: string, headers: Record<string, string> = {}) =>
  Effect.promise(async () => {
    const answer = await fetch(client.base + path, { headers })
    const bytes = Buffer.from(await answer.arrayBuffer())
    return { status: answer.status, type: answer.headers.get("content-type"), bytes }
  })

describe("default avatars", () => {
  it("spread evenly over accounts that sign up at regular times", () => {
    for (const millis of [1n, 1_000n, 60_000n]) {
      const ids = Array.from({ length: 200 }, (_, i) => (1_800_000_000_000n + BigInt(i) * millis) << 16n)
      assert.isAbove(new Set(ids.map(DefaultAvatar.pathOf)).size, 190, `every ${millis} ms`)
    }
  })

  it("differ in colour and in each quarter of the figure", async () => {
    const designs = [0, 1, 15, 16, 32, 48, 64, 256, 1_024, DefaultAvatar.designs - 1]
    const pictures = await Promise.all(designs.map(DefaultAvatar.draw))
    assert.lengthOf(new Set(pictures.map((bytes) => Buffer.from(bytes).toString("base64"))), designs.length)
  })

  it.live("are PNGs at the address that the API names, and the earlier address keeps working", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const { id } = yield* client.signUp("ann")
        const account = yield* client.ok("GET", `/api/v1/accounts/${id}`)
        const path = DefaultAvatar.pathOf(BigInt(id))
        assert.deepStrictEqual([account.avatar, account.avatar_static], Array(2).fill(`https://rookery.example${path}`))
        const { bytes, type } = yield* fetched(client, path)
        assert.strictEqual(type, "image/png")
        assert.include(yield* Effect.promise(() => sharp(bytes).metadata()), { format: "png", width: 240, height: 240 })
        assert.strictEqual((yield* fetched(client, "/avatars/missing.svg")).status, 200)
        for (const name of ["4096.png", "01.png", "-1.png", "1.svg"]) {
          assert.strictEqual((yield* fetched(client, `/avatars/default/${name}`)).status, 404, name)
        }
      })
    ))
})

describe("the front's own pages, without the web app", () => {
  it.live("get their font from the front, and speak the browser's language", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const redirect = "urn:ietf:wg:oauth:2.0:oob"
        const app = yield* client.ok("POST", "/api/v1/apps", {
          json: { client_name: "<Bird>", redirect_uris: redirect }
        })
        const query = new URLSearchParams({ client_id: app.client_id, response_type: "code", redirect_uri: redirect })
        const pageIn = (language: string) =>
          Effect.map(
            fetched(client, `/oauth/authorize?${query.toString()}`, { "accept-language": language }),
            ({ bytes }) => bytes.toString()
          )
        for (const language of ["zh", "zh-CN,zh;q=0.9,en;q=0.8", "zh-Hans"]) {
          const page = yield* pageIn(language)
          assert.include(page, '<html lang="zh"')
          assert.include(page, '<bdi class="name">&lt;Bird&gt;</bdi> 请求使用你的账号。')
        }
        const fonts = [...(yield* pageIn("en")).matchAll(/url\(([^)]+)\)/g)].map(([, path]) => path!)
        assert.lengthOf(fonts, 2)
        for (const path of fonts) {
          assert.strictEqual((yield* fetched(client, path)).bytes.toString("latin1", 0, 4), "wOF2")
        }
        assert.strictEqual((yield* fetched(client, "/fonts/..%2Fpackage.json")).status, 404)
      })
    ))
})
