/**
 * Cookies of a browser on the log-in page. One has a secret for the current log-in. Forms contain a digest of it, so
 * that only our own pages can send them. The other lasts for months, and only shows that somebody has logged in with
 * this browser before. A third one marks the browser in which a pending account was made.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { knownPlaceDays, type OAuthStore } from "@rookery/store/auth/OAuthStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Clock, Effect } from "effect"
import type { IncomingHttpHeaders } from "node:http"
import type { Deps } from "../../Deps.ts"
import * as Input from "../../http/input/Input.ts"
import type { Request } from "../../http/Route.ts"
import * as Clients from "../auth/Clients.ts"
import * as Secrets from "../auth/Secrets.ts"
import * as Cookies from "./Cookies.ts"
import * as Places from "./Places.ts"

interface Needs extends Pick<Deps, "settings"> {
  readonly oauth: OAuthStore["Service"]
}

const names = { login: "rookery_authorize", device: "rookery_device", signUp: "rookery_sign_up" }

/** Form field that proves that the form comes from our page. */
export const csrfField = "form_key"

export interface BrowserSession {
  readonly secret: string
  /** Secret of the browser. It stays the same when another person logs in. */
  readonly device: string
  /** Who is logged in. */
  readonly account: AccountId | undefined
  /** Headers that set the browser's cookie. Empty if it has one. */
  readonly headers: ReadonlyArray<string>
}

/** Returns the first cookie with this name whose value has the format of our secrets. */
const cookieIn = (headers: IncomingHttpHeaders, fullName: string): string | undefined =>
  Cookies.valuesIn(headers, fullName).find(Secrets.isSecret)

const setLogin = (deps: Needs, secret: string) =>
  Cookies.set(deps, names.login, secret, Math.floor(deps.settings.limits.browserLoginMillis / 1_000))

/**
 * Returns the browser's secret without checking it (`read` does that), to find the datacenter that stores the log-in.
 * Before a log-in the secret names no datacenter, and every datacenter can answer.
 */
export const secretIn = (headers: IncomingHttpHeaders): string | undefined =>
  cookieIn(headers, Cookies.securePrefix + names.login) ?? cookieIn(headers, names.login)

/** Reads the browser's cookies. A browser without them gets new secrets. */
export const read = (deps: Needs, request: Request): Effect.Effect<BrowserSession, StoreError> =>
  Effect.suspend((): Effect.Effect<BrowserSession, StoreError> => {
    const known = cookieIn(request.headers, Cookies.fullName(deps, names.login))
    const secret = known ?? Secrets.mintUnstored(deps.settings.secretPrefix)
    const device = cookieIn(request.headers, Cookies.fullName(deps, names.device)) ?? Secrets.mint()
    if (known === undefined) {
      return Effect.succeed({ secret, device, account: undefined, headers: setLogin(deps, secret) })
    }
    return Effect.map(deps.oauth.login(Secrets.digest(secret)), (account) => ({ secret, device, account, headers: [] }))
  })

/** Whether anybody has logged in with this browser, now or earlier. It proves nothing. */
export const hasLoggedIn = (deps: Needs, { headers }: Request): boolean =>
  cookieIn(headers, Cookies.fullName(deps, names.device)) !== undefined

/** As long as the key of a status page is valid. */
const signUpSeconds = 86_400

/** Returns the headers that give the browser the key of its new account's status page. */
export const rememberSignUp = (deps: Needs, key: string): ReadonlyArray<string> =>
  Cookies.set(deps, names.signUp, key, signUpSeconds)

/** The key that `rememberSignUp` has left in the browser, unchecked. */
export const signUpKey = (deps: Needs, { headers }: Request): string | undefined =>
  cookieIn(headers, Cookies.fullName(deps, names.signUp))

/** Returns who has logged in with this browser, but is suspended or frozen. They may only see why, and appeal. */
export const lockedOut = (deps: Needs, browser: BrowserSession): Effect.Effect<AccountId | undefined, StoreError> =>
  browser.account === undefined && browser.headers.length === 0
    ? deps.oauth.lockedOutLogin(Secrets.digest(browser.secret))
    : Effect.succeed(undefined)

export const csrfToken = (browser: BrowserSession): string => Secrets.digest(`form of ${browser.secret}`)

export const readToken = Input.tokens(csrfField)

/**
 * Whether the form is from our page and for this browser. Without a cookie the browser gets a new secret, which matches
 * no form.
 */
export const hasCsrfToken = (browser: BrowserSession, request: Request): boolean =>
  Clients.sameHash(readToken(request.fields)[csrfField], csrfToken(browser))

/**
 * Stores a log-in for an account of this datacenter, and returns its secret. With `place` (`Places.ofDevice`), other
 * people's wrong passwords cannot lock the account out of that browser later.
 */
export const createLogin = (deps: Needs, account: AccountId, place?: string): Effect.Effect<string, StoreError> =>
  Effect.gen(function*() {
    const secret = Secrets.mintFor(account, deps.settings.secretPrefix)
    const now = yield* Clock.currentTimeMillis
    yield* deps.oauth.createLogin(Secrets.digest(secret), account, now + deps.settings.limits.browserLoginMillis)
    if (place !== undefined) yield* deps.oauth.rememberPlaces(account, [place])
    return secret
  })

/** Ends the browser's log-in. Returns the headers that give it the one with this secret. */
export const replaceLogin = (
  deps: Needs,
  before: BrowserSession,
  secret: string
): Effect.Effect<ReadonlyArray<string>, StoreError> =>
  Effect.as(logOut(deps, before), [
    ...setLogin(deps, secret),
    ...Cookies.set(deps, names.device, before.device, knownPlaceDays * 86_400)
  ])

/** Logs a person in with a new secret, which nobody can know yet. Returns the headers that set the cookies. */
export const logIn = (
  deps: Needs,
  before: BrowserSession,
  account: AccountId
): Effect.Effect<ReadonlyArray<string>, StoreError> =>
  Effect.flatMap(
    createLogin(deps, account, Places.ofDevice(account, before.device)),
    (secret) => replaceLogin(deps, before, secret)
  )

/** Also ends the log-in of somebody who is locked out. It would work again when their sanction ends. */
export const logOut = (deps: Needs, browser: BrowserSession): Effect.Effect<void, StoreError> =>
  browser.headers.length > 0 ? Effect.void : deps.oauth.endLogin(Secrets.digest(browser.secret))
