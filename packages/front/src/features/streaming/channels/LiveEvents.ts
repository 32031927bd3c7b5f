/**
 * Receives live events from every timeline shard that has people connected to this front. Each shard has one stream of
 * events, its channel. When a channel ends, the front opens it again, and reports from its own table who is connected.
 * `CatchUp` sends what they missed. A runner sends the events of all its shards through one of their channels.
 */
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import * as EventBatch from "@rookery/protocol/EventBatch"
import type { StreamEventStore } from "@rookery/store/streaming/StreamEventStore"
import { Effect, FiberMap, FiberSet, Schedule, type Scope, Stream } from "effect"
import { randomUUID } from "node:crypto"
import type { Deps } from "../../../Deps.ts"
import type { ApiError } from "../../../http/Errors.ts"
import * as Dispatch from "../Dispatch.ts"
import * as People from "../People.ts"
import * as Carriers from "./Carriers.ts"
import * as CatchUp from "./CatchUp.ts"
import * as Disconnects from "./Disconnects.ts"
import * as EventQueues from "./EventQueues.ts"
import * as StreamHandover from "./StreamHandover.ts"

export interface LiveEvents {
  /** Reports a connected person to their shard. Fails if the shard does not answer in time. */
  readonly connect: (person: People.Person) => Effect.Effect<void, ApiError>
  /** Reports to the shard that the person has left, unless they are back already. */
  readonly disconnect: (person: People.Person) => Effect.Effect<void>
  /** Ends the live events of a shard, and lets the other fronts continue them. Call it before the streams close. */
  readonly handOver: (shard: number) => Effect.Effect<void>
}

/** People who are reported to one shard at the same time. */
const connectsAtOnce = 16

/** Time until a channel that ended opens again. It is random, so that not all fronts do it at once. */
const reopening = Schedule.jittered(Schedule.spaced(150))

/**
 * People are reported to a moved shard at a random time within this many milliseconds. Requests go first, and no event
 * is lost meanwhile.
 */
const reconnectMillisMax = 2_000

/** Time between two searches for people who are not reported to their shard yet, in milliseconds. */
const sweepMillis = 2_000

export const make = (
  { bus, calls, streamEvents }: Pick<Deps, "bus" | "calls"> & { readonly streamEvents: StreamEventStore["Service"] },
  frontId: string,
  dispatching: Dispatch.DispatchDeps
): Effect.Effect<LiveEvents, never, Scope.Scope> =>
  Effect.gen(function*() {
    const { people } = dispatching
    const channels = yield* FiberMap.make<number>()
    const reconnects = yield* FiberMap.make<number>()
    const catchUp = yield* CatchUp.make(
      people,
      streamEvents,
      (events) => Dispatch.dispatch(dispatching, events),
      (person) => dispatching.retries.close(People.clientsOf(person).filter(({ wake }) => wake === undefined))
    )
    const { arrived, handOver } = yield* StreamHandover.make(bus, people, catchUp)
    const enqueue = EventQueues.make({
      people,
      send: (events) =>
        Effect.catchCause(catchUp.sendAll(events), (cause) => Effect.logWarning(Logs.names.liveEventDelayed, cause)),
      onOverflow: catchUp.interrupted,
      run: yield* FiberSet.makeRuntime<never, void, never>()
    })
    const carriers = Carriers.make()
    /**
     * A runner may still have channels of an earlier process with this front's name. They must not carry our events.
     */
    const processId = randomUUID()
    /** Shards that have had an open channel. */
    const opened = new Set<number>()
    /** How often each shard has forgotten its people. */
    const restarts = new Map<number, number>()
    /** The number of connects in flight, for each person who has any. */
    const connecting = new Map<People.Person, number>()

    const countConnects = (person: People.Person, change: number): void => {
      const count = (connecting.get(person) ?? 0) + change
      if (count === 0) connecting.delete(person)
      else connecting.set(person, count)
    }

    const startOver = (shard: number): void => {
      People.disconnectAll(people, shard)
      if (!opened.has(shard)) return
      restarts.set(shard, (restarts.get(shard) ?? 0) + 1)
      catchUp.interrupted(shard)
    }

    const connectPerson = (person: People.Person): Effect.Effect<void, ApiError> =>
      Effect.suspend(() => {
        const { id, no, shard } = person.account
        // The person may have left while others were reported. No disconnect would follow.
        if (people.byNo.get(no) !== person) return Effect.void
        const before = restarts.get(shard)
        const connect = Effect.acquireUseRelease(
          Effect.sync(() => countConnects(person, 1)),
          () => calls.connect(id, no, frontId),
          () => Effect.sync(() => countConnects(person, -1))
        )
        return Effect.map(connect, () => {
          // After a restart, the answer may be that of the shard's former runner.
          if (restarts.get(shard) === before) person.connected = true
        })
      })

    /** A second connect would wait for the first, and could then report a person who has left meanwhile. */
    const connectUnlessInFlight = (person: People.Person): Effect.Effect<void> =>
      Effect.suspend(() => connecting.has(person) ? Effect.void : Effect.ignore(connectPerson(person)))

    /** Reports all people whom the shard does not know. A later sweep tries again if this fails. */
    const connectMissing = (shard: number) =>
      Effect.suspend(() =>
        Effect.forEach(People.unconnected(people, shard), connectUnlessInFlight, {
          concurrency: connectsAtOnce,
          discard: true
        })
      )

    const onChunk = (shard: number, chunk: Uint8Array) => {
      // Every channel starts with an empty chunk, also when the cluster has moved it to another runner. That runner
      // does not know our people.
      if (chunk.byteLength === 0) {
        const delay = opened.has(shard) ? Math.random() * reconnectMillisMax : 0
        startOver(shard)
        opened.add(shard)
        return Effect.asVoid(FiberMap.run(reconnects, shard, Effect.delay(connectMissing(shard), delay)))
      }
      return Effect.sync(() => enqueue(EventBatch.decode(chunk)))
    }

    const channel = (shard: number) =>
      Effect.suspend(() => {
        startOver(shard)
        const shardsWithLoss = Carriers.watch(carriers, shard)
        return Stream.runForEach(calls.events(shard, frontId, processId), (chunk) => {
          shardsWithLoss(chunk).forEach(catchUp.interrupted)
          return onChunk(shard, chunk)
        })
      }).pipe(
        Effect.exit,
        Effect.repeat(reopening)
      )

    const ensureChannel = (shard: number) => FiberMap.run(channels, shard, channel(shard), { onlyIfMissing: true })

    const connectAll = Effect.suspend(() =>
      Effect.forEach(
        [...people.byShard.keys()].filter((shard) => !FiberMap.hasUnsafe(reconnects, shard)),
        connectMissing,
        { discard: true }
      )
    )
    yield* Jobs.start({ name: "stream-sessions", everyMillis: sweepMillis }, connectAll)

    return {
      handOver,
      connect: (person) =>
        Effect.suspend(() => {
          arrived(person)
          return person.connected
            ? Effect.void
            : Effect.andThen(ensureChannel(person.account.shard), connectPerson(person))
        }),
      disconnect: yield* Disconnects.make(calls, frontId, people)
    }
  })
