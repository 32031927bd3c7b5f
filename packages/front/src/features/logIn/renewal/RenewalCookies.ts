/**
 * Safari may delete what scripts have stored after a week without a visit, but keeps the cookies that a server has set.
 * So an HttpOnly cookie for each account holds the web app's token too. The server stores nothing else: the cookie ends
 * with the token, names the token's datacenter, and leaves its push subscription in place.
 */
import * as LoginMarkers from "@rookery/domain/internal/accounts/LoginMarkers"
import { Clock, Effect } from "effect"
import type { IncomingHttpHeaders } from "node:http"
import type { Deps } from "../../../Deps.ts"
import * as Secrets from "../../auth/Secrets.ts"
import * as Cookies from "../Cookies.ts"

type Needs = Pick<Deps, "settings">

export const renewPath = "/log-in/renew"

/** The longest time that browsers allow. The app has the cookies set again while it is in use. */
const seconds = 400 * 86_400

/** Every request carries the cookies, about 150 bytes for each account. The oldest are deleted first. */
const accountsMax = 10

/** With this ending, the value has the format of no other secret. */
const ending = ".renewal"

const nameOf = (account: string): string => `rookery_renewal_${account}`

const tokenUnder = (headers: IncomingHttpHeaders, fullName: string): string | undefined =>
  Cookies.valuesIn(headers, fullName).filter((value) => value.endsWith(ending))
    .map((value) => value.slice(0, -ending.length)).find(Secrets.isSecret)

/** The token in an account's cookie, unchecked. */
export const tokenIn = (deps: Needs, headers: IncomingHttpHeaders, account: string): string | undefined =>
  tokenUnder(headers, Cookies.fullName(deps, nameOf(account)))

/** The same under either name. Only for finding the datacenter that checks the token. */
export const secretIn = (headers: IncomingHttpHeaders, account: string): string | undefined =>
  tokenUnder(headers, Cookies.securePrefix + nameOf(account)) ?? tokenUnder(headers, nameOf(account))

/** Returns the headers that delete an account's cookie and its marker. */
export const clear = (deps: Needs, account: string): ReadonlyArray<string> => [
  ...Cookies.set(deps, nameOf(account), "", 0),
  ...Cookies.setForScripts(deps, LoginMarkers.nameOf(account), "", 0)
]

/** Returns the headers that set an account's cookie and its marker. `headers` are those of the request. */
export const set = (
  deps: Needs,
  headers: IncomingHttpHeaders,
  account: string,
  token: string
): Effect.Effect<ReadonlyArray<string>> =>
  Effect.map(Clock.currentTimeMillis, (now) => {
    const others = LoginMarkers.markersIn(headers.cookie).filter((marker) => marker.account !== account)
    return [
      ...Cookies.set(deps, nameOf(account), token + ending, seconds),
      ...Cookies.setForScripts(deps, LoginMarkers.nameOf(account), String(now), seconds),
      ...others.length >= accountsMax ? clear(deps, others.at(-1)!.account) : []
    ]
  })
