/** Whose a personal invitation is. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { Invitation } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import { type ApiError, forbidden, withCode } from "../../../http/Errors.ts"
import * as Cells from "../Cells.ts"
import type { Joining } from "../Joining.ts"

type Needs = Pick<Deps, "registry"> & { readonly joining: Joining }

/** While no account has proven its address, it is `unknown`: its person may have another address here. */
export const owners = ["me", "other", "unknown"] as const

/** `me` is undefined for somebody who signs up. */
export const ownerOf = (
  deps: Needs,
  { addressee, invitee }: Invitation,
  me: AccountId | undefined
): Effect.Effect<(typeof owners)[number], ApiError | StoreError> => {
  if (addressee) return Effect.succeed(addressee === me ? "me" : "other")
  const email = invitee?.email ?? ""
  return Effect.gen(function*() {
    // Unlike the lookup, the first question does not need every cell.
    const isProvenElsewhere = (yield* Cells.hasAddressElsewhere(deps, email)) &&
      (yield* deps.joining.memberLookup.provenAddresses([email])).size > 0
    return isProvenElsewhere ? "other" : "unknown"
  })
}

const refusal = withCode(forbidden("This invitation is for another account"), "invitation_invalid")

const unconfirmed = forbidden("This invitation is for another address. If it is yours, send confirmed=true")

/** An account that wants to use an invitation. `hasConfirmed` is its word that the invitation is meant for it. */
interface Claimant {
  readonly id: AccountId
  readonly hasConfirmed: boolean
}

/** Fails with 403 if the invitation is exclusive, and its person has another account or may not be the claimant. */
export const check = Effect.fnUntraced(function*(deps: Needs, invitation: Invitation, claimant?: Claimant) {
  if (invitation.invitee?.isExclusive !== true) return
  const owner = yield* ownerOf(deps, invitation, claimant?.id)
  if (owner === "other") yield* Effect.fail(refusal)
  if (owner === "unknown" && claimant?.hasConfirmed === false) yield* Effect.fail(unconfirmed)
})
