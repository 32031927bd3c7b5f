import { assert, it } from "@effect/vitest"
import * as Load from "@rookery/config/Load"
import { ConfigProvider, Effect } from "effect"
import * as Derive from "../../src/programs/Derive.ts"

const limitsWith = (env: Record<string, string>) =>
  Effect.map(
    Effect.provide(Load.load, ConfigProvider.layer(ConfigProvider.fromEnv({ env }))),
    (loaded) => {
      const { limits } = Derive.front(loaded, "front")
      return [
        limits.connectionsPerAddressMax,
        limits.newConnectionsPerAddressMax,
        limits.requestsPerAddressMax,
        limits.requestsPerAccountMax
      ]
    }
  )

it.effect("only CONCURRENCY_LIMITS lifts the limits of a client's connections and concurrent requests", () =>
  Effect.gen(function*() {
    assert.deepStrictEqual(yield* limitsWith({ RATE_LIMITS: "off" }), [1_000, 200, 128, 32])
    assert.deepStrictEqual(yield* limitsWith({ CONCURRENCY_LIMITS: "false" }), [Infinity, Infinity, Infinity, Infinity])
  }))
