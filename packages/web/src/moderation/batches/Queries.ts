/** The API that finds accounts and decides about many at once. */
import { type CallAdmin, listQuery } from "../../api/Admin.ts"
import type { Entity } from "../../api/Api.ts"
import { type MayBePartial, partialOf } from "../../api/Pages.ts"

/** By the names of the API's parameters. */
export type Filter = Readonly<Record<string, string>>

export type FoundAccount = Entity<"FoundAccount">

export type Matches = Entity<"AccountSelection"> & MayBePartial

export type Batch = Entity<"AccountBatch">

export const foundQuery = (call: CallAdmin, filter: Filter) => listQuery(call, "accounts/search", filter)

export const isRunning = ({ processed, size }: Batch): boolean => processed < size

export const skippedBy = (batch: Batch): number => isRunning(batch) ? 0 : batch.size - batch.changed

/** With an account, only the batches that it was selected for. */
export const batchesQuery = (call: CallAdmin, accountId?: string) =>
  listQuery(call, "batches", accountId === undefined ? {} : { accountId })

export type RejectedApplicant = Entity<"RejectedApplicant">

export const rejectedQuery = (call: CallAdmin, batch: string) => listQuery(call, `batches/${batch}/rejected`, {})

/** Leaves out accounts that are newer than the first row, which the moderator cannot have seen. */
export const readMatches = async (call: CallAdmin, filter: Filter, first: FoundAccount): Promise<Matches> => {
  const { data, headers } = await call("GET", "accounts/selection", { ...filter, maxId: String(BigInt(first.id) + 1n) })
  return { ...data, ...partialOf(headers) }
}
