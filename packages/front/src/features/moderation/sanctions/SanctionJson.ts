/** Renders sanctions. The person who has one learns neither who imposed it nor who reported them. */
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { Background, Sanction } from "@rookery/store/moderation/sanctions/SanctionStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import type { Addresses } from "../../../http/Addresses.ts"
import * as AccountJson from "../../accounts/AccountJson.ts"

const timeOf = (millis: number | null): string | null => millis === null ? null : new Date(millis).toISOString()

/** Mastodon's `AccountWarning`. */
export const warning = (sanction: Sanction, target: AccountRow, addresses: Addresses) => ({
  id: String(sanction.id),
  action: sanction.kind,
  text: sanction.text,
  status_ids: sanction.posts.map(String),
  target_account: AccountJson.entity(target, addresses),
  appeal: sanction.appeal && { text: sanction.appeal.text, state: sanction.appeal.state },
  created_at: new Date(sanction.createdAt).toISOString()
})

export const own = (sanction: Sanction, target: AccountRow, addresses: Addresses) => ({
  ...warning(sanction, target, addresses),
  rules: sanction.rules,
  ends_at: timeOf(sanction.endsAt),
  lifted_at: timeOf(sanction.liftedAt),
  active: sanction.isActive
})

export const forStaff = (sanction: Sanction, target: AccountRow, addresses: Addresses, background: Background) => ({
  ...own(sanction, target, addresses),
  target_account: AccountJson.whole(target, addresses),
  by: sanction.by === null ? null : String(sanction.by),
  by_username: background.byUsername,
  reason: background.reason,
  report_id: background.report === null ? null : String(background.report),
  batch_id: background.batch === null ? null : String(background.batch)
})

/** Leaves out sanctions whose account is unknown here. */
export const list = <A>(
  deps: Pick<Deps, "accounts" | "settings">,
  sanctions: ReadonlyArray<Sanction>,
  entity: (...given: Parameters<typeof warning>) => A
): Effect.Effect<ReadonlyArray<A>, StoreError> =>
  Effect.map(deps.accounts.byIds([...new Set(sanctions.map(({ account }) => account))]), (rows) => {
    const byId = new Map(rows.map((row) => [row.id, row]))
    return sanctions.flatMap((sanction) => {
      const row = byId.get(sanction.account)
      return row === undefined ? [] : [entity(sanction, row, deps.settings)]
    })
  })
