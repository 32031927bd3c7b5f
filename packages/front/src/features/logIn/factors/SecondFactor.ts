/** Keeps a password from being enough for an account that has a second factor. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { isSecondFactor, type LoginMethods } from "@rookery/store/logIn/LogInStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import { ApiError } from "../../../http/Errors.ts"
import * as Codes from "./Codes.ts"

/** The password was right. A caller that does not know this error refuses the log-in, as with any other. */
export class Missing extends ApiError {
  readonly account: AccountId

  constructor(account: AccountId, description: string) {
    super({ status: 400, error: "invalid_grant", description })
    this.account = account
  }
}

const noCode = "This account has a second factor. Send a code of its authenticator app or a recovery code as otp, " +
  "or use the authorization page."

/** Fails unless the account has no second factor, or `code` is right. */
export const check = (
  store: LoginMethods,
  account: AccountId,
  code = ""
): Effect.Effect<void, ApiError | StoreError> =>
  Effect.gen(function*() {
    if (!(yield* store.methods(account)).some(isSecondFactor)) return
    if (code !== "" && (yield* Codes.use(store, account, code))) return
    return yield* Effect.fail(new Missing(account, code === "" ? noCode : "The code is wrong, or has been used."))
  })
