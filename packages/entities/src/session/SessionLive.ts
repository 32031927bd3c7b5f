/** Handles the messages to `Session` actors, alone or from an envelope. Their state is in `SessionState.ts`. */
import { Unavailable } from "@rookery/protocol/Errors"
import type { Connection } from "@rookery/protocol/Publisher"
import { Session } from "@rookery/protocol/Session"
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
const stillLoading = new Unavailable({ reason: "the home timeline is still loading" })

/** How long an envelope waits for windows. A slow load must not hold up the other people in it. */
const loadMillisMax = 250

/** The shard hosts the table, but it is this actor's to change. */
const tableOf = (shard: ReadonlyShard) => shard.sessions as SessionState.SessionTable

/** Changes the state at once. Returns what the answer must wait for. */
const apply = (
  runner: Needs,
  { account, accountNo, front, isConnected }: Omit<Connection, "account"> & { readonly account: bigint }
): Effect.Effect<void, Unavailable> => {
  const shard = runner.shards.get(runner.directory.shardOf(String(account)))
  if (shard === undefined) return Effect.fail(noChannel)
  if (!isConnected) {
    SessionState.disconnect(tableOf(shard), accountNo, front)
    return Effect.void
  }
  if (!SessionState.connect(tableOf(shard), accountNo, front)) return Effect.fail(noChannel)
  // The window decides which live events a person gets. Wait for its load: if the load finds a post first, its
  // delivery is not new, and there would be no live event.
  return orUnavailable(Residency.ensureLoaded(runner, shard, accountNo, account))
}

/** Hands the connections of an envelope to their actors, in order. The sender repeats those that fail. */
export const connectAll = (runner: Needs) => (connections: ReadonlyArray<Connection>) =>
  Effect.suspend(() => {
    const outcomes = connections.map((): true | Unavailable => stillLoading)
    const answers = connections.map((connection, i) =>
      Effect.match(apply(runner, connection), {
        onSuccess: () => void (outcomes[i] = true),
        onFailure: (error) => void (outcomes[i] = error)
      })
    )
    const answered = Effect.all(answers, { concurrency: "unbounded", discard: true })
    return Effect.as(Effect.timeoutOption(answered, loadMillisMax), outcomes)
  })

export const SessionLive = (runner: Needs) =>
  Session.toLayer(
    Effect.map(Entity.CurrentAddress, ({ entityId }) => {
      const setConnected = (payload: Pick<Connection, "accountNo" | "front">, isConnected: boolean) =>
        Effect.suspend(() => apply(runner, { ...payload, account: BigInt(entityId), isConnected }))

      return Session.of({
        Connect: ({ payload }) => setConnected(payload, true),
        Disconnect: ({ payload }) => setConnected(payload, false)
      })
    }),
    { concurrency: "unbounded", disableFatalDefects: true }
  )
