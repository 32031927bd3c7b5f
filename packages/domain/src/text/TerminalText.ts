/** Prints people's texts so that they cannot control a terminal, start a line, or reverse what follows them. */

/** What `JSON.stringify` leaves as it is: DEL, the C1 controls, line separators, and controls of the text direction. */
const unescaped = /[\u007F-\u009F\u2028\u2029\p{Bidi_Control}]/gu

const escapeOf = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`

/** Returns the text in one line, as a JSON string. */
export const quoted = (text: string): string => JSON.stringify(text).replaceAll(unescaped, escapeOf)
