/** Admin routes for reports and for the log of admin actions. They are Rookery's own addition to the API. */
import { AccountId } from "@rookery/domain/ids/Ids"
import type { LogEntry, ModerationStore, Report } from "@rookery/store/moderation/ModerationStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Schema } from "effect"
import type { Deps } from "../../Deps.ts"
import * as Answer from "../../http/Answer.ts"
import { type ApiError, notFound } from "../../http/Errors.ts"
import * as Input from "../../http/input/Input.ts"
import * as LinkHeader from "../../http/LinkHeader.ts"
import type { Request, Route } from "../../http/Route.ts"
import * as AccountJson from "../accounts/AccountJson.ts"
import { pathId as numberIn } from "../notifications/NotificationRoutes.ts"
import { addressOf } from "../RouteSteps.ts"
import { actOf, moderating, reasonField } from "./AdminAccess.ts"
import * as ReportRoutes from "./ReportRoutes.ts"

interface Needs extends Pick<Deps, "accounts" | "hydration" | "reader" | "settings"> {
  readonly moderation: ModerationStore["Service"]
}

const Filter = { account_id: Input.MaybeId, target_account_id: Input.MaybeId, resolved: Schema.optionalKey(Input.Flag) }
const decodeFilter = Input.decoder(Schema.Struct({ ...Filter, ...Input.Paging }))

const accountIn = (value: bigint | "" | null | undefined): AccountId | undefined => {
  const id = Input.idOf(value)
  return id === undefined ? undefined : AccountId.make(id)
}

/** The `Link` header for a page that is sorted by the ids of its rows. */
export const linkOf = (deps: Pick<Deps, "settings">, request: Request, rows: ReadonlyArray<{ readonly id: bigint }>) =>
  LinkHeader.ofPage(
    addressOf(deps, request),
    request.rawQuery,
    LinkHeader.cursorsOf(rows.map(({ id }) => ({ cursor: id })))
  )

/** Loads the accounts and posts that reports name. Admins see them complete, without visibility rules. */
const reportedContent = (deps: Needs, reports: ReadonlyArray<Report>) =>
  Effect.gen(function*() {
    const people = new Set(reports.flatMap(({ reporter, target }) => reporter === null ? [target] : [reporter, target]))
    const rows = people.size === 0 ? [] : yield* deps.accounts.byIds([...people])
    const items = yield* deps.hydration.posts([...new Set(reports.flatMap((report) => report.posts))])
    const present = yield* deps.reader.present(undefined, items.filter((item) => item !== undefined))
    const statuses: ReadonlyArray<{ readonly id: string }> = JSON.parse(present.toString("utf8"))
    return {
      accounts: new Map(rows.map((row) => [row.id, AccountJson.whole(row, deps.settings)])),
      statuses: new Map(statuses.map((status) => [status.id, status]))
    }
  })

const entities = (deps: Needs, reports: ReadonlyArray<Report>): Effect.Effect<ReadonlyArray<unknown>, StoreError> =>
  Effect.map(reportedContent(deps, reports), ({ accounts, statuses }) =>
    reports.map((report) => ({
      ...ReportRoutes.entity(report),
      account: (report.reporter === null ? undefined : accounts.get(report.reporter)) ?? null,
      target_account: accounts.get(report.target) ?? null,
      statuses: report.posts.flatMap((id) => statuses.get(String(id)) ?? []),
      resolved_by: report.resolvedBy === null ? null : String(report.resolvedBy)
    })))

const answer =
  "A `Report` with the `account` that made it (null if it was deleted), `target_account`, `statuses` (those that are not deleted) and `resolved_by`"

const list = (deps: Needs) =>
  moderating(deps, "GET", "reports", "admin:read:reports", {
    summary: "Reports, newest first",
    fields: {
      resolved: "`true` for resolved reports instead of open ones",
      account_id: "Only reports by this account",
      target_account_id: "Only reports about this account",
      max_id: "Only reports below this id; `since_id`, `min_id` and `limit` work as everywhere"
    },
    answer: `A list. Each: ${answer}`
  }, (request) =>
    Effect.gen(function*() {
      const { account_id, resolved = false, target_account_id, ...paging } = yield* decodeFilter(request.fields)
      const filter = { resolved, reporter: accountIn(account_id), target: accountIn(target_account_id) }
      const reports = yield* deps.moderation.reports(filter, Input.cursorQuery(paging))
      return { ...Answer.json(yield* entities(deps, reports)), link: linkOf(deps, request, reports) }
    }))

const shown = (deps: Needs, report: Report | undefined): Effect.Effect<Answer.Answer, ApiError | StoreError> =>
  report === undefined ? Effect.fail(notFound()) : Effect.map(entities(deps, [report]), ([one]) => Answer.json(one))

const read = (deps: Needs) =>
  moderating(
    deps,
    "GET",
    "reports/:id",
    "admin:read:reports",
    { summary: "One report", answer },
    (request) =>
      Effect.flatMap(
        numberIn(request.params[0]!),
        (id) => Effect.flatMap(deps.moderation.reportById(id), (report) => shown(deps, report))
      )
  )

const setResolved = (deps: Needs, verb: "resolve" | "reopen") =>
  moderating(deps, "POST", `reports/:id/${verb}`, "admin:write:reports", {
    summary: verb === "resolve" ? "Resolve a report" : "Reopen a report",
    fields: reasonField,
    answer
  }, (request, me) =>
    Effect.gen(function*() {
      const id = yield* numberIn(request.params[0]!)
      return yield* shown(deps, yield* deps.moderation.setResolved(id, verb === "resolve", yield* actOf(request, me)))
    }))

const logEntity = (entry: LogEntry) => ({
  id: String(entry.id),
  at: new Date(entry.at).toISOString(),
  by: entry.by === null ? null : String(entry.by),
  action: entry.action,
  account_id: entry.account === null ? null : String(entry.account),
  subject: entry.subject,
  post_id: entry.post === null ? null : String(entry.post),
  report_id: entry.report === null ? null : String(entry.report),
  reason: entry.reason
})

const log = (deps: Needs) =>
  moderating(deps, "GET", "log", "admin:read", {
    summary: "The log of admin actions, newest first",
    fields: {
      account_id: "Only actions on this account",
      max_id: "Only entries below this id; `since_id`, `min_id` and `limit` work as everywhere"
    },
    answer:
      "A list of `{id, at, by, action, account_id, subject, post_id, report_id, reason}`; `by` is null for an operator at the terminal"
  }, (request) =>
    Effect.gen(function*() {
      const { account_id, ...paging } = yield* decodeFilter(request.fields)
      const entries = yield* deps.moderation.log(accountIn(account_id), Input.cursorQuery(paging))
      return { ...Answer.json(entries.map(logEntity)), link: linkOf(deps, request, entries) }
    }))

export const routes = (deps: Needs): ReadonlyArray<Route> => [
  list(deps),
  read(deps),
  setResolved(deps, "resolve"),
  setResolved(deps, "reopen"),
  log(deps)
]
