/** Measures the bytes of one kind of item, as what some work adds to a process. */
import { Effect } from "effect"
import * as BenchCluster from "../cluster/BenchCluster.ts"
import * as Probing from "./Probing.ts"

export interface Unit extends Probing.Added {
  readonly what: string
  /** Short name for the chart. */
  readonly label: string
  readonly count: number
  /** Goal for the bytes of each item. Undefined for values without a goal. */
  readonly goal: number | undefined
  /** True for figures that an actor or another server reports, or that follow from other rows. They have no RSS. */
  readonly hasNoRss?: boolean
  /** True for the same data in another server. */
  readonly isBaseline?: boolean
}

interface Wanted {
  readonly pid: number
  readonly what: string
  readonly label: string
  readonly goal: number | undefined
  readonly count: number
}

/** Measures how much `work` adds to a process for each of `count` items. */
export const added = <A, E, R>(
  probeFolder: string,
  { count, goal, label, pid, what }: Wanted,
  work: Effect.Effect<A, E, R>
) =>
  Effect.gen(function*() {
    const before = yield* Probing.memoryOf(probeFolder, pid)
    yield* work
    const after = yield* Probing.memoryOf(probeFolder, pid)
    const unit: Unit = { what, label, count, goal, ...Probing.addedBy(before, after, count) }
    yield* BenchCluster.say(`${what}: ${Math.round(unit.held)} bytes each, ${Math.round(unit.rss)} of RSS`)
    return unit
  })

/** Makes a row without RSS and without a goal. */
export const reported = (what: string, label: string, count: number, held: number): Unit => ({
  what,
  label,
  count,
  goal: undefined,
  held,
  rss: 0,
  rssWithFree: 0,
  hasNoRss: true
})
