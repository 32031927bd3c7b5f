/** The keys `quote_approval` and `quote` of a status. They depend on the viewer, and end its tail (StatusJson.ts). */
import type { QuotePolicy } from "@rookery/domain/internal/quotes/QuotePolicy"
import type { QuoteState } from "@rookery/domain/internal/quotes/Quotes"

/** Both have the same length, so one can overwrite the other. JSON allows the spaces. */
export const allowed = Buffer.from('"automatic"')
export const denied = Buffer.from('"denied"   ')

const afterQuote = ',"reblog":null}'
const afterCurrentUser = `},"quote":null${afterQuote}`

/** Where `current_user` and `quote` have their values, in bytes before the end of a tail. */
export const currentUserFromEnd = allowed.length + afterCurrentUser.length
export const quoteFromEnd = "null".length + afterQuote.length

/** The end of a tail, as a signed-in stranger sees it. */
export const tailEnd = (policy: QuotePolicy): string =>
  `"quote_approval":{"automatic":${JSON.stringify(policy === "nobody" ? [] : [policy])},"manual":[],"current_user":${
    (policy === "public" ? allowed : denied).toString()
  }${afterCurrentUser}`

/** The reposted status follows. It has the policy and the quote. */
export const repostTailEnd = '"quote_approval":null,"quote":null,"reblog":'

/** The `Quote` entity. `status` is JSON. */
export const whole = (state: QuoteState, status: Buffer | undefined): Buffer =>
  Buffer.concat([Buffer.from(`{"state":"${state}","quoted_status":`), status ?? Buffer.from("null"), Buffer.from("}")])

/** The `ShallowQuote` entity, for a quote inside a quoted post. */
export const shallow = (state: QuoteState, id: bigint | undefined): Buffer =>
  Buffer.from(JSON.stringify({ state, quoted_status_id: id === undefined ? null : String(id) }))

/** Finds the value of a key in a head. Texts cannot contain the match, since their quotation marks are escaped. */
const valueAt = (head: string, key: string): number => head.indexOf(`,"${key}":"`) + key.length + 5

/**
 * Returns the head of a quoting post with a link to the quoted one before its text, unless it has that link. Clients
 * that know quotes hide the paragraph by its class.
 */
export const withLink = (head: string, quotedHead: string): string => {
  const urlAt = valueAt(quotedHead, "url")
  const url = quotedHead.slice(urlAt, quotedHead.indexOf('","', urlAt))
  if (head.includes(`href=\\"${url}\\"`)) return head
  const at = valueAt(head, "content")
  return `${head.slice(0, at)}<p class=\\"quote-inline\\">RE: <a href=\\"${url}\\">${url}</a></p>${head.slice(at)}`
}
