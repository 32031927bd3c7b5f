/**
 * The browser's history, for an app whose pages stay in memory. Each entry has a key, so that going back shows the same page again and not a
 * new one with the same address.
 */
import { useSyncExternalStore } from "react"
import { randomKey } from "../randomKey.ts"

export interface Entry {
  readonly key: string
  readonly path: string
  /** The query, with its question mark, or an empty string. */
  readonly search: string
}

interface State {
  readonly key: string
  /** Whether the app started here. Going back would leave it. */
  readonly isFirst?: boolean
}

const keyOf = (): string => {
  const state = history.state as State | null
  if (state !== null) return state.key
  const key = randomKey()
  history.replaceState({ key, isFirst: true } satisfies State, "")
  return key
}

/** All visits of the start page are one page, so that the link to home also returns to the reader's place. */
export const startPage: Entry = { key: "start", path: "/", search: "" }

const read = (): Entry => {
  const key = keyOf()
  return location.pathname === startPage.path ? startPage : { key, path: location.pathname, search: location.search }
}

let entry: Entry | undefined
const listeners = new Set<() => void>()

const update = (): void => {
  entry = read()
  for (const listener of listeners) listener()
}

const current = (): Entry => entry ??= read()

const subscribe = (listener: () => void): () => void => {
  if (listeners.size === 0) window.addEventListener("popstate", update)
  listeners.add(listener)
  return () => {
    listeners.delete(listener)
    if (listeners.size === 0) window.removeEventListener("popstate", update)
  }
}

/** Opens a page of the app. With `replace`, going back skips the page before. */
export const navigate = (address: string, { replace = false } = {}): void => {
  const isFirst = replace && (history.state as State | null)?.isFirst === true
  const state: State = { key: randomKey(), isFirst }
  if (replace) history.replaceState(state, "", address)
  else history.pushState(state, "", address)
  update()
}

export const useEntry = (): Entry => useSyncExternalStore(subscribe, current, current)

/** Closes the current page: goes back, or to the start page if the app started here. */
export const leave = (): void => {
  if ((history.state as State | null)?.isFirst === true) navigate("/", { replace: true })
  else history.back()
}
