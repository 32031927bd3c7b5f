/** OAuth scopes: `read` covers `read:statuses`, and so on. */

const narrowedOf = (root: string, names: string): ReadonlyArray<string> =>
  names.split(" ").map((name) => `${root}:${name}`)

const moderated = "accounts canonical_email_blocks domain_allows domain_blocks email_domain_blocks ip_blocks reports"

/** Every scope of the contract. */
export const all: ReadonlyArray<string> = [
  "profile",
  "read",
  ...narrowedOf(
    "read",
    "accounts blocks bookmarks collections favourites filters follows lists mutes notifications search statuses"
  ),
  "write",
  ...narrowedOf(
    "write",
    "accounts blocks bookmarks collections conversations favourites filters follows lists media mutes notifications reports statuses"
  ),
  "follow",
  "push",
  "admin:read",
  ...narrowedOf("admin:read", moderated),
  "admin:write",
  ...narrowedOf("admin:write", moderated)
]

const known = new Set(all)

const isScope = (scope: string): boolean => known.has(scope)

/** Longer than a text with all scopes. */
const textLengthMax = 2_000

/**
 * Parses a client's scopes, in order and without repeats. Undefined if one does not exist or the text is too long. `extra`
 * is allowed besides those of OAuth.
 */
export const parse = (text: string, extra?: string): ReadonlyArray<string> | undefined => {
  if (text.length > textLengthMax) return undefined
  const scopes = [...new Set(text.split(/[\s+]+/).filter((scope) => scope !== ""))]
  return scopes.every((scope) => isScope(scope) || scope === extra) ? scopes : undefined
}

/** Scopes that the old scope `follow` includes. */
const followScopes = /^(read|write):(follows|blocks|mutes)$/

/** Whether the granted scopes include `wanted`. */
export const covers = (granted: ReadonlySet<string>, wanted: string): boolean => {
  if (granted.has(wanted)) return true
  // A token that may read accounts may also read its own account.
  if (wanted === "profile") return covers(granted, "read:accounts")
  const colon = wanted.lastIndexOf(":")
  if (colon > 0 && granted.has(wanted.slice(0, colon))) return true
  return granted.has("follow") && followScopes.test(wanted)
}
