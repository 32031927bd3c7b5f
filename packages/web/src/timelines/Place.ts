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

/** A marker is sent when the place has rested for so long, in milliseconds. */
const restMillis = 10_000
/** During steady scrolling, the wait starts again only for so long, in milliseconds. */
const postponedMillisMax = 60_000

/** An older place is not sent, since it could replace a later one of another device. In milliseconds. */
const ageMillisMax = 120_000

/** Events of the window. Safari may close a tab without `visibilitychange`. */
const leaving = ["visibilitychange", "pagehide", "blur"]

/** The marker that was sent last. It never rejects. */
let sending: Promise<unknown> = Promise.resolve()

/** By account: the function that sends a place which the server lacks. */
const unsent = new Map<string, () => void>()

/** A tab that becomes visible sends nothing, since the reader may have gone on with another device. */
const sendAll = ({ type }: Event): void => {
  if (type !== "visibilitychange" || document.hidden) unsent.forEach((send) => send())
}

export const storePlace = (account: string, post: string): Place => {
  const place: Place = { post, newestRead: newerOf(post, localPlace(account).newestRead), at: Date.now() }
  localStorage.setItem(keyOf(account), JSON.stringify(place))
  return place
}

/** Sends the stored place, which may be that of another tab. After a log-out there is none. */
export const sendMarker = (api: Api, account: string, onFailure: () => void): void => {
  const { at = 0, post } = localPlace(account)
  if (post === undefined || Date.now() - at > ageMillisMax) return
  sending = api.v1.markers.create({ home: { lastReadId: post } }, { requestInit: { keepalive: true } }).catch(onFailure)
}

/**
 * Returns a function that notes which post is at the top of the screen. It sends the marker when the reader rests, or
 * leaves the tab.
 */
export const makeNote = (api: Api, account: string) => {
  let latest = ""
  let unsentSince = Infinity
  let timer: ReturnType<typeof setTimeout> | undefined
  const send = (): void => {
    clearTimeout(timer)
    unsentSince = Infinity
    unsent.delete(account)
    sendMarker(api, account, () => unsent.set(account, send))
  }
  return (post: string): void => {
    const place = storePlace(account, post)
    if (post === latest) return
    latest = post
    unsent.set(account, send)
    for (const event of leaving) window.addEventListener(event, sendAll)
    unsentSince = Math.min(unsentSince, place.at)
    if (place.at - unsentSince > postponedMillisMax) return
    clearTimeout(timer)
    timer = setTimeout(send, restMillis)
  }
}

/** Removes the place from this browser. */
export const forgetPlace = (account: string): void => localStorage.removeItem(keyOf(account))

/** The longest wait for a marker that is on its way, in milliseconds. */
const sendingMillisMax = 2_000

/** Sends the last marker, waits for it, and forgets the place, so that none follows. Call it before the token ends. */
export const stopMarkers = (account: string): Promise<unknown> => {
  unsent.get(account)?.()
  forgetPlace(account)
  return Promise.race([sending, new Promise((resolve) => setTimeout(resolve, sendingMillisMax))])
}
