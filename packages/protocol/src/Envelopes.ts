/**
 * Sends the items for many actors of one runner in one message, through its `Publisher`. Whatever does not succeed at
 * once is left to the caller, who sends it to the actor itself: items for shards whose runner is not known yet, and
 * for shards that have moved.
 */
import { type Cause, Effect, FiberSet, type Scope } from "effect"
import type { Sharding } from "effect/cluster"
import * as Batcher from "./Batcher.ts"
import { Publisher } from "./Publisher.ts"
import * as RunnerRoutes from "./RunnerRoutes.ts"
import type { ShardDirectory } from "./ShardDirectory.ts"

/** A message is answered after its commit. Meanwhile further messages carry the items of the next commit. */
const inFlightMax = 4
/** The timeout of a request for a runner's shards, and the pause after a failure, in milliseconds. */
const askMillis = 1_000

export interface Options<A, B> {
  readonly itemsMax: number
  /** The timeout of one message. */
  readonly millisMax: number
  /** The entity id of the actor that an item is for. */
  readonly actorOf: (item: A) => string
  /** Returns an outcome for each item: null if the runner does not have its shard. */
  readonly send: (runner: PublisherClient, items: ReadonlyArray<A>) => Effect.Effect<ReadonlyArray<B | null>, unknown>
}

type PublisherClient = ReturnType<Effect.Success<typeof Publisher.client>>

/** Returns undefined if the item must be sent to its own actor. After a timeout it may have been handled. */
export type Envelopes<A, B> = (item: A) => Effect.Effect<B | undefined, Cause.TimeoutError>

export const make = <A, B>(
  directory: ShardDirectory,
  { actorOf, itemsMax, millisMax, send }: Options<A, B>
): Effect.Effect<Envelopes<A, B>, never, Sharding.Sharding | Scope.Scope> =>
  Effect.gen(function*() {
    const client = yield* Publisher.client
    const run = yield* FiberSet.makeRuntime()
    const runnerAt = (shard: number) => client(directory.timelineShardId(shard))
    /** Responses do not identify their runner, so the queried shard serves as the runner's id. */
    let routes = RunnerRoutes.make()
    let isAsking = false

    const learnRoutes = (shard: number): void => {
      if (isAsking) return
      isAsking = true
      const asked = runnerAt(shard).Shards().pipe(
        Effect.timeout(askMillis),
        Effect.map((held) => routes.learn({ runner: shard, shard, held, notHeld: [] })),
        Effect.catchCause((cause) =>
          Effect.delay(Effect.logDebug("a runner did not name its shards", cause), askMillis)
        )
      )
      run(asked).addObserver(() => void (isAsking = false))
    }
    const batches = yield* Batcher.makeKeyed<number, A, B | null, Cause.TimeoutError>({
      batchMax: itemsMax,
      inFlightMax,
      send: (route, items) =>
        send(runnerAt(route), items).pipe(
          Effect.catchCause((cause) =>
            Effect.as(Effect.logDebug("the items of an envelope go to their own actors", cause), items.map(() => null))
          ),
          Effect.timeout(millisMax),
          Effect.tapError(() => Effect.sync(() => (routes = RunnerRoutes.make())))
        )
    })

    return (item) =>
      Effect.suspend(() => {
        const shard = directory.shardOf(actorOf(item))
        const route = routes.of(shard)
        if (route < 0) {
          learnRoutes(shard)
          return Effect.undefined
        }
        return Effect.map(batches.request(route, item), (outcome) => {
          if (outcome === null) routes.forget(shard)
          return outcome ?? undefined
        })
      })
  })
