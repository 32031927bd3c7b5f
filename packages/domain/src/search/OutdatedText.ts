/**
 * Splits a query as versions before migration 0054 split posts. Rows of the search index keep that form until they are
 * indexed again. Those of old remote posts keep it for good.
 */
import * as Letters from "../text/Letters.ts"
import * as Scripts from "../text/Scripts.ts"
import type { Word } from "./SearchText.ts"

const lengthMax = 64

const run = new RegExp(`([${Scripts.unspaced}]+)|(?:(?![${Scripts.unspaced}])[\\p{L}\\p{N}\\p{M}])+`, "gu")

const split = (text: string): ReadonlyArray<Word> =>
  [...text.matchAll(run)]
    .flatMap(([found, unspaced]) =>
      unspaced === undefined
        ? [{ word: found.slice(0, lengthMax), isTail: false }]
        : [...unspaced].map((one, i, all) => ({ word: one + (all[i + 1] ?? ""), isTail: i === all.length - 1 }))
    )
    .map(({ isTail, word }, i) => ({ word, place: i + 1, isTail }))

/** Returns the words of a query, each also in its form before migration 0042. */
export const wordsOf = (text: string): ReadonlyArray<Word> => {
  const words = split(Letters.outdatedSearchForm(text))
  const earlier = split(Letters.earlierSearchForm(text))
  if (earlier.length !== words.length) return words
  return words.map((one, i) => one.word === earlier[i]!.word ? one : { ...one, earlier: earlier[i]!.word })
}
