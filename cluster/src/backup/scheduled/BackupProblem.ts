/** Problems that the operator must hear of although the backup was stored. */
import type { Effect } from "effect"
import { AdminError } from "../../admin/AdminError.ts"
import { count } from "../../admin/Figures.ts"
import * as MediaScan from "../media/MediaScan.ts"
import type { Destination } from "./Destination.ts"
import type * as Run from "./Run.ts"

type Written = Effect.Success<ReturnType<typeof Run.run>>

const storedBut = (text: string): AdminError => new AdminError({ message: `the backup is stored, but ${text}` })

/** Returns the most serious problem, or undefined if all is well. */
export const of = (written: Written, { address }: Destination, areEarlierGone: boolean): AdminError | undefined => {
  const { damaged, pool, problems } = written
  if (damaged.length > 0) return MediaScan.damageError(written)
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
