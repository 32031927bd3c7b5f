/**
 * A feed server without Rookery: `node:http` and Postgres. A home timeline is one SQL join. Posts, and likes with their
 * counters, are one statement for all that arrived during the last one, and are answered after the commit. It has no
 * rules, viewer state, search, notifications or delivery, so its writes show the least that a durable write can cost.
 * It runs in a separate process.
 */
import type { PgClient } from "@effect/sql-pg"
import { Effect, Queue, Redacted } from "effect"
import { Reactivity } from "effect/reactivity"
import { createServer, type ServerResponse } from "node:http"
import type { AddressInfo } from "node:net"
import * as ChildServer from "../harness/ChildServer.ts"
import type { Person } from "../load/Plan.ts"
import * as LateralSql from "./LateralSql.ts"

interface Plan {
  readonly url: string
  readonly people: ReadonlyArray<Person>
}

/** A post, or a like of the post `id`. */
interface Write {
  readonly id: string
  readonly account: string
  readonly text: string
  readonly response: ServerResponse
}

const tables = [
  "bare_posts (id bigint PRIMARY KEY, account bigint NOT NULL, text text NOT NULL)",
  "bare_likes (id bigint, account bigint, PRIMARY KEY (account, id))",
  "bare_counts (id bigint PRIMARY KEY, likes int NOT NULL)"
]

const insertPosts = "INSERT INTO bare_posts SELECT * FROM json_populate_recordset(NULL::bare_posts, $1::text::json)"

const insertLikes = `WITH added AS (
    INSERT INTO bare_likes SELECT * FROM json_populate_recordset(NULL::bare_likes, $1::text::json)
    ON CONFLICT DO NOTHING RETURNING id
  ) INSERT INTO bare_counts SELECT id, count(*) FROM added GROUP BY id
  ON CONFLICT (id) DO UPDATE SET likes = bare_counts.likes + excluded.likes`

const commitBatches = Effect.fnUntraced(function*(sql: PgClient.PgClient, insert: string, waiting: Queue.Queue<Write>) {
  while (true) {
    const writes = yield* Queue.takeAll(waiting)
    yield* sql.unsafe(insert, [JSON.stringify(writes, ["id", "account", "text"])])
    for (const { account, id, response, text } of writes) response.end(JSON.stringify({ id, account, content: text }))
  }
})

const readHome = (sql: PgClient.PgClient, account: string, response: ServerResponse) =>
  Effect.map(sql.unsafe<{ author: bigint }>(LateralSql.home, [BigInt(account)]), (rows) => {
    const page = rows.map(({ author, ...post }) => ({ ...post, account: author }))
    response.end(JSON.stringify(page, (_, value) => typeof value === "bigint" ? String(value) : value))
  })

const serve = Effect.fnUntraced(function*({ people, url }: Plan, onListening: (port: number) => void) {
  const sql = yield* LateralSql.connect(Redacted.make(url))
  for (const table of tables) yield* sql.unsafe(`CREATE TABLE ${table}`)
  const accounts = new Map(people.map(({ accountId, token }) => [`Bearer ${token}`, accountId]))
  // Each client waits for its answer, so the number of connections bounds the queues.
  const [posts, likes] = [yield* Queue.unbounded<Write>(), yield* Queue.unbounded<Write>()]
  let lastId = 0
  const server = createServer({ noDelay: true }, (request, response) => {
    const account = accounts.get(request.headers.authorization ?? "")
    if (account === undefined) return void response.end()
    if (request.method === "GET") return void Effect.runPromise(readHome(sql, account, response))
    let body = ""
    request.setEncoding("utf8").on("data", (chunk: string) => body += chunk).on("end", () => {
      const { status: text = "" } = JSON.parse(body) as { readonly status?: string }
      // The path is /api/v1/statuses, or /api/v1/statuses/ID/favourite.
      const liked = request.url!.split("/")[4]
      Queue.offerUnsafe(liked === undefined ? posts : likes, { id: liked ?? `${++lastId}`, account, text, response })
    })
  })
  server.listen({ host: "127.0.0.1", port: 0 }, () => onListening((server.address() as AddressInfo).port))
  yield* Effect.all([commitBatches(sql, insertPosts, posts), commitBatches(sql, insertLikes, likes)], {
    concurrency: 2
  })
}, Effect.scoped)

if (process.argv[1] === import.meta.filename) {
  // A failure is an unhandled rejection, which prints its cause and ends the process.
  void ChildServer.serve((plan: Plan, onListening) => {
    void Effect.runPromise(Effect.provide(serve(plan, onListening), Reactivity.layer))
  })
}

/** Starts the server until the scope ends. It reads Rookery's tables in the database of `url`, and writes its own. */
export const start = (plan: Plan) => ChildServer.start("the bare server", plan, {}, import.meta.filename)
