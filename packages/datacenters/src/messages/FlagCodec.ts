/** Packs up to eight booleans into one byte. The first is the lowest bit. */
import * as ByteCodec from "./ByteCodec.ts"

export const flagsOf = (...bits: ReadonlyArray<boolean>): number =>
  bits.reduce((flags, bit, i) => bit ? flags | (1 << i) : flags, 0)

/** Reads `count` flags. Further bits are ignored, so a new flag must not announce bytes inside its item. */
export const takeFlags = (from: ByteCodec.ByteReader, count: number): ReadonlyArray<boolean> => {
  const flags = ByteCodec.takeByte(from)
  return Array.from({ length: count }, (_, i) => (flags & (1 << i)) !== 0)
}
