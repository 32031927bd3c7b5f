/** How far the sweep after a split has come. */
import type { Sql } from "@rookery/store/db/Statement"
import { Effect } from "effect"
import { SqlClient } from "effect/sql"
import { type Step, stepNamed, steps } from "./Steps.ts"
import { pagesOf } from "./Sweep.ts"
import * as SweepState from "./SweepState.ts"

export interface SweepProgress {
  /** The number of the other half. */
  readonly other: number
  /** Such as `likes (step 6 of 24)`. */
  readonly step: string
  /** Of that step, from 0 to 1. Ids count by their time. Most tables are read twice. */
  readonly share: number
  /** Of the whole sweep. It never falls, and counts all steps alike. */
  readonly shareOfAll: number
}

const shareOf = (sql: SqlClient.SqlClient, step: Step, position: bigint): Sql<number> =>
  "key" in step
    ? Effect.map(
      sql<{ share: number | null }>`
        SELECT (max(${sql(step.key)})::float8 - ${position}::bigint) / nullif(max(${sql(step.key)})::float8 - min(${
          sql(step.key)
        }), 0) AS share
        FROM ${sql(step.table)}`,
      ([row]) => row!.share ?? 1
    )
    : Effect.map(pagesOf(sql, step.table), (pages) => Number(position) / Math.max(1, Number(pages)))

/** Undefined if no sweep is under way. */
export const sweepProgress = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const state = yield* SweepState.read(sql)
  if (state === undefined) return undefined
  const step = stepNamed(state.step)
  const share = state.position === null ? 0 : Math.min(1, Math.max(0, yield* shareOf(sql, step, state.position)))
  const progress: SweepProgress = {
    other: state.other,
    step: `${step.name} (step ${steps.indexOf(step) + 1} of ${steps.length})`,
    share,
    shareOfAll: (steps.indexOf(step) + ("key" in step ? share : 0)) / steps.length
  }
  return progress
})
