/**
 * Compares three datacenters with the oracle. Their real NATS servers are connected by leaf nodes, restarted, and lose
 * their data.
 */
import { assert, describe, it } from "@effect/vitest"
import * as Replay from "@rookery/testkit/Replay"
import { Effect, References } from "effect"
import { inject } from "vitest"
import * as OverNats from "./inProcess/OverNats.ts"

const seed = inject("oracleSeed")
const millis = inject("oracleSeconds") * 1_000

describe("datacenters joined by NATS", () => {
  it.live("agree with the oracle after cut links, restarts and lost streams", () =>
    Effect.gen(function*() {
      const report = yield* OverNats.round({
        postgresUrl: inject("postgresUrl"),
        replay: Replay.fromSeed(seed),
        millis,
        datacenters: 3
      })
      console.log(`over NATS: seed ${seed}`, JSON.stringify(report))
      assert.isAbove(report.checks, 0)
    }).pipe(Effect.provideService(References.MinimumLogLevel, "Error")), millis * 4 + 400_000)
})
