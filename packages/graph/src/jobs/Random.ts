/** Random numbers with a seed (Marsaglia's xorshift, 32 bits), so that the same graph always gives the same result. */

export interface Random {
  /** A number in [0, 1). */
  readonly next: () => number
  /** The numbers 0 to `length` - 1 in random order. */
  readonly order: (length: number) => Int32Array
}

export const makeRandom = (seed: number): Random => {
  // The state must never be 0.
  let state = Math.imul(seed, 0x9e37_79b1) | 1
  const next = () => {
    state ^= state << 13
    state ^= state >>> 17
    state ^= state << 5
    return (state >>> 0) / 0x1_0000_0000
  }
  const order = (length: number) => {
    const numbers = new Int32Array(length)
    for (let i = 0; i < length; i++) {
      const other = Math.floor(next() * (i + 1))
      numbers[i] = numbers[other]!
      numbers[other] = i
    }
    return numbers
  }
  return { next, order }
}
