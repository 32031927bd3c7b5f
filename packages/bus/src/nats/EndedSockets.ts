/**
 * Works around a bug in the NATS client (3.4.0). When the server closes the connection, the client ends the socket but
 * may still write pending data. The write fails with an error event that nobody handles, which would end the process.
 */
import type { NatsConnection } from "@nats-io/transport-node"

/** The private parts of the client that this code uses. */
interface Transport {
  readonly socket?: { readonly writableEnded: boolean } | undefined
  _send(frame: Uint8Array): Promise<void>
}

const guarded = new WeakSet<object>()

export const transportOf = (connection: NatsConnection): Transport | undefined =>
  (connection as unknown as { readonly protocol?: { readonly transport?: Transport } }).protocol?.transport

/**
 * Makes the client drop writes to a socket that has ended. This also covers later reconnects. Readers learn from the
 * reconnect that messages may be lost.
 *
 * Returns false, and changes nothing, if the client has another structure.
 */
export const guard = (connection: NatsConnection): boolean => {
  const transport = transportOf(connection)
  const prototype = transport === undefined ? undefined : Object.getPrototypeOf(transport) as Transport | undefined
  if (prototype === undefined || typeof prototype._send !== "function") return false
  if (guarded.has(prototype)) return true
  const send = prototype._send
  prototype._send = function(this: Transport, frame) {
    return this.socket?.writableEnded === true ? Promise.resolve() : send.call(this, frame)
  }
  guarded.add(prototype)
  return true
}
