/** Checks and hashes new passwords. */
import type { Credentials } from "@rookery/store/accounts/AccountStore"
import { Effect } from "effect"
import type { FairQueue } from "../../../admission/FairQueue.ts"
import type { Deps } from "../../../Deps.ts"
import { networkOf } from "../../../http/ClientAddress.ts"
import { type ApiError, type Detail, invalid } from "../../../http/Errors.ts"
import type { Request } from "../../../http/Route.ts"
import * as PasswordRules from "./PasswordRules.ts"
import * as Passwords from "./Passwords.ts"

export const blank: Detail = { error: "ERR_BLANK", description: "can't be blank" }

const problems: Readonly<Record<PasswordRules.Problem, Detail>> = {
  TooShort: { error: "ERR_TOO_SHORT", description: `is too short (minimum is ${PasswordRules.lengthMin} characters)` },
  TooLong: { error: "ERR_TOO_LONG", description: `is too long (maximum is ${PasswordRules.lengthMax} characters)` },
  TooCommon: { error: "ERR_INVALID", description: "is easy to guess: it is a common one, or little more than a name" }
}

/** `words` are public names of the person and the server. */
export const passwordProblem = (password: string, words: ReadonlyArray<string>): Detail | undefined => {
  if (password === "") return blank
  const problem = PasswordRules.problemOf(password, words)
  return problem && problems[problem]
}

/**
 * Returns the hash of a new password for an existing account. Fails with 422 and the details of `field` if the password
 * is too weak.
 */
export const hashFor = (
  { settings, signUpHashes }: Pick<Deps, "settings"> & { readonly signUpHashes: FairQueue },
  request: Request,
  { email, username }: Pick<Credentials, "email" | "username">,
  password: string,
  field: string
): Effect.Effect<string, ApiError> => {
  const problem = passwordProblem(password, [...PasswordRules.wordsOf(settings), username, ...(email ?? "").split("@")])
  return problem === undefined
    ? signUpHashes(networkOf(request.address()), Passwords.hashPassword(password), request.isGone)
    : Effect.fail(invalid(`The new password ${problem.description}`, { [field]: [problem] }))
}
