/** Measures how much less one database writes and keeps when the same people are spread over more cells. */
import { Effect, type Scope } from "effect"
import { type Bench, type BenchOptions, partsOf, rates, whole } from "../harness/Bench.ts"
import type { Cell } from "./Cell.ts"
import * as InProcess from "./InProcess.ts"
import * as Pages from "./Pages.ts"
import * as Processes from "./Processes.ts"
import * as RemoteRows from "./RemoteRows.ts"
import * as Report from "./Report.ts"
import { run } from "./Run.ts"
import * as Workload from "./Workload.ts"

const parts = ["spread", "local", "real", "pages", "rows"] as const
const realCells = 3
const localCells = 4
const cellsMax = 64

const countsOf = (options: BenchOptions): Array<number> => {
  const counts = rates(options, "cells", [1, realCells, 4, 16])
  if (counts.every((count) => Number.isInteger(count) && count <= cellsMax)) return counts.toSorted((a, b) => a - b)
  throw new RangeError(`--cells must be whole numbers up to ${cellsMax}`)
}

export const cells: Bench = {
  name: "cells",
  about: "WAL and rows of one cell, by table, when more cells share the same posts and likes",
  options: {
    cells: "numbers of cells in this process, separated by commas (1,3,4,16)",
    people: "people in all cells together (3000)",
    followers: "mean number of an author's followers (200)",
    parts: "spread; local: all people in one of 4 cells; real: 3 clusters; pages: CPU time of remote posts; " +
      "rows: WAL of a remote row in a full cell (all)"
  },
  run: Effect.fnUntraced(function*(options) {
    const [chosen, counts] = [partsOf(options, parts), countsOf(options)]
    const scaled = (amount: number): number => Math.ceil(amount * options.scale)
    const workload = Workload.make({
      people: Math.max(scaled(500), whole(options, "people", 3_000)),
      authors: scaled(500),
      posts: scaled(1_000),
      meanFollowers: whole(options, "followers", 200),
      seed: options.seed
    })
    const on = <A>(
      start: Effect.Effect<ReadonlyArray<Cell>, unknown, Scope.Scope>,
      use: (started: ReadonlyArray<Cell>) => Effect.Effect<A, unknown>
    ) => Effect.scoped(Effect.flatMap(start, use))
    const spread = (started: ReadonlyArray<Cell>) => run(started, workload, (person) => person % started.length)
    const part = <A>(name: typeof parts[number], measure: Effect.Effect<A, unknown>) =>
      chosen.includes(name) ? measure : Effect.undefined
    return Report.of({
      posts: workload.posts.length,
      people: workload.people,
      spread: (yield* part("spread", Effect.forEach(counts, (count) => on(InProcess.start(count), spread)))) ?? [],
      local: yield* part("local", on(InProcess.start(localCells), (started) => run(started, workload, () => 0))),
      real: yield* part("real", on(Processes.start(realCells), spread)),
      pages: yield* part(
        "pages",
        on(Processes.start(realCells), (started) => Pages.measure(started, options.seconds, options.seed))
      ),
      rows: yield* part("rows", RemoteRows.measure(scaled(1_000_000)))
    })
  })
}
