/** Helpers for admin routes: access checks, and the reason that an admin gives for an action. */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Moderation from "@rookery/domain/moderation/Moderation"
import * as TextLength from "@rookery/domain/text/TextLength"
import type { AuditInfo } from "@rookery/store/moderation/ModerationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import type { Answer } from "../../http/Answer.ts"
import { type ApiError, forbidden, invalid, withCode } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import type { Answers } from "../../http/Output.ts"
import { type Answering, core, type DocOf, documented, personal, type Request, type Route } from "../../http/Route.ts"
import type { Account } from "../auth/Identity.ts"

type Handle<A extends Answer> = (request: Request, me: Account, role: Roles.Role) => Answering<A>

export const notAllowed = withCode(forbidden("This action is not allowed"), "role_required")

const needsSecondFactor = withCode(
  forbidden(
    "The staff of this server needs a second factor: add a passkey or an authenticator app at /settings/security"
  ),
  "second_factor_required"
)

/** Fails for a member of the staff who lacks a second factor that the owner requires. */
export const checkSecondFactor = (deps: Pick<Deps, "accounts">, me: Account) =>
  Effect.flatMap(
    deps.accounts.secondFactor(me.id),
    ({ exists, isRequired }) => isRequired && !exists ? Effect.fail(needsSecondFactor) : Effect.void
  )

/** Reads the account's role from the database. Fails if it is too low, or if a required second factor is missing. */
export const requireRole = (
  deps: Pick<Deps, "accounts">,
  needed: Roles.Role,
  me: Account
): Effect.Effect<Roles.Role, ApiError | StoreError> =>
  Effect.flatMap(deps.accounts.byIds([me.id]), ([row]) => {
    const role = row === undefined ? "none" : Roles.of(row)
    return Roles.isAtLeast(role, needed) ? Effect.as(checkSecondFactor(deps, me), role) : Effect.fail(notAllowed)
  })

/**
 * Makes routes for a role and those above it, at any path. They also need a scope. Each call reads the account's role
 * from the database. They are `core`, since the staff is needed most while many people come.
 */
export const staffRoute = <A extends Answer>(
  deps: Pick<Deps, "accounts">,
  needed: Roles.Role,
  method: Route["method"],
  path: string,
  scope: string,
  handle: Handle<A>
): Route<A> => ({
  ...core(
    personal(
      method,
      path,
      scope,
      (request, me) => Effect.flatMap(requireRole(deps, needed, me), (role) => handle(request, me, role))
    )
  ),
  role: needed
})

/** Fails with 403 if the account has a higher role than the one who acts. */
export const requireRank = (
  deps: Pick<Deps, "accounts">,
  role: Roles.Role,
  account: AccountId
): Effect.Effect<void, ApiError | StoreError> =>
  Effect.flatMap(
    deps.accounts.byIds([account]),
    ([row]) => row === undefined || Roles.mayActOn(role, Roles.of(row)) ? Effect.void : Effect.fail(notAllowed)
  )

/** Makes Rookery's own routes for the staff, below `/api/x/admin/`. */
export const forRole =
  (needed: Roles.Role) =>
  <A extends Answer = never, D extends Answers = never>(
    deps: Pick<Deps, "accounts">,
    method: Route["method"],
    pattern: string,
    scope: string,
    doc: DocOf<A, D>,
    handle: Handle<A>
  ): Route => documented(staffRoute(deps, needed, method, `/api/x/admin/${pattern}`, scope, handle), doc)

export const administrative = forRole("admin")

export const moderating = forRole("moderator")

/** A route that calls `actOf` names this as its `input`. */
export const decodeReason = Input.decoder(
  Schema.Struct({
    reason: Input.maybe(Input.Text).annotateKey({
      description: `The reason for the log, at most ${Moderation.commentMax} characters`
    })
  })
)

export const reasonIn = (request: Request): Effect.Effect<string, ApiError> =>
  Effect.flatMap(decodeReason(request.fields), ({ reason }) =>
    TextLength.fits(reason ?? "", Moderation.commentMax)
      ? Effect.succeed(reason ?? "")
      : Effect.fail(
        withCode(
          invalid(`Validation failed: Reason is too long (maximum is ${Moderation.commentMax} characters)`),
          "too_long",
          Moderation.commentMax
        )
      ))

/** Returns who acts and for which reason. */
export const actOf = (request: Request, me: Account): Effect.Effect<AuditInfo, ApiError> =>
  Effect.map(reasonIn(request), (reason) => ({ by: me.id, reason }))
