/**
 * What shows that a request is not a stranger's: a right password, a valid key, or an invitation of the staff. The
 * request then counts for the account or the invitation, and its address gets it back (docs/operations/rate-limits.md).
 */
import type { Allowance } from "@rookery/domain/admission/RequestLimits"
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { RateLimits } from "@rookery/store/admission/RateLimits"
import type { Invitation } from "@rookery/store/signUp/SignUpStore"
import { Effect, Record } from "effect"
import type { ApiError } from "../http/Errors.ts"

export interface Proof {
  /** With an invitation, a complete sign-up is an `invitation`, and any step before it an `attempt`. */
  readonly kind: "account" | "attempt" | "invitation" | "unchecked"
  readonly id: bigint
  /** Requests that it covers: this one, and earlier ones that were needed to get here. */
  readonly steps: number
  /** How many people may come with an invitation. */
  readonly people?: number
}

/** A request. Those that are made inside the process have no limits. */
export interface Provable {
  readonly prove?: ((proof: Proof) => Effect.Effect<void, ApiError>) | undefined
}

export const ofAccount = (request: Provable, id: AccountId, steps = 1): Effect.Effect<void, ApiError> =>
  request.prove?.({ kind: "account", id, steps }) ?? Effect.void

/** For a log-in whose password nobody has looked at, so that it was no guess. */
export const ofUnchecked = (request: Provable): Effect.Effect<void, ApiError> =>
  request.prove?.({ kind: "unchecked", id: 0n, steps: 1 }) ?? Effect.void

/** Any member may be able to make invitations, so theirs prove nothing. */
export const isOfStaff = (invitation: Invitation | undefined): invitation is Invitation =>
  invitation?.state === "valid" && invitation.makerRole !== "none"

const expectedMax = 100

const invited =
  (kind: "attempt" | "invitation") =>
  (request: Provable, invitation: Invitation | undefined, steps = 1): Effect.Effect<void, ApiError> => {
    if (request.prove === undefined || !isOfStaff(invitation)) return Effect.void
    const people = Math.min(expectedMax, (invitation.maxUses ?? Infinity) - invitation.uses)
    return request.prove({ kind, id: invitation.id, steps, people })
  }

/** For a step that makes no account, such as a form with a mistake. It takes nothing from people elsewhere. */
export const ofInvitation = invited("attempt")

/** For a correct form. Fails with 429 if it is over the limits of both the invitation and the address. */
export const ofSignUp = invited("invitation")

const allowances = {
  account: { limit: 75, windowSeconds: 300 },
  // Links leak.
  invitation: { limit: 300, windowSeconds: 1_800 },
  // For each invitation and address.
  attempt: { limit: 300, windowSeconds: 1_800 },
  // Bounds the hashes of somebody who has many accounts.
  address: { limit: 3_000, windowSeconds: 300 }
} satisfies Record<string, Allowance>

/** Returns a function that counts a proof, and says whether it is within its limits. */
export const makeCount = (rateLimits: RateLimits["Service"]) => {
  const limiters = Record.map(
    allowances,
    (allowance, name) => rateLimits.limiter({ name: `proofs of an ${name}`, ...allowance })
  )
  return Effect.fnUntraced(function*({ id, kind }: Proof, address: string) {
    const key = kind === "attempt" ? `${id} ${address}` : String(id)
    if (kind !== "unchecked" && !(yield* limiters[kind].take(key)).isAllowed) return false
    return (yield* limiters.address.take(address)).isAllowed
  })
}
