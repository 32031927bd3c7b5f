/** What must wait for the sweep after a split, and which cells cannot take part in a split. */
import { assert, it } from "@effect/vitest"
import * as Plan from "@rookery/datacenters/split/data/Plan"
import * as Steps from "@rookery/datacenters/split/Steps"
import { Effect } from "effect"
import * as Program from "../../cluster/Program.ts"
import { move } from "../inProcess/Moving.ts"
import { soon } from "../People.ts"
import * as Cells from "../restrictions/Cells.ts"
import * as HeldJobs from "./HeldJobs.ts"

it.live("moves in all cells, and the repair of a half's counters, wait for the sweep", () => {
  const jobs = HeldJobs.make()
  return jobs.provide(
    Cells.run(function*(cells) {
      const { east, south, west } = cells
      const [ann, bob, cat] = yield* Effect.forEach([east, west, south], (cell) => cells.join(cell))
      yield* Effect.andThen(cells.settle, cells.split([ann, bob, cat]))
      for (const [from, { name }, to] of [[east, ann, west], [west, bob, east], [south, cat, east]]) {
        assert.include((yield* Effect.flip(move(from, name, to))).message, "has been split: wait")
      }
      yield* east.stop
      const { code, output } = yield* Program.run("rookery", ["counters", "repair"], { DATABASE_URL: yield* east.copy })
      assert.include(output, "is still separating the counters")
      assert.strictEqual(code, 1)

      yield* east.start
      yield* Effect.andThen(cells.serve(east), jobs.startSweep)
      for (const half of [east, south]) yield* Cells.holds(half, "NOT EXISTS (SELECT FROM split_sweep)")
      yield* soon("bob moves", move(west, bob.name, east))
    }, { isSplitLater: true })()
  )
}, 240_000)

it.live(
  "a cell that keeps all remote posts is neither split, nor lets another be",
  Cells.run(function*({ east, west }) {
    assert.include((yield* east.run(Plan.obstacles)).join(), "keeps a row for every remote post")
    const steps = yield* west.run(Steps.make(west.running().replication))
    assert.include((yield* steps.check("east", "south")).join(), "keeps all remote posts")
  }, { rowMillis: 0, datacenters: 2 }),
  120_000
)
