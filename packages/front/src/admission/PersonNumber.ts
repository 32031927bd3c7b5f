/** Decides who is refused first while not everybody can be served. */

const hourMillis = 3_600_000
/** Characters at the end of the text that count. Tokens are random there. The limit keeps long headers cheap. */
const countedMax = 32

/**
 * Returns a number from 0 to 1 for a person. It is the same on all fronts, and changes every hour, so that nobody is
 * refused all day. `sender` is their token or address.
 */
export const personNumber = (sender: string, now: number): number => {
  let hash = Math.floor(now / hourMillis) | 0
  for (let i = Math.max(0, sender.length - countedMax); i < sender.length; i++) {
    hash = Math.imul(hash ^ sender.charCodeAt(i), 0x01000193)
  }
  // Mix the bits, since similar texts must give very different numbers (MurmurHash3).
  hash = Math.imul(hash ^ hash >>> 16, 0x85ebca6b)
  hash = Math.imul(hash ^ hash >>> 13, 0xc2b2ae35)
  return ((hash ^ hash >>> 16) >>> 0) / 2 ** 32
}
