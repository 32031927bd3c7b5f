/** Says in the reader's language what is wrong with the fields of a sign-up, or with a new password. */
import { reasonMax } from "@rookery/domain/signUp/SignUp"
import type { Words } from "@rookery/domain/words/Words"
import type { ApiError, Detail } from "../../http/Errors.ts"
import type { Problems } from "../logIn/AccountPages.ts"
import * as PasswordRules from "../logIn/passwords/PasswordRules.ts"
import { usernameMax } from "./SignUpRoutes.ts"

const sentenceOf = (words: Words, field: string, { description, error }: Detail): string =>
  ({
    ERR_BLANK: words.blank,
    ERR_TAKEN: words.taken,
    ERR_BLOCKED: words.joining.blockedEmail,
    ERR_RESERVED: words.reserved,
    ERR_ACCEPTED: words.notAccepted,
    ERR_TOO_SHORT: words.tooShort(PasswordRules.lengthMin),
    ERR_TOO_LONG: words.tooLong({ username: usernameMax, reason: reasonMax }[field] ?? PasswordRules.lengthMax),
    ERR_INVALID: { username: words.badUsername, email: words.badEmail, password: words.badPassword }[field]
  })[error] ?? `This ${description}.`

/** Returns the first problem of each field, as a sentence. */
export const problemsOf = (words: Words, { details }: ApiError): Problems =>
  Object.fromEntries(
    Object.entries((details ?? {}) as Record<string, readonly [Detail]>).map((
      [field, [first]]
    ) => [field, sentenceOf(words, field, first)])
  )
