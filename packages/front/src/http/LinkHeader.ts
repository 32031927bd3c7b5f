/** Makes the `Link` header of a page. URLs are absolute, `next` comes first, and an empty page has no header. */

/** Parameters that a link does not copy: those for paging, and the secret token. */
const dropped = ["max_id", "since_id", "min_id", "access_token"]

/**
 * Maximum length of the copied parameters, in characters. The header contains them twice, and clients refuse headers
 * beyond 16 kB.
 */
const queryLengthMax = 4_000

/**
 * Returns the header. `next` continues below `last`, and `prev` above `first`. `base` is the absolute URL of the route
 * without its query. `query` is the raw query of the request.
 */
export const ofPage = (
  base: string,
  query: string,
  cursors: { readonly first: bigint; readonly last: bigint } | undefined
): string | undefined => {
  if (cursors === undefined) return undefined
  const parameters = query === "" ? "" : withoutPaging(query)
  // A link without the parameters would show another list. So there is no link, and the client must page by ids itself.
  if (parameters.length > queryLengthMax) return undefined
  return `<${base}?${parameters}max_id=${cursors.last}>; rel="next", <${base}?${parameters}min_id=${cursors.first}>; rel="prev"`
}

/** Returns the cursors of the first and last row; undefined if the list is empty. */
export const cursorsOf = (rows: ReadonlyArray<{ readonly cursor: bigint }>) => {
  const first = rows[0]?.cursor
  const last = rows[rows.length - 1]?.cursor
  return first === undefined || last === undefined ? undefined : { first, last }
}

const withoutPaging = (query: string): string => {
  // Most first pages.
  if (/^limit=\d{1,3}$/.test(query)) return `${query}&`
  // Copying is faster than `delete`, which takes quadratic time with many equal fields.
  const fields = new URLSearchParams()
  for (const [name, value] of new URLSearchParams(query)) if (!dropped.includes(name)) fields.append(name, value)
  const rest = fields.toString()
  return rest === "" ? "" : `${rest}&`
}
