/** Steps that the tests of second factors and single sign-on share. */
import { assert } from "@effect/vitest"
import { makeBrowser, type Page } from "@rookery/testkit/Browser"
import { makePasskey } from "@rookery/testkit/SoftPasskey"
import { codeOf } from "@rookery/testkit/Totp"
import { Effect } from "effect"
import type { Client, Someone } from "../../fixtures/FrontFixture.ts"

export const password = "correct horse"
export const own = "/api/x/account/log-in"
export const oob = "urn:ietf:wg:oauth:2.0:oob"

/** `used` is the code that added the app. `next` is that of the next time step, which is valid already. */
export const addApp = Effect.fnUntraced(function*(client: Client, { token }: Someone) {
  const { secret } = yield* client.ok("POST", `${own}/totp/new`, { token, json: { password } })
  const [used, next] = [0, 30_000].map((later) => codeOf(secret, later))
  const { recovery_codes: codes } = yield* client.ok("POST", `${own}/totp`, { token, json: { otp: used } })
  return { used: used!, next: next!, codes: codes as Array<string> }
})

export const addPasskey = Effect.fnUntraced(function*(client: Client, { token }: Someone, origin: string) {
  const passkey = makePasskey(origin)
  const options = yield* client.ok("POST", `${own}/passkeys/new`, { token, json: { password } })
  yield* client.ok("POST", `${own}/passkeys`, { token, json: { name: "Phone", credential: passkey.create(options) } })
  return passkey
})

/** A new browser that an app has sent to the authorize page. */
export const makeVisitor = Effect.fnUntraced(function*(client: Client) {
  const app = yield* client.register()
  const browser = makeBrowser(client.base)
  const query = new URLSearchParams({
    client_id: app.client_id,
    response_type: "code",
    redirect_uri: oob,
    scope: "read write"
  })
  const start = `/oauth/authorize?${query.toString()}`
  const page = yield* browser.visit(start)
  const follow = (from: Page): Effect.Effect<Page> =>
    from.status === 303 ? Effect.flatMap(browser.visit(from.location!), follow) : Effect.succeed(from)
  const send = (form: Page, typed: Record<string, string>) => Effect.flatMap(browser.submit(form, typed), follow)
  /** Who the authorize page takes the browser for. */
  const who = Effect.map(browser.visit(start), ({ text }) => /<strong>@(\w+)<\/strong>/.exec(text)?.[1])
  /** Lets the app in. */
  const allow = Effect.gen(function*() {
    const { text } = yield* browser.press(yield* browser.visit(start), "allow")
    const code = /id="code">([^<]*)</.exec(text)![1]!
    const { client_id, client_secret } = app
    const json = { grant_type: "authorization_code", client_id, client_secret, redirect_uri: oob, code }
    return client.call("POST", "/oauth/token", { json })
  })
  const token = Effect.map(Effect.flatten(allow), ({ body }): string => body.access_token)
  return { ...browser, page, start, follow, send, who, allow, token }
})

interface Provider {
  readonly logIn: (address: string, subject: string) => Effect.Effect<string>
}

/** Logs in at the provider with a new browser. `arrived` is the page where that ends. */
export const signOn = Effect.fnUntraced(function*(client: Client, provider: Provider, subject: string) {
  const visitor = yield* makeVisitor(client)
  const { location } = yield* visitor.visit(`/log-in/sso?to=${encodeURIComponent(visitor.start)}`)
  const back = yield* provider.logIn(location!, subject)
  return { ...visitor, back, arrived: yield* Effect.flatMap(visitor.visit(back), visitor.follow) }
})

/** Goes to the provider from the settings. Returns the answer to the way back. */
export const fromSettings = Effect.fnUntraced(
  function*(
    client: Client,
    provider: Provider,
    token: string,
    purpose: string,
    subject: string,
    isFresh = purpose === "confirm"
  ) {
    const visitor = yield* makeVisitor(client)
    const headers = { cookie: [...visitor.jar].map((pair) => pair.join("=")).join("; ") }
    const { url } = yield* client.ok("POST", `/log-in/sso/${purpose}`, {
      token,
      headers,
      json: { password, to: "/settings" }
    })
    assert.strictEqual(url.includes("prompt=login"), isFresh)
    const back = yield* provider.logIn(url, subject)
    assert.strictEqual((yield* (yield* makeVisitor(client)).visit(back)).status, 410, "in another browser")
    return yield* visitor.visit(back)
  }
)
