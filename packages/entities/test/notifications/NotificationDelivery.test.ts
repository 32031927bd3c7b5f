import { assert, it } from "@effect/vitest"
import { Unavailable } from "@rookery/protocol/Errors"
import { Effect } from "effect"
import * as NotificationDelivery from "../../src/notifications/NotificationDelivery.ts"

it.effect("the notifications of a batch are repeated only for the shards that did not take them", () =>
  Effect.gen(function*() {
    const log: Array<string> = []
    let [away, progress] = ["2", undefined]
    const notify = (shard) =>
      shard === away ? Effect.fail(new Unavailable({ reason: "away" })) : Effect.sync(() => log.push(shard))
    const runner = {
      settings: { messageTimeoutMillis: 1_000 },
      directory: { shardCount: 3, shardOf: Number, timelineShardId: String },
      shards: new Map(),
      actors: { timelineShard: (shard) => ({ Notify: () => notify(shard) }) },
      finishOutboxRowLater: () => log.push("deleted"),
      releaseOutboxRow: (_, reached) => Effect.sync(() => progress = reached)
    }
    const notifications = [1n, 2n, 3n, 1n].map((account, i) => ({ account, accountNo: Number(account), id: BigInt(i) }))
    yield* NotificationDelivery.deliverMany(runner, 7n, notifications)
    assert.deepStrictEqual(log, ["1", "3"])
    away = ""
    yield* NotificationDelivery.deliverMany(runner, 7n, notifications, progress)
    assert.deepStrictEqual(log, ["1", "3", "2", "deleted"])
  }))
