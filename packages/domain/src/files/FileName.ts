/** The names of attached files. */
import * as FileFormats from "./FileFormats.ts"

/** File systems count UTF-16 code units, as a stored name does, or bytes of UTF-8. */
export const lengthMax = 255

/** Longer ones are not treated as endings when a name is shortened. */
const endingMax = 12

/** Controls of the direction could make a name seem to have another ending. Paths must not get into an archive. */
const unwanted = /[\p{Cc}\u2028\u2029\u202A-\u202E\u2066-\u2069/\\]/gu

/** Shortens a name whose size is above `lengthMax`, and keeps its ending. */
const shortened = (name: string, sizeOf: (text: string) => number): string => {
  if (sizeOf(name) <= lengthMax) return name
  const dot = name.lastIndexOf(".")
  const end = `…${name.length - dot <= endingMax ? name.slice(dot) : ""}`
  let start = ""
  for (const character of name) {
    if (sizeOf(start + character + end) > lengthMax) break
    start += character
  }
  return start + end
}

/** Returns the name that is stored. Never empty. */
export const of = (sent: string, format: string): string => {
  const name = sent.toWellFormed().normalize().replaceAll(unwanted, "").trim()
  return name === "" ? `file.${format}` : shortened(name, (text) => text.length)
}

/**
 * The name under which a file is saved. Systems choose the program by the ending, so it gets that of its content:
 * a text named `page.html` becomes `page.html.txt`, and opens in an editor.
 */
export const saved = ({ format, name }: { readonly format: string; readonly name: string }): string =>
  FileFormats.fits(name, format) ? name : `${name}.${format}`

/** Windows cannot unpack a name with these characters, or the name of a device. */
const reserved = /["*:<>?|]|^(?=(?:con|prn|aux|nul|com\d|lpt\d)\.)/gi

/** The name in a ZIP file, which every system can unpack. */
export const archived = (file: Parameters<typeof saved>[0]): string =>
  shortened(saved(file).replaceAll(reserved, "_"), (text) => new TextEncoder().encode(text).length)

/** The name for search and filters, which would take `term_plan.pdf` for one word. */
export const wordsOf = (name: string): string => name.replaceAll(/[._]/g, " ")
