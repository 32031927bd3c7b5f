/** Lets the staff hold open sign-ups for approval. A hold only adds to the owner's mode of sign-up. */
import type { Role } from "@rookery/domain/accounts/Roles"
import { holdHours, holdHoursMax } from "@rookery/domain/signUp/Surges"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { refuse } from "../../http/input/Checks.ts"
import * as Input from "../../http/input/Input.ts"
import * as Output from "../../http/Output.ts"
import type { Route } from "../../http/Route.ts"
import { actOf, decodeReason, moderating, requireRank } from "../moderation/AdminAccess.ts"
import type { Joining } from "./Joining.ts"

interface Needs extends Pick<Deps, "accounts"> {
  readonly joining: Joining
}

const decodeHours = Input.decoder(Schema.Struct({ hours: Input.WholeNumber }))

/** Returns the current hold. Fails if a higher role has started it. */
const changeable = (deps: Needs, role: Role) =>
  Effect.tap(
    deps.joining.store.hold.current,
    (hold) => hold?.isActive && hold.by !== null ? requireRank(deps, role, hold.by) : Effect.void
  )

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  moderating(deps, "PUT", "sign_up_hold", "admin:write:accounts", {
    summary: "Make open sign-ups from all networks wait for approval. The overview shows the hold",
    input: [decodeHours, decodeReason],
    fields: { hours: `From 1 to ${holdHoursMax}. A surge is held for ${holdHours}` },
    answer: Output.empty
  }, (request, me, role) =>
    Effect.gen(function*() {
      const hours = Number((yield* decodeHours(request.fields)).hours)
      if (hours < 1 || hours > holdHoursMax) return yield* refuse(`Hours must be from 1 to ${holdHoursMax}`)
      yield* changeable(deps, role)
      yield* deps.joining.store.hold.start(hours, yield* actOf(request, me))
      return Answer.json({})
    })),
  moderating(deps, "DELETE", "sign_up_hold", "admin:write:accounts", {
    summary: "End the hold and dismiss its surge, unless a higher role has started it. Pending accounts stay pending",
    input: decodeReason,
    answer: Output.empty
  }, (request, me, role) =>
    Effect.gen(function*() {
      const audit = yield* actOf(request, me)
      if ((yield* changeable(deps, role)) !== undefined) yield* deps.joining.store.hold.end(audit)
      return Answer.json({})
    }))
]
