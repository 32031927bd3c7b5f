/** Looks at the clock, and repairs what a step back has left. Every runner does it; it is safe to repeat. */
import * as Jobs from "@rookery/observe/Jobs"
import { repair } from "@rookery/store/clock/ClockRepair"
import { observe } from "@rookery/store/clock/ClockWatch"
import { operation } from "@rookery/store/db/Statement"
import { Deferred, Effect, Layer } from "effect"
import { SqlClient } from "effect/sql"

const INTERVAL_MS = 10_000
const FAILURE = "Checking the clock failed; trying again later"

/** How long a start waits for the first round, before which a timeline could load from a wrong snapshot. */
const START_LIMIT = "10 seconds"

const timeOf = (millis: number): string => new Date(millis).toISOString()

export const layer: Layer.Layer<never, never, SqlClient.SqlClient> = Layer.effectDiscard(Effect.gen(function*() {
  const sql = yield* SqlClient.SqlClient
  const firstRound = yield* Deferred.make<void>()
  let loggedJump: number | null = null
  const round = Effect.gen(function*() {
    const { isRepaired, jumpedFrom, jumpedTo, setBackTo } = yield* operation("ClockWatch.observe", observe(sql))
    if (jumpedFrom !== null && jumpedTo !== null && jumpedTo !== loggedJump) {
      yield* Effect.logWarning(
        `The clock jumped from ${timeOf(jumpedFrom)} to ${timeOf(jumpedTo)}, so deletion by age is paused. ` +
          'If the clock is right, run "rookery clock confirm"'
      )
    }
    loggedJump = jumpedTo
    if (isRepaired || setBackTo === null) return
    yield* repair(sql, setBackTo)
    yield* Effect.logWarning(`The clock was set back to ${timeOf(setBackTo)}. Work that waited for it is due again`)
  })
  yield* Jobs.start(
    { name: "clock-watch", everyMillis: INTERVAL_MS, hasJitter: true, failure: FAILURE },
    Effect.ensuring(round, Deferred.succeed(firstRound, undefined))
  )
  yield* Effect.timeoutOption(Deferred.await(firstRound), START_LIMIT)
}))
