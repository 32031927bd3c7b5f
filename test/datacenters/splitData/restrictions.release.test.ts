/** The random stories about restrictions (I23), on a cell that was split after its people had begun to follow each other. */
import { assert, inject, it } from "@effect/vitest"
import { Cause, Effect, Exit } from "effect"
import { rows } from "../answers/Site.ts"
import { week } from "../restrictions/Cells.ts"
import * as Runs from "../restrictions/simulator/Runs.ts"
import * as Story from "../restrictions/simulator/Story.ts"
import * as HeldJobs from "./HeldJobs.ts"

it.live(
  "restrictions hold between the halves before the sweep has begun",
  () => HeldJobs.make().provide(Runs.play(week, { isSplitLater: true })),
  Runs.limitMillis
)

/** A follow from before the split then gets no record when it ends, so the other half is not told. */
const forgetEarlierFollows = (cell) =>
  rows(
    cell,
    "DO $$ BEGIN EXECUTE replace(pg_get_functiondef('gossip_edge_changed'::regproc), 'IF before AND', 'IF false AND'); END $$"
  )

it.live("without records for earlier follows, the stories find a breach", () =>
  Effect.gen(function*() {
    const ended = yield* Effect.exit(
      HeldJobs.make().provide(Story.play({
        seed: inject("oracleSeed"),
        rowMillis: week,
        isSplitLater: true,
        prepare: forgetEarlierFollows,
        goesOn: (round) => round < 6
      }))
    )
    assert.match(
      Exit.isFailure(ended) ? Cause.pretty(ended.cause) : "no breach",
      /Leak|does not get past a restriction/
    )
  }), 1_200_000)
