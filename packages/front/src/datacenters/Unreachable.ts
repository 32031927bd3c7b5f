/** The error of a request that needs a datacenter which does not answer. Pages explain it in the reader's language. */
import type { Words } from "@rookery/domain/words/Words"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { DatacenterUnreachable } from "../features/auth/Registry.ts"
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

export const orUnavailable = <A>(
  call: Effect.Effect<A, ApiError | DatacenterUnreachable | StoreError>
): Effect.Effect<A, ApiError | StoreError> =>
  Effect.catchTag(
    call,
    "DatacenterUnreachable",
    ({ datacenter }) => Effect.fail(new Unreachable(`The datacenter ${datacenter} cannot be reached: try again later`))
  )
