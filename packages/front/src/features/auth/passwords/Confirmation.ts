/** Asks people to prove who they are before they change their account. */
import type { Credentials } from "@rookery/store/accounts/AccountStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { type ApiError, invalid } from "../../../http/Errors.ts"
import type { Request } from "../../../http/Route.ts"
import { activeAccount } from "../../RouteSteps.ts"
import type { Account } from "../Identity.ts"
import { logIn } from "./LogIn.ts"
import type { Detail } from "./NewPassword.ts"

export type Needs = Parameters<typeof logIn>[0]

const wrong: Detail = { error: "ERR_WRONG", description: "is wrong" }

/**
 * Checks the person's password again, since somebody else may hold their device or token. Wrong ones count like those
 * of a log-in. Returns the account's credentials.
 */
export const confirm = (
  deps: Needs,
  request: Request,
  me: Account,
  password: string | undefined
): Effect.Effect<Credentials, ApiError | StoreError> =>
  Effect.gen(function*() {
    const { username } = yield* activeAccount(deps, me.id)
    const account = yield* logIn(deps, {
      way: "confirmation",
      address: request.address(),
      name: username,
      password: password ?? "",
      device: request.identity!.tokenHash,
      isGone: request.isGone
    })
    const found = yield* deps.accounts.credentials(username)
    return account === undefined || found === undefined
      ? yield* Effect.fail(invalid("The password is wrong", { password: [wrong] }))
      : found
  })
