/** Gives an account another e-mail address, or sends the link for the awaited one again. */
import * as EmailAddress from "@rookery/domain/accounts/EmailAddress"
import * as EmailSpellings from "@rookery/domain/accounts/EmailSpellings"
import type { RateLimits } from "@rookery/store/admission/RateLimits"
import type { AddressState } from "@rookery/store/signUp/SignUpStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../Deps.ts"
import { type ApiError, type Detail, invalid, tooMany } from "../../http/Errors.ts"
import { wordsFor } from "../../http/input/AcceptLanguage.ts"
import type { Request } from "../../http/Route.ts"
import * as AccountChanges from "../accounts/AccountChanges.ts"
import * as Secrets from "../auth/Secrets.ts"
import * as Cells from "./Cells.ts"
import * as EmailForms from "./EmailForms.ts"
import * as Joining from "./Joining.ts"
import { emailDetails } from "./SignUpRoutes.ts"

export interface Needs extends Pick<Deps, "bus" | "hydration" | "registry" | "settings" | "tokens"> {
  readonly joining: Joining.Joining
  readonly rateLimits: RateLimits["Service"]
}

/** For one account, and for one mailbox, so that nobody fills that of a stranger. */
export const changesPerHour = 5

const refuse = (detail: Detail) =>
  Effect.fail(invalid(`Validation failed: E-mail ${detail.description}`, { email: [detail] }))

export type ChangeAddress = (
  request: Request,
  account: AddressState,
  email: string
) => Effect.Effect<void, ApiError | StoreError>

/** If the server asks for no confirmation, the address counts at once. That also ends the wait of a new account. */
export const make = (deps: Needs): ChangeAddress => {
  const { joining, settings } = deps
  const changes = deps.rateLimits.limiter({ name: "address changes", limit: changesPerHour, windowSeconds: 3_600 })
  const take = (key: string) =>
    Effect.flatMap(
      changes.take(Secrets.digest(key)),
      (usage) => usage.isAllowed ? Effect.void : Effect.fail(tooMany(usage.limit, usage.resetAt))
    )
  return (request, account, typed) =>
    Effect.gen(function*() {
      const email = typed.trim().toLowerCase()
      const isMember = account.waitsFor === null
      if (!EmailAddress.isPublic(email)) return yield* refuse(emailDetails.invalid)
      const isOwn = EmailSpellings.isSame(email, account.email)
      if (isOwn) {
        if (isMember) return yield* joining.store.addresses.cancelChange(account.id)
      } else {
        // A new account must not get around the approval that its real address needs.
        const verdict = yield* Joining.judgeEmail(joining, email, request.address())
        if (verdict === "Blocked" || (verdict === "NeedsApproval" && !isMember)) {
          return yield* refuse(emailDetails.blocked)
        }
      }
      yield* take(String(account.id))
      yield* take(EmailForms.canonicalHashOf(email))
      const write = joining.store.addresses.change({
        account: account.id,
        email,
        language: wordsFor(request).language.code,
        needsConfirmation: Joining.needsConfirmation(settings),
        tellsOldAddress: isMember && settings.mail !== undefined && !EmailSpellings.isSame(email, account.unconfirmed)
      })
      if ((yield* isOwn ? write : Cells.withAddress(deps, email, write)) === "Taken") {
        return yield* refuse(emailDetails.taken)
      }
      joining.proceed()
      if (!isMember) yield* AccountChanges.access(deps, account)
    })
}
