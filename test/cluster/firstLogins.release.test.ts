/** Thirty people send 330 requests at once to a server that has just started, with the default load shedding. */
import { assert, inject, it } from "@effect/vitest"
import * as TestCluster from "@rookery/testkit/internal/TestCluster"
import { Effect } from "effect"
import { makeClient } from "../../packages/front/test/fixtures/FrontFixture.ts"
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
const atOnce = { concurrency: "unbounded" }

it.live("thirty people who log in just after a start get no 503", () =>
  Effect.gen(function*() {
    const folder = yield* Program.folder
    const env = { DATABASE_URL: yield* TestCluster.database(inject("postgresUrl")) }
    const app = yield* Effect.scoped(Effect.gen(function*() {
      const client = makeClient((yield* startOne(folder, { ...env, RATE_LIMITS: "off" })).url)
      for (const name of names) yield* client.post(yield* client.signUp(name), "Good #morning")
      return yield* client.register()
    }))

    const { opsUrl, url } = yield* startOne(folder, {
      ...env,
      TRUSTED_PROXIES: "127.0.0.1",
      REQUEST_WAIT_MILLIS_MAX: undefined
    })
    const { call, ok } = makeClient(url)
    const logIn = (username) =>
      ok("POST", "/oauth/token", { json: { ...app, grant_type: "password", username, password: "correct horse" } })
    const logins = yield* Effect.forEach(names, logIn, atOnce)
    const reads = logins.flatMap(({ access_token: token }, n) => {
      const sender = { token, headers: { "x-forwarded-for": `203.0.113.${n + 1}` } }
      return firstReads.map((path) =>
        Effect.map(call("GET", `/api/${path}`, sender), ({ status }) => `${status} ${path}`)
      )
    })
    const failures = (yield* Effect.all(reads, atOnce)).filter((line) => !line.startsWith("200"))
    const metrics = yield* Effect.promise(async () => (await fetch(`${opsUrl}/metrics`)).text())
    const causes = metrics.split("\n").filter((line) => line.includes("refused_total{"))
    assert.deepStrictEqual([...new Set(failures)], [], causes.join("\n"))
  }), 300_000)
