/**
 * Receives messages from one consumer of another datacenter's stream.
 *
 * It repeats requests for messages by count and by time, without knowing whether the earlier ones are still open. They
 * may be lost with the link, the server or the stream. So it continues by itself, seconds after a fault is over.
 * The client's `consume` would take longer, since it waits for missed heartbeats.
 */
import { createInbox, type Msg, type NatsConnection } from "@nats-io/transport-node"
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import { linkMessages, linkRefused } from "@rookery/observe/Metrics"
import { Effect, Queue, type Scope } from "effect"
import type { IncomingMessage } from "../links/DatacenterLinks.ts"
import * as LinkNames from "./LinkNames.ts"
import * as PullWindow from "./PullWindow.ts"
import type { SplitHeader } from "./SplitHeader.ts"

const tickMillis = 250

const ack = new TextEncoder().encode("+ACK")
/** Has no reason, since NATS server 2.9 does not support one. */
const terminate = new TextEncoder().encode("+TERM")

interface State {
  readonly connection: NatsConnection
  readonly origin: string
  readonly consumer: string
  readonly inbox: string
  readonly arrivals: Queue.Queue<IncomingMessage>
  readonly window: PullWindow.PullWindow
  readonly splits: SplitHeader
}

/** Requests more messages if few are requested and the queue has space. */
const request = (state: State): void => {
  if (state.connection.isClosed()) return
  const batch = PullWindow.nextBatchSize(state.window, performance.now(), Queue.sizeUnsafe(state.arrivals))
  if (batch === 0) return
  const body = JSON.stringify({ batch, expires: PullWindow.holdMillis * 1_000_000 })
  state.connection.publish(LinkNames.api(state.origin, "MSG.NEXT", state.consumer), body, { reply: state.inbox })
}

/** Returns the number of deliveries. The server puts it into the reply subject: `$JS.ACK.stream.consumer.count.…`. */
const deliveriesOf = (reply: string): number => {
  const tokens = reply.split(".")
  // Newer servers put domain and account before the stream.
  return Number(tokens[tokens.length > 9 ? 6 : 4])
}

/** Replies to the server. If the connection is closed, the message comes again. */
const respond = (state: State, message: Msg, answer: Uint8Array): Effect.Effect<void> =>
  Effect.sync(() => {
    if (!state.connection.isClosed()) message.respond(answer)
  })

const toIncomingMessage = (state: State, message: Msg): IncomingMessage => ({
  data: message.data.slice(),
  deliveries: deliveriesOf(message.reply!),
  conflict: state.splits.conflictWith(state.origin, message),
  ack: respond(state, message, ack),
  refuse: (reason) =>
    Effect.suspend(() => {
      linkRefused.at(state.origin).value++
      return Effect.logWarning(Logs.names.linkRefused).pipe(Effect.annotateLogs({ origin: state.origin, reason }))
    }).pipe(Effect.andThen(respond(state, message, terminate)))
})

/** Handles a message. One without a reply subject is a status: a request ended, or cannot be answered. */
const receive = (state: State, message: Msg): void => {
  if (message.reply === undefined || message.reply === "") {
    // 408 means that a request expired. Otherwise the consumer, the stream or the link is missing, and the next tick
    // asks again.
    PullWindow.ended(state.window, message.headers?.code === 408)
    return
  }
  PullWindow.arrived(state.window, message.data.length)
  linkMessages.at("in").value++
  Queue.offerUnsafe(state.arrivals, toIncomingMessage(state, message))
  request(state)
}

/**
 * Adds messages to `arrivals` until the scope closes. The queue stays bounded, since it requests no more than the
 * reader can take.
 */
export const run = (
  connection: NatsConnection,
  origin: string,
  own: string,
  consumer: string,
  arrivals: Queue.Queue<IncomingMessage>,
  splits: SplitHeader
): Effect.Effect<void, never, Scope.Scope> =>
  Effect.gen(function*() {
    const inbox = createInbox(LinkNames.inboxPrefix(own))
    const state: State = { connection, origin, consumer, inbox, arrivals, splits, window: PullWindow.make() }
    const subscribe = Effect.sync(() =>
      connection.subscribe(inbox, {
        callback: (error, message) => {
          if (error === null) receive(state, message)
        }
      })
    )
    yield* Effect.acquireRelease(subscribe, (subscription) =>
      Effect.sync(() => {
        if (!connection.isClosed()) subscription.unsubscribe()
      }))
    yield* Jobs.start(
      { name: `link-pull:${origin}/${consumer}`, everyMillis: tickMillis },
      Effect.sync(() => request(state))
    )
  })
