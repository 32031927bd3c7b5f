/**
 * Keeps apart two datacenters that disagree about a split of one of them. One was restored with an old topology, and so has
 * other owners for the same ids. To its repair, the posts of the new half would look deleted.
 *
 * Two datacenters that are no halves may disagree, since they get the new topology one by one while both halves are stopped.
 */
import type { Datacenters } from "../Datacenters.ts"

/** The splits of a topology, as each message names them: `a>b,a>c`. Empty if there are none. */
export const textOf = ({ names, splits = [] }: Datacenters): string =>
  splits.map(({ from, to }) => `${names[from]}>${names[to]}`).join()

export interface Party {
  readonly name: string
  /** From `textOf`. */
  readonly splits: string
}

const unaware = "does not know that"

export interface Conflict {
  /** The name of the datacenter that lacks a split. */
  readonly lacking: string
  /** Also says what to do. */
  readonly reason: string
}

/** Undefined unless the two must refuse each other. */
export const conflictOf = (one: Party, other: Party): Conflict | undefined => {
  if (one.splits === other.splits) return undefined
  for (const [knowing, lacking] of [[one, other], [other, one]] as const) {
    const known = lacking.splits.split(",")
    for (const split of knowing.splits.split(",")) {
      const [, from, to] = /^([\w-]{1,32})>([\w-]{1,32})$/.exec(split) ?? []
      if (known.includes(split) || ![one.name, other.name].some((name) => name === from || name === to)) continue
      const remedy = lacking.name === from ? "restore a backup from after the split" : "give it the current topology"
      return { lacking: lacking.name, reason: `${lacking.name} ${unaware} ${to} was split from ${from}: ${remedy}` }
    }
  }
  return undefined
}

/** Whether the reason of a refusal is from `conflictOf`. */
export const isConflict = (reason: string): boolean => reason.includes(unaware)
