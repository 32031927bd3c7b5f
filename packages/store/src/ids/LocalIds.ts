/** Mints ids with a fixed machine id. For tests and tools that run alone. */
import * as IdGenerator from "@rookery/domain/ids/IdGenerator"
import { Clock, Effect, Layer } from "effect"
import { IdSource, idsPerCallMax } from "./IdSource.ts"

const lease = (machine: number): IdGenerator.Lease => ({
  machine,
  startAbove: 0,
  highWater: Number.POSITIVE_INFINITY,
  expiresAt: Number.POSITIVE_INFINITY
})

const make = (machine: number) =>
  Effect.gen(function*() {
    const clock = yield* Clock.Clock
    const mint = IdGenerator.make()
    IdGenerator.grant(mint, lease(machine))

    const one: Effect.Effect<bigint> = Effect.suspend(() => {
      const id = IdGenerator.next(mint, clock.currentTimeMillisUnsafe())
      if (typeof id === "bigint") return Effect.succeed(id)
      return id._tag === "Wait"
        ? Effect.andThen(Effect.sleep(id.millis), one)
        : Effect.die(new Error("the time is too late for an id"))
    })
    const mintMany = (count: number) =>
      count <= idsPerCallMax
        ? Effect.forEach(Array.from({ length: count }), () => one)
        : Effect.die(new RangeError(`${count} ids at once`))
    return { mint: one, mintMany }
  })

/** Uses the wall time of Effect's clock, so a test clock controls the ids. */
export const layer = (machine = 0): Layer.Layer<IdSource> => Layer.effect(IdSource, make(machine))
