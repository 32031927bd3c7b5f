/**
 * The browser's history, for an app whose pages stay in memory. Each entry has a key, so that going back shows the same
 * page again and not a new one with the same address.
 */
import { useEffectEvent, useLayoutEffect, useSyncExternalStore } from "react"
import { HistoryStack } from "./HistoryStack.ts"

export interface Entry {
  readonly key: string
  readonly path: string
  /** The query, with its question mark, or an empty string. */
  readonly search: string
}

/** All visits of the start page are one page, so that the link to home also returns to the reader's place. */
export const startPage: Entry = { key: "start", path: "/", search: "" }

let made: HistoryStack | undefined
let entry: Entry | undefined
const listeners = new Set<() => void>()

const read = (): Entry => {
  const { key } = stack()
  return location.pathname === startPage.path ? startPage : { key, path: location.pathname, search: location.search }
}

const update = (): void => {
  entry = read()
  for (const listener of listeners) listener()
}

/** Made on first use, since the server's renderer imports this file too. */
const stack = (): HistoryStack => {
  if (made === undefined) window.addEventListener("popstate", () => stack().arrived())
  return made ??= new HistoryStack(history, update)
}

const current = (): Entry => entry ??= read()

/** Calls `listener` with each change of page, until the returned function is called. */
export const onNavigation = (listener: () => void): () => void => {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

export const useEntry = (): Entry => useSyncExternalStore(onNavigation, current, current)

/** Opens a page of the app, and closes all overlays. With `replace`, going back skips the page before. */
export const navigate = (address: string, { replace = false } = {}): void => stack().open(address, replace)

/** Records a choice on the current page in its address, for a reload or a copied link. The page stays as it is. */
export const setAddress = (address: string): void => stack().setAddress(address)

/** Closes the current page: goes back, or to the start page if the app started here. */
export const leave = (): void => stack().leave(startPage.path)

/**
 * Opens a page that is not part of the app, such as the log-in. In a menu or dialog, `location.assign` would be
 * cancelled.
 */
export const loadDocument = (address: string): void => stack().unload(() => location.assign(address))

export const closeOverlays = (): void => stack().closeOverlays()

/**
 * Makes a component an overlay while it is mounted and `isOpen`: Back closes it before anything below it, and so does
 * leaving its page. `Late` calls this, and with it every `MenuButton` and `openDialog`.
 */
export const useOverlay = (onClose: () => void, isOpen = true): void => {
  const close = useEffectEvent(onClose)
  useLayoutEffect(() => isOpen ? stack().addOverlay(() => close()) : undefined, [isOpen])
}

/**
 * Says whether the current page is a dialog. Back from a page that a dialog links to does not open the dialog again.
 */
export const useDialogPage = ({ key }: Entry, isDialog: boolean): void =>
  useLayoutEffect(() => void (stack().dialogKey = isDialog ? key : undefined), [key, isDialog])
