/** Decides which signs at the start of a line make a quotation, a list, a heading or a rule. The others are text. */
import * as Fences from "./Fences.ts"

/** The sign of a quotation, or that of a list item with something in it. */
const container = /[ \t]*(?:>|(?:[-+*]|(?!0[0-9])[0-9]{1,9}[.)])(?=[ \t]+[^ \t]))/y

/** What may follow `>` without a space. `>50`, `>=`, `>_<` and `>w<` quote nothing. */
const quoted = /^(?:$|\s|[*_~]{0,3}[\p{L}@#"“„«「¿¡`[](?!<))/u

export interface Start {
  /** Where the signs of quotations and lists end. */
  readonly end: number
  /** How many there are. */
  readonly count: number
  /** The length of the sign of a heading, a rule or a fence after them, or 0. */
  readonly signLength: number
}

interface Line {
  readonly text: string
  /** The end of each sign that may begin a quotation or an item. */
  readonly ends: Array<number>
  readonly isCode: boolean
}

const isRule = (text: string): boolean => ["---", "***", "- - -", "* * *"].includes(text.trimEnd())

const endsIn = (text: string): Array<number> => {
  const ends: Array<number> = []
  if (isRule(text)) return ends
  for (container.lastIndex = 0; container.test(text);) ends.push(container.lastIndex)
  let end = ends.at(-1) ?? 0
  if (!quoted.test(text.slice(end))) { while (text[--end] === ">") ends.pop() }
  return ends
}

const signOf = ({ ends, text }: Line): string => text.charAt((ends.at(-1) ?? 0) - 1)
const restOf = ({ ends, text }: Line): string => text.slice(ends.at(-1))
const isAmount = (line: Line): boolean => /^[\p{N}\p{Sc}]/u.test(restOf(line).trimStart())

const germanMonth = /^ (?:Januar|Jänner|Februar|März|April|Mai|Ju[nl]i|August|September|Oktober|November|Dezember)\b/

/** A list would count on, and show `1. Juni` below `1. Mai` as `2. Juni`. */
const isDate = (line: Line): boolean => signOf(line) === "." && germanMonth.test(restOf(line))

/** Returns the lines whose sign says more than a bullet would: pros and cons, sums, dates, a footnote, `8)`. */
const falseItems = (lines: ReadonlyArray<Line>): ReadonlyArray<Line> => {
  const items = lines.filter((line) => !line.isCode && line.ends.length > 0 && signOf(line) !== ">")
  if (items.length === 1) return items.filter((one) => signOf(one) === "-" ? isAmount(one) : signOf(one) !== ".")
  if (items.every(isDate)) return items
  const pluses = items.filter((one) => signOf(one) === "+")
  const columns = new Set(pluses.map(({ ends }) => ends.at(-1)))
  const minuses = items.filter((one) => signOf(one) === "-" && columns.has(one.ends.at(-1)))
  return minuses.length > 0 || pluses.some(isAmount) ? [...pluses, ...minuses] : []
}

/** `# of guests` and `# 1 fan` speak of numbers. */
const headingLength = (rest: string, isOnlyLine: boolean): number => {
  const isText = /^ ?# (?:of|de) /.test(rest) || (isOnlyLine && /^# \p{N}/u.test(rest)) || rest.trimEnd().endsWith(" #")
  return isText ? 0 : /^ {0,8}#{1,6}(?= {1,4}#?[^\s#])/.exec(rest)?.[0].length ?? 0
}

export const of = (texts: ReadonlyArray<string>): ReadonlyArray<Start> => {
  const inCode = texts.map(() => false)
  for (const { from, to = texts.length } of Fences.blocksOf(texts)) inCode.fill(true, from, to + 1)
  const lines = texts.map((text, at): Line => ({ text, ends: endsIn(text), isCode: inCode[at]! }))
  for (const { ends } of falseItems(lines)) ends.pop()
  const signLengthOf = (line: Line, at: number): number => {
    if (line.isCode) return /^[ \t]*~+/.exec(restOf(line))?.[0].length ?? 0
    const isApart = texts[at - 1]?.trim() === "" || texts[at + 1]?.trim() === ""
    return isApart && isRule(line.text) ? line.text.length : headingLength(restOf(line), texts.length === 1)
  }
  return lines.map((line, at) => ({
    end: line.ends.at(-1) ?? 0,
    count: line.ends.length,
    signLength: signLengthOf(line, at)
  }))
}
