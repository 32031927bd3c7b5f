/** Runs a plan on the real actors for a while, with faults, and checks everything from time to time. */
import * as Replay from "@rookery/testkit/Replay"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, Fiber } from "effect"
import { perform } from "./Perform.ts"
import * as Plan from "./Plan.ts"
import type { Scenario } from "./Scenario.ts"
import { quiesce, verify } from "./Verify.ts"

export interface Drive {
  /** Contains the seed of all random choices. */
  readonly replay: Replay.Replay
  /** The run has at least this many operations, however slow the machine is. */
  readonly operations: number
  /** And it lasts at least this long: for longer runs, and for load that must outlast a fault. */
  readonly millis: number
  /** Average number of batches between two checks. */
  readonly batchesPerCheck: number
  /** All deliveries must finish within this time after the last write. */
  readonly quiesceMillis: number
  /** Causes a fault in the servers while operations run. Its random choices come from the seed too. */
  readonly disturb?: (random: Seeded.Seeded) => Effect.Effect<void, unknown>
  /** Share of batches with a fault. */
  readonly disturbShare?: number
}

export interface Report {
  readonly batches: number
  readonly operations: number
  readonly checks: number
  /** Attempts that a client had to repeat, by error. */
  readonly retries: Readonly<Record<string, number>>
}

const check = (scenario: Scenario, drive: Drive, random: Seeded.Seeded) =>
  Effect.andThen(quiesce(drive.quiesceMillis), verify(scenario, random))

/** Runs the plan and ends with a check. Fails with the seed and the violated promise. */
export const drive = (scenario: Scenario, options: Drive) => {
  const random = Seeded.make(options.replay.seed)
  const plan = Plan.make(random.fork(), scenario.people.length, scenario.groups.length)
  const checks = random.fork()
  const disturbances = random.fork()
  const report = { batches: 0, operations: 0, checks: 0 }
  const deadline = Date.now() + options.millis
  // Faults run in parallel with the load. If one fails, the whole run fails at its end.
  const disturbing: Array<Fiber.Fiber<void, unknown>> = []
  const disturb = Effect.gen(function*() {
    if (options.disturb === undefined || !disturbances.chance(options.disturbShare ?? 0)) return
    disturbing.push(yield* Effect.forkChild(options.disturb(disturbances)))
  })
  const batch = Effect.gen(function*() {
    const operations = Plan.nextBatch(plan)
    report.batches++
    report.operations += operations.length
    yield* disturb
    yield* Effect.forEach(operations, (operation) => perform(scenario, operation), {
      concurrency: "unbounded",
      discard: true
    })
    if (!checks.chance(1 / options.batchesPerCheck)) return
    report.checks++
    yield* check(scenario, options, checks)
  })
  const isGoing = () => report.operations < options.operations || Date.now() < deadline
  const run = Effect.whileLoop({ while: isGoing, body: () => batch, step: () => {} }).pipe(
    Effect.andThen(Effect.suspend(() => Fiber.joinAll(disturbing))),
    Effect.andThen(check(scenario, options, checks)),
    Effect.map((): Report => ({ ...report, retries: Object.fromEntries(scenario.client.retries) }))
  )
  return Replay.nameSeedOnFailure(options.replay, run, () => `batch ${report.batches}`)
}
