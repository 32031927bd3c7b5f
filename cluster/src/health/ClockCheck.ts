/** Finds a clock that has jumped or was set back, and one that differs from the database's. */
import * as Problems from "@rookery/domain/health/Problems"
import * as Limits from "@rookery/domain/Limits"
import * as ClockWatch from "@rookery/store/clock/ClockWatch"
import { dayMillis, pauseMillisMax } from "@rookery/store/clock/DeletionPause"
import { Clock, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { hostname } from "node:os"
import type { Check } from "./Check.ts"

/** A smaller step back is repaired without a warning. A larger one is shown for a week. */
const stepMillisMin = 60_000
const shownMillis = 7 * dayMillis

const problemsOf = ({ jumpedFrom, jumpedTo, seenAt, setBackFrom, setBackTo }: ClockWatch.ClockState) => [
  ...jumpedFrom === null || jumpedTo === null ? [] : [
    Problems.make("clock-jumped", { fromAt: jumpedFrom, toAt: jumpedTo, endAt: jumpedTo + pauseMillisMax }, "jumped")
  ],
  ...setBackFrom === null || setBackTo === null || setBackFrom - setBackTo < stepMillisMin ||
      seenAt > setBackTo + shownMillis
    ? []
    : [Problems.make("clock-set-back", { fromAt: setBackFrom, toAt: setBackTo }, "set-back")]
]

const run = Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const asked = yield* Clock.currentTimeMillis
  const found = yield* ClockWatch.read(sql)
  // The database has read its clock at some moment in between.
  const differenceMillis = Math.max(asked - found.now, found.now - (yield* Clock.currentTimeMillis))
  const problems = problemsOf(ClockWatch.stateOf(found))
  if (differenceMillis <= Limits.clockSkewMillisMax) return problems
  const machine = hostname()
  return [...problems, Problems.make("clock-differs", { differenceMillis, machine }, machine)]
})

export const check: Check = {
  name: "clock",
  title: "Clock",
  fine: "no jump, and the same as the database's",
  needs: "database",
  run
}
