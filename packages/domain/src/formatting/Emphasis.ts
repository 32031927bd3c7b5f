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
const isLatin = (character: string): boolean => /[\p{Script=Latin}\p{N}]/u.test(character)
/** The end of a Latin word, or of a factor in a sum. */
const endsTerm = (character: string): boolean => isLatin(character) || /[)\]}）%°\p{Sc}]/u.test(character)
const endsClause = (character: string): boolean => /[,;:!?)\]，、；：！？）。،؛؟]/.test(character)
const isEye = (character: string): boolean => /[-^;<>=+@╯╰]/.test(character)

interface Sides {
  readonly opens: boolean
  readonly closes: boolean
}

/** Not in `snake_case`, `^_^` or `Name:___, Age:___`. */
const sidesOfUnderscores = (before: string, after: string, next: string): Sides => {
  const isMouth = before === "^" ||
    (before === after ? !/[()"]/.test(after) : isEye(before) && isEye(after) && !isWordly(next))
  const isBlank = (endsClause(after) && !(after === ":" && isLatin(next))) || (after === "." && next.trim() === "")
  return { opens: !isMouth && !isBlank && !isWordly(before), closes: !isMouth && !isWordly(after) }
}

/** Not in `(a+b)*c`, `Lehrer*innen`, `Name*:`, `count(*)` or `*.jpg,*.png`. */
const sidesOfStar = (before: string, after: string, next: string): Sides => {
  const isFactor = endsTerm(before) && (isLatin(after) || /\p{Script=Arabic}/u.test(after))
  const mayBeFactor = isWordly(before) && /[\p{N}（]/u.test(after)
  const isPattern = /[,;/]/.test(before) && (after === "/" || isLatin(after === "." ? next : after))
  const isAttached = !isWordly(after) &&
    (endsTerm(before) || ((isWordly(before) || /[,/]/.test(before)) && /[./]/.test(after)))
  return {
    opens: !isFactor && !mayBeFactor && !isAttached && !/[,;)]/.test(after),
    closes: !isFactor && !isPattern && before !== "("
  }
}

/** Whether the run of equal signs from `start` to `end` can begin and end emphasis. */
export const sidesOf = (source: string, start: number, end: number): Sides => {
  const [before, after, next] = [source.charAt(start - 1), source.charAt(end), source.charAt(end + 1)]
  const { closes, opens } = source[start] === "_"
    ? sidesOfUnderscores(before, after, next)
    : end - start === 1
    ? sidesOfStar(before, after, next)
    // Not in `2**3`, or for any folder in a path.
    : {
      opens: !(source[start] === "*" && endsTerm(before) && /[\p{N}(]/u.test(after)),
      closes: before + after !== "//"
    }
  const isShortcode = /^:\w+:/.test(source.slice(end, end + 40))
  const isSuffix = endsClause(after) && !isShortcode && /[^\s*_~]/.test(before)
  return { opens: opens && !isSuffix && after.trim() !== "", closes: closes && before.trim() !== "" }
}

/** Whether there is something to emphasize up to `end`. Not in `*-*`, `__/__/__` or `f**k this s**t`. */
const hasContent = (source: string, { run, sign }: Opener, end: number): boolean => {
  const content = source.slice(run, end)
  if (isLatin(source.charAt(run - 1)) && /^[*~]+[a-zß-ÿ@]/.test(content) && /\s/.test(content)) return false
  return (sign === "**" ? /[^-*/.:]/ : /[\p{L}\p{N}\p{Extended_Pictographic}\p{RI}`]/u).test(content)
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
  const { closes, opens } = sidesOf(source, start, end)
  const depthOf = (sign: string): number => open.findIndex((one) => one.sign === sign)
  const parts = signs === "***" || signs === "___"
    ? [signs.slice(2), signs.slice(1)].toSorted((a, b) => depthOf(b) - depthOf(a))
    : [signs]
  for (const sign of closes ? parts : []) {
    const opener = open[depthOf(sign)]
    if (opener !== undefined && !hasContent(source, opener, start)) open.splice(depthOf(sign), 1)
  }
  for (const sign of parts.filter((part) => !(closes && close(pieces, open, part)))) {
    if (opens && sign in tags) {
      if (depthOf(sign) !== -1) open.splice(depthOf(sign), 1)
      open.push({ sign, at: pieces.length, run: start })
    }
    pieces.push({ kind, words: sign })
  }
}
