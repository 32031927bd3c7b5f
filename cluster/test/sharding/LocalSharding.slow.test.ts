/** Checks that closing idle actors does not block the event loop. */
import { assert, describe, it } from "@effect/vitest"
import * as LocalSharding from "@rookery/cluster/sharding/LocalSharding"
import { defaultKnobs } from "@rookery/cluster/sharding/ShardingSettings"
import { Effect, Latch, Layer } from "effect"
import { Entity } from "effect/cluster"
import { Rpc } from "effect/rpc"

const actors = 600
/** Effect checks for idle actors at most this often. */
const idleMillis = 5_000

const Idler = Entity.make("Idler", [Rpc.make("Wake")])

/** Number of actors closed in each turn of the event loop that closed any. */
const closedByTurn: Array<number> = []
let isNewTurn = true
const allClosed = Latch.makeUnsafe()

const closing = Effect.addFinalizer(() =>
  Effect.sync(() => {
    if (isNewTurn) setImmediate(() => void (isNewTurn = true))
    closedByTurn.push(isNewTurn ? 1 : closedByTurn.pop()! + 1)
    isNewTurn = false
    if (closedByTurn.reduce((sum, count) => sum + count) === actors) allClosed.openUnsafe()
  })
)
const idlers = Idler.toLayer(Effect.as(closing, { Wake: () => Effect.void }))

const sharding = LocalSharding.layer({ ...defaultKnobs, entityIdleMillis: idleMillis })

describe("actors that become idle together", () => {
  it.live("close over many turns of the event loop", () =>
    Effect.gen(function*() {
      const of = yield* Idler.client
      yield* Effect.forEach(Array.from({ length: actors }, (_, i) => of(`idler-${i}`)), (idler) => idler.Wake(), {
        concurrency: 50
      })
      yield* allClosed.await
      assert.isAtMost(Math.max(...closedByTurn), 128)
    }).pipe(Effect.provide(Layer.provideMerge(idlers, sharding))), 30_000)
})
