/** Admin routes for reports and for the log of admin actions. They are Rookery's own addition to the API. */
import type { Role } from "@rookery/domain/accounts/Roles"
import type { LogEntry, ModerationStore, Report } from "@rookery/store/moderation/ModerationStore"
import { Effect, Schema } from "effect"
import type { Deps } from "../../../Deps.ts"
import * as Answer from "../../../http/Answer.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import type { Route, RouteDoc } from "../../../http/Route.ts"
import { linkOf } from "../../RouteSteps.ts"
import { moderating } from "../AdminAccess.ts"
import * as ModerationSchemas from "../ModerationSchemas.ts"
import * as ReportAccess from "./ReportAccess.ts"
import { type Change, changes, inputOf } from "./ReportActions.ts"
import * as ReportJson from "./ReportJson.ts"
import * as ReportSchemas from "./ReportSchemas.ts"

interface Needs extends Pick<Deps, "accounts" | "hydration" | "reader" | "settings"> {
  readonly moderation: ModerationStore["Service"]
}

const decodeFilter = Input.decoder(Schema.Struct({ account_id: Input.MaybeId, ...Input.Paging }))

const list = (deps: Needs) =>
  moderating(deps, "GET", "reports", "admin:read:reports", {
    summary: "Reports, newest first, without those about the caller",
    input: ReportAccess.decodeFilter,
    fields: ReportAccess.filterFields,
    answer: Output.paged(ReportSchemas.ModeratedReport)
  }, (request, me, role) =>
    Effect.gen(function*() {
      const reports = yield* ReportAccess.listed(deps, request, me)
      return {
        ...Answer.json(yield* ReportJson.forModerators(deps, role, reports)),
        link: linkOf(deps, request, reports)
      }
    }))

const shown = (deps: ReportJson.Needs, role: Role) => (report: Report) =>
  Effect.map(ReportJson.forModerators(deps, role, [report]), ([one]) => Answer.json(one!))

const read = (deps: Needs) =>
  moderating(
    deps,
    "GET",
    "reports/:id",
    "admin:read:reports",
    { summary: "One report", answer: ReportSchemas.ModeratedReport },
    (request, me, role) => Effect.flatMap(ReportAccess.readable(deps, request, me), shown(deps, role))
  )

/** Makes a route that changes a report, and answers with it. */
export const changeRoute = (
  deps: ReportJson.Needs,
  method: Route["method"],
  pattern: string,
  summary: string,
  change: Change,
  fields: RouteDoc["fields"] = {}
): Route =>
  moderating(
    deps,
    method,
    pattern,
    "admin:write:reports",
    { summary, input: inputOf(change), fields, answer: ReportSchemas.ModeratedReport },
    (request, me, role) => Effect.flatMap(change(deps, request, me, role), shown(deps, role))
  )

const logEntity = (people: Effect.Success<ReturnType<typeof ReportJson.accountsOf>>) => (entry: LogEntry) => ({
  id: String(entry.id),
  at: new Date(entry.at).toISOString(),
  by: entry.by === null ? null : String(entry.by),
  by_username: people.get(entry.by)?.username ?? null,
  by_app: entry.byApp,
  action: entry.action,
  account_id: entry.account === null ? null : String(entry.account),
  account_username: people.get(entry.account)?.username ?? null,
  subject: entry.subject,
  post_id: entry.post === null ? null : String(entry.post),
  report_id: entry.report === null ? null : String(entry.report),
  reason: entry.reason
})

const log = (deps: Needs) =>
  moderating(deps, "GET", "log", "admin:read", {
    summary: "The log of admin actions, newest first",
    input: decodeFilter,
    fields: { account_id: "Only actions on this account" },
    answer: Output.paged(ModerationSchemas.LogEntry)
  }, (request, me) =>
    Effect.gen(function*() {
      const { account_id, ...paging } = yield* decodeFilter(request.fields)
      const entries = yield* deps.moderation.log(ReportAccess.accountIn(account_id), Input.cursorQuery(paging), me.id)
      const named = new Set(entries.flatMap(({ account, by }) => [account ?? [], by ?? []].flat()))
      const people = yield* ReportJson.accountsOf(deps, [...named])
      return { ...Answer.json(entries.map(logEntity(people))), link: linkOf(deps, request, entries) }
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  list(deps),
  read(deps),
  changeRoute(deps, "POST", "reports/:id/resolve", "Resolve a report", changes.resolve),
  changeRoute(deps, "POST", "reports/:id/reopen", "Reopen a report", changes.reopen),
  log(deps)
]
