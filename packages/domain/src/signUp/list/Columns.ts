/** Guesses what the columns of a list of people mean. A name becomes public, so a doubtful column is left out. */
import type { Meaning } from "./Headings.ts"
import * as Headings from "./Headings.ts"
import { inCell, isAddress } from "./Mailboxes.ts"

/** The cells of each column that are not empty. */
export type Values = ReadonlyArray<ReadonlyArray<string>>

const mostly = (cells: ReadonlyArray<string>, test: (cell: string) => boolean): boolean =>
  cells.filter(test).length > cells.length / 2

export const hasDate = (text: string): boolean => /\p{Nd}[./年-]\p{Nd}{1,2}[./月-]\p{Nd}/u.test(text)

export const hasOnlyLetters = (text: string): boolean => /^\p{L}[\p{L}\p{M}\p{Cf}\s.,'’·・-]*$/u.test(text)

/** Not a login such as `ada.birk`, and not a sex. */
const isName = (cell: string): boolean =>
  hasOnlyLetters(cell) && !/\.\p{Ll}/u.test(cell) && !/^(?:[a-z男女]|male|female|ذكر|أنثى)$/i.test(cell)

/** Stricter than a name, since passwords such as `sunshine` and `BlueTiger` stand beside names too. */
const isPartOfName = (cell: string): boolean => isName(cell) && !/^\p{Ll}+$|\p{Ll}\p{Lu}/u.test(cell)

/** Not a date, a number such as a phone's, or a password such as `Tiger42`. */
const isGroup = (cell: string): boolean =>
  cell.startsWith("@") || !(hasDate(cell) || /\d{3}|[@!#$%*?]/.test(cell) || (/^\w{6,}$/.test(cell) && /\d/.test(cell)))

const placesOf = (values: Values, test: (at: number) => boolean): ReadonlyArray<number> =>
  [...values.keys()].filter(test)

/** Undefined if that is not clear, as between a pupil's address and a parent's. */
const addressColumn = (header: ReadonlyArray<string>, values: Values): number | undefined => {
  const named = placesOf(values, (at) => Headings.meaningOf(header[at]!) === "email")
  const all = placesOf(values, (at) => values[at]!.some(isAddress))
  const own = all.filter((at) => !Headings.isOfOthers(header[at]!))
  const best = [
    own.filter((at) => named.includes(at)),
    own.filter((at) => Headings.isAboutMail(header[at]!)),
    own,
    named
  ].find((places) => places.length > 0)
  return best?.length === 1 ? best[0] : undefined
}

export const byHeadings = (header: ReadonlyArray<string>, values: Values): ReadonlyArray<Meaning> => {
  const email = addressColumn(header, values)
  const isJapanese = header.some((other) => other === "名前" || other === "名")
  const found = values.map((cells, at): Meaning => {
    if (at === email) return "email"
    // In Chinese it is the first name, or the whole one.
    if (header[at] === "名字" && isJapanese) return "family"
    const meaning = Headings.meaningOf(header[at]!)
    return meaning === "email" || cells.length === 0 ? "ignored" : meaning
  })
  if (!found.includes("name") && !found.includes("given")) {
    const [person] = placesOf(values, (at) => Headings.isPerson(header[at]!) && mostly(values[at]!, isName))
    if (person !== undefined && person !== email) found[person] = "name"
  }
  // Exports have a legal and a preferred name. Only Spanish has two last names.
  const mayRepeat = (at: number): boolean => found[at] === "groups" || /apellido/i.test(header[at]!)
  const firsts = new Set([...new Set(found)].map((meaning) => found.indexOf(meaning)))
  return found.map((meaning, at) => firsts.has(at) || mayRepeat(at) ? meaning : "ignored")
}

export const isEastAsian = (text: string): boolean => /^[\p{sc=Han}\p{sc=Hira}\p{sc=Kana}\p{sc=Hang}]/u.test(text)

/** Without headings, the name stands before the address, or else right after it. Groups follow both. */
export const byContent = (values: Values, email: number): ReadonlyArray<Meaning> => {
  const found = values.map((): Meaning => "ignored")
  const has = (at: number, test: (cell: string) => boolean): boolean => mostly(values[at] ?? [], test)
  if (placesOf(values, (at) => has(at, isAddress) && values[at]!.length > values[email]!.length / 2).length < 2) {
    found[email] = "email"
  }
  const isNamed = has(email, (cell) => inCell(cell).name !== "")
  const names = isNamed ? [] : placesOf(values, (at) => at <= email + 1 && at !== email && has(at, isName))
  const isWhole = (at: number): boolean => has(at, (cell) => /\s/.test(cell))
  const name = names.find((at) => isWhole(at) || has(at, isPartOfName))
  if (name !== undefined && !isWhole(name) && name + 1 < email && has(name + 1, isPartOfName)) {
    found.splice(name, 2, ...has(name, isEastAsian) ? ["family", "given"] as const : ["given", "family"] as const)
  } else if (name !== undefined) found[name] = "name"
  return found.map((meaning, at) => meaning === "ignored" && at > email && has(at, isGroup) ? "groups" : meaning)
}
