/**
 * A gossip message, with which a datacenter sends replicated changes to others: `version | origin | count | changes`. A
 * change takes some tens of bytes. If one change is invalid, the whole message is refused, since its sender may have a
 * fault. Changes of unknown kinds are skipped and counted. Unknown fields after the last change are ignored (Extensions.ts).
 */
import type { Datacenters } from "../Datacenters.ts"
import * as ByteCodec from "./ByteCodec.ts"
import * as Positions from "./Positions.ts"
import * as ReferenceCodec from "./ReferenceCodec.ts"
import { ownershipViolation, type ReplicatedChange } from "./ReplicatedChange.ts"
import * as ReplicatedChangeCodec from "./ReplicatedChangeCodec.ts"

/** The first byte of every message. Receivers refuse unknown versions, so update all receivers before you raise it. */
export const version = 1

/** Most changes and most bytes of one message. */
export const changesMax = 500
export const bytesMax = 64 * 1024

const nameBytesMax = 100

/**
 * Why a message is refused.
 * - `version`: it has another version of this protocol.
 * - `malformed`: it is cut off, or has impossible values.
 * - `datacenter`: its origin is not the datacenter at the other end of the link, or a change is for another datacenter.
 * - `foreign`: a change is about a record that the origin does not own.
 */
export type Refusal = "version" | "malformed" | "datacenter" | "foreign"

/** `unknown` is the number of changes that only a later version can read. It is left out if there are none. */
export type Decoded =
  | { readonly _tag: "Changes"; readonly changes: ReadonlyArray<ReplicatedChange>; readonly unknown?: number }
  | { readonly _tag: "Refused"; readonly reason: Refusal }

const headerOf = (origin: string, count: number): ByteCodec.ByteWriter => {
  const out = ByteCodec.writer(2048)
  ByteCodec.putByte(out, version)
  ByteCodec.putText(out, origin)
  ByteCodec.putNumber(out, count)
  return out
}

/** Encodes one message. The changes must fit; see `pack`. */
export const encode = (
  origin: string,
  changes: ReadonlyArray<ReplicatedChange>,
  positions?: Positions.Positions
): Uint8Array => {
  const out = headerOf(origin, changes.length)
  for (const change of changes) ReplicatedChangeCodec.put(out, change)
  changes.forEach((change, i) => ReferenceCodec.put(out, change, i + 1))
  if (positions !== undefined) Positions.put(out, positions)
  return ByteCodec.bytesOf(out)
}

/**
 * Splits changes into as few messages as possible, in order. The same changes are always split in the same way,
 * whatever the positions are. A single change always fits.
 */
export const pack = (
  origin: string,
  changes: ReadonlyArray<ReplicatedChange>,
  positions?: Positions.Positions
): ReadonlyArray<Uint8Array> => {
  const messages: Array<Uint8Array> = []
  const room = bytesMax - headerOf(origin, changesMax).length - Positions.bytesMax
  let from = 0
  let bytes = 0
  changes.forEach((change, i) => {
    const size = ReplicatedChangeCodec.bytesOf(change) + ReferenceCodec.bytesOf(change, changesMax)
    if (i > from && (bytes + size > room || i - from === changesMax)) {
      messages.push(encode(origin, changes.slice(from, i), positions))
      from = i
      bytes = 0
    }
    bytes += size
  })
  if (from < changes.length) messages.push(encode(origin, changes.slice(from), positions))
  return messages
}

export const accepted = (changes: ReadonlyArray<ReplicatedChange>, unknown: number): Decoded =>
  unknown === 0 ? { _tag: "Changes", changes } : { _tag: "Changes", changes, unknown }

const refused = (reason: Refusal): Decoded => ({ _tag: "Refused", reason })

const takeAll = (datacenters: Datacenters, origin: number, from: ByteCodec.ByteReader): Decoded => {
  const count = ByteCodec.takeNumber(from)
  if (count > changesMax) throw new RangeError("too many changes")
  const changes = new Map<number, ReplicatedChange>()
  for (let item = 1; item <= count; item++) {
    if (ReplicatedChangeCodec.skipUnknown(from)) continue
    const change = ReplicatedChangeCodec.take(from)
    const found = ownershipViolation(datacenters, origin, change)
    if (found !== undefined) return refused(found === "stray" ? "datacenter" : "foreign")
    changes.set(item, change)
  }
  const senderPositions = Positions.take(from)
  const complete = ReferenceCodec.take(from)
  const whole = Array.from(changes, ([item, change]) => complete(change, item))
  if (senderPositions !== undefined) { for (const change of whole) Object.assign(change, { senderPositions }) }
  return accepted(whole, count - changes.size)
}

/** Decodes and checks a message that came over the link to `origin`. */
export const decode = (datacenters: Datacenters, origin: number, bytes: Uint8Array): Decoded => {
  const from = ByteCodec.reader(bytes)
  try {
    if (bytes.length > bytesMax) return refused("malformed")
    if (ByteCodec.takeByte(from) !== version) return refused("version")
    const name = ByteCodec.takeText(from, nameBytesMax)
    if (name !== datacenters.names[origin] || origin === datacenters.own) return refused("datacenter")
    return takeAll(datacenters, origin, from)
  } catch (error) {
    if (error instanceof RangeError) return refused("malformed")
    throw error
  }
}
