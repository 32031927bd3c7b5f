/** Measures the CPU time of a request in the workload of `feed`, at a fixed rate. `compare` uses it. */
import { Effect } from "effect"
import type { Costs, Report } from "../harness/Bench.ts"
import { microsOf, processCpu } from "../harness/ProcessCpu.ts"
import { runLoad } from "../load/Child.ts"
import { kinds, type LoadPlan, type LoadResult } from "../load/Plan.ts"
import type { TestBed } from "./Steps.ts"

export interface CostResult {
  readonly plan: Pick<LoadPlan, "rate" | "seconds">
  readonly result: LoadResult
  readonly costs: Costs
}

/** Measures all requests from the first one, so warm up the server before. */
export const measureCost = Effect.fnUntraced(function*({ watched }: TestBed, plan: LoadPlan) {
  const before = yield* processCpu(watched)
  const result = yield* runLoad(plan)
  const after = yield* processCpu(watched)
  const answered = kinds.reduce((sum, kind) => sum + result.kinds[kind].good, 0)
  const { rate, seconds } = plan
  return {
    plan: { rate, seconds },
    result,
    costs: { unit: "request", micros: microsOf(before, after, answered) }
  } satisfies CostResult
})

export const costReport = ({ costs, plan, result }: CostResult): Report => ({
  tables: [{
    title: `CPU time of a request, µs: ${plan.rate} requests/s planned, ${
      Math.round(result.goodPerSecond)
    } answered, ${result.unsent} unsent`,
    columns: ["process", "µs"],
    rows: Object.entries(costs.micros)
  }],
  charts: [],
  goals: [],
  data: result,
  costs
})
