/** Tests that a members-only server shows nothing to visitors. `test/web/owner.release.test.ts` covers pages and RSS. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as MediaLinks from "../../../src/features/membersOnly/MediaLinks.ts"
import { routed } from "../../fixtures/ContractPaths.ts"
import { eventually, withFronts } from "../../fixtures/FrontFixture.ts"
import * as Moderators from "../../fixtures/Moderators.ts"
import * as Pictures from "../../fixtures/Pictures.ts"

/** All calls that succeed for a visitor or an app. Think before you add one. */
const allowed = [
  "POST /account-status",
  "POST /forgot-password",
  "/account-status",
  "/log-in/passkey",
  "/api/v1/apps/verify_credentials",
  "/.well-known/oauth-authorization-server",
  "/api/v1/instance",
  "/api/v1/instance/languages",
  "/api/v1/instance/rules",
  "/api/v2/instance",
  "/api/x",
  "/api/x/openapi.json",
  "/api/x/status",
  "/avatars/missing.svg",
  "/favicon.ico",
  "/forgot-password",
  "/headers/missing.png",
  "/headers/missing.svg",
  "/.well-known/nodeinfo",
  "/nodeinfo/2.0",
  // They redirect to pages of this list.
  "/auth/password/new",
  "/disputes/strikes/:id",
  "/health",
  "/ready",
  "/theme.css"
]

it.live("no route shows anything of a member to a visitor or an app, on any front", () =>
  withFronts(2, ([first, client]) =>
    Effect.gen(function*() {
      const owner = yield* Moderators.make(first!, "zelda")
      yield* (yield* SqlClient.SqlClient)`UPDATE accounts SET role = 'owner'`
      const set = (members_only: boolean) =>
        first!.ok("PATCH", "/api/x/admin/settings", { token: owner.token, json: { members_only, sign_up: "open" } })
      const { call, ok } = client!
      const picture = Pictures.unsigned(yield* Pictures.added(client!, owner))
      const post = yield* client!.post(owner, "zelda's words #zelda", { media_ids: [picture.id] })
      const postPath = `/api/v1/statuses/${post.id}`
      // Now the second front has the post in its cache, with the plain URL.
      assert.strictEqual((yield* ok("GET", postPath)).media_attachments[0].url, picture.url)
      const appToken = yield* client!.appToken()
      yield* set(true)
      yield* eventually(ok("GET", "/api/v2/instance"), ({ members_only }) => members_only)

      const query = new URLSearchParams({ q: "zelda", acct: "zelda", resource: "acct:zelda@rookery.example" })
        .toString()
      const succeeded = new Set<string>()
      const shown: Array<string> = []
      for (const { method, pattern } of routed) {
        const id = pattern.includes("accounts") ? owner.id : post.id
        const path = pattern.replaceAll(":id", id).replaceAll(/:\w+/g, "zelda")
        for (const caller of [{}, { token: appToken }]) {
          const { status, text } = yield* call(method, `${path}?${query}&id[]=${id}`, caller)
          if (status < 300) succeeded.add(method === "GET" ? pattern : `${method} ${pattern}`)
          if (text.includes("zelda") || text.includes(post.id)) shown.push(`${method} ${pattern}`)
        }
      }
      assert.deepStrictEqual(shown, [])
      assert.sameMembers([...succeeded], allowed)
      assert.strictEqual((yield* call("GET", postPath)).status, 401)
      assert.strictEqual((yield* call("GET", "/api/v1/streaming/public")).status, 401)
      assert.strictEqual((yield* call("GET", "/api/v1/streaming/public", { token: appToken })).status, 422)

      // New members can still join, and then read everything.
      const { token } = yield* client!.signUp("ann")
      yield* ok("GET", "/api/v1/custom_emojis", { token })
      const read = yield* call("GET", postPath, { token })
      assert.strictEqual(read.headers.get("cache-control"), "private, no-store")
      const { preview_url, url } = read.body.media_attachments[0]
      const file = yield* Pictures.fetched(first!, url)
      assert.strictEqual(file.status, 200)
      assert.match(file.headers.get("cache-control")!, /^private, max-age=\d+$/)
      const ofAnotherFile = picture.url + new URL(preview_url).search
      for (const wrong of [picture.url, ofAnotherFile, url.replace("expires=", "expires=9")]) {
        assert.strictEqual((yield* Pictures.fetched(client!, wrong)).status, 404, wrong)
      }

      yield* set(false)
      const open = yield* eventually(call("GET", postPath), ({ status }) => status === 200)
      assert.strictEqual(open.body.media_attachments[0].url, picture.url)
    })))

it("a signed URL lasts 6 to 12 hours, also if a datacenter with another key made it", () => {
  const hour = 3_600_000
  const signedAt = (hours: number, secret: string) =>
    Object.fromEntries(new URLSearchParams(MediaLinks.ofSecrets(() => [secret], () => hours * hour).queryFor("a/b")))
  const hoursLeft = (hours: number, query: Record<string, string>) =>
    MediaLinks.ofSecrets(() => ["east", "west"], () => hours * hour).secondsLeft("a/b", query) / 3_600
  assert.deepStrictEqual(signedAt(0, "east"), signedAt(5, "east"))
  assert.deepStrictEqual([0, 11, 12, 13].map((hours) => hoursLeft(hours, signedAt(5, "west"))), [12, 1, 0, 0])
  assert.strictEqual(hoursLeft(0, signedAt(0, "south")), 0)
})
