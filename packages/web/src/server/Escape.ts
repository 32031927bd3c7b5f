/** Escapes text for HTML and XML, in elements and in attributes with double quotes. */

const entities: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;", '"': "&quot;" }

/** Word and PDF viewers put these between lines and pages. */
const breaks = /[\v\f\u0085]/g

/**
 * Controls, noncharacters and halves of surrogate pairs. HTML forbids them, and most make a whole XML document
 * unreadable.
 */
const forbidden = /(?![\t\n\r])[\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}]/gu

export const escape = (text: string): string =>
  text.replaceAll(breaks, "\n").replaceAll(forbidden, "").replaceAll(/[&<>"]/g, (character) => entities[character]!)
