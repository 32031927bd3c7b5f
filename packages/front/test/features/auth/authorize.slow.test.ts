/** Tests the authorize page: with a person in a browser, with the program behind it, and with attackers. */
import { assert, describe, it } from "@effect/vitest"
import { formOf, makeBrowser, type Page, pkce } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { problems } from "../../fixtures/Contract.ts"
import { type Client, withFront } from "../../fixtures/FrontFixture.ts"

const oob = "urn:ietf:wg:oauth:2.0:oob"
const callback = "https://client.example/cb?from=rookery"

const register = (client: Client, scopes = "read write") =>
  client.ok("POST", "/api/v1/apps", {
    json: {
      client_name: "<Bird>",
      redirect_uris: [oob, callback, "bird:/cb", "http://127.0.0.1/cb", "http://[::1]:1/"],
      scopes,
      website: "https://bird.example/x"
    }
  })

type App = Effect.Success<ReturnType<typeof register>>

const askOf = (app: App, more: Record<string, string> = {}): string =>
  `/oauth/authorize?${
    new URLSearchParams({ client_id: app.client_id, response_type: "code", redirect_uri: callback, ...more }).toString()
  }`

const tokenFor = (client: Client, app: App, code: string | null, more: Record<string, string> = {}) =>
  client.call("POST", "/oauth/token", {
    form: {
      grant_type: "authorization_code",
      client_id: app.client_id,
      client_secret: app.client_secret,
      redirect_uri: callback,
      code: code ?? "",
      ...more
    }
  })

const paramsOf = (page: Page) => new URL(page.location!).searchParams

/** Runs `use` with ann signed up, a program registered, and a browser. */
const withApp = <A, E>(
  use: (client: Client, app: App, browser: ReturnType<typeof makeBrowser>) => Effect.Effect<A, E>
) =>
  withFront((client) =>
    Effect.gen(function*() {
      yield* client.signUp("ann")
      return yield* use(client, yield* register(client), makeBrowser(client.base))
    })
  )

describe("the authorize page", () => {
  it.live("gives a program access: the person logs in and allows it, and the code becomes a token", () =>
    withApp((client, app, browser) =>
      Effect.gen(function*() {
        const { challenge, verifier } = pkce()
        const state = 'a b&c="<é>'
        const ask = askOf(app, {
          scope: "read:statuses write",
          state,
          code_challenge: challenge,
          code_challenge_method: "S256"
        })
        const login = yield* browser.visit(ask)
        assert.strictEqual(login.status, 200)
        assert.match(
          login.headers.get("set-cookie")!,
          /^__Host-rookery_authorize=[\w-]{43}; Path=\/; HttpOnly; SameSite=Lax; Max-Age=3600; Secure$/
        )
        const consent = yield* browser.logIn(login, "ann@rookery.example")
        assert.include(consent.text, "@ann")
        assert.include(consent.text, '<bdi class="name">&lt;Bird&gt;</bdi>')
        assert.include(consent.text, "<code>read:statuses</code>")
        const back = yield* browser.press(consent, "allow")
        assert.strictEqual(back.status, 303)
        assert.isTrue(back.location!.startsWith(`${callback}&code=`))
        assert.strictEqual(paramsOf(back).get("state"), state)
        const code = paramsOf(back).get("code")
        assert.strictEqual((yield* tokenFor(client, app, code)).status, 400)
        const given = yield* tokenFor(client, app, code, { code_verifier: verifier })
        assert.deepStrictEqual(
          [given.status, given.body.scope, problems("Token", given.body)],
          [200, "read:statuses write", []]
        )
        const token = given.body.access_token
        assert.strictEqual((yield* client.call("GET", "/api/v1/timelines/home", { token })).status, 200)
        const beyond = yield* client.call("GET", "/api/v1/accounts/verify_credentials", { token })
        assert.deepStrictEqual(
          [beyond.status, beyond.body],
          [403, { error: "This action is outside the authorized scopes" }]
        )
        // A code that is used twice ends its token.
        const again = yield* tokenFor(client, app, code, { code_verifier: verifier })
        assert.deepStrictEqual([again.status, again.body.error], [400, "invalid_grant"])
        assert.strictEqual((yield* client.call("GET", "/api/v1/timelines/home", { token })).status, 401)
      })
    ))

  it.live("sends the code to any port on the person's own machine, and ignores empty parameters", () =>
    withApp((client, app, browser) =>
      Effect.gen(function*() {
        const own = "http://127.0.0.1:51004/cb"
        const ask = askOf(app, { redirect_uri: own, code_challenge: "", code_challenge_method: "", force_login: "" })
        const back = yield* browser.press(yield* browser.logIn(yield* browser.visit(ask), "ann"), "allow")
        assert.isTrue(back.location!.startsWith(`${own}?code=`))
        assert.strictEqual(
          (yield* tokenFor(client, app, paramsOf(back).get("code"), { redirect_uri: own })).status,
          200
        )
        for (
          const [uri, status] of [
            ["http://[::1]:51004/", 200],
            ["http://127.0.0.1:51004/other", 400],
            ["http://127.0.0.1:99999/cb", 400],
            ["http://127.0.0.2:51004/cb", 400],
            ["https://client.example:8443/cb?from=rookery", 400]
          ] as const
        ) assert.strictEqual((yield* browser.visit(askOf(app, { redirect_uri: uri }))).status, status, uri)
      })
    ))

  it.live("takes the program's secret from HTTP Basic, also beside its id in the body", () =>
    withApp((client, app) =>
      Effect.gen(function*() {
        const ask = (secret: string, more: Record<string, string>) =>
          client.call("POST", "/oauth/token", {
            form: { grant_type: "client_credentials", ...more },
            headers: { authorization: `Basic ${btoa(`${app.client_id}:${secret}`)}` }
          }).pipe(Effect.map(({ headers, status }) => [status, headers.get("www-authenticate")]))
        const encoded = Buffer.from(app.client_secret).toString("hex").replaceAll(/../g, "%$&")
        assert.deepStrictEqual(yield* ask(app.client_secret, { client_id: app.client_id }), [200, null])
        assert.deepStrictEqual(yield* ask(encoded, { client_id: "", client_secret: "" }), [200, null])
        assert.deepStrictEqual(yield* ask("wrong", { client_id: app.client_id }), [401, 'Basic realm="Rookery"'])
        assert.deepStrictEqual(yield* ask(app.client_secret, { client_id: "other" }), [401, 'Basic realm="Rookery"'])
      })
    ))

  it.live("shows a code to copy, and remembers the person on the next visit", () =>
    withApp((client, app, browser) =>
      Effect.gen(function*() {
        const ask = askOf(app, { redirect_uri: oob })
        const consent = yield* browser.logIn(yield* browser.visit(ask), "ann")
        const shown = yield* browser.press(consent, "allow")
        const code = /<code class="code" id="code">([\w-]{43})<\/code>/.exec(shown.text)![1]!
        const basic = Buffer.from(`${app.client_id}:${app.client_secret}`).toString("base64")
        const form = { grant_type: "authorization_code", redirect_uri: oob, code }
        const given = yield* client.ok("POST", "/oauth/token", { form, headers: { authorization: `Basic ${basic}` } })
        assert.strictEqual(given.scope, "read")
        const me = yield* client.ok("GET", "/api/v1/accounts/verify_credentials", { token: given.access_token })
        assert.strictEqual(me.username, "ann")
        assert.include((yield* browser.visit(ask)).text, 'value="allow"')
        assert.include((yield* browser.visit(`${ask}&force_login=true`)).text, 'value="log_in"')
        const out = yield* browser.press(yield* browser.visit(ask), "log_out")
        assert.include((yield* browser.visit(out.location!)).text, 'value="log_in"')
      })
    ))

  it.live("tells the program that the person denied", () =>
    withApp((_, app, browser) =>
      Effect.gen(function*() {
        const consent = yield* browser.logIn(
          yield* browser.visit(askOf(app, { redirect_uri: "bird:/cb", state: "s" })),
          "ann"
        )
        assert.include(consent.headers.get("content-security-policy")!, "form-action 'self' bird:;")
        const back = yield* browser.press(consent, "deny")
        assert.isTrue(back.location!.startsWith("bird:/cb?error=access_denied&"))
        assert.strictEqual(paramsOf(back).get("state"), "s")
        const shown = yield* browser.press(yield* browser.visit(askOf(app, { redirect_uri: oob })), "deny")
        assert.include(shown.text, "was not given access")
      })
    ))

  it.live("does not redirect to an address that the program did not register", () =>
    withApp((client, app, browser) =>
      Effect.gen(function*() {
        for (const redirect_uri of [
          "https://evil.example/",
          `${callback}/`,
          callback.slice(0, -1),
          "https://CLIENT.example/cb?from=rookery",
          ""
        ]) {
          const page = yield* browser.visit(askOf(app, { redirect_uri }))
          assert.deepStrictEqual([page.status, page.location], [400, null], redirect_uri)
        }
        for (const redirect_uri of ["bird:/cb#here", "javascript:alert(1)", "/cb"]) {
          const reply = yield* client.call("POST", "/api/v1/apps", {
            json: { client_name: "x", redirect_uris: [redirect_uri] }
          })
          assert.strictEqual(reply.status, 422, redirect_uri)
        }
        assert.strictEqual((yield* browser.visit(askOf({ ...app, client_id: "nobody" }))).status, 400)
        const asJson = yield* client.call("GET", askOf(app, { redirect_uri: "https://evil.example/" }))
        assert.deepStrictEqual(
          [asJson.status, asJson.body.error, problems("Error", asJson.body)],
          [400, "invalid_request", []]
        )
      })
    ))

  it.live("shows an error page for an invalid request, and does not redirect", () =>
    withApp((_, app, browser) =>
      Effect.gen(function*() {
        const { challenge } = pkce()
        const wrong: ReadonlyArray<readonly [Record<string, string>, string]> = [
          [{ response_type: "token" }, "unsupported_response_type"],
          [{ scope: "read write push" }, "invalid_scope"],
          [{ scope: "read:nothing" }, "invalid_scope"],
          [{ code_challenge: challenge }, "invalid_request"],
          [{ code_challenge: challenge, code_challenge_method: "plain" }, "invalid_request"],
          [{ code_challenge: "short", code_challenge_method: "S256" }, "invalid_request"],
          [{ code_challenge_method: "S256" }, "invalid_request"]
        ]
        for (const [more, error] of wrong) {
          const page = yield* browser.visit(askOf(app, { ...more, state: "s" }))
          assert.deepStrictEqual([page.status, page.location], [400, null], JSON.stringify(more))
          const back = new URL(
            /<a href="([^"]+)">Go back<\/a> to the website .*<strong class="address">client.example</.exec(
              page.text
            )![1]!.replaceAll("&amp;", "&")
          )
          assert.deepStrictEqual([back.searchParams.get("error"), back.searchParams.get("state")], [error, "s"])
        }
        assert.strictEqual((yield* browser.visit(askOf(app, { redirect_uri: oob, scope: "push" }))).status, 400)
      })
    ))

  it.live("answers programs that post to it with a JSON error", () =>
    withApp((client, app) =>
      Effect.gen(function*() {
        const reply = yield* client.call("POST", askOf(app), { form: { step: "allow" } })
        assert.strictEqual(reply.status, 403)
        assert.deepStrictEqual(problems("Error", reply.body), [])
      })
    ))

  it.live("accepts only its own forms, and only from the browser that got them", () =>
    withApp((client, app, browser) =>
      Effect.gen(function*() {
        const ask = askOf(app)
        const consent = yield* browser.logIn(yield* browser.visit(ask), "ann")
        const form = formOf(consent, "allow")
        const forged = new URLSearchParams(form)
        forged.set("form_key", "0".repeat(64))
        assert.strictEqual((yield* browser.visit("/oauth/authorize", forged)).status, 403)
        const keyless = new URLSearchParams(form)
        keyless.delete("form_key")
        assert.strictEqual((yield* browser.visit("/oauth/authorize", keyless)).status, 403)
        const other = makeBrowser(client.base)
        assert.strictEqual((yield* other.visit("/oauth/authorize", form)).status, 403)
        // A form for the attacker's browser, sent by the victim's.
        const attacker = formOf(yield* other.visit(ask), "log_in")
        assert.strictEqual((yield* browser.visit("/oauth/authorize", attacker)).status, 403)
        // The cookie from before the log-in is not logged in. Otherwise an attacker could plant one.
        const fresh = makeBrowser(client.base)
        const page = yield* fresh.visit(ask)
        const before = [...fresh.jar]
        yield* fresh.logIn(page, "ann")
        const planted = makeBrowser(client.base)
        for (const [name, value] of before) planted.jar.set(name, value)
        assert.include((yield* planted.visit(ask)).text, 'value="log_in"')
        // Another host of the same domain, or a page without TLS, can set a cookie, but not with the `__Host-` name
        // that we read.
        const neighbour = makeBrowser(client.base)
        for (const [name, value] of browser.jar) neighbour.jar.set(name.replace("__Host-", ""), value)
        assert.include((yield* neighbour.visit(ask)).text, 'value="log_in"')
      })
    ))

  it.live("runs no scripts, loads nothing, and cannot be framed", () =>
    withApp((_, app, browser) =>
      Effect.gen(function*() {
        const login = yield* browser.visit(askOf(app))
        const wrong = yield* browser.press(login, "log_in", { username: '"><script>alert(1)</script>', password: "x" })
        const consent = yield* browser.logIn(login, "ann")
        const code = yield* browser.press(yield* browser.visit(askOf(app, { redirect_uri: oob })), "allow")
        for (const page of [login, wrong, consent, code, yield* browser.visit("/oauth/authorize")]) {
          assert.notMatch(
            page.text,
            /<script|<img|<link(?! rel="stylesheet" href="\/theme\.css">)|<iframe|javascript:|\son\w+=|src=/i
          )
          assert.match(
            page.headers.get("content-security-policy")!,
            /^default-src 'none'; style-src 'sha256-[^']+' 'self'; img-src 'self'; font-src 'self'; form-action [^;]+; base-uri 'none'; frame-ancestors 'none'$/
          )
          assert.deepInclude(Object.fromEntries(page.headers), {
            "x-frame-options": "DENY",
            "cache-control": "private, no-store",
            "content-type": "text/html; charset=utf-8",
            "referrer-policy": "same-origin"
          })
        }
        assert.deepStrictEqual([wrong.status, wrong.text.includes('role="alert"')], [422, true])
        assert.include(login.text, 'type="password" autocomplete="current-password"')
      })
    ))
})
