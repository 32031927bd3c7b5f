/**
 * The one store for what somebody has typed and not sent. It is in the browser's storage, so nothing is lost if the tab
 * closes. Each entry belongs to one account.
 */

export interface Entry {
  /** When it was last changed, in milliseconds since 1970. */
  readonly at: number
}

export type Store = Pick<Storage, "getItem" | "key" | "length" | "removeItem" | "setItem">

/** Drafts of posts and messages, and the fields of all other forms. Neither kind pushes out the other. */
const kinds = ["draft", "form"] as const

/** Most entries of one kind and account. The oldest go first. */
export const entriesMax = 20
/** Most characters of these entries together. Browsers have room for about five million, and logins need some too. */
export const charactersMax = 500_000

/** `name` says what the entry is for. It must use ids, since people and groups can be renamed. */
export const keyOf = (kind: (typeof kinds)[number], account: string, name: string): string =>
  `rookery-${kind}:${account}:${name}`

export const accountOf = (key: string): string => key.split(":")[1]!

// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- The kind of the key decides the type.
export const load = <T extends Entry>(store: Store, key: string): T | undefined => {
  try {
    return JSON.parse(store.getItem(key) ?? "null") as T | null ?? undefined
  } catch {
    return undefined
  }
}

const keysOf = (store: Store, start: string): ReadonlyArray<string> =>
  Array.from({ length: store.length }, (_, i) => store.key(i) ?? "").filter((key) => key.startsWith(start))

/** Returns the entries whose keys begin with `start`, newest first. */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- As for `load`.
export const all = <T extends Entry>(store: Store, start: string): ReadonlyArray<T & { readonly key: string }> =>
  keysOf(store, start).flatMap((key) => {
    const entry = load<T>(store, key)
    return entry === undefined ? [] : [{ ...entry, key }]
  }).toSorted((a, b) => b.at - a.at)

/** Returns false if there is no room for the entry. */
export const save = (store: Store, key: string, entry: Entry): boolean => {
  const text = JSON.stringify(entry)
  // One large paste must not push out all other entries.
  if (text.length > charactersMax / 2) return false
  try {
    store.setItem(key, text)
  } catch {
    return false
  }
  let room = charactersMax
  for (const [i, { key: one }] of all(store, `${key.split(":", 2).join(":")}:`).entries()) {
    room -= store.getItem(one)!.length
    if (i >= entriesMax || room < 0) store.removeItem(one)
  }
  return true
}

export const removeAll = (store: Store, account: string): void => {
  for (const key of kinds.flatMap((kind) => keysOf(store, keyOf(kind, account, "")))) store.removeItem(key)
}
