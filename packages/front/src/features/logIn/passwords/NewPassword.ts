/** Checks and hashes new passwords. */
import type { Credentials } from "@rookery/store/accounts/AccountStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { FairQueue } from "../../../admission/FairQueue.ts"
import type { Deps } from "../../../Deps.ts"
import { networkOf } from "../../../http/ClientAddress.ts"
import { type ApiError, type Detail, invalid, ssoRequired } from "../../../http/Errors.ts"
import type { Request } from "../../../http/Route.ts"
import * as Requirement from "../sso/Requirement.ts"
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

type Needs = Parameters<typeof Requirement.useOf>[0] & Pick<Deps, "settings"> & { readonly signUpHashes: FairQueue }

/**
 * Returns the hash of a new password for an existing account. Fails with 422 and the details of `field` if the password
 * is too weak, and with 403 if the account must use single sign-on.
 */
export const hashFor = (
  deps: Needs,
  request: Request,
  { email, id, username }: Pick<Credentials, "email" | "id" | "username">,
  password: string,
  field: string
): Effect.Effect<string, ApiError | StoreError> =>
  Effect.gen(function*() {
    if ((yield* Requirement.useOf(deps, id)) === "nothing") return yield* Effect.fail(ssoRequired)
    const words = [...PasswordRules.wordsOf(deps.settings), username, ...(email ?? "").split("@")]
    const problem = passwordProblem(password, words)
    return yield* problem === undefined
      ? deps.signUpHashes(networkOf(request.address()), Passwords.hashPassword(password), request.isGone)
      : Effect.fail(invalid(`The new password ${problem.description}`, { [field]: [problem] }))
  })
