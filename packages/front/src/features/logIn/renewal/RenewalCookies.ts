/**
 * Safari may delete what scripts have stored after a week without a visit, but keeps the cookies that a server has set.
 * So an HttpOnly cookie for each account holds the web app's token too. The server stores nothing else: the cookie ends
 * with the token, names the token's datacenter, and leaves its push subscription in place.
 *
 * Browsers send cookies to every port of a host, so the token's cookie is limited to `renewPath`. A sibling domain can
 * set such a cookie too. It therefore counts only with its binding: a `__Host-` cookie with a hash of the token.
 * Browsers may still hold the unbound cookie of release 0.8, which has the token for all paths. It is read and replaced.
 */
import * as LoginMarkers from "@rookery/domain/accounts/LoginMarkers"
import { Clock, Effect } from "effect"
import type { IncomingHttpHeaders } from "node:http"
import type { Deps } from "../../../Deps.ts"
import * as Secrets from "../../auth/Secrets.ts"
import * as Cookies from "../Cookies.ts"

export type Needs = Pick<Deps, "settings">

type SetCookies = ReadonlyArray<string>

export const renewPath = "/log-in/renew"

/** The longest time that browsers allow. The app has the cookies set again while it is in use. */
const seconds = 400 * 86_400

/** Every request carries about 170 bytes of cookies for each account. The oldest are deleted first. */
const accountsMax = 10

/** Other accounts whose cookies one response binds. Each takes 650 bytes, and nginx allows 4 kB of headers by default. */
const boundAtOnce = 2

/** With this ending, the value has the format of no other secret. */
const ending = ".renewal"

const namesOf = (account: string) => ({
  bound: `rookery_bound_renewal_${account}`,
  binding: `rookery_binding_${account}`,
  unbound: `rookery_renewal_${account}`
})

/** Differs from the digest under which the token is stored. */
const bindingOf = (token: string): string => Secrets.digest(token + ending)

const tokensUnder = (headers: IncomingHttpHeaders, fullName: string): ReadonlyArray<string> =>
  Cookies.valuesIn(headers, fullName).filter((value) => value.endsWith(ending))
    .map((value) => value.slice(0, -ending.length)).filter(Secrets.isSecret)

/** Binding deletes the unbound cookie, so where both exist, the unbound cookie is newer. */
const tokenWithPrefix = (headers: IncomingHttpHeaders, account: string, prefix: string): string | undefined => {
  const { binding, bound, unbound } = namesOf(account)
  const bindings = Cookies.valuesIn(headers, prefix + binding)
  return tokensUnder(headers, prefix + unbound)[0] ??
    tokensUnder(headers, bound).find((token) => bindings.includes(bindingOf(token)))
}

/** The token in an account's cookie, which may have ended. */
export const tokenIn = (deps: Needs, headers: IncomingHttpHeaders, account: string): string | undefined =>
  tokenWithPrefix(headers, account, Cookies.prefixOf(deps))

/** The same with or without TLS. Only for finding the datacenter that checks the token. */
export const secretIn = (headers: IncomingHttpHeaders, account: string): string | undefined =>
  tokenWithPrefix(headers, account, Cookies.securePrefix) ?? tokenWithPrefix(headers, account, "")

/** Returns the headers that delete an account's cookies and its marker. */
export const clear = (deps: Needs, account: string): SetCookies => {
  const { binding, bound, unbound } = namesOf(account)
  return [
    ...Cookies.setForPath(renewPath)(deps, bound, "", 0),
    ...Cookies.set(deps, binding, "", 0),
    ...Cookies.set(deps, unbound, "", 0),
    ...Cookies.setForScripts(deps, LoginMarkers.nameOf(account), "", 0)
  ]
}

const cookiesOf = (
  deps: Needs,
  { account, setAt }: Omit<LoginMarkers.Marker, "isBound">,
  token: string
): SetCookies => {
  const { binding, bound, unbound } = namesOf(account)
  const marker = LoginMarkers.textOf({ account, setAt, isBound: true })
  return [
    ...Cookies.setForPath(renewPath)(deps, bound, token + ending, seconds),
    ...Cookies.set(deps, binding, bindingOf(token), seconds),
    ...Cookies.set(deps, unbound, "", 0),
    ...Cookies.setForScripts(deps, LoginMarkers.nameOf(account), marker, seconds)
  ]
}

const bindSome = (deps: Needs, headers: IncomingHttpHeaders, markers: ReadonlyArray<LoginMarkers.Marker>): SetCookies =>
  markers.flatMap((marker) => {
    const token = marker.isBound ? undefined : tokenIn(deps, headers, marker.account)
    return token === undefined ? [] : [cookiesOf(deps, marker, token)]
  }).slice(0, boundAtOnce).flat()

/**
 * Returns the headers that set an account's cookies and its marker, and replace unbound cookies of the browser's other
 * accounts. `headers` are those of the request.
 */
export const set = Effect.fnUntraced(function*(
  deps: Needs,
  headers: IncomingHttpHeaders,
  account: string,
  token: string
): Effect.fn.Return<SetCookies> {
  const setAt = yield* Clock.currentTimeMillis
  const markers = LoginMarkers.markersIn(headers.cookie)
  const others = markers.filter((marker) => marker.account !== account)
  return [
    ...cookiesOf(deps, { account, setAt }, token),
    ...bindSome(deps, headers, others.slice(0, accountsMax - 1)),
    ...others.length >= accountsMax ? clear(deps, others.at(-1)!.account) : []
  ]
})
