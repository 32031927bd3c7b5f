/**
 * A server without Rookery that stores posts: `node:http`, and one `INSERT` for all posts that arrived during the last
 * one. It answers after the commit. It has no tokens, rules, counters, search or delivery, so it shows the least that a
 * durable write can cost. It runs in a separate process.
 */
import * as Client from "@rookery/store/internal/db/Client"
import { Effect, Queue, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { createServer, type ServerResponse } from "node:http"
import type { AddressInfo } from "node:net"
import * as ChildServer from "../harness/ChildServer.ts"

/** `main.ts` runs this server when it gets this name. */
export const barePostsChild = "child:bare-posts"

interface Waiting {
  readonly id: number
  readonly author: string
  readonly text: string
  readonly response: ServerResponse
}

const serve = Effect.fnUntraced(function*(onListening: (port: number) => void) {
  const sql = yield* SqlClient.SqlClient
  yield* sql`CREATE TABLE bare_posts (id bigint PRIMARY KEY, author text NOT NULL, text text NOT NULL)`
  // Each client waits for its answer, so the number of connections bounds the queue.
  const waiting = yield* Queue.unbounded<Waiting>()
  let lastId = 0
  const server = createServer({ noDelay: true }, (request, response) => {
    if (request.method !== "POST") return void response.end()
    let body = ""
    request.setEncoding("utf8").on("data", (chunk: string) => body += chunk).on("end", () => {
      const { status } = JSON.parse(body) as { readonly status: string }
      Queue.offerUnsafe(waiting, { id: ++lastId, author: request.headers.authorization!, text: status, response })
    })
  })
  server.listen({ host: "127.0.0.1", port: 0 }, () => onListening((server.address() as AddressInfo).port))
  while (true) {
    const posts = yield* Queue.takeAll(waiting)
    const rows = JSON.stringify(posts, ["id", "author", "text"])
    yield* sql`INSERT INTO bare_posts SELECT * FROM json_populate_recordset(NULL::bare_posts, ${rows}::text::json)`
    for (const { author, id, response, text } of posts) {
      response.end(JSON.stringify({ id: `${id}`, account: author, content: text }))
    }
  }
})

export const runBarePostsChild = (): Promise<number> =>
  ChildServer.serve((url: string, onListening) => {
    const database = Client.operatorLayer({ url: Redacted.make(url), applicationName: "bare server" })
    // A failure is an unhandled rejection, which prints its cause and ends the process.
    void Effect.runPromise(Effect.provide(serve(onListening), database))
  })

/** Starts the server until the scope ends. It makes its table in the database of `url`. */
export const start = (url: string) => ChildServer.start(barePostsChild, url)
