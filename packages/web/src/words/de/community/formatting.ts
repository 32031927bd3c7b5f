/** Texts about formatting, and the length of posts. */
import type { AreaTexts } from "../../en.ts"

export const formatting: AreaTexts["formatting"] = {
  title: "Formatierung",
  preview: "Vorschau",
  plain: "Reiner Text",
  tooMuch: "Dieser Text hat zu viele Zeilen oder Zeichen zur Formatierung. Kürze ihn, oder sende ihn als reinen Text.",
  marks: {
    bold: "Fett",
    italics: "Kursiv",
    strike: "Durchgestrichen",
    code: "Code",
    link: "Link",
    quotation: "Zitat",
    bullets: "Aufzählung",
    numbers: "Nummerierte Liste"
  },
  owner: {
    title: "Schreiben",
    formatting: "Formatierung erlauben",
    formattingHint: "Fett, kursiv, Code, Zitate, Listen und benannte Links. Bereits formatierte Beiträge bleiben es.",
    length: "Länge der Beiträge",
    lengthHint: "In Zeichen, von 100 bis 10.000. Längere Beiträge, die es schon gibt, bleiben.",
    setLength: "Länge festlegen"
  }
}
