/** Tests which redirect URIs are allowed, and how the pages show them. */
import { assert, describe, it } from "@effect/vitest"
import { OAuthStore } from "@rookery/store/auth/OAuthStore"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import * as RedirectUri from "../../../src/features/auth/RedirectUri.ts"
import { type Client, withFront } from "../../fixtures/FrontFixture.ts"

const publicUrl = "https://rookery.example"

/** URIs that Mastodon clients register, and some edge cases. */
const allowed: ReadonlyArray<readonly [string, RedirectUri.Target]> = [
  ["urn:ietf:wg:oauth:2.0:oob", { kind: "person" }],
  ["mastodon://joinmastodon.org/oauth", { kind: "app", scheme: "mastodon" }],
  ["mastodon-android-auth://callback", { kind: "app", scheme: "mastodon-android-auth" }],
  ["oauth2redirect://com.keylesspalace.tusky/", { kind: "app", scheme: "oauth2redirect" }],
  ["icecubesapp://", { kind: "app", scheme: "icecubesapp" }],
  ["subwaytooter://oauth/", { kind: "app", scheme: "subwaytooter" }],
  ["fedilab://backtofedilab", { kind: "app", scheme: "fedilab" }],
  ["tuba://auth_code", { kind: "app", scheme: "tuba" }],
  ["com.example.app:/oauth2redirect", { kind: "app", scheme: "com.example.app" }],
  ["https://elk.example/api/server/oauth/1?a=b", { kind: "website", host: "elk.example" }],
  ["HTTPS://Elk.Example:8443/", { kind: "website", host: "elk.example:8443" }],
  ["https://good.example.xn--80ak6aa92e.com/", { kind: "website", host: "good.example.xn--80ak6aa92e.com" }],
  ["http://localhost:3000/cb", { kind: "computer" }],
  ["http://127.0.0.1:51004/", { kind: "computer" }],
  ["http://[::1]:51004/", { kind: "computer" }]
]

const refused: ReadonlyArray<string> = [
  "javascript:alert(1)",
  "\u0001javascript:alert(1)",
  "JavaScript://client.example/%0aalert(1)",
  "java\tscript:alert(1)",
  "data:text/html,x",
  "data:/text/html,x",
  "vbscript:/x",
  "file:///etc/passwd",
  "blob:https://client.example/1",
  "about:blank",
  "view-source:https://client.example/",
  "filesystem:https://client.example/temporary/",
  "intent://scan/#Intent;end",
  "ms-settings:/x",
  "ms-msdt:/id",
  "search-ms://x/",
  "chrome://settings/",
  "chrome-extension://abc/x",
  "mailto:/ann@client.example",
  "tel://112/",
  "ws://client.example/",
  "ftp://client.example/",
  "urn:ietf:wg:oauth:2.0:oob:auto",
  "http://client.example/cb",
  "http://localhost.client.example/",
  "http://127.0.0.1.client.example/",
  "https://well-known.example@client.example/",
  "https://well-known.example\\@client.example/",
  "https://client.example/cb#here",
  "https://client.example/\u202ecb",
  "https://\u0430pple.example/",
  " https://client.example/",
  "bird:cb",
  "/cb",
  ""
]

const ask = (clientId: string, redirectUri: string): string =>
  `/oauth/authorize?${
    new URLSearchParams({ client_id: clientId, response_type: "code", redirect_uri: redirectUri }).toString()
  }`

const register = (client: Client, json: object) =>
  client.call("POST", "/api/v1/apps", { json: { client_name: "Bird", ...json } })

describe("redirect URIs", () => {
  it("lead to websites with https, to this computer, to apps, and nowhere else", () => {
    for (const [uri, target] of allowed) assert.deepStrictEqual(RedirectUri.targetOf(uri, publicUrl), target, uri)
    for (const uri of refused) assert.isUndefined(RedirectUri.targetOf(uri, publicUrl), JSON.stringify(uri))
    const inTheClear = RedirectUri.targetOf("http://phone.lan/", "http://rookery.lan")
    assert.deepStrictEqual(inTheClear, { kind: "website", host: "phone.lan" }, "if the server itself has no TLS")
  })

  it.live("are checked at registration, and again at each use", () =>
    withFront((client) =>
      Effect.gen(function*() {
        const oauth = yield* OAuthStore
        const browser = makeBrowser(client.base)
        const bad = refused.filter((uri) => uri.trim() === uri && uri !== "")
        for (const uri of bad) {
          if (!/\s/.test(uri)) {
            assert.strictEqual((yield* register(client, { redirect_uris: [uri] })).status, 422, JSON.stringify(uri))
          }
        }
        const app = {
          clientId: "older",
          secretHash: "",
          name: "Older",
          website: null,
          scopes: "read",
          redirectUris: bad
        }
        yield* oauth.createApp(app)
        for (const uri of bad) {
          const page = yield* browser.visit(ask("older", uri))
          assert.deepStrictEqual(
            [page.status, page.location, page.text.match(/href[^>]*/g)],
            [400, null, ['href="/theme.css"']],
            JSON.stringify(uri)
          )
        }
        for (const [uri] of allowed) {
          assert.strictEqual((yield* register(client, { redirect_uris: [uri] })).status, 200, uri)
        }
        for (const website of [
          "javascript:alert(1)",
          "\u0001https://a.example",
          "https://a.example@b.example",
          "https://a.example/\u202e"
        ]) {
          const reply = yield* register(client, { redirect_uris: RedirectUri.outOfBand, website })
          assert.strictEqual(reply.status, 422, JSON.stringify(website))
        }
      })
    ))
})

describe("the log-in page and the consent page", () => {
  it.live("show who gets access, whatever name the program claims to have", () =>
    withFront((client) =>
      Effect.gen(function*() {
        yield* client.signUp("ann")
        const shown: ReadonlyArray<readonly [uri: string, place: string]> = [
          [
            "https://evil.example/cb",
            'the website <span class="address"></span><strong class="address">evil.example</strong>'
          ],
          [
            "https://xn--80ak6aa92e.com/",
            'the website <span class="address"></span><strong class="address">xn--80ak6aa92e.com</strong>'
          ],
          ["icecubesapp://", 'the app on this device that opens <strong class="address">icecubesapp:</strong> links'],
          ["http://127.0.0.1:4000/", '<strong class="address">this computer</strong>'],
          [RedirectUri.outOfBand, '<strong class="address">you</strong>, as a code to copy']
        ]
        for (const [uri, place] of shown) {
          const browser = makeBrowser(client.base)
          const claims = {
            client_name: "\u202eMastodon\u2066 (joinmastodon.org)\u0007",
            website: "https://joinmastodon.org"
          }
          const { body: app } = yield* register(client, { ...claims, redirect_uris: [uri] })
          const login = yield* browser.visit(ask(app.client_id, uri))
          const consent = yield* browser.logIn(login, "ann")
          for (const page of [login, consent]) {
            assert.include(page.text, "Access goes to ")
            assert.include(page.text, place)
            assert.include(page.text, '<bdi class="name">Mastodon (joinmastodon.org)</bdi>')
            for (const unseen of ["\u202e", "\u2066", "\u0007"]) assert.notInclude(page.text, unseen)
          }
          assert.include(consent.text, 'value="allow"')
        }
      })
    ))
})
