/**
 * Sends a cancel request as libpq does: on a second connection, which stays open until the server closes it. PgBouncer
 * 1.18 crashes if the client closes that connection first.
 */
import type { Socket } from "node:net"
import { Duplex } from "node:stream"

/** Timeout for a server that never closes the connection. */
const closeMillisMax = 5_000

/**
 * Returns the stream into which the driver writes its request. Destroying the stream ends the driver's wait, but leaves
 * the connection of a sent request open.
 *
 * `onUnconfirmed` runs if the wait ends before the server has processed the request. The request may then arrive late,
 * and cancel the next statement of the session.
 */
export const makeStream = (openSocket: (signal: AbortSignal) => Promise<Socket>, onUnconfirmed: () => void): Duplex => {
  const connecting = new AbortController()
  let isConfirmed = false
  const send = (socket: Socket, request: Buffer): void => {
    socket.setTimeout(closeMillisMax, () => socket.destroy())
    socket.once("end", () => void (isConfirmed = true))
    socket.once("close", () => stream.destroy())
    socket.resume().write(request)
  }
  const stream: Duplex = new Duplex({
    read: () => {},
    write: (request: Buffer, _, fail) =>
      void openSocket(connecting.signal).then((socket) => send(socket, request), fail),
    destroy: (error, done) => {
      connecting.abort()
      if (!isConfirmed) onUnconfirmed()
      done(error)
    }
  })
  return stream
}
