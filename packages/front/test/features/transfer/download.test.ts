import { assert, describe, it } from "@effect/vitest"
import { Effect, Fiber } from "effect"
import { downloads } from "../../../src/features/transfer/DownloadRoutes.ts"
import type { ReadAs } from "../../../src/http/PublicApi.ts"
import type { Request } from "../../../src/http/Route.ts"

/** Each link belongs to another account. A download that gets a place never ends. */
const makeRoute = () => {
  let account = 0n
  const deps = {
    oauth: { keyOwner: () => Effect.sync(() => ++account) },
    rateLimits: { limiter: () => ({ take: () => Effect.never }) },
    settings: { title: "Testville" }
  }
  return downloads(deps as unknown as Parameters<typeof downloads>[0], undefined as unknown as ReadAs)[0]!
}

describe("downloads of a person's data", () => {
  it.effect("give one network only half of the places, and free the place of a download that ends", () =>
    Effect.gen(function*() {
      const route = makeRoute()
      const begin = (address: string) =>
        Effect.forkChild(
          route.handle({ method: "GET", params: ["key"], address: () => address } as unknown as Request),
          { startImmediately: true }
        )
      const stateOf = (download: Effect.Success<ReturnType<typeof begin>>) => {
        const exit = download.pollUnsafe()
        return exit?._tag === "Success" ? exit.value.status : exit?._tag ?? "runs"
      }
      const all = yield* Effect.forEach([
        "192.0.2.1",
        "192.0.2.1",
        "192.0.2.1",
        "198.51.100.1",
        "203.0.113.1",
        "203.0.113.1"
      ], begin)
      assert.deepStrictEqual(all.map(stateOf), ["runs", "runs", 503, "runs", "runs", 503])
      yield* Fiber.interrupt(all[0]!)
      assert.strictEqual(stateOf(yield* begin("192.0.2.1")), "runs")
    }))
})
