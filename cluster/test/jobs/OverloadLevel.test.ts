import { assert, describe, it } from "@effect/vitest"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Effect } from "effect"
import { inject, vi } from "vitest"
import * as OverloadLevel from "../../src/jobs/OverloadLevel.ts"

describe("a runner", () => {
  it.live("sheds load while its event loop hardly rests, or an operator has set a level", () =>
    Effect.gen(function*() {
      const databaseUrl = yield* TestCluster.database(inject("postgresUrl"))
      const loop = yield* Effect.acquireRelease(
        Effect.sync(() => vi.spyOn(performance, "eventLoopUtilization")),
        (spy) => Effect.sync(() => spy.mockRestore())
      )
      const check = OverloadLevel.forRunner()
      const savesAt = (utilization: number) =>
        Effect.andThen(Effect.sync(() => loop.mockReturnValue({ utilization, idle: 0, active: 0 })), check)
      yield* Effect.gen(function*() {
        assert.deepStrictEqual(yield* Effect.forEach([0.8, 0.95, 0.1], savesAt), [false, true, false])
        yield* OverloadLevel.write("reduced")
        assert.isTrue(yield* savesAt(0.1))
      }).pipe(Effect.provide(TestCluster.withoutActors(databaseUrl)))
    }))
})
