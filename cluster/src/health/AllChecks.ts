/**
 * The checks behind the administration area, the owner's mail, `rookery doctor` and `rookery_problems`. To add one, give
 * its problems texts in `domain/src/words/problems/`, return them with `Problems.make`, and list it here.
 */
import type { Configuration } from "@rookery/config/internal/Load"
import * as BackupCheck from "./BackupCheck.ts"
import * as CellChecks from "./CellChecks.ts"
import type { Check } from "./Check.ts"
import * as ClockCheck from "./ClockCheck.ts"
import * as DiskCheck from "./DiskCheck.ts"
import * as JobCheck from "./JobCheck.ts"

export interface Process {
  /** `one` is the single process. */
  readonly kind: "one" | "front" | "runner" | "doctor"
  /** Only fronts watch other cells. */
  readonly cells?: CellChecks.Cells
}

export const of = (configuration: Configuration, { cells, kind }: Process): ReadonlyArray<Check> => [
  DiskCheck.make(configuration, kind !== "runner"),
  BackupCheck.make(configuration, kind !== "doctor"),
  ClockCheck.check,
  JobCheck.check,
  ...(configuration.links === undefined ? [] : CellChecks.make(cells))
]
