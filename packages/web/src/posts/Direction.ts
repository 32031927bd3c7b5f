/** The direction of posts and of text fields. Mails use the same rule. */
import { type Direction, directionOf, ofFirstLetter, ofWords } from "@rookery/domain/text/Direction"
import { plainText } from "./PlainText.ts"

export { directionOf }

export const directionOfHtml = (html: string): Direction => directionOf(plainText(html))

/** Gives each paragraph, list and quotation with words its own direction, for posts in two languages. */
export const withDirections = (html: string): string => {
  let direction: Direction | undefined
  return html.split(/(?=<(?:p|pre|blockquote|[ou]l)[ >])/).reduceRight((after, block) => {
    // A quotation has that of the block with which it begins.
    if (block !== "<blockquote>") direction = ofWords(plainText(block))
    const tag = /^<(?:p(?=>)|blockquote|[ou]l)/
    return (direction === undefined ? block : block.replace(tag, `$& dir="${direction}"`)) + after
  }, "")
}

/** For a text field. Only `auto` gives each line its own direction, so it stays wherever it is right. */
export const directionOfField = (text: string): Direction | "auto" => {
  const whole = directionOf(text)
  const isAutoRight = (line: string): boolean => (ofFirstLetter(line) ?? whole) === (ofWords(line) ?? whole)
  return text.split("\n").every(isAutoRight) ? "auto" : whole
}
