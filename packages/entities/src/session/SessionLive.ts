/** Handles the messages to one `Session` actor, whose state is in `SessionState.ts`. */
import { Unavailable } from "@rookery/protocol/internal/Errors"
import { Session } from "@rookery/protocol/internal/Session"
import { Effect } from "effect"
import { Entity } from "effect/cluster"
import type { ActorClients } from "../ActorClients.ts"
import type { Runtime } from "../Runtime.ts"
import { orUnavailable } from "../Unavailability.ts"
import * as Residency from "../userTimeline/Residency.ts"
import type { ReadonlyShard } from "../userTimeline/ShardWindows.ts"
import type { ReadonlyTimelineMemory } from "../userTimeline/TimelineMemory.ts"
import * as SessionState from "./SessionState.ts"

type Needs = Runtime & ReadonlyTimelineMemory & Pick<ActorClients, "directory">

const noChannel = new Unavailable({ reason: "the front has no event channel from this shard yet" })

/** The shard hosts the table, but it is this actor's to change. */
const tableOf = (shard: ReadonlyShard) => shard.sessions as SessionState.SessionTable

export const SessionLive = (runner: Needs) =>
  Session.toLayer(
    Effect.gen(function*() {
      const { entityId } = yield* Entity.CurrentAddress
      const shardNo = runner.directory.shardOf(entityId)

      const withShard = Effect.suspend(() => {
        const shard = runner.shards.get(shardNo)
        return shard === undefined ? Effect.fail(noChannel) : Effect.succeed(shard)
      })

      return Session.of({
        Connect: ({ payload }) =>
          Effect.flatMap(withShard, (shard) => {
            if (!SessionState.connect(tableOf(shard), payload.accountNo, payload.front)) return Effect.fail(noChannel)
            // The window decides which live events a person gets. Wait for its load: if the load finds a post first,
            // its delivery is not new, and there would be no live event.
            return orUnavailable(Residency.ensureLoaded(runner, shard, payload.accountNo, BigInt(entityId)))
          }),
        Disconnect: ({ payload }) =>
          Effect.map(withShard, (shard) => SessionState.disconnect(tableOf(shard), payload.accountNo, payload.front)),
        Presence: ({ payload }) =>
          Effect.sync(() => {
            const shard = runner.shards.get(shardNo)
            const fronts = shard === undefined ? 0 : SessionState.frontCount(shard.sessions, payload.accountNo)
            return { online: fronts > 0, fronts }
          })
      })
    }),
    { concurrency: "unbounded", disableFatalDefects: true }
  )
