/**
 * A message from fan-out to one runner, with a `DeliveryBatch` for each of several shards. A section is
 * `shard | count | count × word of the batch`, all 32-bit words. The answer has one status byte for each section.
 */
import * as WordCodec from "./WordCodec.ts"

/**
 * `wrongRunner`: the shard is elsewhere, and the batch may be sent to it at once. `unavailable`, and any status of a
 * later version: try again later.
 */
export const statuses = { unavailable: 0, delivered: 1, wrongRunner: 2 } as const

export interface Section {
  readonly shard: number
  readonly batch: Uint8Array
}

const headerWords = 2

/** Copies the batches into one message. */
export const encode = (
  sections: ReadonlyArray<{ readonly shard: number; readonly out: WordCodec.WordWriter }>
): Uint8Array => {
  const words = new Uint32Array(sections.reduce((sum, { out }) => sum + headerWords + out.length, 0))
  let at = 0
  for (const { out: { length, words: batch }, shard } of sections) {
    words[at++] = shard
    words[at++] = length
    for (let i = 0; i < length; i++) words[at++] = batch[i]!
  }
  return new Uint8Array(words.buffer)
}

/** The batches may share memory with the message. Throws `RangeError` if a section is cut off. */
export const decode = (message: Uint8Array): ReadonlyArray<Section> => {
  const words = WordCodec.words(message)
  const { buffer, byteOffset } = words
  const sections: Array<Section> = []
  for (let at = 0; at < words.length;) {
    const from = at + headerWords
    const count = words[at + 1] ?? 0
    if (from + count > words.length) throw new RangeError("broken runner batch")
    sections.push({ shard: words[at]!, batch: new Uint8Array(buffer, byteOffset + from * 4, count * 4) })
    at = from + count
  }
  return sections
}
