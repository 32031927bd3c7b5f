/** Decisions about many accounts. The routes only record a decision, and a runner carries it out. */
import * as Roles from "@rookery/domain/accounts/Roles"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Batches from "@rookery/domain/moderation/Batches"
import type { Batch, SanctionStore, StaffMember } from "@rookery/store/moderation/sanctions/SanctionStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import { ApiError, withCode } from "../../../http/Errors.ts"
import { refuse } from "../../../http/input/Checks.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import type { Route } from "../../../http/Route.ts"
import { found, idIn } from "../../RouteSteps.ts"
import * as Lists from "../../signUp/Lists.ts"
import { actOf, decodeReason, forRole, moderating } from "../AdminAccess.ts"
import { AccountBatch, RejectedApplicant } from "./BatchSchemas.ts"

interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly sanctions: SanctionStore["Service"]
}

type Shown = Batch & { readonly next_actions: ReadonlyArray<Batches.LaterAction> }

const entityOf = ({ actionAt, actionReason, by, byUsername, createdAt, createdByUsername, id, ...rest }: Shown) => ({
  id: String(id),
  created_at: createdAt.toISOString(),
  created_by_username: createdByUsername,
  action_at: actionAt.toISOString(),
  action_reason: actionReason,
  by: String(by),
  by_username: byUsername,
  ...rest
})

const neededFor: Readonly<Record<Batches.LaterAction, Roles.Role>> = { undo: "moderator", delete: "admin" }

const withNextActions = (deps: Needs, batch: Batch, reader: StaffMember) => {
  const permitted = Batches.laterActions.filter((next) => Roles.isAtLeast(reader.role, neededFor[next]))
  return Effect.map(deps.sanctions.batches.nextActions(batch, reader, permitted), (next) => ({
    ...batch,
    next_actions: next
  }))
}

const answerOf = (deps: Needs, batch: Batch, reader: StaffMember) =>
  Effect.map(withNextActions(deps, batch, reader), (one) => Answer.json(entityOf(one)))

const decodeFilter = Input.decoder(Schema.Struct({ account_id: Input.MaybeId }))

const decodeNew = Input.decoder(Schema.Struct({
  action: Schema.Literals(Batches.firstActions),
  account_ids: Input.listOf(Input.orDigits(Input.Text), Batches.accountsMax)
}))

/** Ids may share a text, since a request has far fewer values than a batch has accounts. */
const idsIn = (values: ReadonlyArray<string>): Effect.Effect<ReadonlyArray<bigint>, ApiError> => {
  const { accountsMax } = Batches
  const parts = values.join().split(",", accountsMax + 1)
  if (parts.length > accountsMax) {
    return refuse(`A batch has at most ${accountsMax} accounts`, "limit_reached", accountsMax)
  }
  const ids = parts.map((part) => Snowflake.parse(part.trim()))
  return ids.every((id) => id !== undefined)
    ? Effect.succeed([...new Set(ids)])
    : refuse(`account_ids: expected an id at position ${ids.indexOf(undefined) + 1}`)
}

const create = (deps: Needs): Route =>
  moderating(deps, "POST", "batches", "admin:write:accounts", {
    summary: "Suspend, approve, reject or vouch for many people of lower roles, in the background. Others are skipped",
    input: [decodeNew, decodeReason],
    fields: { account_ids: `At most ${Batches.accountsMax}. Send more than 900 as one text, separated by commas` },
    answer: AccountBatch
  }, (request, me, role) =>
    Effect.gen(function*() {
      const input = yield* decodeNew(request.fields)
      const ids = yield* idsIn(Input.asList<string>(input.account_ids))
      const batch = yield* deps.sanctions.batches.create(input.action, ids, {
        ...yield* actOf(request, me),
        by: me.id,
        role
      })
      return yield* answerOf(deps, batch, { by: me.id, role })
    }))

const conflicts: Readonly<Record<Batches.LaterAction, string>> = {
  undo: "Only a suspension can be undone, and only before its accounts are deleted",
  delete: "Only the accounts of a finished suspension can be deleted"
}

const setAction = (deps: Needs, action: Batches.LaterAction, summary: string): Route =>
  forRole(neededFor[action])(deps, "POST", `batches/:id/${action}`, "admin:write:accounts", {
    summary,
    input: decodeReason,
    answer: AccountBatch,
    errors: { 409: conflicts[action] }
  }, (request, me, role) =>
    Effect.gen(function*() {
      const decider = { ...yield* actOf(request, me), by: me.id, role }
      const batch = yield* found(yield* deps.sanctions.batches.setAction(yield* idIn(request, 0), action, decider))
      if (batch !== "Conflict") return yield* answerOf(deps, batch, decider)
      return yield* Effect.fail(withCode(new ApiError({ status: 409, error: conflicts[action] }), "conflict"))
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  create(deps),
  moderating(deps, "GET", "batches", "admin:read:accounts", {
    summary: `The batches of the last ${Batches.retentionDays} days, newest first`,
    input: [decodeFilter, Lists.decodePaging],
    fields: { account_id: "Only the batches that this account was selected for" },
    answer: Output.paged(AccountBatch)
  }, (request, me, role) =>
    Effect.gen(function*() {
      const account = Input.idOf((yield* decodeFilter(request.fields)).account_id)
      return yield* Lists.pageAnswer(deps, request, (query) =>
        Effect.flatMap(
          deps.sanctions.batches.page(query, account),
          (batches) => Effect.forEach(batches, (batch) => withNextActions(deps, batch, { by: me.id, role }))
        ), entityOf)
    })),
  moderating(deps, "GET", "batches/:id", "admin:read:accounts", {
    summary: "One batch, with its progress",
    answer: AccountBatch
  }, (request, me, role) =>
    Effect.gen(function*() {
      const batch = yield* found(yield* deps.sanctions.batches.byId(yield* idIn(request, 0)))
      return yield* answerOf(deps, batch, { by: me.id, role })
    })),
  moderating(deps, "GET", "batches/:id/rejected", "admin:read:accounts", {
    summary: "The applicants whom a batch has rejected, newest first",
    input: Lists.decodePaging,
    answer: Output.paged(RejectedApplicant)
  }, (request) =>
    Effect.gen(function*() {
      const { batches } = deps.sanctions
      const { id } = yield* found(yield* batches.byId(yield* idIn(request, 0)))
      return yield* Lists.pageAnswer(
        deps,
        request,
        (query) => batches.rejected(id, query),
        (one) => ({ ...one, id: String(one.id) })
      )
    })),
  setAction(deps, "undo", "Lift the suspensions of a batch, and reopen the reports that it resolved"),
  setAction(deps, "delete", "Delete for ever the accounts that a batch still keeps suspended")
]
