/** One run of a workload on some cells. */
import * as Expiry from "@rookery/datacenters/rows/Expiry"
import { Effect } from "effect"
import { say } from "../cluster/BenchCluster.ts"
import type { Cell } from "./Cell.ts"
import * as Population from "./Population.ts"
import * as Traffic from "./Traffic.ts"
import * as Usage from "./Usage.ts"
import type { Workload } from "./Workload.ts"

export interface Run {
  /** For each cell, what the posts and likes made it write. */
  readonly written: ReadonlyArray<Usage.Written>
  /** For each cell, what one round of the job that runs every five minutes made it write. */
  readonly renewed: ReadonlyArray<Usage.Written>
  /** For each cell, the bytes by which its rows have grown. */
  readonly kept: ReadonlyArray<Usage.ByTable>
  /** For each cell, the bytes of rows before the first post. */
  readonly before: ReadonlyArray<Usage.ByTable>
}

export const run = Effect.fnUntraced(
  function*(cells: ReadonlyArray<Cell>, workload: Workload, cellOf: (person: number) => number) {
    yield* say(`loading ${workload.people} people into ${cells.length} cells`)
    const people = yield* Population.load(cells, workload, cellOf)
    yield* Traffic.greet(people)
    const before = yield* Effect.forEach(cells, Usage.stored)
    yield* say(`${workload.posts.length} posts and their likes`)
    const written = yield* Usage.writtenBy(cells, Traffic.play(cells, people, workload.posts))
    const renewed = yield* Usage.writtenBy(cells, Effect.forEach(cells, (cell) => cell.renewCounters ?? Effect.void))
    yield* Effect.forEach(cells, ({ sql }) => Expiry.expireNow(sql, 1))
    const after = yield* Effect.forEach(cells, Usage.stored)
    return {
      written,
      renewed,
      before,
      kept: after.map((sizes, i) => Usage.difference(sizes, before[i]!))
    } satisfies Run
  }
)
