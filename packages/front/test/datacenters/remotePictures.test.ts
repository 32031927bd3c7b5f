/** Tests that every front serves the pictures of all datacenters. */
import { assert, describe, it } from "@effect/vitest"
import * as Media from "@rookery/domain/media/Media"
import { Effect } from "effect"
import { cutOff, withDatacenters } from "../fixtures/DatacentersFixture.ts"
import { eventually } from "../fixtures/FrontFixture.ts"
import { added, fetched, unsigned } from "../fixtures/Pictures.ts"

const limit = 120_000

describe("a picture at a front of another datacenter", () => {
  it.live(
    "comes from its owner, whole, in part or as a 304; gets a 503 if the owner is unreachable",
    () =>
      withDatacenters((fixture) =>
        Effect.gen(function*() {
          const [east, west] = fixture.all as [typeof fixture.all[0], typeof fixture.all[0]]
          const ann = yield* east.client.signUp("ann")
          const media = yield* added(east.client, ann)
          const atWest = (url: string) => fetched(west.client, west.client.base + url.slice(url.indexOf("/media/")))
          assert.strictEqual((yield* atWest(media.url)).status, 200)
          yield* eventually(atWest(unsigned(media).url), ({ status }) => status === 404)
          yield* east.client.post(ann, "", { media_ids: [media.id] })
          const path = new URL(media.url).pathname
          const get = (headers: Record<string, string> = {}) =>
            Effect.promise(async () => {
              const reply = await fetch(west.client.base + path, { headers })
              return { status: reply.status, headers: reply.headers, bytes: new Uint8Array(await reply.arrayBuffer()) }
            })
          const own = yield* fetched(east.client, media.url)
          const forwarded = yield* get()
          assert.deepStrictEqual(
            [forwarded.status, forwarded.headers.get("content-type")],
            [200, own.headers.get("content-type")]
          )
          assert.deepStrictEqual(Buffer.from(forwarded.bytes), Buffer.from(own.bytes))
          assert.strictEqual(forwarded.headers.get("cache-control"), Media.cacheControl)
          assert.strictEqual((yield* get({ range: "bytes=0-9" })).bytes.length, 10)
          assert.strictEqual((yield* get({ "if-none-match": forwarded.headers.get("etag")! })).status, 304)
          assert.strictEqual(
            (yield* Effect.promise(() => fetch(`${west.client.base}${path}`.replace(/[0-9a-f](-original)/, "0$1x"))))
              .status,
            404
          )
          cutOff(fixture, 0)
          assert.strictEqual((yield* get()).status, 503)
        })
      ),
    limit
  )
})
