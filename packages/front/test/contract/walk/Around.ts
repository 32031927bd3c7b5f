/** How to call the operations for programs, tokens, streams and the server's own information. */
import { Effect } from "effect"
import { open, personal, type Rows } from "./Row.ts"
import { type Person, unconfirmed, type WalkFixture } from "./WalkFixture.ts"

const outOfBand = "urn:ietf:wg:oauth:2.0:oob"

let signedUp = 0

const credentials = ({ program }: WalkFixture) => ({ client_id: program.clientId, client_secret: program.secret })

/** Returns a token of the program to revoke, with the program's credentials. */
const tokenToRevoke = (fixture: WalkFixture) =>
  Effect.map(
    fixture.client.ok("POST", "/oauth/token", { form: { ...credentials(fixture), grant_type: "client_credentials" } }),
    ({ access_token: token }) => ({ form: { ...credentials(fixture), token } })
  )

/** A program creates accounts with its own token. */
const signUp = ({ program }: WalkFixture, me: Person) => {
  const username = `walker_${signedUp++}`
  const form = {
    username,
    email: `${username}@example.org`,
    password: "correct horse",
    agreement: "true",
    locale: "en"
  }
  return me.token === undefined ? { form } : { form, token: program.token }
}

const authorizePage = ({ program }: WalkFixture) => ({
  query: new URLSearchParams({
    response_type: "code",
    client_id: program.clientId,
    redirect_uri: outOfBand,
    scope: "read"
  }).toString(),
  headers: { accept: "text/html" }
})

const tagged = { query: "tag=walk" }

export const rows: Rows = {
  "POST /api/v1/accounts": personal(signUp),
  "POST /api/v1/emails/confirmations": personal(unconfirmed),
  "POST /api/v1/apps": open(() => ({
    json: { client_name: "a walk", redirect_uris: [outOfBand], scopes: "read write" }
  })),
  "GET /api/v1/apps/verify_credentials": personal(),
  "GET /oauth/authorize": open(authorizePage),
  "POST /oauth/token": open((fixture) => ({
    form: { ...credentials(fixture), grant_type: "client_credentials", scope: "read" }
  })),
  "POST /oauth/revoke": open(tokenToRevoke),
  "GET /oauth/userinfo": personal(),
  "POST /api/v1/reports": personal(({ fan }) => ({ json: { account_id: fan.id, comment: "a walk" } })),
  "GET /api/v2/search": open(() => ({ query: "q=walk" })),
  "GET /api/v1/annual_reports/{year}/state": personal(() => ({ path: { year: "2025" } })),
  "GET /api/v1/streaming/hashtag": personal(() => tagged),
  "GET /api/v1/streaming/hashtag/local": personal(() => tagged)
}

/** Lists that are always empty in this test. */
export const empty: ReadonlySet<string> = new Set([
  "GET /api/v1/accounts/{id}/identity_proofs",
  "GET /api/v1/domain_blocks",
  "GET /api/v1/instance/domain_blocks",
  "GET /api/v1/instance/peers",
  "GET /api/v1/timelines/link",
  "GET /api/v1/trends/links"
])

/** Lists that are computed from time to time, so they may or may not be empty. */
export const late: ReadonlySet<string> = new Set(["GET /api/v1/trends/statuses", "GET /api/v1/trends/tags"])
