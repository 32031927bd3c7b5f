/** Runs datacenters against the oracle, with NATS servers connected as in production. */
import type { Replay } from "@rookery/testkit/Replay"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect } from "effect"
import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import * as Deployment from "./Deployment.ts"
import { drive } from "./Drive.ts"
import * as Faults from "./Faults.ts"
import * as Network from "./Network.ts"
import * as Scenario from "./Scenario.ts"

export interface Round {
  readonly postgresUrl: string
  readonly replay: Replay
  readonly millis: number
  readonly datacenters: number
}

export const temporaryFolder = Effect.acquireRelease(
  Effect.promise(() => mkdtemp(join(tmpdir(), "rookery-datacenters-"))),
  (folder) => Effect.promise(() => rm(folder, { recursive: true, force: true }))
)

const people = 12
const agreeMillis = 120_000
const tenMinutes = 600_000

/**
 * Restarts servers, deletes their data and cuts links. Returns the faults and the time until all datacenters agreed.
 */
export const round = ({ datacenters, millis, postgresUrl, replay }: Round) =>
  Effect.scoped(Effect.gen(function*() {
    const { seed } = replay
    const random = Seeded.make(seed)
    const folder = yield* temporaryFolder
    const deployment = yield* Deployment.make({
      postgresUrl,
      seed,
      datacenters,
      clocks: [0, tenMinutes, -tenMinutes],
      duplicateShare: 0.1,
      delayMillisMax: 40,
      lostAnswerShare: 0.05,
      settings: { threshold: { promoteAt: 3 + random.int(3), demoteShare: 0.7 } },
      network: (names) => Network.overNats(names, folder, random.int(60))
    })
    const scenario = yield* Scenario.make(deployment, people)
    const report = yield* drive(scenario, { replay, millis, disturb: Faults.injectRandom, agreeMillis })
    return { ...report, done: scenario.done }
  }))
