/**
 * What is remembered between two steps. Any front may serve the next one, so it is in the database. A key works only
 * for its step and for the browser or token that got it, so it may stand in a URL, and forms need no other proof.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Pending, PendingLogins } from "@rookery/store/logIn/LogInStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Secrets from "../auth/Secrets.ts"
import * as Paths from "./Paths.ts"

interface Needs extends Pick<Deps, "settings"> {
  readonly oauth: PendingLogins
}

/** The data of each step in a browser. `to` is the path that opens at the end. */
interface OfBrowser {
  /** A password or the provider has proved who it is. */
  readonly "second factor": { readonly to: string; readonly way: string; readonly challenge: string }
  /** Nothing is proved yet. */
  readonly passkey: { readonly to: string; readonly challenge: string }
  /** The account has given all its proofs, but single sign-on is required, and it is not linked yet. */
  readonly linking: { readonly to: string }
  /** The person is at the provider. `tokenHash` names who is to be confirmed: a token or a browser. */
  readonly provider: {
    readonly to: string
    readonly purpose: "confirm" | "link" | "link and log in" | "log in"
    readonly issuer: string
    readonly verifier: string
    readonly nonce: string
    readonly tokenHash: string
    /** The key of the step `linking`, for the purpose `link and log in`. */
    readonly linkingKey?: string
    /** The id of the invitation with which the person came. Its code is a secret. */
    readonly invitation?: string
  }
  /** The provider has named somebody who has no account. */
  readonly username: {
    readonly to: string
    readonly issuer: string
    readonly subject: string
    readonly username: string
    readonly email: string
    readonly isEmailVerified: string
    readonly invitation?: string
  }
}

/** The data of each step of a token. */
interface OfToken {
  readonly "new totp": { readonly secret: string }
  readonly "new passkey": { readonly challenge: string }
  /** The person has no password, and has just logged in at the provider again. */
  readonly confirmed: Readonly<Record<string, never>>
}

export interface Step<Name extends keyof OfBrowser> {
  readonly key: string
  readonly account: AccountId | null
  readonly data: OfBrowser[Name]
}

/** A browser, as BrowserSession.ts reads it. */
interface Holder {
  readonly secret: string
}

/** Stands for a browser where steps of a token take its hash. */
export const holderOf = (browser: Holder): string => Secrets.digest(browser.secret)

export const make = <Name extends keyof OfBrowser>(
  step: Name,
  browser: Holder,
  account: AccountId | null,
  data: OfBrowser[Name]
): Pending => ({ step, holderHash: holderOf(browser), account, data })

/** Returns the key. */
export const save = (
  { oauth, settings }: { readonly oauth: PendingLogins; readonly settings: Pick<Needs["settings"], "secretPrefix"> },
  pending: Pending
): Effect.Effect<string, StoreError> =>
  Effect.suspend(() => {
    const key = Secrets.mintFor(pending.account, settings.secretPrefix)
    return Effect.as(oauth.savePending(Secrets.digest(key), pending), key)
  })

export const find = <Name extends keyof OfBrowser>(
  { oauth }: Needs,
  step: Name,
  browser: Holder,
  key: unknown
): Effect.Effect<Step<Name> | undefined, StoreError> =>
  typeof key === "string"
    ? Effect.map(
      oauth.pending(Secrets.digest(key)),
      (found) =>
        found?.step === step && found.holderHash === holderOf(browser)
          ? { key, account: found.account, data: found.data as OfBrowser[Name] }
          : undefined
    )
    : Effect.undefined

/** Returns false if another request has taken the step. */
export const end = ({ oauth }: Needs, { key }: { readonly key: string }): Effect.Effect<boolean, StoreError> =>
  oauth.endPending(Secrets.digest(key))

export const secondFactor = (browser: Holder, account: AccountId, way: string, to: string): Pending =>
  make("second factor", browser, account, { to, way, challenge: Secrets.mint() })

/** Returns the address of the page that asks for the second factor after a right password. */
export const afterPassword = (
  deps: Needs,
  browser: Holder,
  account: AccountId,
  to: string
): Effect.Effect<string, StoreError> =>
  Effect.map(save(deps, secondFactor(browser, account, "page", to)), (key) => Paths.withQuery(Paths.proceed, { key }))

/** A token has at most one of each step. No digest equals this text, so `find` cannot reach it. */
const keyHashOf = (step: keyof OfToken, tokenHash: string): string => `${step} ${tokenHash}`

export const saveForToken = <Name extends keyof OfToken>(
  oauth: PendingLogins,
  step: Name,
  tokenHash: string,
  account: AccountId,
  data: OfToken[Name]
): Effect.Effect<void, StoreError> =>
  oauth.savePending(keyHashOf(step, tokenHash), { step, holderHash: tokenHash, account, data })

export const findForToken = <Name extends keyof OfToken>(
  oauth: PendingLogins,
  step: Name,
  tokenHash: string
): Effect.Effect<OfToken[Name] | undefined, StoreError> =>
  Effect.map(oauth.pending(keyHashOf(step, tokenHash)), (found) => found?.data as OfToken[Name] | undefined)

export const endForToken = (
  oauth: PendingLogins,
  step: keyof OfToken,
  tokenHash: string
): Effect.Effect<boolean, StoreError> => oauth.endPending(keyHashOf(step, tokenHash))
