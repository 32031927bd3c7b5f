/** The API that finds accounts and decides about many at once. */
import type { Action } from "@rookery/domain/moderation/Batches"
import type { mastodon } from "masto"
import { type CallAdmin, listQuery } from "../../api/Admin.ts"
import type { Account } from "../../api/Api.ts"
import { type MayBePartial, partialOf } from "../../api/Pages.ts"

/** By the names of the API's parameters. */
export type Filter = Readonly<Record<string, string>>

export interface FoundAccount {
  readonly id: string
  readonly username: string
  readonly email: string
  readonly ip: string | null
  readonly inviteRequest: string | null
  readonly createdAt: string
  readonly role: mastodon.v1.Role
  readonly approved: boolean
  readonly confirmed: boolean
  readonly suspended: boolean
  readonly established: boolean
  readonly ownsGroup: boolean
  readonly mayAct: boolean
  readonly openReports: number
  readonly post: { readonly text: string } | null
  readonly account: Account
}

export interface Matches extends MayBePartial {
  readonly accountIds: ReadonlyArray<string>
  readonly sparedIds: ReadonlyArray<string>
  readonly more: boolean
}

export interface Batch {
  readonly id: string
  readonly createdAt: string
  readonly reason: string
  readonly action: Action
  readonly byUsername: string | null
  readonly size: number
  readonly processed: number
  readonly changed: number
}

export const foundQuery = (call: CallAdmin, filter: Filter) => listQuery<FoundAccount>(call, "accounts/search", filter)

export const batchesQuery = (call: CallAdmin) => listQuery<Batch>(call, "batches", {})

export interface RejectedApplicant {
  readonly id: string
  readonly username: string
  readonly email: string | null
  readonly reason: string
}

export const rejectedQuery = (call: CallAdmin, batch: string) =>
  listQuery<RejectedApplicant>(call, `batches/${batch}/rejected`, {})

/** Leaves out accounts that are newer than the first row, which the moderator cannot have seen. */
export const readMatches = async (call: CallAdmin, filter: Filter, first: FoundAccount): Promise<Matches> => {
  const { data, headers } = await call("GET", "accounts/selection", { ...filter, maxId: String(BigInt(first.id) + 1n) })
  return { ...data as Matches, ...partialOf(headers) }
}
