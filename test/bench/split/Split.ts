/** Measures `rookery datacenters split`: what it costs the members, and what it takes off the cell. */
import { Effect } from "effect"
import { atMost } from "../growth/Report.ts"
import { type Bench, type BenchOptions, partsOf, whole } from "../harness/Bench.ts"
import type { Table } from "../harness/Table.ts"
import * as HalfLoad from "./HalfLoad.ts"
import * as Pause from "./Pause.ts"

const pauseSecondsMax = 180
const sizeShareMax = 0.7

/** As in the published run of `growth`: about 85 requests a second. */
const warm = { people: 400, visitsPerSecond: 9 }

export interface SplitData {
  readonly pause: Effect.Success<ReturnType<typeof Pause.measurePause>> | undefined
  readonly sweep: Effect.Success<ReturnType<typeof Pause.measureSweep>> | undefined
  readonly load: Effect.Success<ReturnType<typeof HalfLoad.measure>> | undefined
}

const shownTables = 8

const pauseTable = (runs: ReadonlyArray<NonNullable<SplitData["pause"]>>): Table => ({
  title: "Members who post during the split",
  columns: ["people", "seconds without writes", "acknowledged posts", "lost"],
  rows: runs.map((run) => [run.people, run.pauseSeconds, run.acknowledged, run.lost])
})

const sweepTables = (run: NonNullable<SplitData["sweep"]>): ReadonlyArray<Table> => [{
  title: `The halves after their sweeps, which took ${Math.round(run.sweepSeconds)} s`,
  columns: ["accounts", "MB", "relative to the whole", "the same after VACUUM FULL", "MB of WAL in the sweep"],
  rows: run.halves.map((
    half
  ) => [
    half.accounts,
    half.bytes / 1e6,
    half.bytes / run.wholeBytes,
    half.compactBytes / run.wholeBytes,
    half.sweepWalBytes / 1e6
  ])
}, {
  title: "MB of the old half's largest tables, with their indexes",
  columns: ["table", "before", "after the sweep", "after VACUUM FULL"],
  rows: Object.entries(run.halves[0]!.tables).toSorted(([, a], [, b]) => b - a).slice(0, shownTables).map((
    [name, bytes]
  ) => [name, run.wholeTables[name]! / 1e6, bytes / 1e6, run.halves[0]!.compactTables[name]! / 1e6])
}]

const loadTable = ({ halves, whole }: NonNullable<SplitData["load"]>): Table => {
  const [before] = whole.requestByCell
  return {
    title: "The work of each half for warm visits, relative to the whole",
    columns: ["statements", "buffers"],
    rows: halves.requestByCell.map((half) => [half.statements / before!.statements, half.buffers / before!.buffers])
  }
}

const run = Effect.fnUntraced(function*(options: BenchOptions) {
  const { more, scale, seconds, seed } = options
  const parts = partsOf(options, ["pause", "sweep", "load"])
  const plan = { people: Math.round(scale * whole(options, "people", 1_000_000)), seed, keep: more.get("keep") }
  const pause = parts.includes("pause") && !parts.includes("sweep") ? yield* Pause.measurePause(plan) : undefined
  const sweep = parts.includes("sweep") ? yield* Pause.measureSweep(plan) : undefined
  const load = parts.includes("load") ? yield* HalfLoad.measure({ ...warm, seconds, seed }) : undefined
  const splits = [pause, sweep].filter((one) => one !== undefined)
  return {
    tables: [
      ...splits.length === 0 ? [] : [pauseTable(splits)],
      ...sweep === undefined ? [] : sweepTables(sweep),
      ...load === undefined ? [] : [loadTable(load)]
    ],
    charts: [],
    goals: [
      ...splits.flatMap(({ lost, pauseSeconds }) => [
        atMost("seconds in which a member cannot post", pauseSeconds, pauseSecondsMax),
        { what: "acknowledged posts that are lost", goal: "0", measured: `${lost}`, isMet: lost === 0 }
      ]),
      ...sweep?.halves.map(({ bytes }) =>
        atMost("size of a half, relative to the whole", bytes / sweep.wholeBytes, sizeShareMax)
      ) ?? []
    ],
    data: { pause, sweep, load } satisfies SplitData
  }
})

export const split: Bench = {
  name: "split",
  about: "the pause and the sweep of `rookery datacenters split`, and the size and load of each half",
  options: {
    parts: "parts to run, separated by commas: pause, sweep (which includes it), load (all)",
    people: "people of the parts pause and sweep (1,000,000 × scale)",
    keep: "folder that keeps the loaded database of those parts for later runs"
  },
  run
}
