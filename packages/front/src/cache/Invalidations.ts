/**
 * Sends and receives invalidations. What a write invalidates, and what a message drops, is in the `…Changes.ts` file of
 * each feature.
 */
import type { Bus } from "@rookery/bus/Bus"
import * as Logs from "@rookery/observe/Logs"
import { decodeInvalidation, type Invalidation, invalidationSubject } from "@rookery/protocol/BusMessages"
import { Effect, Schedule, type Scope, Stream } from "effect"
import type { Hydration } from "../read/Hydration.ts"

/** What a feature does for each kind of message that concerns it. */
export type Listener =
  & { readonly [Message in Invalidation as Message["_tag"]]?: (message: Message) => void }
  & {
    /** Runs when messages may have been lost. It must forget everything that a message could have changed. */
    readonly clear: () => void
  }

type Listeners = ReadonlyArray<Listener>

const text = new TextDecoder()

const apply = (to: Listeners, message: Invalidation): void => {
  // The compiler does not see that the tag selects the handler of this very message.
  for (const listener of to) listener[message._tag]?.(message as never)
}

const receive = (to: Listeners, data: Uint8Array) =>
  Effect.matchEffect(decodeInvalidation(text.decode(data)), {
    onSuccess: (message) => message === undefined ? Effect.void : Effect.sync(() => apply(to, message)),
    onFailure: (error) => Effect.logWarning(Logs.names.busMessageBroken, error)
  })

const clear = (to: Listeners): void => {
  for (const listener of to) listener.clear()
}

const dropAll = (to: Listeners, reason: string) =>
  Effect.sync(() => clear(to)).pipe(
    Effect.andThen(Effect.logWarning(Logs.names.busLost)),
    Effect.annotateLogs({ reason })
  )

/**
 * Subscribes, and applies messages until the subscription breaks. Clears the caches first, since it may have missed
 * earlier messages.
 */
const listenOnce = (bus: Bus["Service"], to: Listeners) =>
  Effect.scoped(Effect.gen(function*() {
    const deliveries = yield* bus.subscribe(invalidationSubject)
    clear(to)
    yield* Stream.runForEach(
      deliveries,
      (delivery) => delivery._tag === "Message" ? receive(to, delivery.data) : dropAll(to, delivery.reason)
    )
  }))

/**
 * Passes each message to the listeners, in their order, for as long as the scope is open. Subscribes again when the
 * subscription fails or ends.
 */
export const listen = (bus: Bus["Service"], to: Listeners): Effect.Effect<void, never, Scope.Scope> =>
  listenOnce(bus, to).pipe(
    Effect.exit,
    Effect.repeat(Schedule.spaced(500)),
    Effect.forkScoped,
    Effect.asVoid
  )

/**
 * Marks all cached posts as possibly stale when `endedProcesses` emits. A process that ended may not have announced its
 * last changes. The outbox announces the important ones again, but not the counters of posts. Runs until the scope
 * closes.
 */
export const revalidateWhenProcessesEnd = (
  endedProcesses: Stream.Stream<unknown>,
  hydration: Pick<Hydration, "revalidatePosts">
): Effect.Effect<void, never, Scope.Scope> =>
  endedProcesses.pipe(
    Stream.runForEach(() =>
      Effect.andThen(Effect.sync(hydration.revalidatePosts), Effect.logInfo(Logs.names.memberEnded))
    ),
    Effect.forkScoped,
    Effect.asVoid
  )

/**
 * Sends an invalidation to every front, this one included. If the bus fails, stale entries stay in the caches until
 * they expire.
 */
export const announce = (
  deps: { readonly bus: Bus["Service"] },
  message: Invalidation
): Effect.Effect<void> =>
  deps.bus.publish(invalidationSubject, new TextEncoder().encode(JSON.stringify(message))).pipe(
    Effect.catchTag("BusError", (error) => Effect.logWarning(Logs.names.busLost, error))
  )
