/**
 * The checks behind the administration area, the owner's mail, `rookery doctor` and `rookery_problems`. To add one, give
 * its problems texts in `domain/src/words/problems/`, return them with `Problems.make`, and list it here.
 */
import type { Configuration } from "@rookery/config/Load"
import * as Derive from "../programs/Derive.ts"
import * as BackupCheck from "./BackupCheck.ts"
import * as CellChecks from "./CellChecks.ts"
import type { Check } from "./Check.ts"
import * as ClockCheck from "./ClockCheck.ts"
import * as DiskCheck from "./DiskCheck.ts"
import * as JobCheck from "./JobCheck.ts"
import * as MediaCheck from "./MediaCheck.ts"
import * as TransactionCheck from "./TransactionCheck.ts"

export interface Process {
  /** `one` is the single process. */
  readonly kind: "one" | "front" | "runner" | "doctor"
  /** Only fronts watch other cells. */
  readonly cells?: CellChecks.Cells
}

/** A bucket outlives containers, and charges for each request. */
const mediaChecks = (configuration: Configuration): ReadonlyArray<Check> => {
  const { mediaFolder } = Derive.disks(configuration)
  return mediaFolder === undefined ? [] : [MediaCheck.make(mediaFolder)]
}

export const of = (configuration: Configuration, { cells, kind }: Process): ReadonlyArray<Check> => [
  DiskCheck.make(configuration, kind !== "runner"),
  BackupCheck.make(configuration, kind !== "doctor", kind === "doctor"),
  ...(kind === "runner" ? [] : mediaChecks(configuration)),
  ClockCheck.check,
  TransactionCheck.check,
  JobCheck.check,
  ...(configuration.links === undefined ? [] : CellChecks.make(cells))
]
