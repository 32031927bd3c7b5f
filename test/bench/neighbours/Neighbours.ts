/**
 * Measures how abuse by one client slows down another person's reads. The baseline is a client that only uses the same
 * CPU time.
 *
 * The reader's p99 should stay below three times the baseline's. If it is close to that, use `--seconds 100`.
 */
import { Effect } from "effect"
import { mkdir } from "node:fs/promises"
import { say } from "../cluster/BenchCluster.ts"
import type { Bench, BenchOptions } from "../harness/Bench.ts"
import { requireOpenFiles } from "../harness/OpenFiles.ts"
import * as HttpConnection from "../load/HttpConnection.ts"
import type { AbuserAccess } from "./abuse/AbuserAccess.ts"
import { type Kind, kinds } from "./Client.ts"
import * as Phase from "./Phase.ts"
import { neighboursReport, type Row } from "./Report.ts"
import type { Server } from "./Server.ts"
import * as Servers from "./Servers.ts"
import * as TestData from "./TestData.ts"

/** Maximum number of connections of an abuser. */
const socketsMax = 10_200

const only = (options: BenchOptions): ReadonlyArray<Kind> => {
  const names = options.more.get("only")?.split(",")
  const unknown = names?.find((name) => !kinds.some((kind) => kind === name))
  if (unknown !== undefined) throw new RangeError(`--only must name some of ${kinds.join(",")}, not "${unknown}"`)
  return kinds.filter((kind) => names === undefined || names.includes(kind))
}

const ask = <A>(port: number, path: string, body: unknown, token = "", method = "POST"): Effect.Effect<A, Error> =>
  Effect.callback((resume) => {
    const connection = HttpConnection.open(port)
    connection.send(HttpConnection.request(method, path, "127.0.0.1", token, JSON.stringify(body)), (answer) => {
      connection.close()
      const text = answer?.body.toString() ?? ""
      resume(
        answer?.status === 200
          ? Effect.succeed(JSON.parse(text) as A)
          : Effect.fail(new Error(`${path}: ${answer?.status} ${text}`))
      )
    })
  })

const threadLength = 200

/** Gives the abuser a profile and a thread that are about as large as the server allows. */
const writeThread = Effect.fnUntraced(function*(port: number, token: string) {
  const quotes = (count: number): string => '"'.repeat(count)
  const link = (length: number): string => `https://example.org/?${"&".repeat(length)}x`
  const fields = Array.from({ length: 4 }, () => ({ name: quotes(255), value: link(190) }))
  const profile = {
    note: link(350),
    avatar_description: "\u0001".repeat(1_500),
    header_description: "\u0001".repeat(1_500),
    fields_attributes: fields
  }
  yield* ask(port, "/api/v1/accounts/update_credentials", profile, token, "PATCH")
  const thread: Array<string> = []
  while (thread.length < threadLength) {
    thread.push(
      (yield* ask<{ id: string }>(port, "/api/v1/statuses", { status: link(1_300), in_reply_to_id: thread[0] }, token))
        .id
    )
  }
  return thread
})

/** Registers the abuser's app, and prepares what this kind of abuse needs. */
const accessOf = Effect.fnUntraced(function*(testData: TestData.TestData, { port }: Server, kind: Kind) {
  const scopes = "read write follow"
  const app = yield* ask<{ client_id: string; client_secret: string }>(port, "/api/v1/apps", {
    client_name: "abuser",
    redirect_uris: "urn:ietf:wg:oauth:2.0:oob",
    scopes
  })
  const known = { client_id: app.client_id, client_secret: app.client_secret }
  const { access_token: appToken } = yield* ask<{ access_token: string }>(port, "/oauth/token", {
    ...known,
    grant_type: "client_credentials",
    scope: scopes
  })
  return {
    port,
    ...testData.abuser,
    clientId: app.client_id,
    clientSecret: app.client_secret,
    appToken,
    people: testData.people.slice(1).map(({ accountId }) => accountId),
    names: testData.names,
    posts: testData.posts,
    thread: kind === "large-answers" || kind === "pages" ? yield* writeThread(port, testData.abuser.token) : []
  } satisfies AbuserAccess
})

const measure = Effect.fnUntraced(function*(options: BenchOptions) {
  const chosen = only(options)
  yield* requireOpenFiles(socketsMax)
  yield* Effect.promise(() => mkdir(options.out, { recursive: true }))
  yield* say("preparing the database")
  const testData = yield* TestData.prepare(options)
  const servers = yield* Servers.make(testData, options)
  const rows: Array<Row> = []
  for (const kind of chosen) {
    yield* say(kind)
    // On a used server, the abuser would be over its rate limits from the start.
    const server = yield* servers.fresh
    const access = yield* accessOf(testData, server, kind)
    const abused = yield* Phase.run(testData, server, options.seconds, { _tag: "Abuse", kind, seconds: 0, access })
    const quiet = yield* servers.quiet
    const baseline = yield* Phase.run(testData, quiet, options.seconds, {
      _tag: "Burn",
      cores: abused.client.cores,
      seconds: 0
    })
    rows.push({ kind, restBytes: server.restBytes, abused, baseline })
    const [during, beside] = [abused.reading.latency, baseline.reading.latency]
    yield* say(
      `  p99 ${during.p99.toFixed(1)} ms, baseline ${beside.p99.toFixed(1)} ms; ` +
        `errors ${JSON.stringify(abused.reading.errors)}; ${Math.round(abused.bytes / 2 ** 20)} MiB; ` +
        `${abused.client.count} by the abuser ${JSON.stringify(abused.client.ends)}`
    )
  }
  return rows
})

export const neighbours: Bench = {
  name: "neighbours",
  about: "one person's home reads while another client abuses the server",
  options: { only: `kinds of abuse, separated by commas (${kinds.join(",")})` },
  run: (options) => Effect.map(Effect.scoped(measure(options)), neighboursReport)
}
