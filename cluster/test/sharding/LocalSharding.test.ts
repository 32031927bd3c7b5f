/** Checks that closing idle actors does not block the event loop. */
import { assert, describe, it } from "@effect/vitest"
import * as LocalSharding from "@rookery/cluster/sharding/LocalSharding"
import { defaultKnobs } from "@rookery/cluster/sharding/ShardingSettings"
import { Effect, Layer } from "effect"
import { Entity } from "effect/cluster"
import { Rpc } from "effect/rpc"

const actors = 600
/** Effect checks for idle actors at most this often. */
const idleMillis = 5_000

const Idler = Entity.make("Idler", [Rpc.make("Wake")])

/** Number of actors closed so far. */
let closed = 0
const closing = Effect.addFinalizer(() => Effect.sync(() => void closed++))
const idlers = Idler.toLayer(Effect.as(closing, { Wake: () => Effect.void }))

const sharding = LocalSharding.layer({ ...defaultKnobs, entityIdleMillis: idleMillis })

/** The largest number of actors closed in one turn, once all are closed. */
const mostOfOneTurn = Effect.callback<number>((resume) => {
  let before = closed
  let most = 0
  const look = (): void => {
    most = Math.max(most, closed - before)
    before = closed
    if (closed === actors) resume(Effect.succeed(most))
    else setImmediate(look)
  }
  look()
})

describe("actors that become idle together", () => {
  it.live("close over many turns of the event loop", () =>
    Effect.gen(function*() {
      const of = yield* Idler.client
      yield* Effect.forEach(Array.from({ length: actors }, (_, i) => of(`idler-${i}`)), (idler) => idler.Wake(), {
        concurrency: 50
      })
      assert.isAtMost(yield* mostOfOneTurn, 128)
    }).pipe(Effect.provide(Layer.provideMerge(idlers, sharding))), 30_000)
})
