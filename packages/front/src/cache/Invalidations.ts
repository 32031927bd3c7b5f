/**
 * Sends and receives invalidations. What a write invalidates, and what a message drops, is in the `…Changes.ts` file of
 * each feature.
 */
import * as Barrier from "@rookery/bus/Barrier"
import type { Bus, Delivery } from "@rookery/bus/Bus"
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import { type Invalidation, invalidationSubject, parseInvalidation } from "@rookery/protocol/BusMessages"
import { Effect, Result, type Scope, Stream } from "effect"
import type { Hydration } from "../read/Hydration.ts"

/** The accounts whose notifications have changed, according to the change log. */
export interface NotificationChanges {
  /** These have a new notification, which has a live event of its own. */
  readonly notified: ReadonlyArray<string>
  readonly changed: ReadonlyArray<string>
  /** Whether the notifications of anybody else may have changed too. */
  readonly isEverybody: boolean
}

/** What a feature does for each kind of message that concerns it. */
export type Listener =
  & { readonly [Message in Invalidation as Message["_tag"]]?: (message: Message) => void }
  & {
    /** Runs when messages may have been lost. It must forget everything that a message could have changed. */
    readonly clear: () => void
    /** Runs every 2 s while messages do not arrive. By default `clear` does; set this if `clear` starts queries. */
    readonly onOutage?: () => void
    /** The change log has all that `onOutage` guards against. */
    readonly isLogged?: boolean
    /** Kinds of the change log for which the bus has no message (store/cache/CacheChanges.ts). */
    readonly onCounters?: (accountIds: ReadonlyArray<string>) => void
    readonly onUsernames?: (buckets: ReadonlyArray<string>) => void
    readonly onMarkers?: (keys: ReadonlyArray<string>) => void
    readonly onNotifications?: (changes: NotificationChanges) => void
  }

type Listeners = ReadonlyArray<Listener>

const text = new TextDecoder()

const apply = (to: Listeners, message: Invalidation): void => {
  // The compiler does not see that the tag selects the handler of this very message.
  for (const listener of to) listener[message._tag]?.(message as never)
}

const clear = (to: Listeners): void => {
  for (const listener of to) listener.clear()
}

/** Applies a delivery at once. Returns the line to log, if there is one. */
const receive = (to: Listeners, delivery: Delivery): Effect.Effect<void> | undefined => {
  const dropAll = (reason: string) => {
    clear(to)
    return Effect.annotateLogs(Effect.logWarning(Logs.names.busLost), { reason })
  }
  if (delivery._tag !== "Message") return dropAll(delivery.reason)
  const parsed = parseInvalidation(text.decode(delivery.data))
  if (Result.isFailure(parsed)) return Effect.logWarning(Logs.names.busMessageBroken, parsed.failure)
  try {
    if (parsed.success !== undefined) apply(to, parsed.success)
    return undefined
  } catch (error) {
    return dropAll(`a message could not be applied: ${String(error)}`)
  }
}

/**
 * Subscribes, and applies messages until the subscription breaks. Clears the caches first, since it may have missed
 * earlier messages. Messages are applied as they arrive, so that a `Barrier` covers them.
 */
const listenOnce = (bus: Bus["Service"], to: Listeners) =>
  Effect.scoped(Effect.gen(function*() {
    const run = Effect.runForkWith(yield* Effect.context<never>())
    const onDelivery = (delivery: Delivery): void => {
      const line = receive(to, delivery)
      if (line !== undefined) run(line)
    }
    const onOutage = (): void => to.forEach((listener) => (listener.onOutage ?? listener.clear)())
    const deliveries = yield* bus.subscribe(invalidationSubject, { onDelivery, onOutage })
    clear(to)
    yield* Jobs.listening(Stream.runForEach(deliveries, (delivery) => Effect.sync(() => onDelivery(delivery))))
  }))

/**
 * Passes each message to the listeners, in their order, for as long as the scope is open. Subscribes again when the
 * subscription fails or ends.
 */
export const listen = (
  bus: Bus["Service"],
  to: Listeners,
  jobName = "invalidations"
): Effect.Effect<void, never, Scope.Scope> =>
  Jobs.start({ name: jobName, everyMillis: 500, isQuiet: true }, listenOnce(bus, to))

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

const send = (bus: Bus["Service"], message: Invalidation) =>
  bus.publish(invalidationSubject, new TextEncoder().encode(JSON.stringify(message)))

/** Like `announce`, for a message that the response may overtake. */
export const publish = (deps: { readonly bus: Bus["Service"] }, message: Invalidation): Effect.Effect<void> =>
  Effect.catchTag(send(deps.bus, message), "BusError", (error) => Effect.logWarning(Logs.names.busLost, error))

/**
 * Sends an invalidation to every front, this one included. Ends when the bus has the message, so that a response cannot
 * overtake it. If the bus fails, the listeners get `onOutage` instead.
 */
export const announce = (
  deps: { readonly bus: Bus["Service"] },
  message: Invalidation
): Effect.Effect<void> =>
  send(deps.bus, message).pipe(
    Effect.flatMap(() => Effect.asVoid(Barrier.shared(deps.bus))),
    Effect.catchTag("BusError", (error) => Effect.logWarning(Logs.names.busLost, error))
  )
