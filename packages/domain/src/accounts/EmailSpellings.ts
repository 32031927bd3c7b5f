/**
 * An international domain has two spellings, such as `bücher.example` and `xn--bcher-kva.example`, and browsers differ
 * in which one they send. Both are one address. It is stored as it was typed, which is how earlier releases look it up.
 * They also let two accounts have one address: each of these keeps its own spelling.
 * Not for the web app: browsers cannot convert a domain to Unicode.
 */
import { domainToASCII, domainToUnicode } from "node:url"

const plain = (text: string): string => text.trim().toLowerCase()

const international = /xn--|\P{ASCII}/u
/** Node's conversion reads the host of a URL, so it would stop at a slash and decode a percent sign. */
const onlyLabels = /^[a-z0-9.\P{ASCII}-]+$/u

/** Returns the spellings of an address in lower case, that in ASCII first. Any other text has one. */
export const spellingsOf = (text: string): readonly [string, ...Array<string>] => {
  const address = plain(text)
  const at = address.lastIndexOf("@") + 1
  const domain = address.slice(at)
  const ascii = at > 0 && international.test(domain) && onlyLabels.test(domain) ? domainToASCII(domain) : ""
  if (ascii === "") return [address]
  const unicode = domainToUnicode(ascii)
  const name = address.slice(0, at)
  return unicode !== ascii && domainToASCII(unicode) === ascii ? [name + ascii, name + unicode] : [name + ascii]
}

/** The same for all spellings. */
export const keyOf = (text: string): string => spellingsOf(text)[0]

export const isSame = (one: string, other: string | null): boolean => other !== null && keyOf(one) === keyOf(other)

/** Whether `typed` is the stored address, spelled differently. Another account may then have it exactly. */
export const isOtherSpelling = (typed: string, stored: string | null): boolean =>
  plain(typed) !== stored && isSame(typed, stored)

/** What a look-up must find: the text as it was typed, and then its spellings. */
export const formsOf = (text: string): ReadonlyArray<string> => [...new Set([plain(text), ...spellingsOf(text)])]

/** A form that no look-up would find, such as one with a combining accent, is stored in ASCII. */
export const storedFormOf = (text: string): string =>
  spellingsOf(text).includes(plain(text)) ? plain(text) : keyOf(text)
