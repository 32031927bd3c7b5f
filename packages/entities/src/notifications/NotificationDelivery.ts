/**
 * Delivers notifications from their outbox rows to the session tables of shards. One round claims all rows that are
 * due, sends one message to each shard, and deletes the rows.
 *
 * Code that commits something with notifications calls `wake`. The outbox sweeper delivers what is missed or fails.
 * A batch of likes has one row for all its notifications, which its writer delivers without another claim.
 */
import * as ShardBitmap from "@rookery/fanout/ShardBitmap"
import * as Jobs from "@rookery/observe/Jobs"
import { notificationsDelivered } from "@rookery/observe/Metrics"
import type { CallError } from "@rookery/protocol/Errors"
import * as EventBatch from "@rookery/protocol/EventBatch"
import { type Announced, type OutboxRow, OutboxStore } from "@rookery/store/outbox/OutboxStore"
import { type Cause, Effect, Latch } from "effect"
import type { ActorClients } from "../ActorClients.ts"
import type { OutboxClaims } from "../outbox/OutboxClaims.ts"
import type { Runtime } from "../Runtime.ts"
import * as SessionState from "../session/SessionState.ts"
import type { ReadonlyTimelineMemory } from "../userTimeline/TimelineMemory.ts"

export type Needs =
  & Runtime
  & ActorClients
  & NotificationSignal
  & Pick<ReadonlyTimelineMemory, "guard" | "shards">
  & Pick<OutboxClaims, "finishOutboxRow" | "finishOutboxRowLater" | "releaseOutboxRow">

/** Rows in one claim, and shards that get messages in parallel. */
const rowsMax = 512
const shardsAtOnce = 32

/** Claims that are delivered in parallel. */
const deliveriesMax = 8

/** Pause after a failed claim, in milliseconds. */
const failedPauseMillis = 500

export interface NotificationSignal {
  /** Opened when a commit may have created notifications. */
  readonly notificationsDue: Latch.Latch
}

/** It starts open, since notifications may have been left from before the start. */
export const makeSignal = (): NotificationSignal => ({ notificationsDue: Latch.makeUnsafe(true) })

/** Starts a delivery round. Call it after a commit that may have created notifications. */
export const wake = (runner: NotificationSignal): void => {
  runner.notificationsDue.openUnsafe()
}

interface ForShard {
  readonly events: Array<EventBatch.LiveEvent>
  readonly rows: Array<bigint>
}

const eventOf = (id: bigint, person: number): EventBatch.LiveEvent => ({
  kind: EventBatch.kinds.notification,
  postId: id,
  authorNo: 0,
  people: [person]
})

const logFailure = (error: unknown): Effect.Effect<void> =>
  Effect.logDebug("notifications could not be delivered; the outbox will retry them", error)

const byShard = (rows: ReadonlyArray<OutboxRow>): Map<number, ForShard> => {
  const shards = new Map<number, ForShard>()
  for (const { id, task } of rows) {
    if (task._tag !== "Notify") continue
    const shard = shards.get(task.shard) ?? { events: [], rows: [] }
    shards.set(task.shard, shard)
    shard.rows.push(id)
    for (const notification of task.ids) shard.events.push(eventOf(notification, task.accountNo))
  }
  return shards
}

/** Sends notifications to one shard: directly if the shard is on this runner, otherwise as a message. */
const sendToShard = (
  runner: Needs,
  shard: number,
  events: ReadonlyArray<EventBatch.LiveEvent>
): Effect.Effect<void, CallError | Cause.UnknownError> =>
  Effect.suspend((): Effect.Effect<void, CallError | Cause.UnknownError> => {
    const own = runner.shards.get(shard)
    if (own !== undefined && runner.guard.trusted()) return Effect.try(() => SessionState.notify(own.sessions, events))
    return runner.actors.timelineShard(runner.directory.timelineShardId(shard)).Notify({
      events: EventBatch.encode(events)
    }).pipe(
      Effect.timeout(runner.settings.messageTimeoutMillis)
    )
  })

/**
 * Delivers the notifications of these rows, and deletes the rows. If a shard does not accept them, their rows stay in
 * the outbox.
 */
export const deliver = (runner: Needs, rows: ReadonlyArray<OutboxRow>): Effect.Effect<void> => {
  const deliverToShard = ([shard, { events, rows: ids }]: readonly [number, ForShard]) =>
    sendToShard(runner, shard, events).pipe(
      Effect.tap(() => Effect.sync(() => void (notificationsDelivered.value += events.length))),
      Effect.andThen(Effect.forEach(ids, runner.finishOutboxRow, { concurrency: "unbounded", discard: true })),
      Effect.catch(logFailure)
    )
  return Effect.forEach(byShard(rows), deliverToShard, { concurrency: shardsAtOnce, discard: true })
}

/**
 * Delivers the notifications of a `NotifyMany` row that this runner has claimed, and deletes the row. If some shards do
 * not accept them, the row is released with those that did, so that only the others get them again.
 */
export const deliverMany = (
  runner: Needs,
  outboxId: bigint,
  notifications: ReadonlyArray<Announced>,
  progress?: Uint8Array
): Effect.Effect<void> =>
  Effect.suspend(() => {
    const { shardCount, shardOf } = runner.directory
    const reached = ShardBitmap.make(shardCount, progress)
    const shards = Map.groupBy(notifications, ({ account }) => shardOf(String(account)))
    let hasFailed = false
    const deliverToShard = ([shard, own]: readonly [number, ReadonlyArray<Announced>]) =>
      ShardBitmap.has(reached, shard) ? Effect.void : Effect.matchEffect(
        sendToShard(runner, shard, own.map(({ accountNo, id }) => eventOf(id, accountNo))),
        {
          onSuccess: () => {
            notificationsDelivered.value += own.length
            ShardBitmap.add(reached, shard)
            return Effect.void
          },
          onFailure: (error) => {
            hasFailed = true
            return logFailure(error)
          }
        }
      )
    return Effect.forEach(shards, deliverToShard, { concurrency: shardsAtOnce, discard: true }).pipe(
      Effect.andThen(() =>
        hasFailed
          ? runner.releaseOutboxRow(outboxId, reached)
          : Effect.sync(() => runner.finishOutboxRowLater(outboxId))
      ),
      Effect.catch(logFailure)
    )
  })

export const start = (runner: Needs) =>
  Effect.gen(function*() {
    const outbox = yield* OutboxStore
    let delivering = 0
    const deliverCounted = (rows: ReadonlyArray<OutboxRow>) => {
      delivering++
      return Effect.ensuring(deliver(runner, rows), Effect.sync(() => void delivering--))
    }
    const claimOnce = Effect.gen(function*() {
      const rows = yield* outbox.claimNotifications(rowsMax, runner.settings.claimMillis)
      // Deliveries run in parallel with the next claim, so that one slow shard does not delay the others.
      if (rows.length > 0 && delivering < deliveriesMax) runner.runFork(deliverCounted(rows))
      else yield* deliverCounted(rows)
      return rows.length === rowsMax ? Jobs.after(0) : undefined
    })
    yield* Jobs.start({
      name: "notifications",
      everyMillis: Infinity,
      isDelayed: true,
      due: runner.notificationsDue,
      retryMillis: failedPauseMillis,
      failure: "notifications could not be claimed"
    }, claimOnce)
  })
