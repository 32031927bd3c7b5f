/** Finds the words of a search in the text of a result. */
import * as Punctuation from "@rookery/domain/search/Punctuation"
import * as Letters from "@rookery/domain/text/Letters"
import * as Scripts from "@rookery/domain/text/Scripts"

/** A word. In scripts without spaces, each letter counts as one, since any part of them is found. */
const unit = new RegExp(
  `[${Scripts.continuous}]\\p{M}*|(?:(?![${Scripts.continuous}])[\\p{L}\\p{N}\\p{M}])+`,
  "gu"
)

const unitsOf = (text: string) =>
  [...text.matchAll(unit)].map(({ 0: found, index }) => ({
    word: Letters.searchForm(found),
    start: index,
    end: index + found.length
  }))

export type Finder = (text: string) => ReadonlyArray<readonly [start: number, end: number]>

/** `forms` are the other forms of the query's words, from the server. The ranges are in order, and do not overlap. */
export const makeFinder = (query: string, forms: ReadonlyArray<string>): Finder => {
  const phrases = [...Punctuation.piecesOf(query), ...forms].filter((piece) => !piece.startsWith("-"))
    .map(unitsOf).filter(({ length }) => length > 0).toSorted((a, b) => b.length - a.length)
  return (text) => {
    const units = unitsOf(text)
    const ranges: Array<readonly [number, number]> = []
    for (let i = 0; i < units.length;) {
      const length = phrases.find((phrase) => phrase.every(({ word }, k) => units[i + k]?.word === word))?.length
      if (length !== undefined) ranges.push([units[i]!.start, units[i + length - 1]!.end])
      i += length ?? 1
    }
    return ranges
  }
}
