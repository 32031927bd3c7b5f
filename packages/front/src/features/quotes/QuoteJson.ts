/** The keys `quote_approval` and `quote` of a status. They depend on the viewer, and end its tail (StatusJson.ts). */
import type { QuotePolicy } from "@rookery/domain/quotes/QuotePolicy"
import type { QuoteState } from "@rookery/domain/quotes/Quotes"
import type { KeysIn, None } from "../../http/json/Mismatches.ts"
import * as Slots from "../../read/json/Slots.ts"
import type { Status } from "../posts/PostSchemas.ts"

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

type _Checked = None<Exclude<KeysIn<typeof repostTailEnd>, keyof Status>>

/** The `Quote` entity. `status` is JSON. */
export const whole = (state: QuoteState, status: Buffer | undefined): Buffer =>
  Buffer.concat([Buffer.from(`{"state":"${state}","quoted_status":`), status ?? Buffer.from("null"), Buffer.from("}")])

/** The `ShallowQuote` entity, for a quote inside a quoted post. */
export const shallow = (state: QuoteState, id: bigint | undefined): Buffer =>
  Buffer.from(
    JSON.stringify({ state, quoted_status_id: id === undefined ? null : String(id) } satisfies Status["quote"])
  )

/**
 * Puts a link to the quoted post before the text of a quoting one, unless it has that link. Clients that know quotes
 * hide the paragraph by its class.
 */
export const linkTo = (quoted: Slots.Slotted): Slots.Fills => {
  const url = Slots.read(quoted, "url")!
  const paragraph = `<p class=\\"quote-inline\\">RE: <a href=\\"${url}\\">${url}</a></p>`
  // What people type has no quotation marks in the HTML, so only a link can match.
  return { content: (html) => html.includes(`href=\\"${url}\\"`) ? html : `"${paragraph}${html.slice(1)}` }
}
