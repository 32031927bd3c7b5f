/** Reads the addresses of people and posts. */

export interface Address {
  /** A username, or the id of a post. */
  readonly name: string
  /** Undefined for a username alone. */
  readonly host: string | undefined
}

const handle = /^(?:acct:|@)?(?:(\w{1,30})|([^\s@,;|"]{1,64})@([\p{L}\p{N}.:[\]-]{1,260}))$/u
const profilePath = /^\/(?:@|users\/)([^/@]+)(?:@([^/@]+))?\/?$/
const postPath = /^\/(?:@[^/]+|users\/[^/]+\/statuses)\/(\d{1,19})\/?$/

const urlIn = (cell: string): URL | undefined =>
  /^https?:\/\//i.test(cell) && URL.canParse(cell) ? new URL(cell) : undefined

/** Reads `ada`, `@ada@example.org` or `https://example.org/@ada`. */
export const personIn = (cell: string): Address | undefined => {
  const url = urlIn(cell)
  if (url !== undefined) {
    const [, name, host = url.host] = profilePath.exec(url.pathname) ?? []
    return name === undefined ? undefined : { name, host }
  }
  // No handle is this long, and normalization takes quadratic time for a run of combining marks.
  if (cell.length > 1_000) return undefined
  const [, alone, name = alone, host] = handle.exec(cell.normalize("NFKC").trim()) ?? []
  return name === undefined ? undefined : { name, host }
}

/** Other servers have addresses of any form, so only those of this one must contain an id. */
export const postIn = (cell: string, hosts: ReadonlyArray<string>): Address | undefined => {
  const url = urlIn(cell)
  if (url === undefined || profilePath.test(url.pathname)) return undefined
  const address = { name: postPath.exec(url.pathname)?.[1] ?? "", host: url.host }
  return address.name === "" && isHere(address, hosts) ? undefined : address
}

/** `hosts` are the names of this server. Somebody with the same username on another server is another person. */
export const isHere = ({ host }: Address, hosts: ReadonlyArray<string>): boolean =>
  host === undefined || hosts.includes(host.toLowerCase())
