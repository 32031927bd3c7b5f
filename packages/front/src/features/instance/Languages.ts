/** The languages that posts can have, with their English names. */

/** Codes with more than two letters that Mastodon's clients offer. */
const longer = [
  "ast",
  "chr",
  "ckb",
  "cnr",
  "csb",
  "gsw",
  "jbo",
  "kab",
  "ldn",
  "lfn",
  "moh",
  "nds",
  "pdc",
  "sco",
  "sma",
  "smj",
  "szl",
  "tok",
  "vai",
  "xal",
  "zba",
  "zgh"
]

const letters = Array.from("abcdefghijklmnopqrstuvwxyz")

/** The codes above, and every two-letter code in use. Leaves out old codes that have a newer synonym. */
export const languages: ReadonlyArray<{ readonly code: string; readonly name: string }> = (() => {
  const names = new Intl.DisplayNames(["en"], { type: "language", fallback: "none" })
  const codes = [...letters.flatMap((first) => letters.map((second) => first + second)), ...longer]
  return codes.flatMap((code) => {
    const name = Intl.getCanonicalLocales(code)[0] === code ? names.of(code) : undefined
    return name === undefined ? [] : [{ code, name }]
  })
})()
