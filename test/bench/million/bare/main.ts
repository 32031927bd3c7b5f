/** The process of the bare server: `node:http` and a pool with prepared statements. */
import * as Client from "@rookery/store/db/Client"
import { Effect, Redacted } from "effect"
import { SqlClient } from "effect/sql"
import { hash } from "node:crypto"
import { createServer, type IncomingMessage } from "node:http"
import type { AddressInfo } from "node:net"
import { text } from "node:stream/consumers"
import { constants, zstdCompressSync } from "node:zlib"
import * as ChildServer from "../../harness/ChildServer.ts"
import type { Query } from "./Content.ts"
import { dailyRoutes } from "./DailyRoutes.ts"
import { routes } from "./Routes.ts"

interface Plan {
  readonly url: string
  readonly homeQuery: string
}

const answer = async (query: Query, homeQuery: string, request: IncomingMessage): Promise<string | undefined> => {
  const [path, search] = request.url!.split("?")
  const words = path!.split("/")
  const route = dailyRoutes[words[3]!] ?? dailyRoutes[words.at(-1)!] ?? routes[words.at(-1)!]!
  return route({
    query,
    homeQuery,
    parameters: new URLSearchParams(search),
    tokenHash: hash("sha256", request.headers.authorization!.slice("Bearer ".length)),
    id: words.length === 6 ? BigInt(words[4]!) : 0n,
    body: request.method === "POST" ? await text(request) : ""
  })
}

const fastest = { params: { [constants.ZSTD_c_compressionLevel]: 1 } }

/** The same answers as Rookery compresses. */
const isCompressed = ({ headers, method }: IncomingMessage, json: string): boolean =>
  method === "GET" && json.length >= 1_400 && headers["accept-encoding"]?.includes("zstd") === true

const listen = (sql: SqlClient.SqlClient, homeQuery: string, onListening: (port: number) => void): void => {
  const query: Query = (statement, ...values) => Effect.runPromise(sql.unsafe(statement, values))
  const server = createServer({ keepAliveTimeout: 65_000 }, (request, response) => {
    void answer(query, homeQuery, request).catch(console.error).then((json) => {
      const headers = { "content-type": "application/json", "content-length": json?.length ?? 0 }
      if (json !== undefined && isCompressed(request, json)) {
        const body = zstdCompressSync(Buffer.from(json, "latin1"), fastest)
        response.writeHead(200, { ...headers, "content-length": body.length, "content-encoding": "zstd" }).end(body)
      } else response.writeHead(json === undefined ? 500 : 200, headers).end(json ?? "", "latin1")
    })
  })
  server.listen(0, "127.0.0.1", () => onListening((server.address() as AddressInfo).port))
}

await ChildServer.serve(({ homeQuery, url }: Plan, onListening) =>
  void SqlClient.SqlClient.useSync((sql) => listen(sql, homeQuery, onListening)).pipe(
    Effect.andThen(Effect.never),
    Effect.provide(Client.layer({ url: Redacted.make(url), maxConnections: 10, applicationName: "bare server" })),
    Effect.runPromise
  )
)
