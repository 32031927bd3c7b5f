/**
 * Runs a plan on datacenters with faults. Sometimes it repairs everything and checks that all datacenters agree with
 * the oracle.
 */
import * as Replay from "@rookery/testkit/Replay"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import * as Plan from "../../oracle/Plan.ts"
import type { Deployment } from "./Deployment.ts"
import { healAll } from "./Faults.ts"
import { addCell, changeFollowers, perform, type Scenario } from "./Scenario.ts"
import { agreement, verify } from "./Verify.ts"

export interface Drive {
  /** Contains the seed of all random choices. */
  readonly replay: Replay.Replay
  /** The run goes on after its count of operations, until this time is over. */
  readonly millis: number
  /** Causes a fault and returns its name. */
  readonly disturb: (deployment: Deployment, random: Seeded.Seeded) => Effect.Effect<string, unknown>
  /** Time limit for agreement after a repair. */
  readonly agreeMillis: number
  /** Adds a cell with this many people after a third of the operations, whatever faults there are. */
  readonly newcomers?: number
}

export interface Report {
  batches: number
  operations: number
  checks: number
  /** The longest time from a repair to agreement, in milliseconds. */
  agreedMillis: number
  readonly disturbances: Record<string, number>
}

const operationsMin = 150

const disturbShare = 0.3
const checkShare = 0.04

/** Fails with the seed and the violated promise. */
export const drive = (scenario: Scenario, options: Drive): Effect.Effect<Report> => {
  const random = Seeded.make(options.replay.seed)
  let { newcomers = 0 } = options
  const plan = Plan.make(random.fork(), scenario.people.length + newcomers)
  const [checks, disturbances, answers] = [random.fork(), random.fork(), random.fork()]
  const report: Report = { batches: 0, operations: 0, checks: 0, agreedMillis: 0, disturbances: {} }
  const check = Effect.gen(function*() {
    report.checks++
    yield* healAll(scenario.deployment)
    report.agreedMillis = Math.max(report.agreedMillis, Math.round(yield* agreement(scenario, options.agreeMillis)))
    yield* verify(scenario, checks)
  })
  const batch = Effect.gen(function*() {
    report.batches++
    if (disturbances.chance(disturbShare)) {
      const kind = yield* options.disturb(scenario.deployment, disturbances)
      report.disturbances[kind] = (report.disturbances[kind] ?? 0) + 1
    }
    if (newcomers > 0 && report.operations > operationsMin / 3) {
      yield* addCell(scenario, newcomers)
      newcomers = 0
    }
    const operations = Plan.nextBatch(plan)
    report.operations += operations.length
    yield* Effect.forEach(operations, (operation) => perform(scenario, operation), {
      concurrency: "unbounded",
      discard: true
    })
    if (answers.chance(0.3)) yield* changeFollowers(scenario, answers)
    if (checks.chance(checkShare)) yield* check
  })
  const goOn = Effect.suspend(() => {
    const deadline = Date.now() + options.millis
    const isGoing = () => report.operations < operationsMin || Date.now() < deadline
    return Effect.whileLoop({ while: isGoing, body: () => batch, step: () => {} })
  })
  // All datacenters must know all accounts before the first fault.
  const run = agreement(scenario, options.agreeMillis).pipe(
    Effect.andThen(goOn),
    Effect.andThen(check),
    Effect.as(report)
  )
  return Replay.nameSeedOnFailure(options.replay, run, () => JSON.stringify(report))
}
