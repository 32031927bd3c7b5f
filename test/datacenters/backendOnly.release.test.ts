/** Tests that `BACKEND_ONLY` in one cell holds for all. */
import { assert, inject, it } from "@effect/vitest"
import { Effect, References } from "effect"
import * as Apps from "../apps/AppClient.ts"
import * as Deployment from "./inProcess/Deployment.ts"
import * as Fronts from "./inProcess/Fronts.ts"
import { query } from "./inProcess/People.ts"
import { until } from "./People.ts"

it.live(
  "a cell without the setting publishes nothing, until the cell that has it turns it off",
  () =>
    Effect.scoped(Effect.gen(function*() {
      const { all: [east, west] } = yield* Deployment.make({
        postgresUrl: inject("postgresUrl"),
        seed: 1,
        datacenters: 2,
        site: "main"
      })
      const start = (cell, env = {}) => Effect.map(Fronts.serve(cell, { env }), Apps.makeClient)
      const timeline = (front) => Effect.map(front.call("GET", "/api/v1/timelines/public"), ({ status }) => status)
      const becomes = (front, wanted: number) =>
        until(`status ${wanted}`, timeline(front), (status) => status === wanted)
      const running = yield* start(west)
      yield* becomes(running, 200)

      yield* Effect.scoped(start(east, { BACKEND_ONLY: "true" }))
      yield* becomes(running, 401)
      for (const [cell, env] of [[east, {}], [west, {}], [west, { BACKEND_ONLY: "false" }]]) {
        assert.strictEqual(yield* Effect.scoped(Effect.flatMap(start(cell, env), timeline)), 401)
      }

      assert.strictEqual(yield* timeline(yield* start(east, { BACKEND_ONLY: "false" })), 200)
      yield* becomes(running, 200)
      assert.isEmpty(yield* query(west!, "SELECT FROM server_options WHERE name LIKE 'backend%'"))
    })).pipe(Effect.provideService(References.MinimumLogLevel, "Error")),
  180_000
)
