/**
 * The port for messages between processes. Publish and subscribe are best effort, and subscribers learn when messages
 * may be lost.
 */
import { Context, type Effect, Schema, type Scope, type Stream } from "effect"

export class BusError extends Schema.TaggedError<BusError>()("BusError", { cause: Schema.Defect() }) {}

/**
 * A message, or the notice that some may have been lost: by a reconnect, a gap in the sender's numbers, or a full
 * buffer. After `MaybeLost`, drop everything that depends on the messages.
 */
export type Delivery =
  | { readonly _tag: "Message"; readonly subject: string; readonly data: Uint8Array }
  | { readonly _tag: "MaybeLost"; readonly reason: string }

export interface SubscribeOptions {
  readonly bufferMax?: number
  /**
   * Gets each delivery as it arrives, instead of the stream. So all earlier messages have been handled when a `ping`
   * ends. It must not throw.
   */
  readonly onDelivery?: (delivery: Delivery) => void
  /**
   * Runs every 2 s while this process, or a sender of invalidations, cannot reach the bus. Drop the caches that depend
   * on the messages. The callback must not throw. Only a bus that `BusOutages.ts` in `cluster` has wrapped calls it.
   */
  readonly onOutage?: () => void
}

export class Bus extends Context.Service<Bus, {
  /**
   * Sends to every current subscriber of `subject`, also in this process. Never waits for subscribers. Fails if the bus
   * is unreachable, or if data is larger than 64 kB.
   */
  readonly publish: (subject: string, data: Uint8Array) => Effect.Effect<void, BusError>
  /**
   * The subscription is active when the effect ends. A subscriber that is `bufferMax` messages behind gets `MaybeLost`
   * and continues.
   */
  readonly subscribe: (
    subject: string,
    options?: SubscribeOptions
  ) => Effect.Effect<Stream.Stream<Delivery>, BusError, Scope.Scope>
  /** Makes a round trip behind all earlier messages. Fails while the bus is unreachable. */
  readonly ping: Effect.Effect<void, BusError>
  /** Only a bus with a server has it. */
  readonly serverVersion?: () => string | undefined
}>()("rookery/bus/Bus") {}
