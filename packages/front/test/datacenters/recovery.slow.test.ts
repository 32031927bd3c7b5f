/** Tests that people can use links for their account at the fronts of every datacenter. */
import { assert, describe, it } from "@effect/vitest"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { type Datacenter, withDatacenters } from "../fixtures/DatacentersFixture.ts"
import { nextMail, pathIn, smtpSink } from "../fixtures/SmtpSink.ts"
import { unzip } from "../fixtures/Unzip.ts"

describe("a link for an account of another datacenter", () => {
  it.live(
    "comes by mail from its own one, and works everywhere",
    () =>
      Effect.scoped(Effect.flatMap(smtpSink, ({ mails, url }) =>
        withDatacenters(({ all }) =>
          Effect.gen(function*() {
            const [east, west, south] = all as unknown as readonly [Datacenter, Datacenter, Datacenter]
            const ann = yield* east.client.signUp("ann")
            const download = yield* west.client.ok("POST", "/api/x/account/archive", { token: ann.token })
            const reply = yield* Effect.promise(() => fetch(south.client.base + new URL(download.url).pathname))
            assert.isTrue(unzip(Buffer.from(yield* Effect.promise(() => reply.arrayBuffer()))).has("posts.json"))

            const browser = makeBrowser(west.client.base)
            yield* browser.submit(yield* browser.visit("/forgot-password"), { username: "ann@rookery.example" })
            const page = yield* browser.visit(pathIn(yield* nextMail(mails)))
            assert.include(page.text, "@ann")
            assert.strictEqual((yield* browser.submit(page, { password: "battery staple 7" })).status, 200)
            assert.strictEqual(
              (yield* south.client.call("GET", "/api/v1/accounts/verify_credentials", { token: ann.token })).status,
              401
            )
          }), { mail: { smtpUrl: url, from: "no-reply@rookery.example" } }))),
    120_000
  )
})
