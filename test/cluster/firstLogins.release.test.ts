/** Thirty people send 330 requests at once to a server that has just started, with the default load shedding. */
import { assert, inject, it } from "@effect/vitest"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { appTokenOf, makeCall, password } from "../web/Seed.ts"
import { startOne } from "./One.ts"
import * as Program from "./Program.ts"

const names = Array.from({ length: 30 }, (_, n) => `pupil${n}`)
const firstReads = [
  "v1/accounts/verify_credentials",
  "v1/timelines/home",
  "v1/preferences",
  "v1/notifications/unread_count",
  "v1/markers?timeline[]=home",
  "v1/lists",
  "v1/conversations",
  "v1/announcements",
  "v2/filters",
  "v1/trends/tags",
  "v2/suggestions"
]

/** Returns the credentials of an app. */
const signUpAll = async (url: string) => {
  const call = makeCall(url)
  const appToken = await appTokenOf(call)
  for (const username of names) {
    const person = { username, email: `${username}@rookery.example`, password, agreement: true }
    const { access_token: token } = await call("POST", "/api/v1/accounts", appToken, person)
    await call("POST", "/api/v1/statuses", token, { status: "Good #morning" })
  }
  return call("POST", "/api/v1/apps", undefined, { client_name: "test", redirect_uris: "urn:ietf:wg:oauth:2.0:oob" })
}

/** Returns the reads that failed. Each person has an address, so that no limit of an address applies. */
const logInAndRead = async (url: string, app: object) => {
  const logIn = (username) =>
    makeCall(url)("POST", "/oauth/token", undefined, { ...app, grant_type: "password", username, password })
  const logins = await Promise.all(names.map(logIn))
  const reads = logins.flatMap(({ access_token: token }, n) =>
    firstReads.map(async (path) => {
      const headers = { authorization: `Bearer ${token}`, "x-forwarded-for": `203.0.113.${n + 1}` }
      const response = await fetch(`${url}/api/${path}`, { headers })
      return { path, status: response.status, body: await response.text() }
    })
  )
  return (await Promise.all(reads)).filter(({ status }) => status !== 200)
}

it.live("thirty people who log in just after a start get no 503", () =>
  Effect.gen(function*() {
    const folder = yield* Program.folder
    const env = { DATABASE_URL: yield* TestCluster.database(inject("postgresUrl")), TRUSTED_PROXIES: "127.0.0.1" }
    const app = yield* startOne(folder, { ...env, RATE_LIMITS: "off" }).pipe(
      Effect.flatMap(({ url }) => Effect.promise(() => signUpAll(url))),
      Effect.scoped
    )
    const { url } = yield* startOne(folder, { ...env, REQUEST_WAIT_MILLIS_MAX: undefined })
    assert.deepStrictEqual(yield* Effect.promise(() => logInAndRead(url, app)), [])
  }), 300_000)
