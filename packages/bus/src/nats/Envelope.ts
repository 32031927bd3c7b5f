/** The format of messages on the wire: the sender, its sequence number for the subject, and the data. */

/** A `heartbeat` has no data. It shows the sender's sequence number after messages may have been lost. */
export interface Envelope {
  readonly kind: "message" | "heartbeat"
  /** Random id of the sender's connection. */
  readonly sender: bigint
  /** From 1, without gaps. */
  readonly number: number
  readonly data: Uint8Array
}

const version = 1
const headerBytes = 18

/** `version | kind | sender (8) | number (8) | data`, little-endian. */
export const encode = (envelope: Envelope): Uint8Array => {
  const bytes = new Uint8Array(headerBytes + envelope.data.length)
  const view = new DataView(bytes.buffer)
  view.setUint8(0, version)
  view.setUint8(1, envelope.kind === "heartbeat" ? 1 : 0)
  view.setBigUint64(2, envelope.sender, true)
  view.setBigUint64(10, BigInt(envelope.number), true)
  bytes.set(envelope.data, headerBytes)
  return bytes
}

/**
 * Returns undefined if the bytes are no envelope of this version. `data` is a copy. An unknown kind counts as a
 * heartbeat: its data is skipped, and its number leaves no gap.
 */
export const decode = (bytes: Uint8Array): Envelope | undefined => {
  if (bytes.length < headerBytes || bytes[0] !== version) return undefined
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength)
  return {
    kind: bytes[1] === 0 ? "message" : "heartbeat",
    sender: view.getBigUint64(2, true),
    number: Number(view.getBigUint64(10, true)),
    data: bytes.slice(headerBytes)
  }
}
