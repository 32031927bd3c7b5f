/** Tests the log messages about successful and failed log-ins. */
import { assert, describe, it } from "@effect/vitest"
import * as Logs from "@rookery/observe/Logs"
import { makeBrowser } from "@rookery/testkit/Browser"
import { Effect } from "effect"
import { withFront } from "../../fixtures/FrontFixture.ts"
import { withLog } from "../../fixtures/WithLog.ts"

describe("the log", () => {
  it.live("has every attempt to log in, without the typed names and passwords", () =>
    withLog((logged) =>
      withFront((client) =>
        Effect.gen(function*() {
          const ann = yield* client.signUp("ann")
          const app = yield* client.register()
          const credentials = { grant_type: "password", client_id: app.client_id, client_secret: app.client_secret }
          const ask = (username: string, password: string) =>
            client.call("POST", "/oauth/token", { form: { ...credentials, username, password } })
          yield* ask("ann", "correct horse")
          yield* ask("ann", "wrong")
          yield* ask("ann", "wrong")
          yield* ask("ann", "wrong")
          yield* ask("typed into the wrong field", "x")
          const browser = makeBrowser(client.base)
          const query = new URLSearchParams({
            client_id: app.client_id,
            response_type: "code",
            redirect_uri: "urn:ietf:wg:oauth:2.0:oob"
          })
          yield* browser.logIn(yield* browser.visit(`/oauth/authorize?${query.toString()}`), "ann")
          const known = { address: "127.0.0.1", account: ann.id }
          const byApp = { way: "password grant", ...known }
          const lines = logged(Logs.names.loggedIn, Logs.names.logInFailed).map(
            ({ annotations: { requestId, ...details }, message }) => {
              assert.isString(requestId)
              return [message, details]
            }
          )
          assert.deepStrictEqual(lines, [
            [Logs.names.loggedIn, byApp],
            [Logs.names.logInFailed, { ...byApp, reason: "wrong password" }],
            [Logs.names.logInFailed, { ...byApp, reason: "wrong password" }],
            [Logs.names.logInFailed, { ...byApp, reason: "too many wrong passwords" }],
            [Logs.names.logInFailed, { way: "password grant", address: "127.0.0.1", reason: "no such account" }],
            [Logs.names.loggedIn, { ...known, way: "page" }]
          ])
        }), { limits: { loginFailuresPerPlace: 2 } })
    ))
})
