/** The names of attached files. */
import * as FileFormats from "./FileFormats.ts"

/** In UTF-16 code units, as file systems count. */
export const lengthMax = 255

/** Longer ones are not treated as endings when a name is shortened. */
const endingMax = 12

/** Controls of the direction could make a name seem to have another ending. Paths must not get into an archive. */
const unwanted = /[\p{Cc}\u2028\u2029\u202A-\u202E\u2066-\u2069/\\]/gu

/** Returns the name that is stored. Never empty. */
export const of = (sent: string, format: string): string => {
  const name = sent.toWellFormed().normalize().replaceAll(unwanted, "").trim()
  if (name === "") return `file.${format}`
  if (name.length <= lengthMax) return name
  const dot = name.lastIndexOf(".")
  const ending = name.length - dot <= endingMax ? name.slice(dot) : ""
  const start = name.slice(0, lengthMax - ending.length - 1)
  return `${start.isWellFormed() ? start : start.slice(0, -1)}…${ending}`
}

/**
 * The name under which a file is saved. Systems choose the program by the ending, so it gets that of its content:
 * a text named `page.html` becomes `page.html.txt`, and opens in an editor.
 */
export const saved = ({ format, name }: { readonly format: string; readonly name: string }): string =>
  FileFormats.fits(name, format) ? name : `${name}.${format}`

/** The name for search and filters, which would take `term_plan.pdf` for one word. */
export const wordsOf = (name: string): string => name.replaceAll(/[._]/g, " ")
