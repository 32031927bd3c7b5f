/**
 * Compares several datacenters in one process with the oracle. Links duplicate, delay and lose messages, datacenters
 * stop, and clocks are wrong.
 */
import { describe, it } from "@effect/vitest"
import * as CellStore from "@rookery/datacenters/site/CellStore"
import * as Replay from "@rookery/testkit/Replay"
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, References } from "effect"
import { inject } from "vitest"
import * as Deployment from "./inProcess/Deployment.ts"
import { drive } from "./inProcess/Drive.ts"
import * as Faults from "./inProcess/Faults.ts"
import * as Scenario from "./inProcess/Scenario.ts"
import { until } from "./People.ts"

const firstSeed = inject("oracleSeed")
const millis = inject("oracleSeconds") * 1_000
const roundMillis = Math.min(8_000, millis)
const rounds = millis === 0 ? 1 : Math.ceil(millis / (2 * roundMillis))
const quietly = Effect.provideService(References.MinimumLogLevel, "Error")
const tenMinutes = 600_000
/**
 * If a stream is deleted while its link stays up, only the slow full scan finds the follows, blocks and likes that were
 * in it. One turn has 64 steps, each of at least half a second, and of up to 2.5 s on a busy machine.
 */
const agreeMillis = 64 * 2_500 + 60_000
const limitMillis = millis * 3 + 2 * agreeMillis + 120_000

const round = (rowMillis: number, site?: string) => (seed: number) =>
  Effect.gen(function*() {
    const random = Seeded.make(seed)
    const newcomers = site === undefined ? 0 : 3
    const deployment = yield* Deployment.make({
      postgresUrl: inject("postgresUrl"),
      seed,
      datacenters: 3,
      ...site === undefined ? {} : { site },
      clocks: [0, tenMinutes, -tenMinutes],
      duplicateShare: 0.15,
      delayMillisMax: 60,
      lostAnswerShare: 0.1,
      gossip: { rowMillis },
      settings: { threshold: { promoteAt: 3 + random.int(3), demoteShare: 0.7 } }
    })
    const scenario = yield* Scenario.make(deployment, 12 - newcomers)
    const report = yield* drive(scenario, {
      replay: Replay.fromSeed(seed),
      millis: roundMillis,
      disturb: Faults.injectRandom,
      agreeMillis,
      newcomers
    })
    if (site !== undefined) {
      const takesAccounts = deployment.all[3]!.run(Effect.flatMap(CellStore.make, (store) => store.takesAccounts()))
      yield* until("the added cell opens", takesAccounts, (takes) => takes === true)
    }
    console.log(`union: seed ${seed}`, JSON.stringify(report), JSON.stringify(scenario.done))
  }).pipe(Effect.scoped, quietly)

const seeds = Array.from({ length: rounds }, (_, n) => firstSeed + n)

describe("datacenters compared with the oracle", () => {
  it.live(
    "agree after cut links, stops, deleted streams and clocks ten minutes apart",
    () => Effect.forEach(seeds, round(0), { discard: true }),
    limitMillis
  )

  it.live(
    "agree through the same faults if rows of remote posts expire after a second, and a cell is added",
    () => Effect.forEach(seeds, round(1_000, "main"), { discard: true }),
    limitMillis
  )
})
