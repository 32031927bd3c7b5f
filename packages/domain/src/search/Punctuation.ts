/** The signs of a query, as phones and the keyboards of other languages type them. */

const quotationMarks = /[“”„‟«»＂「」『』｢｣〝〞〟]/g
const leadingMinus = /(?<!\S)[−－‐‑]/g

export const toAscii = (query: string): string =>
  query.replaceAll(quotationMarks, '"').replaceAll(leadingMinus, "-").replaceAll("：", ":")

/** Removes the quotation marks around a whole query. */
export const unquoted = (query: string): string => /^"[^"]+"$/.test(toAscii(query)) ? query.slice(1, -1).trim() : query

/** Splits a query into words and phrases, which keep their signs. */
export const piecesOf = (query: string): ReadonlyArray<string> => toAscii(query).match(/-?"[^"]*"?|\S+/g) ?? []
