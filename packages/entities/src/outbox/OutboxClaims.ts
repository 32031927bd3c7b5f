/** The outbox rows that this runner has claimed. Calls to the store are batched. */
import * as Batcher from "@rookery/protocol/Batcher"
import { type OutboxRow, OutboxStore } from "@rookery/store/outbox/OutboxStore"
import type { StoreError } from "@rookery/store/StoreError"
import { Array as Arrays, Effect, Latch, type Scope } from "effect"
import type { Settings } from "../Settings.ts"

/** Maximum rows that one query claims. After an outage of other datacenters, thousands arrive together. */
const claimedMax = 256

/** Maximum rows that one write deletes. */
const deletedMax = 1_000

/**
 * How long a finished row waits for others before it is deleted, in milliseconds. This is far less than its claim
 * lasts.
 */
const deleteWaitMillis = 50

/** Maximum rows of `finishOutboxRowLater` that one write deletes. This is the store's limit. */
const deletedLaterMax = 10_000

/** How long a runner that stops, or gives up a shard, tries to delete its finished rows, in milliseconds. */
const stopMillisMax = 1_000

/** Maximum rows that the store releases in one write. */
const releasedMax = 512

export interface OutboxClaims {
  /** Claims a row for this runner. Undefined if the row is finished. */
  readonly claimOutboxRow: (outboxId: bigint) => Effect.Effect<OutboxRow | undefined, StoreError>
  /**
   * Claims a row and processes it, unless it is finished or this runner is processing it already. Its writer and the
   * sweeper may ask at the same time, and an edit that is delivered twice reaches streams twice.
   */
  readonly withOutboxRow: <E>(
    outboxId: bigint,
    process: (row: OutboxRow) => Effect.Effect<void, E>
  ) => Effect.Effect<void, E | StoreError>
  /** Deletes a finished row. */
  readonly finishOutboxRow: (outboxId: bigint) => Effect.Effect<void, StoreError>
  /**
   * Queues a finished row for a batched deletion within half of `sweepMillis`. For posts and likes: a commit for each
   * of them would cost half as much as the write itself. After a crash, their work is repeated.
   */
  readonly finishOutboxRowLater: (outboxId: bigint) => void
  /** Deletes the rows of `finishOutboxRowLater` now. */
  readonly deleteFinishedOutboxRows: Effect.Effect<void, StoreError>
  /** Deletes finished rows before another runner takes over and repeats their work. Waits `stopMillisMax` at most. */
  readonly handOverOutboxRows: Effect.Effect<void>
  /**
   * Releases a row, with the shards that it has reached. It can be claimed again after `retryMillis`; the wait doubles
   * each time.
   */
  readonly releaseOutboxRow: (outboxId: bigint, progress: Uint8Array) => Effect.Effect<void, StoreError>
  /** Rows that this runner processes now, with the shards that each has reached. */
  readonly driving: Map<bigint, Uint8Array>
  /** Opened when there are rows that no runner processes. */
  readonly outboxDue: Latch.Latch
}

const makeLateDeletions = Effect.fnUntraced(function*(outbox: OutboxStore["Service"], waitMillis: number) {
  const finished = new Set<bigint>()
  const logFailure = (error: unknown) => Effect.logDebug("outbox rows are left until their claims expire", error)
  const complete = (ids: ReadonlyArray<bigint>) =>
    Effect.ensuring(outbox.complete(ids), Effect.sync(() => ids.forEach((id) => finished.delete(id))))
  const batches = yield* Batcher.make({
    batchMax: deletedLaterMax,
    waitMillis,
    send: (ids: ReadonlyArray<bigint>) =>
      Effect.as(Effect.catch(complete(ids.filter((id) => finished.has(id))), logFailure), ids)
  })
  const deleteNow = Effect.suspend(() =>
    Effect.forEach(Arrays.chunksOf([...finished], deletedLaterMax), complete, { discard: true })
  )
  const handOver = deleteNow.pipe(Effect.interruptible, Effect.timeout(stopMillisMax), Effect.catch(logFailure))
  yield* Effect.addFinalizer(() => handOver)
  return {
    finishOutboxRowLater: (id: bigint): void => {
      finished.add(id)
      batches.add(id)
    },
    deleteFinishedOutboxRows: deleteNow,
    handOverOutboxRows: handOver
  }
})

export const make = (settings: Settings): Effect.Effect<OutboxClaims, never, OutboxStore | Scope.Scope> =>
  Effect.gen(function*() {
    const outbox = yield* OutboxStore
    const deletions = yield* Batcher.make({
      batchMax: deletedMax,
      waitMillis: deleteWaitMillis,
      send: (ids: ReadonlyArray<bigint>) => Effect.as(outbox.complete(ids), ids.map(() => undefined))
    })
    const claims = yield* Batcher.make({
      batchMax: claimedMax,
      send: (ids: ReadonlyArray<bigint>) => outbox.claimByIds(ids, settings.claimMillis)
    })
    const releases = yield* Batcher.make({
      batchMax: releasedMax,
      send: (rows: ReadonlyArray<{ readonly id: bigint; readonly progress: Uint8Array }>) =>
        Effect.as(
          outbox.releaseForRetry(rows, { firstMillis: settings.retryMillis, maxMillis: settings.retryMillisMax }),
          rows.map(() => undefined)
        )
    })
    const driving = new Map<bigint, Uint8Array>()
    /** The rows in `withOutboxRow`. Unlike `driving`, this set includes rows whose claim is still in flight. */
    const taken = new Set<bigint>()
    return {
      claimOutboxRow: claims.request,
      withOutboxRow: (id, process) =>
        Effect.suspend(() => {
          if (driving.has(id) || taken.has(id)) return Effect.void
          taken.add(id)
          return Effect.flatMap(claims.request(id), (row) => row === undefined ? Effect.void : process(row)).pipe(
            Effect.ensuring(Effect.sync(() => taken.delete(id)))
          )
        }),
      finishOutboxRow: deletions.request,
      ...yield* makeLateDeletions(outbox, settings.sweepMillis / 2),
      releaseOutboxRow: (id, progress) => releases.request({ id, progress }),
      driving,
      outboxDue: Latch.makeUnsafe(false)
    }
  })
