/** Helpers for admin routes: access checks, and the reason that an admin gives for an action. */
import * as Moderation from "@rookery/domain/Moderation"
import * as TextLength from "@rookery/domain/TextLength"
import type { AuditInfo } from "@rookery/store/ModerationStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../Deps.ts"
import { forbidden, invalid } from "../http/Errors.ts"
import * as Input from "../http/Input.ts"
import { core, documented, personal, type Request, type Route, type RouteDoc } from "../http/Route.ts"
import type { Account } from "../oauth/Identity.ts"

type Handle = Parameters<typeof personal>[3]

export const notAllowed = forbidden("This action is not allowed")

/**
 * A route for admins, which also needs a scope. Each call reads from the database whether the account is still an admin. It is `core`, since
 * admins are needed most while many people come.
 */
export const administrative = (
  deps: Pick<Deps, "accounts">,
  method: Route["method"],
  pattern: string,
  scope: string,
  doc: RouteDoc,
  handle: Handle
): Route =>
  core(documented(
    personal(method, `/api/x/admin/${pattern}`, scope, (request, me) =>
      Effect.flatMap(deps.accounts.byIds([me.id]), ([row]) => row?.admin === true ? handle(request, me) : Effect.fail(notAllowed))),
    doc
  ))

const decodeReason = Input.decoder(Schema.Struct({ reason: Schema.optionalKey(Schema.NullOr(Input.Text)) }))

/** Describes the `reason` field in the API documentation. */
export const reasonField = { reason: `The reason for the log, at most ${Moderation.commentMax} characters` }

/** Returns who acts and for which reason. */
export const actOf = (request: Request, me: Account) =>
  Effect.flatMap(decodeReason(request.fields), ({ reason }) =>
    TextLength.fits(reason ?? "", Moderation.commentMax)
      ? Effect.succeed<AuditInfo>({ by: me.id, reason: reason ?? "" })
      : Effect.fail(invalid(`Validation failed: Reason is too long (maximum is ${Moderation.commentMax} characters)`)))
