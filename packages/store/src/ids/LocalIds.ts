/** Mints ids with a fixed machine id. For tests and tools that run alone. */
import * as IdGenerator from "@rookery/domain/ids/IdGenerator"
import { Clock, Effect, Layer } from "effect"
import { IdSource, minting } from "./IdSource.ts"

const make = (machine: number, accountMachines: ReadonlyArray<number>) =>
  Effect.map(Clock.Clock, (clock) => {
    const generator = IdGenerator.make()
    IdGenerator.grant(generator, { machine, accountMachines, startAbove: 0, highWater: Infinity, expiresAt: Infinity })

    const fill = (batch: IdGenerator.Batch): Effect.Effect<Array<bigint>> => {
      const refusal = IdGenerator.fill(generator, batch, () => clock.currentTimeMillisUnsafe())
      if (refusal === undefined) return Effect.succeed(batch.ids)
      return refusal._tag === "Wait"
        ? Effect.flatMap(Effect.sleep(refusal.millis), () => fill(batch))
        : Effect.die(new Error("the time is too late for an id"))
    }
    return minting(
      (machines) => Effect.suspend(() => fill(IdGenerator.batchOf(generator, machines))),
      () => ({ numbers: accountMachines, takeAccounts: true })
    )
  })

/** Uses the wall time of Effect's clock, so a test clock controls the ids. */
export const layer = (machine = 0, accountMachines: ReadonlyArray<number> = []): Layer.Layer<IdSource> =>
  Layer.effect(IdSource, make(machine, accountMachines))
