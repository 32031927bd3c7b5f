/** Finds the words of a search in the text of a result. */
import * as Punctuation from "@rookery/domain/search/Punctuation"
import * as Letters from "@rookery/domain/text/Letters"
import * as Scripts from "@rookery/domain/text/Scripts"

const letters = `(?:(?![${Scripts.continuous}])[\\p{L}\\p{N}\\p{M}])+`

/** In scripts without spaces, each letter counts as a word, since any part of them is found. */
const singleLetter = `[${Scripts.continuous}]\\p{M}*`

/** Each finds words: the first across zero-width non-joiners, and the second between them. */
const readings = [
  new RegExp(`${singleLetter}|${letters}(?:\\p{Join_Control}${letters})*`, "gu"),
  new RegExp(`${singleLetter}|${letters}`, "gu")
]

const unitsOf = (text: string, unit: RegExp) =>
  [...text.matchAll(unit)].map(({ 0: found, index }) => ({
    word: Letters.searchForm(found.replaceAll(/\p{Join_Control}/gu, "")),
    start: index,
    end: index + found.length
  }))

export type Finder = (text: string) => ReadonlyArray<readonly [start: number, end: number]>

const finderOf = (pieces: ReadonlyArray<string>, unit: RegExp): Finder => {
  const phrases = pieces.map((piece) => unitsOf(piece, unit)).filter(({ length }) => length > 0).toSorted((a, b) =>
    b.length - a.length
  )
  return (text) => {
    const units = unitsOf(text, unit)
    const ranges: Array<readonly [number, number]> = []
    for (let i = 0; i < units.length;) {
      const length = phrases.find((phrase) => phrase.every(({ word }, k) => units[i + k]?.word === word))?.length
      if (length !== undefined) ranges.push([units[i]!.start, units[i + length - 1]!.end])
      i += length ?? 1
    }
    return ranges
  }
}

/** `forms` are the other forms of the query's words, from the server. The ranges are in order, and do not overlap. */
export const makeFinder = (query: string, forms: ReadonlyArray<string>): Finder => {
  const pieces = [...Punctuation.piecesOf(query), ...forms].filter((piece) => !piece.startsWith("-"))
  const [joined, separated] = readings.map((unit) => finderOf(pieces, unit))
  return (text) => {
    const whole = joined!(text)
    const parts = separated!(text).filter(([start, end]) => whole.every(([from, to]) => end <= from || to <= start))
    return [...whole, ...parts].toSorted(([a], [b]) => a - b)
  }
}
