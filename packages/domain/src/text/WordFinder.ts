/**
 * Finds which words of a list a text contains, in one pass. The time depends on the length of the text, not on the
 * number of words. Source: Aho and Corasick, Efficient String Matching: An Aid to Bibliographic Search, 1975.
 *
 * One regular expression for all words is faster for short lists, but does not say which words match, and its time
 * grows with their length.
 */

/** Each state is a prefix of one or more words. State 0 is the empty prefix. */
export interface WordFinder {
  /**
   * A hash table with open addressing: `edges` has the keys (`edgeKey`) or -1, and `targets` the state to which each
   * edge leads.
   */
  readonly edges: Int32Array
  readonly targets: Int32Array
  /** For each state: its longest proper suffix that is also a state. The search continues there if no edge fits. */
  readonly fallbacks: Int32Array
  /** For each state: the position of the word that it completes, or -1. */
  readonly words: Int32Array
  /** For each state: the first of its successive fallbacks that completes a word, or 0. */
  readonly shorter: Int32Array
}

/** Maximum code units of all words together. With more, the keys of edges would not fit into 31 bits. */
export const unitsMax = 32_767

const edgeKey = (state: number, unit: number): number => state * 0x1_00_00 + unit

/**
 * Returns the slot of an edge in the hash table, or the free slot for it. The factor spreads keys evenly (Knuth, TAOCP
 * 3, 6.4).
 */
const placeOf = (edges: Int32Array, key: number): number => {
  const mask = edges.length - 1
  let place = (Math.imul(key, 0x9e_37_79_b1) >>> 12) & mask
  while (edges[place] !== -1 && edges[place] !== key) place = (place + 1) & mask
  return place
}

const stateAfter = ({ edges, fallbacks, targets }: WordFinder, state: number, unit: number): number => {
  for (let from = state;; from = fallbacks[from]!) {
    const place = placeOf(edges, edgeKey(from, unit))
    if (edges[place] !== -1) return targets[place]!
    if (from === 0) return 0
  }
}

/**
 * Makes a finder for different words that are not empty, with at most `unitsMax` code units. It takes about 40 bytes
 * for each code unit.
 */
export const make = (words: ReadonlyArray<string>): WordFinder => {
  const units = words.reduce((sum, { length }) => sum + length, 0)
  if (units > unitsMax) throw new RangeError(`${units} code units in all words`)
  const places = 2 ** Math.ceil(Math.log2(2 * units + 2))
  const finder: WordFinder = {
    edges: new Int32Array(places).fill(-1),
    targets: new Int32Array(places),
    fallbacks: new Int32Array(units + 1),
    words: new Int32Array(units + 1).fill(-1),
    shorter: new Int32Array(units + 1)
  }
  const { edges, fallbacks, shorter, targets, words: completed } = finder
  const states = new Int32Array(words.length)
  const lengthMax = words.reduce((longest, word) => Math.max(longest, word.length), 0)
  let last = 0
  // One code unit of all words at a time, because the fallback of a state is always a shorter prefix.
  for (let at = 0; at < lengthMax; at++) {
    words.forEach((word, i) => {
      if (at >= word.length) return
      const [state, unit] = [states[i]!, word.charCodeAt(at)]
      const place = placeOf(edges, edgeKey(state, unit))
      if (edges[place] === -1) {
        const fallback = at === 0 ? 0 : stateAfter(finder, fallbacks[state]!, unit)
        fallbacks[++last] = fallback
        shorter[last] = completed[fallback] === -1 ? shorter[fallback]! : fallback
        edges[place] = edgeKey(state, unit)
        targets[place] = last
      }
      states[i] = targets[place]!
      if (at === word.length - 1) completed[states[i]] = i
    })
  }
  return finder
}

/** Size in memory, in bytes. */
export const bytesOf = ({ edges, words }: WordFinder): number => 8 * edges.length + 12 * words.length

const nothing: ReadonlySet<number> = new Set()

/** Returns the positions of the words that the text contains. */
export const find = (finder: WordFinder, text: string): ReadonlySet<number> => {
  const { shorter, words } = finder
  let found: Set<number> | undefined
  let state = 0
  for (let at = 0; at < text.length; at++) {
    state = stateAfter(finder, state, text.charCodeAt(at))
    // If a word was found before, all words that are suffixes of it were found too.
    for (
      let end = words[state] === -1 ? shorter[state]! : state;
      end !== 0 && found?.has(words[end]!) !== true;
      end = shorter[end]!
    ) {
      ;(found ??= new Set()).add(words[end]!)
    }
  }
  return found ?? nothing
}
