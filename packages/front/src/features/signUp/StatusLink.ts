/** The link to the page that tells a new person what their account waits for. Its key logs nobody in by itself. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { WaitsFor } from "@rookery/domain/signUp/SignUp"
import type { SignUpStore } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { ApiError, forbidden, withCode } from "../../http/Errors.ts"
import * as Secrets from "../auth/Secrets.ts"

export const path = "/sign-up/status"

/** The page of the links in mails. */
export const confirmPath = "/confirm-email"

export interface Needs {
  readonly settings: { readonly secretPrefix?: string }
  readonly joining: { readonly store: SignUpStore["Service"] }
}

/** Returns a path with its query. */
export const make = ({ joining, settings }: Needs, account: AccountId): Effect.Effect<string, StoreError> =>
  Effect.suspend(() => {
    const secret = Secrets.mintFor(account, settings.secretPrefix)
    return Effect.as(joining.store.addresses.createStatusKey(Secrets.digest(secret), account), `${path}?key=${secret}`)
  })

/** The key in a result of `make`. */
export const keyIn = (page: string): string => page.slice(`${path}?key=`.length)

/** For apps. They know Mastodon's sentences. */
export const refusals: Readonly<Record<WaitsFor, ApiError>> = {
  confirmation: withCode(forbidden("Your login is missing a confirmed e-mail address"), "account_pending"),
  approval: withCode(forbidden("Your login is currently pending approval"), "account_pending")
}

/** Ends the log-in of a pending account. A browser is sent on to the status page. */
export const refuseLogIn = (
  { joining, settings }: { readonly [Name in keyof Needs]: Needs[Name] | undefined },
  account: AccountId,
  waitsFor: WaitsFor,
  isPage: boolean
): Effect.Effect<never, ApiError | StoreError> =>
  isPage && joining !== undefined && settings !== undefined
    ? Effect.flatMap(
      make({ joining, settings }, account),
      (location) =>
        Effect.fail(new ApiError({ status: 303, error: refusals[waitsFor].error, headers: ["location", location] }))
    )
    : Effect.fail(refusals[waitsFor])
