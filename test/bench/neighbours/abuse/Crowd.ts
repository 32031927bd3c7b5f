/** Abuse with thousands of connections that use up memory and sockets. */
import { connect, type Socket } from "node:net"
import { type Abuse, type AbuserAccess, address, type Tally } from "./AbuserAccess.ts"

/** Maximum number of connections that are being opened. */
const openingMax = 64

interface Connection {
  readonly socket: Socket
  /** Call it when the server has accepted the connection, so that the next one can open. */
  readonly enter: () => void
  /** Call it when the connection has its result. */
  readonly end: (status: number) => void
}

interface CrowdOptions {
  /** Maximum number of open connections. */
  readonly openMax: number
  /**
   * Whether to replace the oldest connection by a new one when all are open. Otherwise they stay until the server
   * closes them.
   */
  readonly isChanging?: boolean
  /** Opens one connection in this many milliseconds, instead of as many as possible. */
  readonly everyMillis?: number
  /** What a connection does once it is open. */
  readonly begin: (connection: Connection, access: AbuserAccess) => void
}

/** Opens connections as fast as the server takes them. */
const crowd = ({ begin, everyMillis, isChanging = false, openMax }: CrowdOptions): Abuse => (access, tally) => {
  /** Open connections, the oldest first, each with a function that ends it. */
  const open = new Map<Socket, (end: Parameters<Tally["add"]>[0]) => void>()
  const opening = new Set<Socket>()
  let isOver = false

  const openOne = (): void => {
    const socket = connect({ port: access.port, host: "127.0.0.1", localAddress: address, noDelay: true })
    const enter = (): void => {
      if (opening.delete(socket)) setImmediate(fill)
    }
    const end = (how: Parameters<Tally["add"]>[0]): void => {
      if (!open.delete(socket)) return
      tally.add(how)
      // A reset frees the port at once.
      socket.resetAndDestroy()
      opening.delete(socket)
      setImmediate(fill)
    }
    open.set(socket, end)
    opening.add(socket)
    socket.on("error", () => {})
    socket.once("connect", () => begin({ socket, enter, end }, access))
    socket.once("close", () => end("closed"))
  }
  const mayOpen = (): boolean => !isOver && opening.size < openingMax && (isChanging || open.size < openMax)
  const fill = (): void => {
    if (everyMillis !== undefined) return
    while (mayOpen()) {
      const [oldest] = open.values()
      if (open.size >= openMax) oldest?.("held")
      openOne()
    }
  }
  fill()
  const timer = everyMillis === undefined ? undefined : setInterval(() => mayOpen() && openOne(), everyMillis)
  return () => {
    clearInterval(timer)
    isOver = true
    for (const end of open.values()) end("held")
  }
}

const statusOf = (chunk: Buffer): number => Number(chunk.toString("latin1", 9, 12))

/** Sends request bodies very slowly. An answer means that the server did not wait for the rest. */
const slowBodies: CrowdOptions = {
  openMax: 5_000,
  begin: ({ end, enter, socket }) => {
    socket.write(
      "POST /api/v1/apps HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\nContent-Length: 10000\r\n\r\n{"
    )
    const timer = setInterval(() => socket.write(" "), 2_000)
    socket.once("close", () => clearInterval(timer))
    socket.once("data", (chunk) => end(statusOf(chunk)))
    enter()
  }
}

/** Requests large answers all the time and reads none. */
const unreadAnswers: CrowdOptions = {
  openMax: 400,
  begin: ({ enter, socket }, { token }) => {
    const pipelined = 300
    const batch =
      `GET /api/v1/timelines/home?limit=40 HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer ${token}\r\n\r\n`
        .repeat(pipelined)
    const ask = (error?: Error | null): void => {
      if (!error) socket.write(batch, ask)
    }
    socket.pause()
    ask()
    enter()
  }
}

const streams = crowd({
  openMax: 5_000,
  isChanging: true,
  begin: ({ end, enter, socket }, { token }) => {
    socket.write(`GET /api/v1/streaming/user HTTP/1.1\r\nHost: 127.0.0.1\r\nAuthorization: Bearer ${token}\r\n\r\n`)
    socket.once("data", (chunk) => {
      const status = statusOf(chunk)
      if (status === 200) enter()
      else end(status)
    })
  }
})

/** Connections that never send a request. */
const silent = crowd({ openMax: 10_000, isChanging: true, begin: ({ enter }) => enter() })

/** Connections with one request each. */
const brief = crowd({
  openMax: openingMax,
  begin: ({ end, socket }) => {
    socket.write("GET /api/v2/instance HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n")
    socket.once("data", (chunk) => end(statusOf(chunk)))
  }
})

const both = (one: Abuse, other: Abuse): Abuse => (access, tally) => {
  const ends = [one(access, tally), other(access, tally)]
  return () => ends.forEach((end) => end())
}

/** A flood gets its address banned. A careful abuser opens only as many connections as the server allows. */
const careful = { everyMillis: 5 }

export const crowds = {
  "slow-bodies": crowd(slowBodies),
  "slow-bodies-careful": crowd({ ...slowBodies, ...careful }),
  "unread-answers": crowd(unreadAnswers),
  "unread-answers-careful": crowd({ ...unreadAnswers, ...careful }),
  connections: both(silent, brief),
  streams
}
