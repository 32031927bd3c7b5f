/** Prints people's texts so that they cannot control a terminal, start a line, or reverse what follows them. */

/** Control characters, line separators, and controls of the text direction. */
const controls = /[\p{Cc}\u2028\u2029\p{Bidi_Control}]/gu

const escapeOf = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`

/** Returns the text in one line, with its controls written as in JSON. So JSON keeps its meaning. */
export const escaped = (text: string): string => text.replaceAll(controls, escapeOf)

/** Returns the text in one line, as a JSON string. */
export const quoted = (text: string): string => escaped(JSON.stringify(text))
