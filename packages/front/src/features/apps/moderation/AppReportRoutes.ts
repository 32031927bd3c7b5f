/** An app reads and resolves the reports by its accounts about its accounts. Nothing here names a member of the staff. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Audience from "@rookery/domain/posts/Audience"
import type { App, AppStore } from "@rookery/store/apps/AppStore"
import type { Report } from "@rookery/store/moderation/reports/ReportStore"
import { Effect, Schema } from "effect"
import * as Answer from "../../../http/Answer.ts"
import * as Input from "../../../http/input/Input.ts"
import * as Output from "../../../http/Output.ts"
import type { Request, Route } from "../../../http/Route.ts"
import * as AccountJson from "../../accounts/AccountJson.ts"
import * as AccountSchemas from "../../accounts/AccountSchemas.ts"
import { decodeReason } from "../../moderation/AdminAccess.ts"
import type * as Evidence from "../../moderation/reports/Evidence.ts"
import { filterFields } from "../../moderation/reports/ReportAccess.ts"
import * as ReportJson from "../../moderation/reports/ReportJson.ts"
import * as ReportSchemas from "../../moderation/reports/ReportSchemas.ts"
import { found, idIn, linkOf } from "../../RouteSteps.ts"
import { serverPath } from "../AppAccess.ts"
import * as AppModeration from "./AppModeration.ts"

interface Needs extends ReportJson.Needs {
  readonly apps: AppStore["Service"]
}

const path = `${serverPath}reports`

const AppReport = Output.entity("AppReport", "A report by an account of an app about another one", () => ({
  ...ReportSchemas.content(),
  account: Output.about(Output.orNull(AccountSchemas.Account), "Who made it"),
  target_account: Output.orNull(AccountSchemas.Account),
  ...Output.each(
    ["account_external_id", "target_account_external_id"],
    Output.about(Output.orNull(Output.Text), "The app's own id")
  )
}))

/** A copy of a deleted post has only its JSON to tell. */
const isInPrivateGroup = ({ group, visibility }: Pick<Evidence.Status, "group" | "visibility">): boolean =>
  group !== undefined && visibility === Audience.shownAs("privateGroup")

const entitiesOf = Effect.fnUntraced(function*(deps: Needs, app: App, reports: ReadonlyArray<Report>) {
  const people = [...new Set(reports.flatMap(({ reporter, target }) => [reporter ?? [], target].flat()))]
  const [rows, externalIds] = [
    yield* ReportJson.accountsOf(deps, people),
    yield* deps.apps.externalIdsOf(app.id, people)
  ]
  const account = (id: AccountId | null) => rows.has(id) ? AccountJson.whole(rows.get(id)!, deps.settings) : null
  const externalId = (id: AccountId | null) => id === null ? null : externalIds.get(id) ?? null
  return (yield* ReportJson.withContent(deps, reports)).map((shared, i) => {
    const { reporter, target } = reports[i]!
    const statuses = shared.statuses.filter((status) => !isInPrivateGroup(status))
    return {
      ...shared,
      statuses,
      status_ids: statuses.map(({ id }) => id),
      account: account(reporter),
      account_external_id: externalId(reporter),
      target_account: account(target),
      target_account_external_id: externalId(target)
    }
  })
})

const reportIn = (deps: Needs, request: Request, app: App) =>
  idIn(request).pipe(Effect.flatMap((id) => deps.moderation.reportOfApp(app.id, id)), Effect.flatMap(found))

const answer = (deps: Needs, app: App, report: Report) =>
  Effect.map(entitiesOf(deps, app, [report]), ([one]) => Answer.json(one!))

const decodeFilter = Input.decoder(Schema.Struct({ resolved: Input.maybe(Input.Flag), ...Input.Paging }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  AppModeration.moderating(
    "GET",
    path,
    {
      summary:
        "The reports by accounts of the app about its accounts, newest first, without the posts of private groups",
      input: decodeFilter,
      fields: { resolved: filterFields.resolved },
      answer: Output.paged(AppReport)
    },
    Effect.fnUntraced(function*(request, app) {
      const input = yield* decodeFilter(request.fields)
      const filter = { resolved: input.resolved ?? false, reporter: undefined, target: undefined, app: app.id }
      const reports = yield* deps.moderation.reports(filter, Input.cursorQuery(input))
      return { ...Answer.json(yield* entitiesOf(deps, app, reports)), link: linkOf(deps, request, reports) }
    })
  ),
  AppModeration.moderating(
    "GET",
    `${path}/:id`,
    { summary: "One report by an account of the app about another one", answer: AppReport },
    (request, app) => Effect.flatMap(reportIn(deps, request, app), (report) => answer(deps, app, report))
  ),
  AppModeration.moderating(
    "POST",
    `${path}/:id/resolve`,
    { summary: "Resolve such a report, also for the staff", input: decodeReason, answer: AppReport },
    Effect.fnUntraced(function*(request, app) {
      const { id } = yield* reportIn(deps, request, app)
      const resolved = yield* deps.moderation.setResolved(id, true, yield* AppModeration.actOf(request, app))
      return yield* answer(deps, app, yield* found(resolved))
    })
  )
]
