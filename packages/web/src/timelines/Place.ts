/**
 * Where the reader is in the home timeline. This browser stores it at once. Other devices get it through the markers of
 * the API.
 */
import type { Api } from "../api/Api.ts"
import { isNewer } from "../api/Ids.ts"
import { placeKey } from "../StorageKeys.ts"

export interface Place {
  /** The topmost post on the screen. */
  readonly post: string
  /** The newest post that has been there. A marker has only one id, so other devices do not learn this. */
  readonly newestRead: string
  /** When the reader was there, in milliseconds since 1970. */
  readonly at: number
}

const keyOf = (account: string): string => `${placeKey}-${account}`

const newerOf = (a: string, b: string | undefined): string => b !== undefined && isNewer(b, a) ? b : a

/** Earlier versions stored no `newestRead`. */
const localPlace = (account: string) => JSON.parse(localStorage.getItem(keyOf(account)) ?? "{}") as Partial<Place>

/** Loads the place of the device that was used last. Undefined at the first visit. */
export const loadPlace = async (api: Api, account: string): Promise<Place | undefined> => {
  const { at = 0, newestRead, post } = localPlace(account)
  // Home must also open without markers, for example offline.
  const marker = await api.v1.markers.fetch({ timeline: ["home"] }).then(({ home }) => home, () => undefined)
  const last = marker !== undefined && Date.parse(marker.updatedAt) > at
    ? { post: marker.lastReadId, at: Date.parse(marker.updatedAt) }
    : { post, at }
  return last.post === undefined
    ? undefined
    : { post: last.post, at: last.at, newestRead: newerOf(last.post, newestRead) }
}

/** Markers are sent at least this far apart, in milliseconds. */
const saveMillis = 3_000

/** The marker that was sent last. It never rejects. */
let sending: Promise<unknown> = Promise.resolve()

/**
 * Returns a function that notes which post is at the top of the screen. It sends the marker soon, or when the reader
 * leaves the tab.
 */
export const makeNote = (api: Api, account: string) => {
  let latest = ""
  let timer: ReturnType<typeof setTimeout> | undefined
  const save = (): void => {
    clearTimeout(timer)
    timer = undefined
    document.removeEventListener("visibilitychange", save)
    const isLoggedOut = localPlace(account).post === undefined
    if (isLoggedOut) return
    // If this fails, the next scroll sends a marker again.
    sending = api.v1.markers.create({ home: { lastReadId: latest } }, { requestInit: { keepalive: true } }).catch(
      () => {}
    )
  }
  return (post: string): void => {
    const place: Place = { post, newestRead: newerOf(post, localPlace(account).newestRead), at: Date.now() }
    localStorage.setItem(keyOf(account), JSON.stringify(place))
    if (post === latest) return
    latest = post
    timer ??= setTimeout(save, saveMillis)
    document.addEventListener("visibilitychange", save)
  }
}

/** Removes the place from this browser. */
export const forgetPlace = (account: string): void => localStorage.removeItem(keyOf(account))

/** The longest wait for a marker that is on its way, in milliseconds. */
const sendingMillisMax = 2_000

/** Forgets the place, so that no more markers are sent, and waits for the last one. Call it before the token ends. */
export const stopMarkers = (account: string): Promise<unknown> => {
  forgetPlace(account)
  return Promise.race([sending, new Promise((resolve) => setTimeout(resolve, sendingMillisMax))])
}
