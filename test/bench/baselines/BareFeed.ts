/**
 * A feed server without Rookery: `node:http` and Postgres. A home timeline is one SQL join. Posts, and likes with their
 * notifications, go into Rookery's tables and counters, in one statement for all that arrived during the last one. They
 * are answered after the commit. It has no rules, viewer state, search or delivery. It runs in a separate process.
 */
import { PgClient } from "@effect/sql-pg"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Notification from "@rookery/domain/notifications/Notification"
import * as Client from "@rookery/store/db/Client"
import { Context, Effect, Layer, Queue, Redacted } from "effect"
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

/** Higher than the machine numbers of processes and of loaded posts. */
const machine = 1_000

const input = "input AS (SELECT * FROM json_to_recordset($1::text::json) AS i (id bigint, account bigint, text text))"

const insertPosts = `
  WITH ${input}, writers AS (
    UPDATE authors a SET version = version + 1, statuses = statuses + count, last_status_at = now()
    FROM (SELECT account, count(*) FROM input GROUP BY account) i WHERE a.account = i.account RETURNING a.account, no
  )
  INSERT INTO posts (id, author, author_no, visibility, text)
  SELECT id, account, no, 0, text FROM input JOIN writers USING (account)`

const insertLikes = `
  WITH ${input}, added AS (
    INSERT INTO likes (account, post_id) SELECT account, id FROM input ON CONFLICT DO NOTHING RETURNING account, post_id
  ), counted AS (
    INSERT INTO post_counts (post_id, likes) SELECT post_id, count(*) FROM added GROUP BY post_id
    ON CONFLICT (post_id) DO UPDATE SET likes = post_counts.likes + excluded.likes
  )
  INSERT INTO notifications (account, kind, object, from_account, group_key)
  SELECT author, ${Notification.numberOf("favourite")}, post_id, account,
    'favourite-' || post_id || '-' || floor(extract(epoch FROM now()) / ${Notification.groupHours * 3_600})
  FROM added JOIN posts ON id = post_id WHERE author <> account ON CONFLICT DO NOTHING`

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
  // With the planner's settings of Rookery, for which the triggers of its tables are written.
  const pool = Client.layer({ url: Redacted.make(url), maxConnections: 2, applicationName: "bare server" })
  const writer = Context.get(yield* Layer.build(pool), PgClient.PgClient)
  const accounts = new Map(people.map(({ accountId, token }) => [`Bearer ${token}`, accountId]))
  // Each client waits for its answer, so the number of connections bounds the queues.
  const [posts, likes] = [yield* Queue.unbounded<Write>(), yield* Queue.unbounded<Write>()]
  let sequence = 0
  const nextId = (): string => `${Snowflake.make(Date.now(), machine, sequence++ % Snowflake.sequenceMax)}`
  const server = createServer({ noDelay: true }, (request, response) => {
    const account = accounts.get(request.headers.authorization ?? "")
    if (account === undefined) return void response.end()
    if (request.method === "GET") return void Effect.runPromise(readHome(sql, account, response))
    let body = ""
    request.setEncoding("utf8").on("data", (chunk: string) => body += chunk).on("end", () => {
      const { status: text = "" } = JSON.parse(body) as { readonly status?: string }
      // The path is /api/v1/statuses, or /api/v1/statuses/ID/favourite.
      const liked = request.url!.split("/")[4]
      Queue.offerUnsafe(liked === undefined ? posts : likes, { id: liked ?? nextId(), account, text, response })
    })
  })
  server.listen({ host: "127.0.0.1", port: 0 }, () => onListening((server.address() as AddressInfo).port))
  yield* Effect.all([commitBatches(writer, insertPosts, posts), commitBatches(writer, insertLikes, likes)], {
    concurrency: 2
  })
}, Effect.scoped)

if (process.argv[1] === import.meta.filename) {
  // A failure is an unhandled rejection, which prints its cause and ends the process.
  void ChildServer.serve((plan: Plan, onListening) => {
    void Effect.runPromise(Effect.provide(serve(plan, onListening), Reactivity.layer))
  })
}

/** Starts the server until the scope ends. The database of `url` must have Rookery's tables. */
export const start = (plan: Plan) => ChildServer.start("the bare server", plan, {}, import.meta.filename)
