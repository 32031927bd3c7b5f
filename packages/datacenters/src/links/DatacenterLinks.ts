/**
 * The port for messages between datacenters. The sender's datacenter stores each message until every reader has it, or
 * until it is too old. A reader or a link may be down for hours.
 *
 * Messages are never the only copy of data. If a stream is lost, it is created again empty, and repair finds the
 * missing data by comparison.
 */
import { Context, type Effect, Schema, type Scope, type Stream } from "effect"
import type { Conflict } from "../split/KnownSplits.ts"

/**
 * The NATS server of this datacenter refused the messages or is unreachable. Some may have been stored. Repeat the call
 * with the same message ids.
 */
export class LinkError
  extends Schema.TaggedError<LinkError>()("LinkError", { reason: Schema.String, cause: Schema.Defect() })
{
  override get message(): string {
    return this.reason
  }
}

/**
 * The other datacenter did not answer. `down`: it is known to be unreachable, and nothing was sent. `nobody`: it is
 * reachable, but no process there answers this kind of request. `timeout`: the request may have arrived.
 */
export class LinkDown extends Schema.TaggedError<LinkDown>()("LinkDown", {
  datacenter: Schema.String,
  reason: Schema.Literals(["down", "nobody", "timeout"])
}) {}

/**
 * The request was refused: it is too large, there are too many concurrent ones, or the handler failed with this reason.
 */
export class AskRefused extends Schema.TaggedError<AskRefused>()("AskRefused", {
  datacenter: Schema.String,
  reason: Schema.String
}) {}

export type AskError = LinkDown | AskRefused

export interface OutgoingMessage {
  /**
   * 1 to 100 characters of `A–Z a–z 0–9 _ -`. A repeated id is dropped within 5 minutes. After that, readers get the
   * message twice.
   */
  readonly id: string
  /** All other datacenters, or one. */
  readonly to: { readonly _tag: "All" } | { readonly _tag: "One"; readonly datacenter: string }
  /** At most 64 kB. */
  readonly data: Uint8Array
}

/**
 * A received message. It is delivered again if it is not acknowledged within `ackMillis` (5 s by default), or if its
 * process stops.
 */
export interface IncomingMessage {
  readonly data: Uint8Array
  /**
   * Number of delivery attempts, from 1. Attempts to reach a stopped process count too, so it may rise by several at
   * once.
   */
  readonly deliveries: number
  /** Set if the message must not be applied, since its sender and this process disagree about a split. */
  readonly conflict?: Conflict | undefined
  /**
   * Marks the message as processed, for all processes of this datacenter. If the acknowledgement is lost, the message
   * comes again.
   */
  readonly ack: Effect.Effect<void>
  /**
   * Like `ack`, for a message that can never be processed. Counts and logs it. Save the message first if you need it.
   */
  readonly refuse: (reason: string) => Effect.Effect<void>
}

export interface LinkState {
  /** Whether the server of the other datacenter has answered within the last two seconds or so. */
  readonly connected: boolean
  /**
   * Number of its messages for this datacenter that are not acknowledged, as of the last answer. Infinity after a late
   * answer, so that an unknown number counts as a backlog.
   */
  readonly pending: number
  /** When `connected` last changed, in milliseconds since 1970. */
  readonly since: number
}

/**
 * Answers a request. `from` is the datacenter that asks, as its NATS permissions prove. The error text is sent to the
 * asker.
 */
export type AskHandler = (data: Uint8Array, from: string) => Effect.Effect<Uint8Array, string>

export class Links extends Context.Service<Links, {
  readonly own: string
  /** All other datacenters, in the order of the topology. */
  readonly datacenters: ReadonlyArray<string>
  /**
   * Ends when the NATS server of this datacenter has stored all messages. At most 500 at once. Their order may change.
   */
  readonly send: (messages: ReadonlyArray<OutgoingMessage>) => Effect.Effect<void, LinkError>
  /**
   * Returns the messages from `origin` to all datacenters or to this one. Some may repeat or arrive out of order. The
   * stream never ends or fails, and continues by itself after an outage.
   *
   * It reads ahead at most 1,024 unacknowledged messages, fewer if they are large. Parallel streams, also in other
   * processes, share the messages.
   */
  readonly receive: (origin: string) => Stream.Stream<IncomingMessage>
  /**
   * Sends a request to any process of `datacenter`. The request is at most 64 kB, the answer 512 kB. Fails at once if
   * the link is known to be down, otherwise after `timeoutMillis`.
   */
  readonly ask: (
    datacenter: string,
    kind: string,
    data: Uint8Array,
    timeoutMillis: number
  ) => Effect.Effect<Uint8Array, AskError>
  /**
   * Answers requests of `kind` (letters, digits and `-`) until the scope closes. It is registered when the effect ends.
   * Other processes may answer too. More than 64 requests at once are refused.
   */
  readonly answer: (kind: string, handler: AskHandler) => Effect.Effect<void, LinkError, Scope.Scope>
  readonly state: (origin: string) => LinkState
  /** Counts the messages of this datacenter that `reader` has not acknowledged. It works while their link is down. */
  readonly waitingFor?: (reader: string) => Effect.Effect<number, LinkError>
  /** Returns a text that changes when the stream of `origin` is lost and created again. */
  readonly streamId?: (origin: string) => Effect.Effect<string, LinkDown>
}>()("rookery/bus/Links") {}

export const toAll = { _tag: "All" } as const
export const toOne = (datacenter: string) => ({ _tag: "One", datacenter }) as const
