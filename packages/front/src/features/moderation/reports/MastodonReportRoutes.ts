/** Reports in Mastodon's admin API. */
import type { Report } from "@rookery/store/moderation/reports/ReportStore"
import { Effect } from "effect"
import * as Answer from "../../../http/Answer.ts"
import * as Output from "../../../http/Output.ts"
import { documented, type Route } from "../../../http/Route.ts"
import { linkOf } from "../../RouteSteps.ts"
import { staffRoute } from "../AdminAccess.ts"
import * as AdminReportJson from "./AdminReportJson.ts"
import * as ReportAccess from "./ReportAccess.ts"
import { type Change, changes, inputOf } from "./ReportActions.ts"
import * as ReportSchemas from "./ReportSchemas.ts"

const root = "/api/v1/admin/reports"

export const routes = (deps: AdminReportJson.Needs): ReadonlyArray<Route> => {
  const shown = (report: Report) => Effect.map(AdminReportJson.entities(deps, [report]), ([one]) => Answer.json(one!))

  const write = (method: Route["method"], path: string, summary: string, change: Change) =>
    documented(
      staffRoute(
        deps,
        "moderator",
        method,
        `${root}/${path}`,
        "admin:write:reports",
        (request, me, role) => Effect.flatMap(change(deps, request, me, role), shown)
      ),
      { summary, input: inputOf(change), answer: ReportSchemas.AdminReport }
    )

  return [
    documented(
      staffRoute(deps, "moderator", "GET", root, "admin:read:reports", (request, me) =>
        Effect.gen(function*() {
          const reports = yield* ReportAccess.listed(deps, request, me)
          return {
            ...Answer.json(yield* AdminReportJson.entities(deps, reports)),
            link: linkOf(deps, request, reports)
          }
        })),
      {
        summary: "Reports, newest first, without those about the caller",
        input: ReportAccess.decodeFilter,
        fields: ReportAccess.filterFields,
        answer: Output.paged(ReportSchemas.AdminReport)
      }
    ),
    documented(
      staffRoute(
        deps,
        "moderator",
        "GET",
        `${root}/:id`,
        "admin:read:reports",
        (request, me) => Effect.flatMap(ReportAccess.readable(deps, request, me), shown)
      ),
      { summary: "One report", answer: ReportSchemas.AdminReport }
    ),
    ...(["PUT", "PATCH"] as const).map((method) =>
      write(method, ":id", "Change the category of a report, or its rules", changes.classify)
    ),
    write("POST", ":id/assign_to_self", "Take a report", changes.assign),
    write("POST", ":id/unassign", "Leave a report to anybody", changes.unassign),
    write("POST", ":id/resolve", "Resolve a report", changes.resolve),
    write("POST", ":id/reopen", "Reopen a report", changes.reopen)
  ]
}
