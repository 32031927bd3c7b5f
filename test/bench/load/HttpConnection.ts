/**
 * A keep-alive HTTP/1.1 connection with one request at a time. It uses as little CPU as possible, since the load
 * generator shares two cores with the server under test. It reads bodies with a length and chunked bodies.
 */
import { connect, type Socket } from "node:net"

export interface HttpAnswer {
  readonly status: number
  readonly body: Buffer
  /** True if the server closes the connection after this answer. */
  readonly isLast: boolean
}

export interface HttpConnection {
  /**
   * Sends a complete request as bytes. Only one request may be in flight. `onAnswer` receives undefined if the
   * connection breaks.
   */
  readonly send: (request: Buffer, onAnswer: (answer: HttpAnswer | undefined) => void) => void
  /** Closes the connection. `onAnswer` is not called for a pending request. */
  readonly close: () => void
}

/** Encodes a complete request. */
export const request = (method: string, path: string, host: string, token: string, json = ""): Buffer =>
  Buffer.from(
    `${method} ${path} HTTP/1.1\r\nHost: ${host}\r\nAuthorization: Bearer ${token}\r\n` +
      (json === ""
        ? "\r\n"
        : `Content-Type: application/json\r\nContent-Length: ${Buffer.byteLength(json)}\r\n\r\n${json}`)
  )

const headEnd = Buffer.from("\r\n\r\n")

/** Parses the answer in `data`. Undefined while it is incomplete. */
const parse = (data: Buffer): HttpAnswer | undefined => {
  const end = data.indexOf(headEnd)
  if (end < 0) return undefined
  const head = data.toString("latin1", 0, end)
  const status = Number(head.slice(9, 12))
  const isLast = /\r\nconnection: *close/i.test(head)
  const bodyAt = end + headEnd.length
  const length = /\r\ncontent-length: *(\d+)/i.exec(head)?.[1]
  if (length === undefined && /\r\ntransfer-encoding: *chunked/i.test(head)) {
    return parseChunks(data, bodyAt, { status, isLast })
  }
  const bodyEnd = bodyAt + Number(length ?? 0)
  return data.length < bodyEnd ? undefined : { status, isLast, body: data.subarray(bodyAt, bodyEnd) }
}

const parseChunks = (data: Buffer, from: number, head: Omit<HttpAnswer, "body">): HttpAnswer | undefined => {
  const chunks: Array<Buffer> = []
  let at = from
  while (true) {
    const lineEnd = data.indexOf("\r\n", at)
    if (lineEnd < 0) return undefined
    const size = Number.parseInt(data.toString("latin1", at, lineEnd), 16)
    const next = lineEnd + 2 + size + 2
    if (!(data.length >= next)) return undefined
    if (size === 0) return { ...head, body: Buffer.concat(chunks) }
    chunks.push(data.subarray(lineEnd + 2, next - 2))
    at = next
  }
}

/** Maximum number of bytes in one read. */
const readBytes = 64 * 1024

/**
 * Connects at once; requests wait in the socket until it is connected. After a broken connection, the next request
 * connects again. It reads into a single buffer, so the body of an answer is valid only until the next request.
 * `localAddress` is the client address that the server sees. Binding to it is slow beside thousands of sockets.
 */
export const open = (port: number, localAddress?: string): HttpConnection => {
  const buffer = Buffer.allocUnsafe(readBytes)
  let socket: Socket | undefined
  /** The start of an answer that arrives in several parts. */
  let received: Buffer | undefined
  let waiting: ((answer: HttpAnswer | undefined) => void) | undefined

  const finish = (answer: HttpAnswer | undefined): void => {
    const callback = waiting
    waiting = undefined
    callback?.(answer)
  }

  const onData = (length: number): boolean => {
    const chunk = buffer.subarray(0, length)
    const data = received === undefined ? chunk : Buffer.concat([received, chunk])
    const parsed = parse(data)
    if (parsed === undefined) {
      received = received === undefined ? Buffer.from(chunk) : data
      return true
    }
    // Only one request is in flight, so nothing follows its answer.
    received = undefined
    if (parsed.isLast) {
      socket?.destroy()
      socket = undefined
    }
    finish(parsed)
    return true
  }

  const start = (): Socket => {
    const made = connect({ port, host: "127.0.0.1", localAddress, noDelay: true, onread: { buffer, callback: onData } })
    received = undefined
    // An "error" event is followed by "close", which informs the caller.
    made.on("error", () => {})
    made.on("close", () => {
      if (socket !== made) return
      socket = undefined
      finish(undefined)
    })
    return made
  }

  return {
    send: (bytes, onAnswer) => {
      waiting = onAnswer
      socket ??= start()
      socket.write(bytes)
    },
    close: () => {
      waiting = undefined
      socket?.destroy()
    }
  }
}
