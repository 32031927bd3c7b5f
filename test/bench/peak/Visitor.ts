/** Sends the requests of one visit. */
import type * as Seeded from "@rookery/testkit/Seeded"
import { zstdDecompressSync } from "node:zlib"
import type { Visit } from "../day/Steps.ts"
import * as HttpConnection from "../load/HttpConnection.ts"
import { tokenOf } from "../load/Tokens.ts"

/** A step of a visit ends with this error if one of its requests has failed. */
export class Failed extends Error {
  /** Undefined if the connection broke. */
  readonly status: number | undefined
  constructor(request: string, status: number | undefined) {
    super(`${request.replace(/\?.*/, "").replace(/\d{6,}/, ":id")}: ${status ?? "no response"}`)
    this.status = status
  }
}

export interface Visitor {
  readonly port: number
  readonly person: number
  readonly random: Seeded.Seeded
  readonly acceptsCompression: boolean
  readonly send: HttpConnection.HttpConnection["send"]
  /** Runs for each request, and returns what runs when the request has ended. */
  readonly onRequest?: () => (failure: Failed | undefined) => void
}

const zstdMagic = 0xfd2fb528

const parse = (body: Buffer): unknown =>
  JSON.parse((body.length > 4 && body.readUInt32LE() === zstdMagic ? zstdDecompressSync(body) : body).toString())

export const visitOf = ({ acceptsCompression, onRequest, person, port, random, send }: Visitor): Visit => {
  const hostAndEncoding = `127.0.0.1:${port}${acceptsCompression ? "\r\nAccept-Encoding: gzip, deflate, br, zstd" : ""}`
  const request = (path: string, body: object | undefined, isParsed: boolean) =>
    new Promise<unknown>((resolve, reject) => {
      const [method, json] = body === undefined ? ["GET", ""] : ["POST", JSON.stringify(body)]
      const onEnd = onRequest?.()
      send(HttpConnection.request(method, path, hostAndEncoding, tokenOf(person), json), (answer) => {
        const failure = answer?.status === 200 ? undefined : new Failed(`${method} ${path}`, answer?.status)
        onEnd?.(failure)
        if (failure === undefined) resolve(isParsed ? parse(answer!.body) : undefined)
        else reject(failure)
      })
    })
  return {
    read: <A>(path: string) => request(path, undefined, true) as Promise<A>,
    send: (path, body) => request(path, body, false),
    random,
    home: []
  }
}

/** Keep-alive connections that all visits share, as behind a proxy. It opens another one whenever all are in use. */
export const pool = (port: number): HttpConnection.HttpConnection => {
  const all: Array<HttpConnection.HttpConnection> = []
  const free: Array<HttpConnection.HttpConnection> = []
  return {
    send: (request, onAnswer) => {
      const connection = free.pop() ?? all[all.push(HttpConnection.open(port)) - 1]!
      connection.send(request, (answer) => {
        onAnswer(answer)
        free.push(connection)
      })
    },
    close: () => all.forEach(({ close }) => close())
  }
}
