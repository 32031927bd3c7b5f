/** Loads new notifications for open streams. Each shard has few at a time, so one query reads those of all shards. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Batcher from "@rookery/protocol/Batcher"
import type { NotificationRow, NotificationStore } from "@rookery/store/notifications/NotificationStore"
import { StoreError } from "@rookery/store/StoreError"
import { Effect, type Scope } from "effect"

export interface Pair {
  readonly account: AccountId
  readonly id: bigint
}

export type NotificationLoader = Batcher.Batcher<Pair, NotificationRow | undefined, StoreError>

/** Rows in one query, and rows that may wait. Further requests fail. */
const rowsAtOnce = 500
const waitingMax = 65_536

/**
 * Returns rows in the order of the pairs; undefined for a notification that was dismissed or that the person's policy
 * holds back.
 */
const load = (store: NotificationStore["Service"]) => (pairs: ReadonlyArray<Pair>) =>
  Effect.map(store.byIds(pairs), (rows) => {
    const byId = new Map(rows.map((row) => [row.id, row]))
    return pairs.map(({ account, id }) => {
      const row = byId.get(id)
      return row?.account === account ? row : undefined
    })
  })

export const make = (store: NotificationStore["Service"]): Effect.Effect<NotificationLoader, never, Scope.Scope> =>
  Batcher.make<Pair, NotificationRow | undefined, StoreError>({
    inFlightMax: 2,
    batchMax: rowsAtOnce,
    limit: {
      waitingMax,
      full: () => new StoreError({ operation: "notifications", cause: new Error("too many notifications wait") })
    },
    send: load(store)
  })

/** Loads the notifications that still exist. */
export const loadAll = (
  rows: NotificationLoader,
  pairs: ReadonlyArray<Pair>
): Effect.Effect<ReadonlyArray<NotificationRow>, StoreError> =>
  Effect.map(
    Effect.forEach(pairs, (pair) => rows.request(pair), { concurrency: "unbounded" }), // bounded by what a chunk holds
    (found) => found.filter((row) => row !== undefined)
  )
