/** Renders reports: for their reporters, in notifications, and with their content for moderators. */
import * as Roles from "@rookery/domain/accounts/Roles"
import type { AccountId } from "@rookery/domain/ids/Ids"
import { erasedAt } from "@rookery/domain/moderation/Reports"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { Report, ReportStore } from "@rookery/store/moderation/reports/ReportStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Clock, Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import * as JsonText from "../../../http/json/JsonText.ts"
import type { Hydrated } from "../../../read/Hydration.ts"
import { optionsOf } from "../../../Settings.ts"
import * as AccountJson from "../../accounts/AccountJson.ts"
import * as Rules from "../../community/Rules.ts"
import type { Status } from "../../posts/PostSchemas.ts"
import * as Evidence from "./Evidence.ts"

export interface Needs extends Pick<Deps, "accounts" | "hydration" | "reader" | "settings"> {
  readonly moderation: ReportStore
}

const timeOf = (millis: number | null): string | null => millis === null ? null : new Date(millis).toISOString()

/** The `Report` entity without its accounts and posts. */
export const entity = (report: Report) => ({
  id: String(report.id),
  action_taken: report.resolvedAt !== null,
  action_taken_at: timeOf(report.resolvedAt),
  category: report.category,
  comment: report.comment,
  forwarded: false,
  created_at: new Date(report.createdAt).toISOString(),
  status_ids: report.posts.map(String),
  rule_ids: report.rules?.length > 0 ? report.rules.map(String) : null,
  collection_ids: null
})

/** The accounts that reports name, each once. */
export const peopleOf = (reports: ReadonlyArray<Report>): ReadonlyArray<AccountId> => [
  ...new Set(
    reports.flatMap((one) => [one.target, one.reporter ?? [], one.assignedTo ?? [], one.resolvedBy ?? []].flat())
  )
]

/** Leaves out deleted accounts. Of one that another datacenter owned, a row without a name remains. */
export const accountsOf = (
  deps: Pick<Deps, "accounts">,
  ids: ReadonlyArray<AccountId>
): Effect.Effect<ReadonlyMap<AccountId | null, AccountRow>, StoreError> =>
  Effect.map(
    ids.length === 0 ? Effect.succeed([]) : deps.accounts.byIds(ids),
    (rows) => new Map(rows.filter(({ username }) => username !== "").map((row) => [row.id, row]))
  )

/** `Report` entities by id, for notifications. */
export const byIds = (
  deps: Needs,
  ids: ReadonlyArray<bigint>
) =>
  Effect.gen(function*() {
    const reports = yield* deps.moderation.reportsByIds(ids)
    const accounts = yield* accountsOf(deps, reports.map(({ target }) => target))
    return new Map(reports.flatMap((report) => {
      const row = accounts.get(report.target)
      return row === undefined
        ? []
        : [[report.id, { ...entity(report), target_account: AccountJson.entity(row, deps.settings) }] as const]
    }))
  })

/** The posts as they are now, by id. */
const statusesOf = (deps: Needs, items: ReadonlyArray<Hydrated | undefined>) =>
  Effect.gen(function*() {
    const present = yield* deps.reader.present(undefined, items.filter((item) => item !== undefined))
    return new Map(JsonText.parse(present).map((status) => [BigInt(status.id), status]))
  })

const changeOf = (deps: Needs, kept: Evidence.Status, now: Status | undefined) => {
  if (now !== undefined) return now.edited_at === kept.edited_at ? null : "edited"
  return deps.hydration.isUnavailable(BigInt(kept.id)) ? null : "deleted"
}

type Statuses = ReadonlyMap<bigint, Status>

/** A copy gets its quoted post as a visitor sees it now, also if the quoting post is deleted. */
const withQuote = ({ quoted_id, ...kept }: Evidence.Status, now: Status | undefined, quoted: Statuses) => {
  if (now !== undefined) return { ...kept, quote: now.quote }
  const quoted_status = quoted_id === undefined ? undefined : quoted.get(BigInt(quoted_id))
  return quoted_status === undefined ? kept : { ...kept, quote: { state: "accepted" as const, quoted_status } }
}

/** The fields that all admin routes share. Posts are the kept copies, where there are some. */
export const withContent = Effect.fnUntraced(function*(deps: Needs, reports: ReadonlyArray<Report>) {
  const days = optionsOf(deps.settings).report_evidence_days
  const now = yield* Clock.currentTimeMillis
  const unexpired = reports.filter(({ resolvedAt }) => (erasedAt(resolvedAt, days) ?? Infinity) > now)
  const evidence = yield* deps.moderation.evidenceOf(unexpired.map(({ id }) => id))
  const copies = new Map([...evidence].map(([id, stored]) => [id, Evidence.show(deps.settings, id, stored)]))
  // No visibility rules apply to the reported posts themselves.
  const reported = yield* deps.hydration.posts([...new Set(reports.flatMap((report) => report.posts))])
  const current = yield* statusesOf(deps, reported)
  const quotedIds = [...copies.values()].flatMap((copy) => [...copy?.statuses.values() ?? []])
    .flatMap(({ quoted_id }) => quoted_id === undefined ? [] : [BigInt(quoted_id)])
  const quoted = yield* statusesOf(deps, yield* deps.reader.visible(undefined, quotedIds, "named"))
  return reports.map((report) => {
    const shown = copies.get(report.id)
    return {
      ...entity(report),
      updated_at: new Date(report.updatedAt).toISOString(),
      automatic: report.isAutomatic,
      rules: Rules.named(deps.settings, report.rules).map(Rules.entity),
      statuses: report.posts.flatMap((id) => {
        const kept = shown?.statuses.get(id)
        return kept === undefined
          ? current.get(id) ?? []
          : {
            ...withQuote(kept, current.get(id), quoted),
            since_report: changeOf(deps, kept, current.get(id))
          } as const
      }),
      evidence: shown === undefined
        ? null
        : { account: shown.profile, days, erased_at: timeOf(erasedAt(report.resolvedAt, days)) }
    }
  })
})

/** The form of `/api/x/admin/reports`, for a reader with this role. */
export const forModerators = (
  deps: Needs,
  role: Roles.Role,
  reports: ReadonlyArray<Report>
) =>
  Effect.gen(function*() {
    const rows = yield* accountsOf(deps, peopleOf(reports))
    const account = (id: AccountId | null) => rows.has(id) ? AccountJson.whole(rows.get(id)!, deps.settings) : null
    return (yield* withContent(deps, reports)).map((shared, i) => {
      const { assignedTo, reporter, resolvedBy, target } = reports[i]!
      return {
        ...shared,
        account: account(reporter),
        target_account: account(target),
        assigned_account: account(assignedTo),
        resolved_by: resolvedBy === null ? null : String(resolvedBy),
        may_act: Roles.mayActOn(role, Roles.of(rows.get(target) ?? { admin: false }))
      }
    })
  })
