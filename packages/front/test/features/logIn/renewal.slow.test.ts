/** The cookie from which the web app gets its token back. */
import { assert, it } from "@effect/vitest"
import { markersIn, nameOf, textOf } from "@rookery/domain/accounts/LoginMarkers"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { noPages, withFront } from "../../fixtures/FrontFixture.ts"
import { makeVisitor, password } from "./LogIns.ts"

const options = { web: noPages, settings: { publicUrl: "https://rookery.example" } }

const makePhone = ({ base }) => {
  const browser = makeBrowser(base, { origin: base, accept: "*/*" })
  const post = (path, fields = {}) => browser.visit(path, new URLSearchParams(fields))
  const names = (part) => [...browser.jar.keys()].filter((name) => name.includes(part))
  /** Returns the token. The cookie of the login page expires. */
  const logIn = Effect.fnUntraced(function*(username) {
    yield* browser.submit(yield* browser.visit("/log-in"), { username, password })
    const { headers, text } = yield* post("/log-in/token")
    assert.include(headers.getSetCookie()[0], "; HttpOnly; SameSite=Lax; Max-Age=34560000")
    browser.jar.delete(names("authorize")[0])
    return JSON.parse(text).access_token
  })
  /** Returns the token, or the status of the refusal. */
  const renew = (account_id) =>
    Effect.map(post("/log-in/renew", { account_id }), ({ status, text }) => JSON.parse(text).access_token ?? status)
  return { ...browser, post, names, logIn, renew }
}

it.live("each account's cookie renews its token, and opens nothing else", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const ann = yield* client.signUp("ann")
      const bob = yield* client.signUp("bob")
      const phone = makePhone(client)
      const tokens = [yield* phone.logIn("ann"), yield* phone.logIn("bob")]
      assert.deepStrictEqual(yield* Effect.forEach([ann.id, bob.id, "1", "1; Path=/x"], phone.renew), [
        ...tokens,
        401,
        422
      ])

      const own = "/api/v1/accounts/verify_credentials"
      const [name] = phone.names(`renewal_${ann.id}`)
      const value = phone.jar.get(name)
      assert.strictEqual((yield* phone.visit(own)).status, 401)
      assert.strictEqual((yield* client.call("GET", own, { token: value })).status, 401)
      assert.strictEqual((yield* phone.post("/log-in/token")).status, 401)
      assert.include((yield* phone.visit((yield* makeVisitor(client)).start)).text, 'type="password"')
      assert.strictEqual((yield* phone.visit(`/log-in/renew?account_id=${ann.id}`)).status, 405)

      for (const origin of ["https://other.example", "null", ""]) {
        phone.headers.origin = origin
        for (const step of ["renew", "remember", "forget"]) {
          const { headers, status } = yield* phone.post(`/log-in/${step}`, {
            account_id: ann.id,
            access_token: tokens[0]
          })
          assert.deepStrictEqual([status, headers.getSetCookie()], [403, []], step)
        }
      }
      phone.headers.origin = client.base

      // Another app's token, and another account's.
      assert.strictEqual((yield* phone.post("/log-in/remember", { access_token: ann.token })).status, 403)
      for (const token of [ann.token, tokens[1]]) {
        phone.jar.set(`__Host-rookery_renewal_${ann.id}`, value.replace(tokens[0], token))
        assert.strictEqual(yield* phone.renew(ann.id), 401)
      }

      // A login without a cookie gets one, in place of the oldest of ten.
      const marker = phone.names("account_")[0].replace(bob.id, "")
      for (let id = 1; id < 10; id++) phone.jar.set(marker + id, String(id))
      yield* phone.post("/log-in/remember", { access_token: tokens[0] })
      assert.strictEqual(yield* phone.renew(ann.id), tokens[0])
      assert.deepStrictEqual([phone.names("account_").length, phone.jar.has(`${marker}1`)], [10, false])
    }),
    options
  ))

it.live("only the renewal's path gets the token, and a sibling domain can neither plant nor displace it", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const { id } = yield* client.signUp("ann")
      const [phone, other] = [makePhone(client), makePhone(client)]
      const token = yield* phone.logIn("ann")
      const { headers } = yield* phone.post("/log-in/remember", { access_token: token })
      const withToken = headers.getSetCookie().filter((cookie) => cookie.includes(token))
      assert.deepStrictEqual(withToken.map((cookie) => cookie.split("; ")[1]), ["Path=/log-in/renew"])

      yield* other.logIn("ann")
      const own = [...phone.jar].map((pair) => pair.join("="))
      const planted = [...other.jar].map((pair) => pair.join("=").replace("__Host-", ""))
      const renewWith = (cookies) => {
        phone.headers.cookie = cookies.join("; ")
        return phone.renew(id)
      }
      assert.strictEqual(yield* renewWith(own.filter((cookie) => !cookie.includes(token))), 401)
      assert.strictEqual(yield* renewWith(planted), 401)
      assert.strictEqual(yield* renewWith([...planted, ...own]), token)
    }),
    options
  ))

it.live("the cookies of 0.8 are replaced, and every account stays logged in", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const names = ["ann", "bob", "cy", "dee"]
      const ids = (yield* Effect.forEach(names, (name) => client.signUp(name))).map(({ id }) => id)
      const phone = makePhone(client)
      const tokens = yield* Effect.forEach(names, (name) => phone.logIn(name))
      const unbound = () => phone.names("__Host-rookery_renewal_").map((name) => phone.jar.get(name))
      const markers = () => markersIn([...phone.jar].map((pair) => pair.join("=")).join("; "))
      for (const marker of markers()) {
        const { account } = marker
        for (const name of [`bound_renewal_${account}`, `binding_${account}`].flatMap(phone.names)) {
          phone.jar.delete(name)
        }
        phone.jar.set(`__Host-rookery_renewal_${account}`, `${tokens[ids.indexOf(account)]}.renewal`)
        phone.jar.set(phone.names(nameOf(account))[0], textOf({ ...marker, isBound: false }))
      }
      assert.lengthOf(unbound(), 4)

      for (const left of [1, 0]) {
        yield* phone.post("/log-in/remember", { access_token: tokens[3] })
        assert.lengthOf(unbound(), left)
        assert.lengthOf(markers().filter(({ isBound }) => !isBound), left)
        assert.deepStrictEqual(yield* Effect.forEach(ids, phone.renew), tokens)
      }
      assert.deepStrictEqual(markers().map(({ account }) => account), ids.toReversed())
    }),
    options
  ))

it.live("whatever ends the token ends the cookie", () =>
  withFront(
    Effect.fnUntraced(function*(client) {
      const phone = makePhone(client)
      const endings = {
        leaves: Effect.fnUntraced(function*({ id }, access_token) {
          yield* phone.post("/log-out", { access_token })
          assert.isEmpty(phone.names(id))
        }),
        ends: Effect.fnUntraced(function*({ id, token }) {
          yield* client.ok("DELETE", "/api/x/account/logins", { token })
          yield* phone.post("/log-in/forget", { account_id: id })
          assert.isEmpty(phone.names(id))
        }),
        changes: ({ token }) =>
          client.ok("POST", "/api/x/account/password", { token, json: { password, new_password: "another horse" } }),
        deletes: ({ token }) => client.ok("POST", "/api/x/account/delete", { token, json: { password } })
      }
      for (const [name, end] of Object.entries(endings)) {
        const { id } = yield* client.signUp(name)
        const elsewhere = yield* makePhone(client).logIn(name)
        const token = yield* phone.logIn(name)
        const before = [...phone.jar]
        yield* end({ id, token: elsewhere }, token)
        for (const cookie of before) phone.jar.set(...cookie)
        assert.strictEqual(yield* phone.renew(id), 401, name)
        assert.isEmpty(phone.names(id), name)
      }
    }),
    options
  ))
