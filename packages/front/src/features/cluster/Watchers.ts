/**
 * Checks that somebody is an admin, also while Postgres hangs: the page must be able to show just that. Postgres is asked
 * for each request. Only if it gives no answer does its last one count, for as long as that of a token does.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as RecentKeys from "@rookery/domain/structures/RecentKeys"
import { Effect, Fiber } from "effect"
import type { Deps } from "../../Deps.ts"
import { ApiError, unavailable } from "../../http/Errors.ts"
import { graceMillisMax } from "../../read/WithoutDatabase.ts"
import type { Account } from "../auth/Identity.ts"
import { requireRole } from "../moderation/AdminAccess.ts"

/** How long to wait for Postgres, in milliseconds, for somebody whom it has confirmed, and for others. */
const knownMillis = 400
const unknownMillis = 1_800
const rememberedMax = 100

const cannotCheck = unavailable("Postgres does not respond, so your role cannot be checked", 2)

export const make = (deps: Pick<Deps, "accounts">): (me: Account) => Effect.Effect<void, ApiError> => {
  const confirmedAt = new Map<AccountId, number>()
  return Effect.fnUntraced(function*(me) {
    const isKnown = performance.now() - (confirmedAt.get(me.id) ?? -Infinity) < graceMillisMax
    const withoutAnswer = isKnown ? Effect.void : Effect.fail(cannotCheck)
    // It goes on after the wait, so that even a slow Postgres ends the access of a former admin.
    const check = yield* Effect.forkDetach(
      requireRole(deps, "admin", me).pipe(
        Effect.map(() => RecentKeys.put(confirmedAt, me.id, performance.now(), rememberedMax)),
        Effect.tapError((error) => Effect.sync(() => error instanceof ApiError && confirmedAt.delete(me.id))),
        Effect.catchTag("StoreError", () => withoutAnswer)
      )
    )
    yield* Effect.timeoutOrElse(Fiber.join(check), {
      duration: isKnown ? knownMillis : unknownMillis,
      orElse: () => withoutAnswer
    })
  })
}
