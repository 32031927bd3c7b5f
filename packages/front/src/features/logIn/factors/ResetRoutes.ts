/** Lets admins help somebody who has lost all second factors. */
import { Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import { notFound } from "../../../http/Errors.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import type { Route } from "../../../http/Route.ts"
import * as AccountChanges from "../../accounts/AccountChanges.ts"
import { actOf, administrative, decodeReason, notAllowed } from "../../moderation/AdminAccess.ts"
import { anyAccount } from "../../RouteSteps.ts"
import * as Owners from "../Owners.ts"

type Needs = Parameters<typeof Owners.resetFactors>[0] & Pick<Deps, "accounts" | "bus" | "hydration" | "tokens">

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  administrative(deps, "POST", "accounts/:id/reset_second_factors", "admin:write:accounts", {
    summary: "Remove the authenticator app, passkeys and recovery codes of a lower role, and end its log-ins",
    input: decodeReason,
    answer: Output.object({ changed: Output.about(Output.Flag, "False if the account had no second factor") })
  }, (request, me, role) =>
    Effect.gen(function*() {
      const row = yield* anyAccount(deps, yield* Input.accountId(request.params[0]!))
      const { reason } = yield* actOf(request, me)
      const result = yield* Owners.resetFactors(deps, row.remote, { account: row.id, by: { id: me.id, role }, reason })
      if (result === "NotFound") return yield* Effect.fail(notFound())
      if (result === "NotAllowed") return yield* Effect.fail(notAllowed)
      yield* AccountChanges.access(deps, row)
      return Answer.json({ changed: result === "Done" })
    }))
]
