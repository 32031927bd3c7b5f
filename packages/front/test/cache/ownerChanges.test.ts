import { inject, it } from "@effect/vitest"
import { Bus } from "@rookery/bus/Bus"
import * as OwnChanges from "@rookery/datacenters/owner/OwnChanges"
import * as Invalidations from "@rookery/entities/Invalidations"
import { eventually } from "@rookery/testkit/runner/Waiting"
import * as TestCluster from "@rookery/testkit/TestCluster"
import { Context, Effect, Layer } from "effect"
import * as Buses from "../fixtures/Buses.ts"

it.live("a runner's listeners for the owner cache and the change feed are reset when another writer is cut off", () =>
  Effect.gen(function*() {
    const sql = yield* Layer.build((yield* TestCluster.borrow(inject("postgresUrl"))).pool)
    const { busOf, links } = yield* Buses.make
    const [runner, writer] = yield* Effect.forEach([0, 1], (n) => Effect.provideContext(Layer.build(busOf(n)), sql))
    let resets = 0
    const listener = { onPost: () => {}, onAccount: () => {}, onUnknown: () => void resets++ }
    yield* Effect.provideContext(OwnChanges.listen({} as never, [listener]), runner!)
    const resetAfter = (count: number) => eventually(Effect.sync(() => resets), (now) => now > count)
    const atStart = yield* resetAfter(0)
    links[1]!.hang()
    yield* Invalidations.imported(Context.get(writer!, Bus))
    yield* resetAfter(atStart)
  }))
