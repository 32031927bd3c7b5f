/**
 * Scripts cannot see the cookie that keeps a login of the web app. So each has a marker, a cookie with only the account's
 * id and a time. The app reads the markers, and visitors need no request to learn that they have no login.
 */

export interface Marker {
  readonly account: string
  /** When the cookies were set, in milliseconds since 1970. */
  readonly setAt: number
  /** False for a cookie in the form of 0.8, which the app asks the server to replace. */
  readonly isBound: boolean
}

export const markerPrefix = "rookery_account_"

export const nameOf = (account: string): string => markerPrefix + account

export const textOf = ({ isBound, setAt }: Marker): string => `${setAt}${isBound ? "b" : ""}`

/** Reads a `Cookie` header or `document.cookie`. The newest marker comes first. */
export const markersIn = (cookies = ""): ReadonlyArray<Marker> =>
  [...cookies.matchAll(/rookery_account_(\d{1,19})=(\d{1,15})(b?)/g)]
    .map(([, account, setAt, flag]) => ({ account: account!, setAt: Number(setAt), isBound: flag === "b" }))
    .sort((one, other) => other.setAt - one.setAt)
