/**
 * Reads and writes messages of little-endian 32-bit words. Frequent messages use them, since they are fast to decode.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"

/** A growable array of words. */
export interface WordWriter {
  words: Uint32Array
  length: number
}

export const writer = (capacity = 64): WordWriter => ({ words: new Uint32Array(capacity), length: 0 })

/** Grows the array, if needed, so that `count` more words fit. */
export const reserve = (out: WordWriter, count: number): void => {
  const needed = out.length + count
  if (needed <= out.words.length) return
  const words = new Uint32Array(Math.max(needed, out.words.length * 2))
  words.set(out.words.subarray(0, out.length))
  out.words = words
}

/** Appends one word. Call `reserve` first. */
export const put = (out: WordWriter, word: number): void => {
  out.words[out.length++] = word
}

export const putId = (out: WordWriter, id: bigint): void => {
  put(out, Snowflake.low(id))
  put(out, Snowflake.high(id))
}

/** Returns the bytes written so far. They share memory with the writer. */
export const bytes = (out: WordWriter): Uint8Array => new Uint8Array(out.words.buffer, 0, out.length * 4)

/**
 * Returns the words of a message. Copies them only if the bytes are not aligned. Throws `RangeError` if the length is
 * not a multiple of 4.
 */
export const words = (data: Uint8Array): Uint32Array => {
  if (data.byteLength % 4 !== 0) throw new RangeError(`a word message has ${data.byteLength} bytes`)
  return data.byteOffset % 4 === 0
    ? new Uint32Array(data.buffer as ArrayBuffer, data.byteOffset, data.byteLength / 4)
    // Sockets return Node Buffers, and `slice` of a Buffer makes no copy.
    : new Uint32Array(new Uint8Array(data).buffer)
}

export const idAt = (data: Uint32Array, at: number): bigint => Snowflake.fromWords(data[at + 1]!, data[at]!)
