/** Makes damaged and inflated inputs from valid ones. */
import type { Seeded } from "@rookery/testkit/Seeded"

/** A valid input, split where a part could be repeated: between chunks, boxes, rows or cells. */
export type Sample = ReadonlyArray<Buffer>

const repeated = (part: Buffer, bytes: number): Buffer =>
  Buffer.alloc(part.length * Math.max(1, Math.floor(bytes / part.length)), part)

/** Repeats one part of a sample until the whole has about `bytes`. */
export const inflated = (sample: Sample, index: number, bytes: number): Buffer => {
  const room = bytes - sample.reduce((sum, { length }) => sum + length, 0)
  return Buffer.concat(sample.with(index, repeated(sample[index]!, room)))
}

/** Lengths and counts at which parsers go wrong. */
const numbers = ["00", "01", "7f", "80", "ff", "0000", "ffff", "00000000", "00000001", "7fffffff", "ffffffff"]
  .map((hex) => Buffer.from(hex, "hex"))

/** Random repetition stays below this, so that many cases fit into a run. */
const repeatedBytesMax = 64 * 1_024

const changed = (random: Seeded, bytes: Buffer): Buffer => {
  const at = random.int(bytes.length)
  const [before, piece] = [bytes.subarray(0, at), bytes.subarray(at, at + 1 + random.int(32))]
  const after = bytes.subarray(at + piece.length)
  const overwritten = (by: Buffer): Buffer => Buffer.concat([before, by, bytes.subarray(at + by.length)])
  switch (random.weighted({ byte: 4, number: 5, cut: 1, drop: 1, repeat: 1 })) {
    case "byte":
      return overwritten(Buffer.of(random.int(256)))
    case "number":
      return overwritten(random.pick(numbers))
    case "cut":
      return Buffer.concat([before, piece])
    case "drop":
      return Buffer.concat([before, piece.subarray(0, 1), after])
    case "repeat":
      return Buffer.concat([before, repeated(piece, repeatedBytesMax * random.next() ** 3), after])
  }
}

/** Changes a sample in one to four places. */
export const mutated = (random: Seeded, sample: Sample): Buffer => {
  let bytes: Buffer = Buffer.concat(sample)
  for (let left = 1 + random.int(4); left > 0; left--) bytes = changed(random, bytes)
  return bytes
}
