/** What the staff does to accounts: sanctions and deletion as in Mastodon's admin API, and roles. */
import * as Roles from "@rookery/domain/accounts/Roles"
import * as Groups from "@rookery/domain/groups/Groups"
import type { Restriction } from "@rookery/domain/moderation/Sanctions"
import type { SanctionStore } from "@rookery/store/moderation/sanctions/SanctionStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import { ApiError, forbidden, invalid, withCode } from "../../../http/Errors.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import { documented, type Request, type Route } from "../../../http/Route.ts"
import * as AccountChanges from "../../accounts/AccountChanges.ts"
import { anyAccount } from "../../RouteSteps.ts"
import { actOf, administrative, decodeReason, notAllowed, staffRoute } from "../AdminAccess.ts"
import * as ModerationSchemas from "../ModerationSchemas.ts"
import * as AdminAccountJson from "./AdminAccountJson.ts"
import * as SanctionInput from "./SanctionInput.ts"

interface Needs extends Pick<Deps, "bus" | "tokens">, AdminAccountJson.Needs, SanctionInput.Needs {
  readonly sanctions: SanctionStore["Service"]
}

const path = "/api/v1/admin/accounts/:id"
const scope = "admin:write:accounts"

/** Returns the account in the path, if `may` allows the action for its role. */
const targetOf = (deps: Needs, request: Request, may: (target: Roles.Role) => boolean) =>
  Effect.gen(function*() {
    const row = yield* anyAccount(deps, yield* Input.accountId(request.params[0]!))
    if (!may(Roles.of(row))) return yield* Effect.fail(notAllowed)
    if (row.pending !== true) return row
    return yield* Effect.fail(
      withCode(forbidden("This account's sign-up is pending: approve or reject it"), "account_pending")
    )
  })

const shown = (deps: Needs, row: Parameters<typeof AccountChanges.access>[1]) =>
  Effect.andThen(AccountChanges.access(deps, row), Effect.map(AdminAccountJson.one(deps, row.id), Answer.json))

const impose = (deps: Needs) =>
  staffRoute(deps, "moderator", "POST", `${path}/action`, scope, (request, me, role) =>
    Effect.gen(function*() {
      const row = yield* targetOf(deps, request, (target) => Roles.maySanction(role, target))
      const sanction = yield* SanctionInput.read(deps, row.id, request.fields)
      const { by, reason } = yield* actOf(request, me)
      yield* deps.sanctions.impose(sanction, { by, reason: reason === "" ? sanction.text : reason })
      yield* AccountChanges.access(deps, row)
      return Answer.json({})
    }))

const lift = (deps: Needs, verb: string, kind: Restriction, summary: string) =>
  documented(
    staffRoute(deps, "moderator", "POST", `${path}/${verb}`, scope, (request, me, role) =>
      Effect.gen(function*() {
        const row = yield* targetOf(deps, request, (target) => Roles.mayLift(role, target))
        if (row.id === me.id) return yield* Effect.fail(notAllowed)
        yield* deps.sanctions.lift(row.id, kind, yield* actOf(request, me))
        return yield* shown(deps, row)
      })),
    { summary, input: decodeReason, answer: ModerationSchemas.AdminAccount }
  )

const remove = (deps: Needs) =>
  staffRoute(deps, "admin", "DELETE", path, scope, (request, me, role) =>
    Effect.gen(function*() {
      const row = yield* targetOf(deps, request, (target) => Roles.maySanction(role, target))
      if (row.disabledAt === null) return yield* Effect.fail(forbidden("Suspend the account before you delete it"))
      const before = yield* AdminAccountJson.one(deps, row.id)
      yield* deps.sanctions.erase(row.id, yield* actOf(request, me))
      yield* AccountChanges.access(deps, row)
      return Answer.json(before)
    }))

const decodeRole = Input.decoder(Schema.Struct({ role: Schema.Literals(Roles.all) }))

const refusals = {
  Group: withCode(invalid("Validation failed: A group cannot have a role on the server"), "cannot_appoint"),
  LastOwner: withCode(invalid("Validation failed: The server needs an owner: appoint another one first"), "last_owner"),
  Outdated: new ApiError({ status: 409, error: "The role of this account has just changed" })
}

const appoint = (deps: Needs) =>
  administrative(deps, "PUT", "accounts/:id/role", scope, {
    summary:
      "Change the role of an account below your own. Admins appoint moderators, and owners any role. Both may step down",
    input: [decodeRole, decodeReason],
    answer: ModerationSchemas.AdminAccount,
    errors: { 409: "Its role has just changed" }
  }, (request, me, role) =>
    Effect.gen(function*() {
      const { role: to } = yield* decodeRole(request.fields)
      const isOwn = (yield* Input.accountId(request.params[0]!)) === me.id
      const row = yield* targetOf(deps, request, (from) => Roles.mayAppoint(role, isOwn ? "self" : from, to))
      if (to !== "none" && !Groups.isPerson(row)) return yield* Effect.fail(refusals.Group)
      const result = yield* deps.staff.changeRole(row.id, { from: Roles.of(row), to }, yield* actOf(request, me))
      return yield* result === "Changed" ? shown(deps, row) : Effect.fail(refusals[result])
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  documented(impose(deps), {
    summary: "Warn or restrict an account of a lower role",
    input: [SanctionInput.decode, decodeReason],
    fields: {
      type: "`none` is a warning, `silence` limits the account, and `disable` freezes it",
      text: "For the account's owner",
      report_id: "The report that led to it. Its posts and rules count, unless the request names others",
      resolve_reports: "Whether to resolve all open reports about the account",
      reason: "For the log. Default: `text`",
      duration: "Seconds until it ends. Default: never"
    },
    ignored: ["warning_preset_id"],
    answer: Output.empty
  }),
  lift(deps, "unsensitive", "sensitive", "Stop marking an account's media as sensitive"),
  lift(deps, "unsilence", "silence", "Stop limiting an account"),
  lift(deps, "enable", "disable", "Unfreeze an account"),
  lift(deps, "unsuspend", "suspend", "End a suspension"),
  documented(remove(deps), {
    summary: "Delete a suspended account for ever",
    input: decodeReason,
    answer: ModerationSchemas.AdminAccount
  }),
  appoint(deps)
]
