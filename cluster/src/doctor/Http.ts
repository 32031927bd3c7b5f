/** Sends one HTTP request on a connection of its own. It follows no redirect, since the headers contain a key. */
import { Effect } from "effect"
import * as http from "node:http"
import * as https from "node:https"

export interface Request {
  readonly headers?: Readonly<Record<string, string>>
  /** With a body, the method is POST. */
  readonly body?: Buffer
}

export interface Reply {
  readonly status: number
  readonly headers: http.IncomingHttpHeaders
  /** Its start. After an upgrade, the first data that arrived. */
  readonly body: Buffer
  readonly localPort: number | undefined
}

const bytesMax = 16_384

export const send = (url: string, { body, headers = {} }: Request = {}): Effect.Effect<Reply, Error> =>
  Effect.callback((resume, signal) => {
    const method = body === undefined ? "GET" : "POST"
    const request = (/^https:/i.test(url) ? https : http).request(url, { method, headers, signal, agent: false })
    const fail = (error: Error) => resume(Effect.fail(error))
    const receive = (response: http.IncomingMessage, source: NodeJS.ReadableStream, start: Buffer, enough: number) => {
      const { socket } = response
      const { localPort } = socket
      let received: Buffer = Buffer.alloc(0)
      const end = () => {
        resume(Effect.succeed({ status: response.statusCode!, headers: response.headers, body: received, localPort }))
        socket.destroy()
      }
      const add = (chunk: Buffer) => {
        received = Buffer.concat([received, chunk])
        if (received.length >= enough) end()
      }
      signal.addEventListener("abort", () => socket.destroy())
      source.on("data", add).on("end", end).on("error", fail)
      add(start)
    }
    request.on("error", fail)
    request.on("response", (response) => receive(response, response, Buffer.alloc(0), bytesMax))
    request.on("upgrade", (response, socket, head) => receive(response, socket, head, 1))
    request.end(body)
  })
