/**
 * Removes user data from packets of H.264 (ITU-T H.264), where cameras may put a place or a serial number. Filler of
 * the same size takes its place, so the index of a finished file stays valid. No I/O.
 */
import * as Converter from "./Converter.ts"

/** What h264Thread.ts edits. */
export interface Task {
  readonly path: string
  /** The size and the position of each packet, in turn. */
  readonly packets: ReadonlyArray<number>
  readonly lengthBytes: number
  readonly niceness: number
}

/** Returns how many bytes state the length of each NAL unit. `description` is the content of the box `avcC`. */
export const lengthBytesIn = (description: Uint8Array): number => (description[4]! & 3) + 1

/** Types of NAL units. */
const units = { lastSlice: 5, supplemental: 6, filler: 12 }
/** Parameter sets and delimiters. Other types are for private use, or for extensions that browsers ignore. */
const neededUnits: ReadonlySet<number> = new Set([7, 8, 9, 10, 11, 13])

/** Types of supplemental messages (SEI). */
const messages = { filler: 3, registered: 4 }
/** Buffering, timing, recovery points, frame packing, orientation, and three for HDR. */
const neededMessages: ReadonlySet<number> = new Set([0, 1, 6, 45, 47, 137, 144, 147])
/** How registered data with closed captions begins, by ATSC A/53. */
const captions = Buffer.from("\xb5\x00\x31GA94\x03", "latin1")

const endMark = 0x80
/** Follows two zeros that would otherwise look like the start of a unit. */
const escape = 0x03

const unescaped = (bytes: Buffer): Buffer => {
  const plain = Buffer.alloc(bytes.length)
  let [length, zeros] = [0, 0]
  for (const byte of bytes) {
    if (zeros < 2 || byte !== escape) plain[length++] = byte
    zeros = byte === 0 ? zeros + 1 : 0
  }
  return plain.subarray(0, length)
}

const escaped = (plain: Buffer): Buffer => {
  const bytes = Buffer.alloc(2 * plain.length)
  let [length, zeros] = [0, 0]
  for (const byte of plain) {
    if (zeros === 2 && byte <= escape) [bytes[length++], zeros] = [escape, 0]
    bytes[length++] = byte
    zeros = byte === 0 ? zeros + 1 : 0
  }
  return bytes.subarray(0, length)
}

/** A frame has a handful. Further messages of a unit are dropped. */
const messagesMax = 256

/** Returns the messages of a unit that stay. Undefined if all of them do. */
const keptOf = (plain: Buffer): ReadonlyArray<Buffer> | undefined => {
  const kept: Array<Buffer> = []
  let at = 0
  /** A number is the sum of its bytes, up to the first one below 255. */
  const takeNumber = (): number => {
    const start = at
    while (plain[at] === 0xff) at++
    return 0xff * (at - start) + (plain[at++] ?? 0)
  }
  for (let count = 0; count < messagesMax; count++) {
    if (at === plain.length - 1 && plain[at] === endMark && kept.length === count) return undefined
    const [start, type, size] = [at, takeNumber(), takeNumber()]
    const isCaption = type === messages.registered && captions.equals(plain.subarray(at, at + captions.length))
    at += size
    if (at >= plain.length) break
    if (isCaption || neededMessages.has(type)) kept.push(plain.subarray(start, at))
  }
  return kept
}

/** Overwrites a unit's content with these messages, and with filler messages up to its end. */
const writeMessages = (content: Buffer, kept: ReadonlyArray<Buffer>): void => {
  const start = escaped(Buffer.concat([...kept, Buffer.of(messages.filler)]))
  // Damaged bytes may have been dropped that are fewer than a filler's size and the end mark.
  if (kept.length > 0 && start.length + 2 > content.length) return writeMessages(content, kept.slice(0, -1))
  const end = content.length - 1
  for (let at = start.copy(content.fill(0xff)); at < end;) {
    // Each further filler needs two bytes, for its type and size.
    const size = end - at <= 0xff ? end - at - 1 : 200
    content[at] = size
    at += 1 + size
    if (at < end) content[at++] = messages.filler
  }
  content[end] = endMark
}

const startCode = Buffer.of(0, 0, 1)

/** Yields views of a packet's units. Some encoders put several behind one length, with start codes between them. */
function* unitsOf(packet: Buffer, lengthBytes: number): Generator<Buffer> {
  for (let at = 0; at + lengthBytes < packet.length;) {
    const start = at + lengthBytes
    at = start + packet.readUIntBE(at, lengthBytes)
    if (at > packet.length) throw Converter.damaged()
    for (let rest = packet.subarray(start, at); rest.length > 0;) {
      const found = rest.indexOf(startCode)
      const end = found === -1 ? rest.length : found
      // Zeros after a unit are padding.
      yield rest.subarray(0, rest.subarray(0, end).findLastIndex((byte) => byte !== 0) + 1)
      rest = rest.subarray(end + startCode.length)
    }
  }
}

/**
 * Returns a copy of a packet of MP4, in which `lengthBytes` bytes before each NAL unit state its length. Throws
 * `NotAClip` if a length is wrong, since pictures could then be taken for user data.
 */
export const withoutUserData = (packet: Uint8Array, lengthBytes: number): Buffer => {
  const copy = Buffer.from(packet)
  let hasSlice = false
  for (const unit of unitsOf(copy, lengthBytes)) {
    const [type, content] = [unit[0]! & 0x1f, unit.subarray(1)]
    if (content.length === 0 || neededUnits.has(type)) continue
    if (type > 0 && type <= units.lastSlice) hasSlice = true
    else if (type === units.supplemental) {
      const kept = keptOf(unescaped(content))
      if (kept !== undefined) writeMessages(content, kept)
    } else if (hasSlice) {
      // Filler units may only follow a frame's slices, and supplemental ones only precede them.
      unit[0] = units.filler
      content.fill(0xff)[content.length - 1] = endMark
    } else {
      unit[0] = units.supplemental
      writeMessages(content, [])
    }
  }
  return copy
}
