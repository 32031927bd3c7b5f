/** Renders the `Admin::Report` entity of Mastodon's admin API. */
import type { AccountId, LocalNo } from "@rookery/domain/ids/Ids"
import { type AccountRow, usualSettings } from "@rookery/store/accounts/AccountStore"
import type { Report } from "@rookery/store/moderation/reports/ReportStore"
import { Effect } from "effect"
import * as AccountJson from "../../accounts/AccountJson.ts"
import * as AdminAccountJson from "../sanctions/AdminAccountJson.ts"
import type { Profile } from "./Evidence.ts"
import * as ReportJson from "./ReportJson.ts"

export type Needs = AdminAccountJson.Needs & ReportJson.Needs

const nobody: AccountRow = {
  ...usualSettings,
  id: 0n as AccountId,
  no: 0 as LocalNo,
  shard: 0,
  username: "deleted",
  displayName: "Deleted account",
  note: "",
  locked: false,
  bot: false,
  admin: false,
  discoverable: false,
  fields: [],
  named: [],
  attributionDomains: [],
  defaultPrivacy: "public",
  defaultSensitive: false,
  defaultLanguage: null,
  avatar: null,
  header: null,
  remote: false,
  disabledAt: null,
  followers: 0,
  following: 0,
  statuses: 0,
  lastStatusAt: null
}

const keywordRules: AccountRow = { ...nobody, username: "keyword_rules", displayName: "Keyword rules", bot: true }

/** The entity must have a reporter and a target, also where no such account exists. */
const standIn = (account: Profile): AdminAccountJson.AdminAccount => ({
  id: account.id,
  username: account.username,
  domain: null,
  created_at: account.created_at,
  email: "nobody@account.invalid",
  ip: null,
  ips: [],
  locale: "en",
  invite_request: null,
  role: AccountJson.roleOf(nobody),
  confirmed: true,
  approved: true,
  disabled: true,
  silenced: false,
  suspended: false,
  sensitized: false,
  account
})

export const entities = (
  deps: Needs,
  reports: ReadonlyArray<Report>
) =>
  Effect.gen(function*() {
    const accounts = yield* AdminAccountJson.byIds(deps, ReportJson.peopleOf(reports))
    const find = (id: AccountId | null) => {
      const found = id === null ? undefined : accounts.get(id)
      return found === undefined || found.username === "" ? null : found
    }
    const profileOf = (row: AccountRow): Profile => AccountJson.whole(row, deps.settings)
    return (yield* ReportJson.withContent(deps, reports)).map((shared, i) => {
      const { assignedTo, isAutomatic, reporter, resolvedBy, target } = reports[i]!
      return {
        ...shared,
        account: find(reporter) ?? standIn(profileOf(isAutomatic ? keywordRules : nobody)),
        target_account: find(target) ?? standIn(shared.evidence?.account ?? profileOf({ ...nobody, id: target })),
        assigned_account: find(assignedTo),
        action_taken_by_account: find(resolvedBy)
      }
    })
  })
