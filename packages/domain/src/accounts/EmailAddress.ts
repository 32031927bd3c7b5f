/**
 * The rule for e-mail addresses. It accepts less than RFC 5322: mail software reads commas, quotes, brackets, colons
 * and comments as lists, names and groups, and would deliver `x,victim@example.org` to somebody else. Letters of all
 * scripts are allowed (RFC 6531).
 */

/** Limits of RFC 5321 and RFC 1035. */
const [addressMax, localPartMax, labelMax] = [254, 64, 63]

/** Without `%` and `!`: relays read `victim%example.org@relay` and `example.org!victim@relay` as routes. */
const atom = /^[\p{L}\p{M}\p{N}#$&'*+/=?^_`{|}~-]+$/u
const label = /^[\p{L}\p{M}\p{N}-]+$/u

/**
 * Invisible letters, full-width forms and the start of an encoded word (RFC 2047). With them, an address is not what it
 * looks like.
 */
const disguise = /[\p{Default_Ignorable_Code_Point}\uFF00-\uFFEF]|=\?/u

const isLabel = (text: string): boolean =>
  text.length <= labelMax && label.test(text) && !text.startsWith("-") && !text.endsWith("-")

/**
 * Whether `text` names exactly one mailbox. The host may be a local one, as in `root@localhost`. Trim the text first.
 */
export const isValid = (text: string): boolean => {
  if (text.length > addressMax || disguise.test(text)) return false
  const [localPart = "", host, ...more] = text.split("@")
  if (host === undefined || more.length > 0 || localPart.length > localPartMax) return false
  return localPart.split(".").every((part) => atom.test(part)) && host.split(".").every(isLabel)
}

/** Like {@link isValid}, for an address from a stranger: its host must be a name with a top-level domain. */
export const isPublic = (text: string): boolean => {
  if (!isValid(text)) return false
  const labels = text.slice(text.indexOf("@") + 1).split(".")
  return labels.length > 1 && /^\p{L}/u.test(labels.at(-1)!)
}
