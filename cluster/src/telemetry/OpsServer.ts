/** HTTP server for operators on its own port: `/metrics`, `/health` and `/ready`. Every program has one. */
import * as Dependencies from "@rookery/observe/Dependencies"
import * as Prometheus from "@rookery/observe/Prometheus"
import { Effect, Layer } from "effect"
import { createServer, type Server, type ServerResponse } from "node:http"
import { CannotListen } from "../programs/ListenError.ts"

export interface Options {
  readonly opsHost: string
  readonly opsPort: number
  /** The answer of `/ready`. */
  readonly readiness: Effect.Effect<Dependencies.State>
}

/** Monitoring needs few connections. */
const connectionsMax = 256

/** Listens until the layer closes. */
export const layer = (options: Options): Layer.Layer<never, CannotListen> =>
  Layer.effectDiscard(Effect.acquireRelease(listen(options), (server) =>
    Effect.sync(() => {
      server.close()
      server.closeAllConnections()
    })))

const listen = (options: Options): Effect.Effect<Server, CannotListen> =>
  Effect.callback((resume) => {
    const server = createServer({ requestTimeout: 10_000 }, (request, response) => {
      Effect.runFork(answer(options, request.method ?? "", request.url ?? "", response))
    })
    const { opsHost: host, opsPort: port } = options
    server.maxConnections = connectionsMax
    const settings = { host: "OPS_HOST", port: "OPS_PORT" }
    server.once("error", (error) => resume(Effect.fail(new CannotListen({ host, port, settings, error }))))
    server.listen(port, host, () => resume(Effect.succeed(server)))
  })

const answer = (options: Options, method: string, url: string, response: ServerResponse): Effect.Effect<void> => {
  const reply = (status: number, body: string, type = "text/plain; charset=utf-8") =>
    Effect.sync(() => void response.writeHead(status, { "content-type": type }).end(body))
  if (method !== "GET" && method !== "HEAD") return reply(405, "method not allowed\n")
  const path = url.split("?")[0]
  if (path === "/metrics") return Effect.flatMap(Prometheus.render, (text) => reply(200, text, Prometheus.contentType))
  if (path === "/health") return reply(200, "OK")
  if (path !== "/ready") return reply(404, "not found\n")
  return Effect.flatMap(options.readiness, (state) => {
    const { body, status } = Dependencies.answerOf(state)
    return reply(status, JSON.stringify(body), "application/json; charset=utf-8")
  })
}
