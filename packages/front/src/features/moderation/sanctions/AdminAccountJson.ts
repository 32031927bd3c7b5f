/** Renders the `Admin::Account` entity of Mastodon's admin API. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import type { AccountRow } from "@rookery/store/accounts/AccountStore"
import type { AccountDetails, StaffStore } from "@rookery/store/moderation/sanctions/StaffStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect } from "effect"
import type { Deps } from "../../../Deps.ts"
import type { Addresses } from "../../../http/Addresses.ts"
import type { ApiError } from "../../../http/Errors.ts"
import * as AccountJson from "../../accounts/AccountJson.ts"
import { found } from "../../RouteSteps.ts"

export interface Needs extends Pick<Deps, "accounts" | "settings"> {
  readonly staff: StaffStore["Service"]
}

/** All accounts are local in Mastodon's sense, also those of other datacenters. */
const entity = (row: AccountRow, details: AccountDetails, addresses: Addresses) => {
  const { approved, confirmed, invitedBy, ip } = details
  const account = AccountJson.whole(row, addresses)
  return {
    id: account.id,
    username: account.username,
    domain: null,
    created_at: account.created_at,
    email: details.email ?? "",
    ip,
    ips: ip === null ? [] : [{ ip, used_at: account.created_at }],
    locale: details.locale ?? "en",
    invite_request: details.reason,
    role: AccountJson.roleOf(row),
    confirmed,
    approved,
    disabled: row.frozen === true,
    silenced: row.limited === true,
    suspended: row.disabledAt !== null && row.pending !== true,
    sensitized: row.sensitized === true,
    account,
    ...(invitedBy === null ? {} : { invited_by_account_id: String(invitedBy) })
  }
}

export type AdminAccount = ReturnType<typeof entity>

/** Leaves out unknown accounts. At most 1,000 ids. */
export const byIds = (
  deps: Needs,
  ids: ReadonlyArray<AccountId>
): Effect.Effect<ReadonlyMap<AccountId, AdminAccount>, StoreError> =>
  ids.length === 0 ? Effect.succeed(new Map()) : Effect.gen(function*() {
    const rows = new Map((yield* deps.accounts.byIds(ids)).map((row) => [row.id, row]))
    return new Map((yield* deps.staff.details(ids)).flatMap((details) => {
      const row = rows.get(details.id)
      return row === undefined ? [] : [[row.id, entity(row, details, deps.settings)] as const]
    }))
  })

/** Fails with 404 for an unknown account. */
export const one = (deps: Needs, id: AccountId): Effect.Effect<AdminAccount, ApiError | StoreError> =>
  Effect.flatMap(byIds(deps, [id]), (all) => found(all.get(id)))
