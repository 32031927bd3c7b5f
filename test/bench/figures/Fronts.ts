/** The published figures of several fronts. */
import type { Routing } from "../fronts/Caddy.ts"
import { type Cost, judgedFronts, unevennessOf } from "../fronts/Report.ts"
import { type Figure, one, type Run, unit } from "./Run.ts"

type Costs = ReadonlyArray<Cost>

const costOf = (costs: Costs, count: number, routing: Routing = "token"): Cost =>
  one(costs, (cost) => cost.fronts === count && cost.routing === routing)

const besideOneProcess = (
  what: string,
  of: (cost: Cost) => number,
  count: number,
  routing?: Routing
): Figure<Costs> => ({
  what,
  unit: unit(),
  of: (costs) => of(costOf(costs, count, routing)),
  baseline: { what: "one process", of: (costs) => of(costOf(costs, 1)) }
})

const statementsOf = ({ visit }: Cost): number => visit.statements

export const fronts = {
  section: "Many fronts",
  method:
    "A front is a process that serves the API. This bench shows whether more fronts make more work for Postgres. " +
    "2,000 people visit as in the peak hour, four at a time and without pauses, and a tenth of them keep a stream " +
    "open. Their requests pass Caddy with the shipped configuration, which keeps each person on one front.\n\n" +
    "Each front has as much cache for each person as 100,000 daily users have with 4 GB. The figures of a visit leave " +
    "out the work of an idle server, which has a row of its own.",
  command: "fronts",
  trial: "fronts --scale 0.1",
  seconds: 230,
  figures: {
    four: besideOneProcess("SQL statements in a visit, with 4 fronts", statementsOf, 4),
    eight: besideOneProcess("the same with 8 fronts", statementsOf, judgedFronts),
    roundRobin: besideOneProcess("the same if the proxy uses round robin", statementsOf, judgedFronts, "round robin"),
    buffers: besideOneProcess("buffers in a visit, with 8 fronts", ({ visit }) => visit.buffers, judgedFronts),
    background: besideOneProcess(
      "statements per second of an idle server with 8 fronts",
      ({ backgroundPerSecond }) => backgroundPerSecond,
      judgedFronts
    ),
    busiest: {
      what: "requests of the busiest of 8 fronts, relative to the mean",
      unit: unit("times"),
      of: (costs) => unevennessOf(costOf(costs, judgedFronts))
    }
  }
} satisfies Run<Costs>
