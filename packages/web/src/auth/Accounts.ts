/** The accounts that are logged in with this browser, in its local storage. Each tab uses one of them. */
import { useSyncExternalStore } from "react"
import type { Account } from "../api/Api.ts"
import { deleteCopies } from "../offline/Copies.ts"
import { accountsKey, tabAccountKey } from "../StorageKeys.ts"
import { forgetPlace } from "../timelines/Place.ts"

export interface SignedIn {
  readonly id: string
  readonly acct: string
  readonly displayName: string
  readonly avatar: string
  readonly token: string
}

interface Stored {
  readonly accounts: ReadonlyArray<SignedIn>
  /** The id of the account in use. In the storage, it is the account with which a new tab starts. */
  readonly current: string | undefined
}

const none: Stored = { accounts: [], current: undefined }

const read = (text: string | null): Stored => {
  if (text === null) return none
  try {
    return JSON.parse(text) as Stored
  } catch {
    return none
  }
}

let text: string | null = null
let stored = none

/** Returns the same object until the storage changes. */
const current = (): Stored => {
  const now = localStorage.getItem(accountsKey)
  if (now !== text) {
    text = now
    stored = read(now)
  }
  return stored
}

/** It stays after a logout in another tab, so that an open form never passes to another account. */
let tabAccount: string | undefined

const setTabAccount = (id: string | undefined): void => {
  if (id === tabAccount) return
  tabAccount = id
  // Node has no session storage.
  globalThis.sessionStorage?.setItem(tabAccountKey, id ?? "")
}

let ofTab = none

/** Returns the same object until the storage or this tab's account changes. */
const currentOfTab = (): Stored => {
  const { accounts, current: lastUsed } = current()
  if (tabAccount === undefined) {
    const beforeReload = globalThis.sessionStorage?.getItem(tabAccountKey) ?? ""
    setTabAccount(has(beforeReload) ? beforeReload : lastUsed)
  }
  if (ofTab.accounts !== accounts || ofTab.current !== tabAccount) ofTab = { accounts, current: tabAccount }
  return ofTab
}

const listeners = new Set<() => void>()

/** Another tab's change is readable before its event arrives. Components must all get it in the same render. */
let rendered: Stored | undefined

const notify = (): void => {
  rendered = currentOfTab()
  for (const listener of listeners) listener()
}

const write = (next: Stored): void => {
  localStorage.setItem(accountsKey, JSON.stringify(next))
  notify()
}

/** React renders between two listeners of an event. With only one, no component outlives its account. */
const subscribe = (listener: () => void): () => void => {
  // Nothing has listened to the storage since the first render.
  if (listeners.size === 0) rendered = currentOfTab()
  listeners.add(listener)
  // A page in the back/forward cache can miss storage events.
  for (const name of ["storage", "pageshow"]) window.addEventListener(name, notify)
  return () => void listeners.delete(listener)
}

/** Adds an account, or replaces its token, and switches to it. */
export const add = (account: Account, token: string): void => {
  const { acct, avatar, displayName, id } = account
  setTabAccount(id)
  write({
    accounts: [...current().accounts.filter((one) => one.id !== id), { id, acct, displayName, avatar, token }],
    current: id
  })
}

export const has = (id: string): boolean => current().accounts.some((one) => one.id === id)

/** Adds an account that the storage has lost. The account in use stays, and so does a newer login. */
export const restore = (account: SignedIn): void => {
  if (!has(account.id)) write({ accounts: [...current().accounts, account], current: current().current ?? account.id })
}

/**
 * Stores the new name and picture of an account. The answer may come after a switch or a log-out, so nothing else
 * changes.
 */
export const updateProfile = (
  { acct, avatar, displayName, id }: Pick<Account, "acct" | "avatar" | "displayName" | "id">
): void => {
  const accounts = current().accounts.map((one) => one.id === id ? { ...one, acct, displayName, avatar } : one)
  if (JSON.stringify(accounts) !== JSON.stringify(current().accounts)) write({ ...current(), accounts })
}

/** Whether this browser still has that log-in. */
export const isSignedIn = ({ token }: SignedIn): boolean => current().accounts.some((one) => one.token === token)

/** Ignores an account that has logged out, such as that of an old push notification. */
export const switchTo = (id: string): void => {
  if (!has(id)) return
  setTabAccount(id)
  write({ ...current(), current: id })
}

/** Forgets an account and what it has read. If this tab used it and `maySwitch`, the first of the others follows. */
export const remove = (id: string, maySwitch = true): void => {
  const accounts = current().accounts.filter((one) => one.id !== id)
  if (maySwitch && tabAccount === id) setTabAccount(accounts[0]?.id)
  write({ accounts, current: current().current === id ? accounts[0]?.id : current().current })
  forgetPlace(id)
  void deleteCopies()
}

export const useAccounts = (): Stored => useSyncExternalStore(subscribe, () => rendered ??= currentOfTab(), () => none)

const inUse = ({ accounts, current: id }: Stored): SignedIn | undefined => accounts.find((one) => one.id === id)

/** Returns the account in use. Undefined if nobody is logged in. */
export const useMe = (): SignedIn | undefined => inUse(useAccounts())

/** The same outside of components. */
export const currentAccount = (): SignedIn | undefined => inUse(currentOfTab())
