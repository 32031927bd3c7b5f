/**
 * Finds where a link in a text ends. Punctuation and brackets inside a link belong to it; those around it belong to the
 * sentence. No rule separates them in every case, so this is a guess. It takes linear time.
 *
 * `linkify-it` 6.1 does not do: it misses links between direction marks and hosts with `_`, links
 * `https://bank.example@evil.example`, and cuts paths such as `Bose–Einstein_condensate`. The length of a post is
 * counted with the same scanner, so only real links get the fixed length of a link.
 */
import { isAscii } from "./Letters.ts"
import * as Scripts from "./Scripts.ts"

/**
 * The host, and perhaps a port. No two parts can match the same characters, so a long text without a match takes linear
 * time.
 */
const host = /(?:\[[0-9a-f:.]+\]|[\p{L}\p{N}_](?:[\p{L}\p{M}\p{N}_.-]*[\p{L}\p{M}\p{N}])?)(?::[0-9]+)?/iuy

/** A username and password before the host. Browsers read any text before an `@` in this way. */
const credentials = /[\p{L}\p{M}\p{N}_.:%~+-]*@/uy

/**
 * Everything after the host: ASCII without quotes, angle brackets and backslashes; letters, digits and emoji of all
 * scripts; and the few other characters that titles of pages contain. So the link ends at white space, direction marks
 * and punctuation of other scripts.
 */
const rest =
  /[/?#][!#-;=?-[\]-_a-~\p{L}\p{M}\p{N}\p{So}\u{1f3fb}-\u{1f3ff}\u{b7}\u{2010}\u{2011}\u{2013}\u{2019}\u{30fb}\u{200c}\u{200d}]*/uy

const matchAt = (pattern: RegExp, text: string, at: number): number => {
  pattern.lastIndex = at
  return pattern.test(text) ? pattern.lastIndex : at
}

/** Each closing bracket with its opening one, as character codes. */
const partners: ReadonlyMap<number, number> = new Map(
  [")(", "][", "}{"].map((pair) => [pair.charCodeAt(0), pair.charCodeAt(1)])
)
const opening: ReadonlySet<number> = new Set(partners.values())

/** Returns the first bracket without a partner between `from` and `to`, or `to` if there is none. */
const firstUnpaired = (text: string, from: number, to: number): number => {
  const open: Array<number> = []
  for (let at = from; at < to; at++) {
    const code = text.charCodeAt(at)
    // Letters and digits, which are most of an address, need no look-up.
    if (code > 0x2a && code < 0x5b) continue
    if (opening.has(code)) open.push(at)
    const partner = partners.get(code)
    if (partner === undefined) continue
    if (open.length === 0 || text.charCodeAt(open[open.length - 1]!) !== partner) return open[0] ?? at
    open.pop()
  }
  return open[0] ?? to
}

/** Characters that end a sentence or emphasize a word. They do not belong to a link that they follow. */
const trailing = ".,;:!?'*~|^\u00b7\u2010\u2011\u2013\u2019\u30fb"

const withoutTrailing = (text: string, from: number, to: number): number => {
  let end = to
  while (end > from && trailing.includes(text[end - 1]!)) end--
  return end
}

export interface ScannedLink {
  readonly end: number
  /** False if this is no link. The text up to `end` then contains no mention either. */
  readonly isLink: boolean
}

/** An ASCII letter or digit, and then a script in which words follow without a space. */
const change = `[A-Za-z0-9][${Scripts.continuous}]`
const changeOfScript = new RegExp(change, "u")
const changesScript = Scripts.testAt(new RegExp(change, "uy"))
const asciiRest = /[!#-;=?-[\]-_a-~]*/y

/** Returns a host without the words after it: `site.example很好`. No top-level domain mixes these scripts. */
export const withoutAttachedWords = (name: string): string => {
  if (isAscii(name)) return name
  const last = name.lastIndexOf(".") + 1
  const at = name.slice(last).search(changeOfScript)
  return at === -1 ? name : name.slice(0, last + at + 1)
}

/** A script without spaces, or its punctuation. */
const followsUnspaced = Scripts.testAt(new RegExp(`(?<=[${Scripts.unspaced}\u3001-\u301f\uff01-\uff1f])`, "uy"))

/**
 * Returns where a path ends whose writer put no space before the link, and so may have put none after it:
 * `请看https://site.example/a1很好`. A path in which such a script begins a word, as in `/wiki/東京`, is left whole.
 */
const endOfAttachedPath = (text: string, from: number): number => {
  const end = matchAt(asciiRest, text, from)
  return changesScript(text, end - 1) ? end : matchAt(rest, text, from)
}

/**
 * Scans the link that begins at `start`, with its host at `at`. An address with a username before an `@` is no link,
 * since the username can look like the host.
 */
export const scan = (text: string, at: number, start = 0): ScannedLink => {
  const hostEnd = matchAt(host, text, at)
  const nameEnd = at + withoutAttachedWords(text.slice(at, hostEnd)).length
  if (nameEnd < hostEnd) return { end: nameEnd, isLink: true }
  const next = text[hostEnd]
  if (next === "/" || next === "?" || next === "#") {
    const isAttached = start > 0 && text.charCodeAt(start - 1) >= 0x80 && followsUnspaced(text, start)
    const most = isAttached ? endOfAttachedPath(text, hostEnd) : matchAt(rest, text, hostEnd)
    return { end: withoutTrailing(text, hostEnd, firstUnpaired(text, hostEnd, most)), isLink: hostEnd > at }
  }
  const named = matchAt(credentials, text, at)
  return named > at ? { end: named, isLink: false } : { end: hostEnd, isLink: hostEnd > at }
}
