/** The error of a request that needs a datacenter which does not answer. Pages explain it in the reader's language. */
import type { Words } from "@rookery/domain/words/Words"
import { ApiError } from "../http/Errors.ts"

/** What the person needs to know: after a sign-up, whether there is an account. */
type Outcome = keyof Words["unreachable"]

export class Unreachable extends ApiError {
  readonly outcome: Outcome

  constructor(error: string, outcome: Outcome = "other", retryAfter = 5) {
    super({ status: 503, error, retryAfter })
    this.outcome = outcome
  }
}
