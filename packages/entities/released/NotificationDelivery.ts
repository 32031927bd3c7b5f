/** `NotificationDelivery` for programs that were written against a release. */
import type { Announced, OutboxRow } from "@rookery/store/internal/outbox/OutboxStore"
import { Effect } from "effect"
import * as Live from "../src/notifications/NotificationDelivery.ts"
import * as LateDeletions from "./LateDeletions.ts"

export * from "../src/notifications/NotificationDelivery.ts"

export type Needs = LateDeletions.Optional<Live.Needs>

/** @public */
export const deliver = (runner: Needs, rows: ReadonlyArray<OutboxRow>): Effect.Effect<void> =>
  Live.deliver(LateDeletions.supply(runner), rows)

/** @public With a runner of 0.4, the row is deleted when this ends. */
export const deliverMany = (
  runner: Needs,
  outboxId: bigint,
  notifications: ReadonlyArray<Announced>,
  progress?: Uint8Array
): Effect.Effect<void> =>
  Effect.gen(function*() {
    const finished: Array<bigint> = []
    const finishOutboxRowLater = (id: bigint): void => void finished.push(id)
    yield* Live.deliverMany({ finishOutboxRowLater, ...runner }, outboxId, notifications, progress)
    for (const id of finished) yield* LateDeletions.finish(runner, id)
  })

/** @public */
export const start = (runner: Needs) => Live.start(LateDeletions.supply(runner))
