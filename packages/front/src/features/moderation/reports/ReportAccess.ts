/** Which reports a member of the staff may read, and act on. */
import * as Roles from "@rookery/domain/accounts/Roles"
import { AccountId } from "@rookery/domain/ids/Ids"
import type { Report, ReportStore } from "@rookery/store/moderation/reports/ReportStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import type { Deps } from "../../../Deps.ts"
import { type ApiError, notFound } from "../../../http/Errors.ts"
import * as Input from "../../../http/input/Input.ts"
import type { Request } from "../../../http/Route.ts"
import type { Account } from "../../auth/Identity.ts"
import { idIn } from "../../RouteSteps.ts"
import { notAllowed } from "../AdminAccess.ts"

export interface Needs extends Pick<Deps, "accounts"> {
  readonly moderation: ReportStore
}

type Result<A> = Effect.Effect<A, ApiError | StoreError>

/** A report about the caller is missing for them, so that they learn nothing of it. */
const allReadable = (deps: Needs, me: Account, ids: ReadonlyArray<bigint>): Result<ReadonlyArray<Report>> =>
  Effect.filterOrFail(
    deps.moderation.reportsByIds(ids),
    (reports) => reports.length === new Set(ids).size && reports.every(({ target }) => target !== me.id),
    () => notFound()
  ).pipe(Effect.tap((reports) => deps.moderation.logGroupReadings(me.id, reports)))

/** Fails with 403 if one of the reports is about somebody with a higher role. */
export const allChangeable = (
  deps: Needs,
  me: Account,
  role: Roles.Role,
  ids: ReadonlyArray<bigint>
): Result<ReadonlyArray<Report>> =>
  Effect.gen(function*() {
    const reports = yield* allReadable(deps, me, ids)
    const targets = yield* deps.accounts.byIds(reports.map(({ target }) => target))
    return targets.every((row) => Roles.mayActOn(role, Roles.of(row))) ? reports : yield* Effect.fail(notAllowed)
  })

/** Returns the report that the path names. */
export const readable = (deps: Needs, request: Request, me: Account): Result<Report> =>
  Effect.flatMap(idIn(request), (id) => Effect.map(allReadable(deps, me, [id]), ([one]) => one!))

export const changeable = (deps: Needs, request: Request, me: Account, role: Roles.Role): Result<Report> =>
  Effect.flatMap(idIn(request), (id) => Effect.map(allChangeable(deps, me, role, [id]), ([one]) => one!))

/** Describes the fields of `decodeFilter`. */
export const filterFields = {
  resolved: "`true` for resolved reports instead of open ones",
  account_id: "Only reports by this account",
  target_account_id: "Only reports about this account",
  assigned_account_id: "Only reports that are assigned to this account"
}

export const decodeFilter = Input.decoder(Schema.Struct({
  account_id: Input.MaybeId,
  target_account_id: Input.MaybeId,
  assigned_account_id: Input.MaybeId,
  resolved: Input.maybe(Input.Flag),
  ...Input.Paging
}))

export const accountIn = (value: bigint | "" | null | undefined): AccountId | undefined => {
  const id = Input.idOf(value)
  return id === undefined ? undefined : AccountId.make(id)
}

/** Returns the page of reports that the request asks for. */
export const listed = (deps: Needs, request: Request, me: Account): Result<ReadonlyArray<Report>> =>
  Effect.flatMap(decodeFilter(request.fields), (input) =>
    deps.moderation.reports({
      resolved: input.resolved ?? false,
      reporter: accountIn(input.account_id),
      target: accountIn(input.target_account_id),
      assignedTo: accountIn(input.assigned_account_id),
      reader: me.id
    }, Input.cursorQuery(input))).pipe(Effect.tap((reports) => deps.moderation.logGroupReadings(me.id, reports)))
