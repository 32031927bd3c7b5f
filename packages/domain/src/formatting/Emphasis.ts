/**
 * Pairs the signs of bold, italics and strike-through in one pass. micromark is not used for this: it takes quadratic
 * time, has no strike-through, and does not end emphasis after Chinese or Japanese punctuation.
 */
import { mark, type Piece } from "./Pieces.ts"

const tags: Readonly<Record<string, string>> = { "*": "em", "_": "em", "**": "strong", "__": "strong", "~~": "del" }

interface Opener {
  readonly sign: string
  /** Its index in the pieces, where it is text until it is closed. */
  readonly at: number
  /** Where its run of signs begins in the source. */
  readonly run: number
}

/** The signs that are open in a paragraph or in the name of a link, the innermost last. Each is there at most once. */
export type Open = Array<Opener>

const isWordly = (character: string): boolean => /[\p{L}\p{N}\p{M}]/u.test(character)
const isLatin = (character: string): boolean => /[\p{Script=Latin}0-9]/u.test(character)

const sidesOf = (signs: string, before: string, after: string) => {
  const [opens, closes] = [after.trim() !== "", before.trim() !== ""]
  if (signs[0] === "_") return { opens: opens && !isWordly(before), closes: closes && !isWordly(after) }
  // `2*3*4` and `Lehrer*innen` mean their stars.
  return signs === "*" && isLatin(before) && isLatin(after) ? { opens: false, closes: false } : { opens, closes }
}

const close = (pieces: Array<Piece>, open: Open, sign: string): boolean => {
  const index = open.findIndex((one) => one.sign === sign)
  if (index === -1) return false
  const [opener, twin] = open.splice(index) as [Opener, Opener?]
  let { at } = opener
  // Of the two signs in `***`, the one that is closed first is the inner one.
  if (twin?.run === opener.run) {
    pieces[at] = pieces[twin.at]!
    open.push({ ...twin, at })
    at = twin.at
  }
  pieces[at] = mark(`<${tags[sign]}>`)
  pieces.push(mark(`</${tags[sign]}>`))
  return true
}

/** Adds the run of equal signs from `start` to `end` of the source. What does not pair up is text of this `kind`. */
export const add = (
  pieces: Array<Piece>,
  open: Open,
  kind: Piece["kind"],
  source: string,
  start: number,
  end: number
): void => {
  const signs = source.slice(start, end)
  const { closes, opens } = sidesOf(signs, source.charAt(start - 1), source.charAt(end))
  const depthOf = (sign: string): number => open.findIndex((one) => one.sign === sign)
  const parts = signs === "***" || signs === "___"
    ? [signs.slice(2), signs.slice(1)].toSorted((a, b) => depthOf(b) - depthOf(a))
    : [signs]
  for (const sign of parts.filter((part) => !(closes && close(pieces, open, part)))) {
    if (opens && sign in tags) {
      if (depthOf(sign) !== -1) open.splice(depthOf(sign), 1)
      open.push({ sign, at: pieces.length, run: start })
    }
    pieces.push({ kind, words: sign })
  }
}
