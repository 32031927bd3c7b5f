/** Tests that what a server gave out while it was alone works at the front of every cell. */
import { assert, it } from "@effect/vitest"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { InstanceStore } from "@rookery/store/instance/InstanceStore"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as ResetLink from "../../src/features/logIn/passwords/ResetLink.ts"
import * as UnsubscribeLink from "../../src/features/mail/activity/UnsubscribeLink.ts"
import * as UnsubscribeUrl from "../../src/features/push/UnsubscribeUrl.ts"
import { makeVisitor, oob } from "../features/logIn/LogIns.ts"
import * as Apps from "../fixtures/Apps.ts"
import { cutOff, type DatacentersFixture, withDatacenters } from "../fixtures/DatacentersFixture.ts"
import { eventually } from "../fixtures/FrontFixture.ts"
import * as Push from "../fixtures/PushService.ts"
import { makeOwner, password, verify } from "../fixtures/SignUps.ts"
import * as Streams from "../fixtures/Streams.ts"

const scenario = Effect.fnUntraced(function*(fixture: DatacentersFixture) {
  const [first, west, south] = fixture.all
  const alone = yield* first.startAlone
  const owner = yield* makeOwner(alone, first.sql)
  const ann = yield* Push.join(alone, "ann")
  assert.notInclude(ann.token, ".")

  // Tokens, keys and signed tokens.
  const app = yield* Apps.add(alone, owner, "Recipes")
  const person = yield* app.person("7")
  for (const token of [ann.token, person.token, yield* Apps.sign(app.signing, "7")]) {
    const { id } = (yield* verify(alone, token)).body
    for (const { client } of fixture.all) assert.strictEqual((yield* verify(client, token)).body.id, id)
  }
  const stream = yield* Streams.socket(west.client.base, "/api/v1/streaming/user", { protocol: ann.token })
  yield* south.client.post(ann, "Soup")
  yield* Streams.events(stream, "update", 1)

  // A browser's log-in.
  const visitor = yield* makeVisitor(alone)
  yield* visitor.logIn(visitor.page, "ann")
  const browser = makeBrowser(west.client.base)
  for (const [name, value] of visitor.jar) browser.jar.set(name, value)
  assert.include((yield* browser.visit(visitor.start)).text, "@ann")

  // An app signs somebody up in a new cell with an invitation. They log in with the app there.
  const { client_id, client_secret } = yield* alone.register()
  const appToken = yield* alone.appToken()
  const { code: invite_code } = yield* alone.ok("POST", "/api/x/invitations", { token: owner.token, json: {} })
  yield* eventually(south.client.call("GET", `/invite/${invite_code}`), ({ status }) => status === 200)
  yield* Effect.forEach([first, south], ({ sql }) => sql`UPDATE gossip_datacenters SET takes_accounts = false`)
  const json = { username: "bob", email: "bob@rookery.example", password, agreement: true, invite_code }
  const bob = yield* south.client.ok("POST", "/api/v1/accounts", { token: appToken, json })
  assert.match(bob.access_token, /^1\./)
  const query = new URLSearchParams({ client_id, response_type: "code", redirect_uri: oob })
  const start = `/oauth/authorize?${query.toString()}`
  const bobs = makeBrowser(south.client.base)
  const { text } = yield* bobs.press(yield* bobs.logIn(yield* bobs.visit(start), "bob"), "allow")
  const code = /id="code">([^<]*)</.exec(text)[1]
  const grant = { grant_type: "authorization_code", client_id, client_secret, redirect_uri: oob, code }
  const { access_token } = yield* south.client.ok("POST", "/oauth/token", { json: grant })
  assert.strictEqual((yield* verify(first.client, access_token)).body.username, "bob")

  // Links to unsubscribe are signed, not stored.
  const instances = yield* Effect.provideService(InstanceStore.make, SqlClient.SqlClient, first.sql)
  const link = yield* UnsubscribeLink.make({ instances, settings: { publicUrl: "" } }, BigInt(ann.id), "digest")
  for (const { client } of fixture.all) assert.strictEqual((yield* client.call("GET", link)).status, 200)
  const service = yield* Effect.provideService(Push.startService(alone), SqlClient.SqlClient, first.sql)
  yield* service.subscribe(ann, "phone", "mention")
  const [subscription] = yield* first
    .sql`SELECT id, auth, endpoint, token_hash AS "tokenHash" FROM push_subscriptions`
  yield* west.client.ok("DELETE", UnsubscribeUrl.of(subscription, { publicUrl: "" }))

  // A mailed link with a stored key.
  const oauth = yield* Effect.provideService(OAuthStore.make, SqlClient.SqlClient, first.sql)
  const reset = yield* ResetLink.make(oauth, { publicUrl: "" }, BigInt(ann.id))
  const page = yield* browser.visit(reset)
  assert.strictEqual((yield* browser.submit(page, { password: "battery staple 7" })).status, 200)

  // The cookie of somebody who is not logged in does not lead to the first cell.
  cutOff(fixture, 0)
  const stranger = yield* makeVisitor(west.client)
  const headers = { cookie: [...stranger.jar].map((pair) => pair.join("=")).join("; ") }
  const answer = yield* west.client.call("POST", "/oauth/authorize", { headers, form: { step: "allow" } })
  assert.isBelow(answer.status, 500)
})

it.live(
  "secrets of a server that was alone work in every cell",
  () => withDatacenters(scenario, Push.settings, "main"),
  120_000
)
