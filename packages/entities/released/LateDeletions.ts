/** Before 0.5, a runner deleted each finished outbox row at once, and had no parts for doing that later. */
import { Effect } from "effect"
import type { OutboxClaims } from "../src/outbox/OutboxClaims.ts"
import type { Runtime } from "../src/Runtime.ts"

type Parts = Pick<OutboxClaims, "deleteFinishedOutboxRows" | "finishOutboxRowLater" | "handOverOutboxRows">
type Finisher = Pick<OutboxClaims, "finishOutboxRow">

/** `Needs`, with or without those parts. */
export type Optional<Needs> = Omit<Needs, keyof Parts> & Partial<Parts>

export const finish = (runner: Finisher, outboxId: bigint): Effect.Effect<void> =>
  Effect.catch(
    runner.finishOutboxRow(outboxId),
    (error) => Effect.logDebug("an outbox row is left until its claim expires", error)
  )

export const supply = <Given extends Finisher & Pick<Runtime, "runFork">>(runner: Given): Given & Parts => ({
  finishOutboxRowLater: (outboxId) => runner.runFork(finish(runner, outboxId)),
  deleteFinishedOutboxRows: Effect.void,
  handOverOutboxRows: Effect.void,
  ...runner
})
