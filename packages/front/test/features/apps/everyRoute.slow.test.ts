/** Sends right and wrong server keys and signed tokens to every route and stream that checks a token. */
import { assert, it } from "@effect/vitest"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { SignJWT } from "jose"
import { createPublicKey, generateKeyPairSync, type KeyObject } from "node:crypto"
import * as AppSecurity from "../../../src/features/apps/AppSecurity.ts"
import * as Scopes from "../../../src/features/auth/Scopes.ts"
import * as StreamOperations from "../../../src/features/streaming/StreamOperations.ts"
import type { Operation } from "../../../src/http/Route.ts"
import * as Apps from "../../fixtures/Apps.ts"
import { routed } from "../../fixtures/ContractPaths.ts"
import { type Client, eventually, withFront } from "../../fixtures/FrontFixture.ts"
import * as Staff from "../../fixtures/Staff.ts"

const routes = routed.filter(({ access }) => access.kind !== "open")
const streams = StreamOperations.all.filter(({ access }) => access.kind !== "open")

const nameOf = ({ method, pattern }: Operation) => `${method} ${pattern}`
const scopeOf = ({ access }: Operation) => access.kind === "open" ? undefined : access.scope

/** No record has the id 7, so a call that is allowed changes little. A stream never ends, so it is not read. */
const send = ({ base }: Client, { method, pattern }: Operation, token: string) =>
  Effect.promise(async () => {
    const url = `${base}${pattern.replaceAll(/:\w+/g, "7")}?tag=tea&list=7&group=7&feed=7`
    const response = await fetch(url, { method, headers: { authorization: `Bearer ${token}` } })
    const isStream = response.headers.get("content-type")?.startsWith("text/event-stream") === true
    if (isStream) await response.body!.cancel()
    return { status: response.status, text: isStream ? "" : await response.text() }
  })

const encoded = (json: object) => Buffer.from(JSON.stringify(json)).toString("base64url")

const signedWith = (alg: string, kid: string, key: KeyObject | Uint8Array) =>
  Effect.promise(() => new SignJWT(Apps.claimsFor("ann") as never).setProtectedHeader({ alg, kid }).sign(key))

const setUp = Effect.fnUntraced(function*(client: Client) {
  const sql = yield* SqlClient.SqlClient
  const owner = yield* Staff.member(client, sql, "olga", "owner")
  const app = yield* Apps.add(client, owner, "Recipes")
  return { sql, owner, app, ann: yield* app.person("ann") }
})

type WrongToken = readonly [name: string, token: string, status: number, error: RegExp]

/** By the kind of fault. */
const wrongTokens = Effect.fnUntraced(function*(client: Client) {
  const { app, owner, sql } = yield* setUp(client)
  const { server, signing } = app
  const other = yield* Apps.add(client, owner, "Other")
  yield* other.person("theirs")
  assert.strictEqual(yield* owner.appoint(yield* app.person("staff"), "moderator"), 200)
  assert.strictEqual(yield* owner.act(yield* app.person("banned"), "action", { type: "suspend" }), 200)
  const self = yield* client.signUp("self")
  const [revoked, revokedSigning] = [yield* app.key("server"), yield* app.key("signing")]
  const ofRevoked = yield* Apps.sign(revokedSigning, "ann")
  yield* client.ok("GET", Apps.mePath, { token: ofRevoked })
  yield* Effect.forEach([revoked, revokedSigning], app.revoke)
  const [old, oldSigning] = [yield* app.key("server", { days: 1 }), yield* app.key("signing", { days: 1 })]
  yield* sql`UPDATE app_keys SET expires_at = now() - interval '1 second' WHERE expires_at IS NOT NULL`
  yield* eventually(client.call("GET", Apps.mePath, { token: `${old.secret}:ann` }), ({ status }) => status === 401)
  const narrow = yield* app.key("signing", { scopes: "read" })
  const publicKey = Buffer.from(createPublicKey(signing.secret).export({ type: "spki", format: "pem" }))
  const now = Apps.now()
  const ann = (claims: object) => Apps.sign(signing, "ann", claims)

  const table: Record<string, ReadonlyArray<WrongToken>> = {
    algorithm: [
      ["no algorithm", `${encoded({ alg: "none", kid: signing.id })}.${encoded(Apps.claimsFor("ann"))}.`, 401, /ES256/],
      ["HS256 with the public key", yield* signedWith("HS256", signing.id, publicKey), 401, /ES256/],
      ["EdDSA", yield* signedWith("EdDSA", signing.id, generateKeyPairSync("ed25519").privateKey), 401, /ES256/],
      ["signed with a server key", yield* signedWith("HS256", server.id, Buffer.from(server.secret)), 401, /"kid"/]
    ],
    claims: [
      ["another audience", yield* ann({ aud: "https://other.example" }), 401, /"aud" must be https/],
      ["no audience", yield* ann({ aud: undefined }), 401, /"aud"/],
      ["more scopes than its key", yield* Apps.sign(narrow, "ann", { scope: "write" }), 401, /"scope"/],
      ["a subject that has lost digits", yield* Apps.sign(signing, 2 ** 53), 401, /"sub"/]
    ],
    expiry: [
      ["expired", yield* ann({ iat: now - 60, exp: now - 1 }), 401, /has expired/],
      ["no expiry", yield* ann({ exp: undefined }), 401, /"exp" is missing/],
      ["too long a life", yield* ann({ exp: now + 7_200 }), 401, /at most 3600/],
      ["issued later", yield* ann({ iat: now + 7_200, exp: now + 7_260 }), 401, /future/],
      ["of an expired key", yield* Apps.sign(oldSigning, "ann"), 401, /key has expired/],
      ["an expired key", `${old.secret}:ann`, 401, /key has expired/]
    ],
    key: [
      ["another app's signature", yield* Apps.sign({ ...other.signing, id: signing.id }, "ann"), 401, /signature/],
      ["of a revoked key", ofRevoked, 401, /"kid"/],
      ["a wrong secret", `rk_${server.id}_${"a".repeat(43)}:ann`, 401, /invalid/],
      ["a revoked key", `${revoked.secret}:ann`, 401, /invalid/]
    ],
    stranger: [
      ["a key for another app's account", `${server.secret}:theirs`, 401, /no account/],
      ["a key for a member, by id", `${server.secret}:${self.id}`, 401, /no account/],
      ["a key for a member, by name", `${server.secret}:self`, 401, /no account/]
    ],
    staff: [
      ["signed for staff", yield* Apps.sign(signing, "staff"), 403, /staff/],
      ["a key for staff", `${server.secret}:staff`, 403, /staff/]
    ],
    suspended: [
      ["signed for a suspended account", yield* Apps.sign(signing, "banned"), 403, /disabled/],
      ["a key for a suspended account", `${server.secret}:banned`, 403, /disabled/]
    ]
  }
  return table
})

it.live(
  "every route and stream refuses a wrong algorithm, audience, expiry, key or account",
  () =>
    withFront(Effect.fnUntraced(function*(client) {
      const wrong: Array<string> = []
      assert.isAbove(routes.length, 200)
      assert.isNotEmpty(streams)
      for (const [kind, tokens] of Object.entries(yield* wrongTokens(client))) {
        const isAppeal = ({ access }: Operation) =>
          kind === "suspended" && access.kind !== "open" && access.alsoAdmits === "lockedOut"
        // Each route gets each kind of fault. The tokens of a kind alternate, since all pairs would take a minute.
        const calls = [...routes, ...streams].filter((route) => !isAppeal(route))
        yield* Effect.forEach(calls, (route, n) => {
          const [name, token, status, error] = tokens[n % tokens.length]!
          return Effect.map(send(client, route, token), (reply) => {
            if (reply.status !== status || !error.test(JSON.parse(reply.text).error)) {
              wrong.push(`${nameOf(route)}, ${name}: ${reply.status} ${reply.text}`)
            }
          })
        }, { concurrency: 8 })
      }
      assert.deepStrictEqual(wrong.slice(0, 20), [])
    })),
  90_000
)

it.live(
  "every route takes a valid token as the OpenAPI document says, within its scopes",
  () =>
    withFront(Effect.fnUntraced(function*(client) {
      const { ann, app } = yield* setUp(client)
      const reading = yield* app.key("server", { scopes: "read:statuses" })
      const table = [
        ["serverKey", "read write", ann.token],
        ["serverKey", "read:statuses", `${reading.secret}:ann`],
        ["signedToken", "read write", yield* Apps.sign(app.signing, "ann")],
        ["signedToken", "write:lists", yield* Apps.sign(app.signing, "ann", { scope: "write:lists" })]
      ] as const
      const wrong: Array<string> = []
      for (const [scheme, scopes, token] of table) {
        for (const route of routes) {
          const scope = scopeOf(route)
          const isAllowed = (scope === undefined || Scopes.covers(new Set(scopes.split(" ")), scope)) &&
            AppSecurity.schemesFor(route).includes(scheme) && !route.pattern.startsWith("/api/x/app/")
          const { status, text } = yield* send(client, route, token)
          const isRefused = status === 403 && /authorized scopes|server key/.test(text)
          if (isRefused === isAllowed || status === 401 || status === 500) {
            wrong.push(`${nameOf(route)}, ${scheme} with ${scopes}: ${status} ${text}`)
          }
        }
      }
      // A key that acts for nobody changes nothing but the app's accounts and groups. A group needs no fields.
      for (const route of routes) {
        const { status } = yield* send(client, route, app.server.secret)
        const mayPass = (route.method === "GET" && route.access.kind !== "person") ||
          route.pattern === "/api/x/app/groups/:external_id"
        if (status === 500 || (status < 400 && !mayPass)) wrong.push(`${nameOf(route)}, the key alone: ${status}`)
      }
      assert.deepStrictEqual(wrong, [])
      for (const path of ["/api/v1/accounts", "/api/x/account/password", "/api/x/invitations"]) {
        assert.strictEqual((yield* client.call("POST", path, { token: ann.token })).status, 403, path)
      }
    })),
  90_000
)
