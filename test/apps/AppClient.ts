/** Calls a front as an app's server and its owner do. */
import { assert } from "@effect/vitest"
import { Effect } from "effect"
import { SignJWT } from "jose"
import { createPrivateKey } from "node:crypto"

export const accountsPath = "/api/x/app/accounts"
export const mePath = "/api/v1/accounts/verify_credentials"

export const makeClient = (base: string) => {
  const call = (method: string, path: string, { json, token }: { json?: object; token?: string } = {}) =>
    Effect.promise(async () => {
      const headers = {
        ...json && { "content-type": "application/json" },
        ...token && { authorization: `Bearer ${token}` }
      }
      const response = await fetch(base + path, { method, headers, ...json && { body: JSON.stringify(json) } })
      return { status: response.status, body: JSON.parse(await response.text()) }
    })
  const ok = (...given: Parameters<typeof call>) =>
    Effect.map(call(...given), ({ body, status }) => {
      assert.strictEqual(status, 200, `${given[0]} ${given[1]}: ${JSON.stringify(body)}`)
      return body
    })
  /** Opens the person's stream, which collects the names of its events. */
  const listen = (token: string) =>
    Effect.acquireRelease(
      Effect.promise(() =>
        new Promise<{ socket: WebSocket; events: Array<string> }>((resolve, reject) => {
          const socket = new WebSocket(`${base.replace("http", "ws")}/api/v1/streaming/user`, token)
          const events: Array<string> = []
          socket.addEventListener("message", ({ data }) => events.push(JSON.parse(data).event))
          socket.addEventListener("open", () => resolve({ socket, events }))
          socket.addEventListener("error", reject)
        })
      ),
      ({ socket }) => Effect.sync(() => socket.close())
    )
  return { call, ok, listen }
}

/** The token has the scopes of the staff. */
export const signUp = Effect.fnUntraced(function*({ ok }: ReturnType<typeof makeClient>, username: string) {
  const scope = "read write admin:read admin:write"
  const registration = { client_name: "test", redirect_uris: "urn:ietf:wg:oauth:2.0:oob", scopes: scope }
  const { client_id, client_secret } = yield* ok("POST", "/api/v1/apps", { json: registration })
  const grant = { client_id, client_secret, grant_type: "client_credentials", scope }
  const { access_token: token } = yield* ok("POST", "/oauth/token", { json: grant })
  const json = { username, email: `${username}@rookery.example`, password: "correct horse", agreement: true }
  return { token: (yield* ok("POST", "/api/v1/accounts", { token, json })).access_token }
})

export const add = Effect.fnUntraced(
  function*(client: ReturnType<typeof makeClient>, owner: { token: string }, name: string) {
    const path = `/api/x/admin/apps/${(yield* client.ok("POST", "/api/x/admin/apps", { ...owner, json: { name } })).id}`
    const { issuer } = yield* client.ok("GET", "/.well-known/oauth-authorization-server")
    const key = (kind: string) => client.ok("POST", `${path}/keys`, { ...owner, json: { kind } })
    const [server, signing] = [yield* key("server"), yield* key("signing")]
    return {
      path,
      key,
      server,
      signing,
      revoke: ({ id }: { id: string }) => client.ok("DELETE", `${path}/keys/${id}`, owner),
      person: (external_id: string) => client.ok("POST", accountsPath, { token: server.secret, json: { external_id } }),
      sign: (id: string, claims = {}) =>
        Effect.promise(() =>
          new SignJWT(claims).setProtectedHeader({ alg: "ES256", kid: signing.id }).setSubject(id).setAudience(issuer)
            .setIssuedAt().setExpirationTime("30m").sign(createPrivateKey(signing.secret))
        )
    }
  }
)
