/**
 * Drafts in the browser's storage, so that nothing is lost if the tab closes. Each account has one draft for new posts,
 * and one for each post that it answers or edits.
 */
import type { Draft } from "./Draft.ts"

/** Attempts to send a draft that got no answer. They share one key, and the server makes one post for each key. */
export interface Attempt {
  readonly key: string
  /** The local time for which one of them may have scheduled the post. */
  readonly scheduledAt?: string | undefined
}

export interface Saved {
  readonly draft: Draft
  /** Milliseconds since 1970. */
  readonly at: number
  readonly attempt?: Attempt | undefined
}

type Store = Pick<Storage, "getItem" | "key" | "length" | "removeItem" | "setItem">

const prefix = "rookery-draft:"

/** Maximum number of drafts of one account. The oldest go first. */
export const draftsMax = 20

/** `target` is the query of the page that the draft belongs to, such as `reply=123`. It is empty for a new post. */
export const keyOf = (account: string, target: string): string => `${prefix}${account}:${target}`

export const load = (store: Store, key: string): Saved | undefined => {
  try {
    return JSON.parse(store.getItem(key) ?? "null") as Saved | null ?? undefined
  } catch {
    return undefined
  }
}

/** Returns the drafts whose keys begin with `start`, newest first. */
const all = (store: Store, start: string): ReadonlyArray<Saved & { readonly key: string }> =>
  Array.from({ length: store.length }, (_, i) => store.key(i) ?? "")
    .filter((key) => key.startsWith(start))
    .flatMap((key) => {
      const saved = load(store, key)
      return saved === undefined ? [] : [{ ...saved, key }]
    })
    .toSorted((a, b) => b.at - a.at)

/** Returns the drafts of an account with their targets, newest first. */
export const list = (store: Store, account: string): ReadonlyArray<Saved & { readonly target: string }> => {
  const start = keyOf(account, "")
  return all(store, start).map(({ key, ...saved }) => ({ ...saved, target: key.slice(start.length) }))
}

/** Saves a draft. Returns false if the browser has no room for it. */
export const save = (store: Store, key: string, saved: Saved): boolean => {
  try {
    store.setItem(key, JSON.stringify(saved))
    const ofAccount = key.slice(0, key.indexOf(":", prefix.length) + 1)
    for (const old of all(store, ofAccount).slice(draftsMax)) store.removeItem(old.key)
    return true
  } catch {
    return false
  }
}

export const remove = (store: Store, key: string): void => store.removeItem(key)

export const removeAll = (store: Store, account: string): void => {
  for (const { key } of all(store, keyOf(account, ""))) store.removeItem(key)
}
