/**
 * Sends random requests to all routes of a front. They follow the schemas, with random errors. No answer may be a 5xx,
 * refusals must match the contract, and the server must still work afterwards.
 */
import { assert, describe, inject, it } from "@effect/vitest"
import * as CountCheck from "@rookery/testkit/CountCheck"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { problems } from "../fixtures/Contract.ts"
import { eventually, withFront } from "../fixtures/FrontFixture.ts"
import { journey } from "../fixtures/Journey.ts"
import * as Draft from "./fuzz/Draft.ts"
import * as Frames from "./fuzz/Frames.ts"
import * as FuzzFixture from "./fuzz/FuzzFixture.ts"
import { mutate } from "./fuzz/Mutate.ts"
import { finished, type Got, send, type Sent } from "./fuzz/Send.ts"
import * as Targets from "./fuzz/Targets.ts"

const atOnce = 4
/** A 503 asks the client to try again. Only a lasting one is a failure. */
const attemptsMax = 3

const seed = inject("oracleSeed")
const seconds = inject("fuzzSeconds")

/** Returns a random request. The same seed gives the same requests. */
const requestOf = (
  random: Seeded.Seeded,
  target: Targets.Target,
  known: Draft.Known,
  values: ReturnType<typeof Draft.values>
) => {
  const draft = mutate(random, Draft.plausible(random, target, known, values))
  if (target.isStream && random.chance(0.5)) Frames.upgrade(random, draft)
  return { sent: finished(draft, Frames.frames(random)), mutations: draft.mutations }
}

/** Addresses of Mastodon's pages, which lead to ours. */
const redirects = ["/auth/", "/disputes/strikes/", "/settings/delete", "/terms"]

/** Only browsers use these, so they always answer with pages. */
const pagesOnly = [
  ...redirects,
  "/account-status",
  "/confirm-email",
  "/forgot-password",
  "/log-in/continue",
  "/log-in/passkey",
  "/log-in/sso",
  "/privacy-policy",
  "/reset-password",
  "/setup",
  "/sign-up/status",
  "/terms-of-service",
  "/unsubscribe"
]

/** Whether the answer is a page for a browser. */
const isPage = ({ headers, path }: Sent, { type }: Got): boolean =>
  type.startsWith("text/html") &&
  (pagesOnly.some((page) => path.startsWith(page)) ||
    (path.startsWith("/oauth/authorize") && headers["accept"] === "text/html"))

const mayRedirect = ({ path }: Sent, { status }: Got): boolean =>
  status === 304 || ["/oauth/authorize", ...redirects].some((start) => path.toLowerCase().startsWith(start))

/** Returns the problem of an answer, if there is one. */
const complaint = (sent: Sent, got: Got): string | undefined => {
  const { status, text, type } = got
  if (status === 0) return text
  if (status >= 500) return "the server failed"
  if (status < 300) return undefined
  if (status < 400) return mayRedirect(sent, got) ? undefined : "unexpected redirect"
  if (isPage(sent, got)) return undefined
  if (!type.startsWith("application/json")) return `refused as ${type}`
  if (sent.method === "HEAD") return undefined
  const wrong = problems("Error", JSON.parse(text))
  return wrong.length === 0 ? undefined : `does not match the contract's errors: ${wrong.join(", ")}`
}

const ask = (base: string, sent: Sent) =>
  Effect.gen(function*() {
    let got = yield* Effect.promise(() => send(base, sent))
    for (let attempt = 1; got.status === 503 && attempt < attemptsMax; attempt++) {
      yield* Effect.sleep(1_000)
      got = yield* Effect.promise(() => send(base, sent))
    }
    return got
  })

const shown = ({ body, headers, method, path }: Sent): string =>
  `${method} ${JSON.stringify(path.slice(0, 600))} ${JSON.stringify(headers).slice(0, 600)} ${
    JSON.stringify(body?.toString("latin1").slice(0, 600))
  }`

const roundsMin = 10

/** Sends one request to each target, and further rounds to those that exist. Returns the problems. */
const fuzz = (base: string, targets: ReadonlyArray<Targets.Target>, known: Draft.Known) =>
  Effect.gen(function*() {
    const random = Seeded.make(seed)
    const values = Draft.values(known)
    const until = Date.now() + seconds * 1_000
    const complaints = new Map<string, string>()
    const statuses = new Map<number, number>()
    let count = 0
    const one = (target: Targets.Target, own: Seeded.Seeded) =>
      Effect.gen(function*() {
        const { sent, mutations } = requestOf(own, target, known, values)
        const got = yield* ask(base, sent)
        statuses.set(got.status, (statuses.get(got.status) ?? 0) + 1)
        count++
        const wrong = complaint(sent, got)
        const where = `${target.method} ${target.path}`
        if (wrong !== undefined) {
          complaints.set(
            `${where}: ${wrong}`,
            `[${mutations.join(", ")}] ${shown(sent)}: ${got.status} ${got.text.slice(0, 300)}`
          )
        }
      })
    let remaining = targets
    for (let rounds = 0; rounds < roundsMin || Date.now() < until; rounds++) {
      // Choose all random values before the requests run, so that the order of the answers does not change them.
      const round = remaining.map((target) => one(target, random.fork()))
      yield* Effect.all(round, { concurrency: atOnce, discard: true })
      remaining = targets.filter(({ isThere }) => isThere)
    }
    console.log(
      `seed ${seed}: ${count} requests to ${targets.length} targets, answers by status`,
      Object.fromEntries(statuses)
    )
    return complaints
  })

describe("random requests", () => {
  it.live(
    `are answered or refused, and break nothing (seed ${seed})`,
    () =>
      withFront((client) =>
        Effect.gen(function*() {
          const targets = yield* Targets.all(client)
          const complaints = yield* fuzz(client.base, targets, yield* FuzzFixture.make(client))
          const all = [...complaints].map(([what, example]) => `${what}\n    ${example}`)
          assert.strictEqual(all.length, 0, `run again with ROOKERY_SEED=${seed}\n${all.join("\n")}`)
          assert.isUndefined(({} as Record<string, unknown>)["polluted"], "no prototype has changed")
          yield* eventually(CountCheck.differences, (differences) => differences.length === 0)
          // A valid request of the administrator may have held sign-ups, and the journey begins with a sign-up.
          yield* SqlClient.SqlClient.use((sql) => sql`DELETE FROM sign_up_hold`)
          yield* journey(client, "after")
          // All requests come from one address, many of them on their own connection.
        }), { auditsCaches: true, limits: { newConnectionsPerAddressMax: 1_000_000 } }),
    (seconds + 200) * 1_000
  )
})
