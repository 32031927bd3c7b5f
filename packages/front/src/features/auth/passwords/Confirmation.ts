/** Asks people to prove who they are before they change their account. */
import type { Credentials } from "@rookery/store/accounts/AccountStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { type ApiError, invalid } from "../../../http/Errors.ts"
import type { Request } from "../../../http/Route.ts"
import * as Steps from "../../logIn/Steps.ts"
import { activeAccount } from "../../RouteSteps.ts"
import type { Account } from "../Identity.ts"
import { logIn } from "./LogIn.ts"
import type { Detail } from "./NewPassword.ts"

export type Needs = Parameters<typeof logIn>[0]

export const wrong: Detail = { error: "ERR_WRONG", description: "is wrong" }

const unconfirmed = invalid("This account has no password: confirm who you are at your provider first", {
  password: [{ error: "ERR_UNCONFIRMED", description: "is replaced by a confirmation, which is missing" }]
})

/**
 * Checks the person's password again, since somebody else may hold their device or token. Wrong ones count like those
 * of a log-in. An account without a password must have just logged in at its provider again. Returns the account's
 * credentials.
 */
export const confirm = (
  deps: Needs,
  request: Request,
  me: Account,
  password: string | undefined
): Effect.Effect<Credentials, ApiError | StoreError> =>
  Effect.gen(function*() {
    const { username } = yield* activeAccount(deps, me.id)
    const found = yield* deps.accounts.credentials(username)
    if (found?.passwordHash === null) {
      const confirmed = yield* Steps.findForToken(deps.oauth, "confirmed", request.identity!.tokenHash)
      return confirmed === undefined ? yield* Effect.fail(unconfirmed) : found
    }
    const account = yield* logIn(deps, {
      way: "confirmation",
      address: request.address(),
      name: username,
      password: password ?? "",
      device: request.identity!.tokenHash,
      isGone: request.isGone
    })
    return account === undefined || found === undefined
      ? yield* Effect.fail(invalid("The password is wrong", { password: [wrong] }))
      : found
  })
