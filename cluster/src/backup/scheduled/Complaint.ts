/** What an operator must know about a backup, although it is stored. */
import type { Effect } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import { count } from "../../admin/Figures.ts"
import * as Survey from "../media/Survey.ts"
import type { Place } from "./Place.ts"
import type * as Run from "./Run.ts"

type Written = Effect.Success<ReturnType<typeof Run.run>>

const storedBut = (text: string): AdminError => new AdminError({ message: `the backup is stored, but ${text}` })

/** Returns the worst, or undefined if all is well. */
export const of = (written: Written, { address }: Place, areEarlierGone: boolean): AdminError | undefined => {
  const { damaged, pool, problems } = written
  if (damaged.length > 0) return Survey.complaintOf(written)
  if (areEarlierGone) {
    return storedBut(
      `all earlier ones are gone from ${address}: is its disk mounted? Does a clone of this server delete them?`
    )
  }
  if (pool !== undefined && pool.repaired > 0) {
    return storedBut(
      `${count(pool.repaired)} files of its pool were missing or damaged, and are stored again: ` +
        `check the storage of ${address}`
    )
  }
  return problems.length === 0 ? undefined : storedBut(`older ones were not removed: ${problems[0]}`)
}
