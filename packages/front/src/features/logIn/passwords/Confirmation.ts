/** Asks people to prove who they are before they change their account. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Credentials } from "@rookery/store/accounts/AccountStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { type ApiError, type Detail, invalid } from "../../../http/Errors.ts"
import type { Request } from "../../../http/Route.ts"
import type { Account } from "../../auth/Identity.ts"
import { remainingAccount } from "../../RouteSteps.ts"
import * as Requirement from "../sso/Requirement.ts"
import * as Steps from "../Steps.ts"
import { type Login, logIn } from "./LogIn.ts"

export type Needs = Parameters<typeof logIn>[0]

export const wrong: Detail = { error: "ERR_WRONG", description: "is wrong" }

export const unconfirmed = invalid(
  "This account has no password, or single sign-on is required: confirm who you are at your provider first " +
    "(in the web app's settings, or with POST /log-in/sso/confirm), or choose one with the link on the log-in page",
  {
    password: [{ error: "ERR_UNCONFIRMED", description: "is replaced by a confirmation, which is missing" }]
  }
)

/** Whether a log-in at the provider takes the place of the account's password. */
export const isByProvider = (deps: Needs, { id, passwordHash }: Credentials): Effect.Effect<boolean, StoreError> =>
  passwordHash === null ? Effect.succeed(true) : Effect.map(Requirement.useOf(deps, id), (use) => use === "nothing")

/**
 * Checks the person's password again, since somebody else may hold their device or token. Wrong ones count like those
 * of a log-in. Somebody who has no password, or must use single sign-on, must instead have just logged in at the
 * provider again. Returns the account's credentials.
 */
export const confirmAs = (
  deps: Needs,
  request: Request,
  id: AccountId,
  holder: { readonly hash: string; readonly device: string },
  password: string | undefined,
  change?: Login["change"]
): Effect.Effect<Credentials, ApiError | StoreError> =>
  Effect.gen(function*() {
    const { username } = yield* remainingAccount(deps, id)
    const found = yield* deps.accounts.credentials(username)
    if (found !== undefined && (yield* isByProvider(deps, found))) {
      const confirmed = yield* Steps.findForToken(deps.oauth, "confirmed", holder.hash)
      return confirmed === undefined ? yield* Effect.fail(unconfirmed) : found
    }
    const account = yield* logIn(deps, {
      way: "confirmation",
      change,
      address: request.address(),
      name: username,
      password: password ?? "",
      device: holder.device,
      isGone: request.isGone
    })
    return account === undefined || found === undefined
      ? yield* Effect.fail(invalid("The password is wrong", { password: [wrong] }))
      : found
  })

/** `confirmAs` for the token of the request. */
export const confirm = (
  deps: Needs,
  request: Request,
  me: Account,
  password: string | undefined,
  change?: Login["change"]
): Effect.Effect<Credentials, ApiError | StoreError> => {
  const { tokenHash } = request.identity!
  return confirmAs(deps, request, me.id, { hash: tokenHash, device: tokenHash }, password, change)
}
