/** Decodes FLAC (RFC 9639), for files with 32 bits per sample, which ffmpeg reads only from version 6. No I/O. */

/** What flacThread.ts converts. */
export interface Task {
  readonly path: string
  readonly target: string
  readonly bytesMax: number
  readonly niceness: number
}

/** Thrown where the file ends too early. */
export class CutOff extends Error {}

/** Samples have up to 33 bits, and predictions up to 53, so nothing here uses the operators for bits on them. */
class Bits {
  /** In bits. */
  at = 0
  readonly bytes: Uint8Array

  constructor(bytes: Uint8Array) {
    this.bytes = bytes
  }

  unsigned(count: number): number {
    if (this.at + count > 8 * this.bytes.length) throw new CutOff()
    let value = 0
    for (let left = count; left > 0;) {
      const inByte = 8 - this.at % 8
      const taken = Math.min(left, inByte)
      value = value * (1 << taken) + (this.bytes[Math.floor(this.at / 8)]! >> (inByte - taken) & (1 << taken) - 1)
      this.at += taken
      left -= taken
    }
    return value
  }

  signed(count: number): number {
    const value = this.unsigned(count)
    return count > 0 && value >= 2 ** (count - 1) ? value - 2 ** count : value
  }

  /** Counts zeros up to the next one. */
  unary(): number {
    let zeros = 0
    while (this.unsigned(1) === 0) zeros++
    return zeros
  }
}

const check = (isValid: boolean): void => {
  if (!isValid) throw new Error("not FLAC")
}

/** Fills the samples after the first `order` with the errors of their predictions. */
const readResiduals = (bits: Bits, samples: Float64Array, order: number): void => {
  const width = 4 + bits.unsigned(2)
  const size = samples.length / 2 ** bits.unsigned(4)
  check(width <= 5 && Number.isInteger(size) && size >= order)
  for (let end = size, at = order; end <= samples.length; end += size) {
    const rice = bits.unsigned(width)
    const plain = rice === 2 ** width - 1 ? bits.unsigned(5) : undefined
    for (; at < end; at++) {
      if (plain === undefined) {
        const folded = bits.unary() * 2 ** rice + bits.unsigned(rice)
        samples[at] = folded % 2 === 0 ? folded / 2 : -(folded + 1) / 2
      } else samples[at] = bits.signed(plain)
    }
  }
}

const fixedPredictors = [[], [1], [2, -1], [3, -3, 1], [4, -6, 4, -1]]

const readPredicted = (bits: Bits, samples: Float64Array, type: number, depth: number): void => {
  const isFixed = type < 32
  const order = isFixed ? type - 8 : type - 31
  check(!isFixed || order in fixedPredictors)
  for (let at = 0; at < order; at++) samples[at] = bits.signed(depth)
  const [precision, divisor] = isFixed ? [0, 1] : [bits.unsigned(4) + 1, 2 ** bits.signed(5)]
  const weights = isFixed ? fixedPredictors[order]! : Array.from({ length: order }, () => bits.signed(precision))
  readResiduals(bits, samples, order)
  for (let at = order; at < samples.length; at++) {
    let sum = 0
    for (let back = 0; back < order; back++) sum += weights[back]! * samples[at - 1 - back]!
    samples[at]! += Math.floor(sum / divisor)
  }
}

const readChannel = (bits: Bits, length: number, fullDepth: number): Float64Array => {
  const type = bits.unsigned(7)
  const wasted = bits.unsigned(1) === 1 ? bits.unary() + 1 : 0
  const [samples, depth] = [new Float64Array(length), fullDepth - wasted]
  check(type < 64 && depth > 0)
  if (type === 0) samples.fill(bits.signed(depth))
  else if (type === 1) { for (let at = 0; at < length; at++) samples[at] = bits.signed(depth) }
  else readPredicted(bits, samples, type, depth)
  return wasted === 0 ? samples : samples.map((sample) => sample * 2 ** wasted)
}

/** Returns the length of a frame, and how its channels are stored. */
const readHeader = (bits: Bits): readonly [length: number, layout: number] => {
  check(bits.unsigned(16) >> 1 === 0x7ffc)
  const [size, rate, layout] = [bits.unsigned(4), bits.unsigned(4), bits.unsigned(8) >> 4]
  // The frame's number, coded like UTF-8.
  const numberBytes = Math.clz32(~(bits.unsigned(8) << 24))
  bits.at += 8 * Math.max(0, numberBytes - 1)
  const length = size === 6 || size === 7
    ? bits.unsigned(8 * (size - 5)) + 1
    : size === 1
    ? 192
    : (size < 6 ? 144 : 1) * 2 ** size
  // A rate that has no code, and a checksum.
  bits.at += (rate === 12 ? 8 : rate > 12 ? 16 : 0) + 8
  return [length, layout]
}

const [leftAndSide, sideAndRight, middleAndSide] = [8, 9, 10]

const readFrame = (bits: Bits, channels: number, depth: number): ReadonlyArray<Float64Array> => {
  const [length, layout] = readHeader(bits)
  check(layout <= middleAndSide && channels === (layout < leftAndSide ? layout + 1 : 2))
  const sideAt = layout < leftAndSide ? -1 : layout === sideAndRight ? 0 : 1
  const all = Array.from({ length: channels }, (_, n) => readChannel(bits, length, depth + Number(n === sideAt)))
  // Padding, and a checksum.
  bits.unsigned((8 - bits.at % 8) % 8 + 16)
  if (sideAt === -1) return all
  const [side, other] = [all[sideAt]!, all[1 - sideAt]!]
  const share = layout === leftAndSide ? 0 : layout === sideAndRight ? 1 : 0.5
  const left = other.map((sample, at) => sample + Math.ceil(share * side[at]!))
  return [left, left.map((sample, at) => sample - side[at]!)]
}

export interface Sound {
  /** Samples per second. */
  readonly rate: number
  readonly channels: number
  /** Pieces of samples with 16 bits, with interleaved channels. Throws at a damaged one. */
  readonly pieces: Iterable<Int16Array>
}

/** `file` must begin with `fLaC`. */
export const decode = (file: Uint8Array): Sound => {
  const bits = new Bits(file)
  bits.at = 8 * 18
  const [rate, channels, depth] = [bits.unsigned(20), bits.unsigned(3) + 1, bits.unsigned(5) + 1]
  /** 0 if the encoder did not know it. */
  const total = bits.unsigned(36)
  bits.at = 8 * 4
  for (let isLast = false; !isLast;) {
    isLast = bits.unsigned(8) >= 0x80
    const length = bits.unsigned(24)
    bits.at += 8 * length
  }
  function* pieces(): Generator<Int16Array> {
    for (let done = 0; total === 0 ? bits.at < 8 * file.length : done < total;) {
      const frame = readFrame(bits, channels, depth)
      const piece = new Int16Array(channels * frame[0]!.length)
      for (const [channel, samples] of frame.entries()) {
        for (let at = 0; at < samples.length; at++) {
          piece[at * channels + channel] = Math.floor(samples[at]! / 2 ** (depth - 16))
        }
      }
      done += frame[0]!.length
      yield piece
    }
  }
  return { rate, channels, pieces: pieces() }
}
