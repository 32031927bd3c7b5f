/**
 * Follows, blocks or mutes everybody in a CSV file. Kept for programs written against earlier releases; the app uses
 * `transfer/`.
 */
import type { Api } from "../../api/Api.ts"
import { planOfTable } from "../../transfer/PlanOfTable.ts"
import { runImport } from "../../transfer/RunImport.ts"
import { makeSteps } from "../../transfer/Steps.ts"

export const listKinds = ["follow", "block", "mute"] as const
export type ListKind = (typeof listKinds)[number]

export interface Progress {
  readonly total: number
  readonly done: number
  /** People who are not on this server. */
  readonly unknown: number
  readonly isEnd: boolean
  /** Whether it ended early, because the server allows only so many changes a day. */
  readonly isLimited: boolean
}

/** Returns the usernames of the people on the server `host`. */
export const namesIn = (csv: string, host: string): ReadonlyArray<string> =>
  planOfTable(csv, "", [host]).entries.map(({ name }) => name)

/** Works through the names one after the other. */
export const importPeople = async (
  api: Api,
  kind: ListKind,
  names: ReadonlyArray<string>,
  report: (progress: Progress) => void
): Promise<void> => {
  const entries = names.map((name) => ({ name }))
  const last = await runImport(
    makeSteps(api)[kind],
    entries,
    new AbortController().signal,
    ({ done, missing, refused, state, total }) => {
      const isEnd = state !== "running" && state !== "waiting"
      report({ total, done, unknown: missing.length + refused.length, isEnd, isLimited: state === "limited" })
    }
  )
  if (last.state === "failed") throw new Error("the import could not be finished")
}
