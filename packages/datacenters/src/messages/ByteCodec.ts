/** Reads and writes compact binary messages: ids of eight bytes, numbers of variable length, and texts. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"

export interface ByteWriter {
  bytes: Uint8Array
  view: DataView
  length: number
}

export const writer = (capacity = 1024): ByteWriter => {
  const bytes = new Uint8Array(capacity)
  return { bytes, view: new DataView(bytes.buffer), length: 0 }
}

const reserve = (out: ByteWriter, count: number): void => {
  if (out.length + count <= out.bytes.length) return
  const bytes = new Uint8Array(Math.max(out.length + count, out.bytes.length * 2))
  bytes.set(out.bytes.subarray(0, out.length))
  out.bytes = bytes
  out.view = new DataView(bytes.buffer)
}

export const putByte = (out: ByteWriter, byte: number): void => {
  reserve(out, 1)
  out.bytes[out.length++] = byte
}

export const putId = (out: ByteWriter, id: bigint): void => {
  reserve(out, 8)
  out.view.setBigUint64(out.length, id)
  out.length += 8
}

/** Writes an integer from 0 to 2^53-1, with seven bits in each byte, the lowest first (LEB128). */
export const putNumber = (out: ByteWriter, value: number): void => {
  reserve(out, 8)
  let rest = value
  while (rest >= 0x80) {
    out.bytes[out.length++] = (rest % 0x80) | 0x80
    rest = Math.floor(rest / 0x80)
  }
  out.bytes[out.length++] = rest
}

/** Writes a number in eight bytes, without loss. */
export const putFloat = (out: ByteWriter, value: number): void => {
  reserve(out, 8)
  out.view.setFloat64(out.length, value)
  out.length += 8
}

const encoder = new TextEncoder()
const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true })

/** Writes bytes after their length, so that a reader can skip them. */
export const putBlock = (out: ByteWriter, block: Uint8Array): void => {
  putNumber(out, block.length)
  reserve(out, block.length)
  out.bytes.set(block, out.length)
  out.length += block.length
}

export const putText = (out: ByteWriter, text: string): void => putBlock(out, encoder.encode(text))

/** Returns a copy of the bytes written so far. */
export const bytesOf = (out: ByteWriter): Uint8Array => out.bytes.slice(0, out.length)

/** The state of a reader. All `take…` functions throw `RangeError` if the bytes do not contain the expected value. */
export interface ByteReader {
  readonly bytes: Uint8Array
  readonly view: DataView
  at: number
}

export const reader = (bytes: Uint8Array): ByteReader => ({
  bytes,
  view: new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength),
  at: 0
})

export const isAtEnd = (from: ByteReader): boolean => from.at === from.bytes.length

export const takeByte = (from: ByteReader): number => {
  const byte = from.bytes[from.at]
  if (byte === undefined) throw new RangeError("the message ends too early")
  from.at++
  return byte
}

/** Reads an id from 1 to 2^63-1. */
export const takeId = (from: ByteReader): bigint => {
  const id = from.view.getBigInt64(from.at)
  if (id <= 0n) throw new RangeError(`${id} is not an id`)
  from.at += 8
  return id
}

export const takeAccount = (from: ByteReader): AccountId => takeId(from) as AccountId
export const takePost = (from: ByteReader): PostId => takeId(from) as PostId

const numberBytesMax = 8

export const takeNumber = (from: ByteReader): number => {
  let value = 0
  let scale = 1
  for (let i = 0; i < numberBytesMax; i++) {
    const byte = takeByte(from)
    value += (byte & 0x7f) * scale
    scale *= 0x80
    if (byte < 0x80) {
      // Only the shortest form is valid, so that equal values always have equal bytes.
      if ((byte === 0 && i > 0) || !Number.isSafeInteger(value)) break
      return value
    }
  }
  throw new RangeError("a number is too large, or not in its shortest form")
}

/** Reads a number that fits into a signed 32-bit column of the database. */
export const takeCount = (from: ByteReader): number => {
  const value = takeNumber(from)
  if (value > 0x7fff_ffff) throw new RangeError(`${value} is too large for a counter`)
  return value
}

/** Reads a finite number. */
export const takeFloat = (from: ByteReader): number => {
  const value = from.view.getFloat64(from.at)
  if (!Number.isFinite(value)) throw new RangeError(`${value} is not a finite number`)
  from.at += 8
  return value
}

/** Reads what `putBlock` wrote. The result shares memory with the message. */
export const takeBlock = (from: ByteReader): Uint8Array => {
  const length = takeNumber(from)
  if (from.at + length > from.bytes.length) throw new RangeError("the message ends too early")
  from.at += length
  return from.bytes.subarray(from.at - length, from.at)
}

/** Reads a text of at most `bytesMax` bytes of UTF-8. */
export const takeText = (from: ByteReader, bytesMax: number): string => {
  const encoded = takeBlock(from)
  if (encoded.length > bytesMax) throw new RangeError("a text is too long")
  try {
    return decoder.decode(encoded)
  } catch {
    throw new RangeError("a text is not UTF-8")
  }
}
