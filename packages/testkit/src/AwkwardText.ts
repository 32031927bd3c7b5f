/**
 * Random texts for the writers of formats: the characters that mean something in HTML, XML, CSV, mail or a terminal.
 */
import type { Seeded } from "./Seeded.ts"

/** The emoji with the most code points and bytes. */
export const longestEmoji = "👩🏽‍❤️‍💋‍👨🏿"

const pieces = [
  "a",
  "word",
  "鸦",
  "שלום",
  "é",
  "🐦",
  longestEmoji,
  " ",
  "  ",
  "\t",
  "\n",
  "\r",
  "\r\n",
  "\u00A0",
  "\u3000",
  "\u2028",
  "=",
  "+",
  "-",
  "@",
  "＝",
  "'",
  "''",
  '"',
  ",",
  ";",
  "|",
  "#",
  "%",
  "\\",
  "=cmd|' /C calc'!A0",
  "<",
  ">",
  "&",
  "&amp;",
  "&#11;",
  "]]>",
  "<!--",
  "<b>",
  "</title>",
  "</script>",
  "<img src=x onerror=y>",
  "$&",
  "\u0001",
  "\b",
  "\v",
  "\f",
  "\u001B[2J",
  "\u007F",
  "\u0085",
  "\u009B",
  "\u202E",
  "\uFEFF",
  "\uFFFE",
  "\uFFFF"
]

/** Returns a text of at most `piecesMax` pieces. It may be empty. */
export const awkwardText = (random: Seeded, piecesMax = 8): string =>
  Array.from({ length: random.int(piecesMax + 1) }, () => random.pick(pieces)).join("")
