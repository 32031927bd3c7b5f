/** Combines small writes to a socket. */
import type { Duplex } from "node:stream"

/**
 * Sends everything that is written to a socket in one turn of the event loop with one system call. One group commit,
 * for example, can finish many calls whose answers go to the same socket. A write waits until the end of the turn at
 * most. Returns the same socket.
 */
export const batchWrites = <S extends Duplex>(socket: S): S => {
  const write = socket.write.bind(socket) as (...args: ReadonlyArray<unknown>) => boolean
  let isCorked = false
  const uncork = () => {
    isCorked = false
    socket.uncork()
  }
  const batchedWrite = (...args: ReadonlyArray<unknown>): boolean => {
    if (!isCorked) {
      isCorked = true
      socket.cork()
      process.nextTick(uncork)
    }
    return write(...args)
  }
  return Object.assign(socket, { write: batchedWrite })
}
