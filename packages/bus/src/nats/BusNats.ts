/**
 * The bus over NATS core publish and subscribe. NATS may lose messages when either side reconnects, or when a reader is
 * slow. Each message has a sequence number of its sender, so a reader notices gaps and gets `MaybeLost`.
 */
import { headers, type Msg, type NatsConnection, type Status } from "@nats-io/transport-node"
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import { busMessages } from "@rookery/observe/Metrics"
import * as Outages from "@rookery/observe/Outages"
import { Effect, Layer, Schedule, type Scope, Stream } from "effect"
import { randomBytes } from "node:crypto"
import { Bus, BusError, type SubscribeOptions } from "../Bus.ts"
import * as Inbox from "../Inbox.ts"
import * as Subject from "../Subject.ts"
import * as Connection from "./Connection.ts"
import * as Envelope from "./Envelope.ts"
import * as SequenceNumbers from "./SequenceNumbers.ts"

export interface NatsOptions {
  /** One URL or several, as `NatsUrl` reads them. */
  readonly url: string
  /** Shown by the server. */
  readonly name: string
  /** Prefix of every subject, without the dot. Each cluster has its own, so that clusters can share a server. */
  readonly prefix: string
}

/** Timeout of a flush, in milliseconds. */
const flushMillisMax = 2_000

/** Maximum bytes that the server has not confirmed yet. Beyond it, `publish` fails. */
const unflushedBytesMax = 8 * 1_024 * 1_024

/** The server is asked to confirm this many bytes at a time. Each confirmation costs both sides a write and a read. */
const flushBytesMin = 64 * 1_024

/**
 * Milliseconds since the sender's previous message on the subject. A header, since the envelope cannot grow: receivers
 * read all further bytes as data.
 */
const pauseHeader = "Pause"

const sent = busMessages.at("out")
const fail = (cause: unknown) => new BusError({ cause })
const refuse = (reason: string) => Effect.fail(fail(new Error(reason)))

interface State {
  readonly connection: NatsConnection
  readonly sender: bigint
  /** The last sequence number and its `performance.now()`, by full subject. Rookery uses only a few subjects. */
  readonly numbers: Map<string, { readonly number: number; readonly takenAt: number }>
  readonly inboxes: Set<Inbox.Inbox>
  isConnected: boolean
  unflushedBytes: number
  isFlushing: boolean
}

/** Waits until the server has received all earlier publishes and subscriptions. */
const flush = (state: State): Effect.Effect<void, BusError> =>
  Effect.tryPromise({ try: () => state.connection.flush(), catch: fail }).pipe(
    Effect.timeoutOrElse({ duration: flushMillisMax, orElse: () => refuse("NATS does not answer") })
  )

/** One flush at a time clears the bytes written before it. */
const flushIfDue = (state: State): void => {
  if (state.isFlushing || state.unflushedBytes < flushBytesMin) return
  state.isFlushing = true
  const covered = state.unflushedBytes
  const done = () => {
    state.isFlushing = false
    state.unflushedBytes = Math.max(0, state.unflushedBytes - covered)
    // The rest may be over the limit, and then no later message would start a flush.
    flushIfDue(state)
  }
  // If the connection is lost, the flush fails, and its bytes are lost too.
  state.connection.flush().then(done, done)
}

const takeNumber = (state: State, subject: string): { number: number; pauseMillis: number } => {
  const takenAt = performance.now()
  const last = state.numbers.get(subject) ?? { number: 0, takenAt }
  const number = last.number + 1
  state.numbers.set(subject, { number, takenAt })
  return { number, pauseMillis: Math.floor(takenAt - last.takenAt) }
}

const send = (state: State, kind: Envelope.Envelope["kind"], subject: string, data: Uint8Array): void => {
  const { number, pauseMillis } = takeNumber(state, subject)
  const bytes = Envelope.encode({ kind, sender: state.sender, number, data })
  const options = { headers: headers() }
  options.headers.set(pauseHeader, String(pauseMillis))
  state.connection.publish(subject, bytes, options)
  state.unflushedBytes += bytes.length
  flushIfDue(state)
}

const makePublish = (state: State, prefix: string) => (subject: string, data: Uint8Array) =>
  Effect.gen(function*() {
    yield* Subject.check(subject, data)
    const fullSubject = `${prefix}.${subject}`
    if (!state.isConnected || state.unflushedBytes > unflushedBytesMax) {
      // The refused message takes its number, so that subscribers notice the gap.
      takeNumber(state, fullSubject)
      return yield* refuse(state.isConnected ? "NATS is too slow" : "not connected to NATS")
    }
    yield* Effect.try({ try: () => send(state, "message", fullSubject, data), catch: fail })
    sent.value++
  })

/**
 * Whether the sender's previous message is older than the subscription, and so was not lost. A delay in transit can
 * only cause a false report of a loss.
 */
const isFirstSince = (subscribedAt: number, envelope: Envelope.Envelope, message: Msg): boolean =>
  envelope.kind === "message" &&
  Number(message.headers?.get(pauseHeader) || Infinity) > performance.now() - subscribedAt

/** Returns the callback that receives the messages of one subscription. */
const receiver = (subject: string, inbox: Inbox.Inbox, subscribedAt: () => number) => {
  const numbers = SequenceNumbers.make()
  return (error: Error | null, message: Msg): void => {
    const envelope = error === null ? Envelope.decode(message.data) : undefined
    if (envelope === undefined) return inbox.maybeLost("broken")
    const isFirst = !numbers.last.has(envelope.sender) && isFirstSince(subscribedAt(), envelope, message)
    if (SequenceNumbers.hasGap(numbers, envelope.sender, envelope.number) && !isFirst) inbox.maybeLost("gap")
    if (envelope.kind === "message") inbox.message(subject, envelope.data)
  }
}

const makeSubscribe = (state: State, prefix: string) => (subject: string, options?: SubscribeOptions) =>
  Effect.gen(function*() {
    yield* Subject.checkSubject(subject)
    const inbox = yield* Inbox.make(options?.bufferMax ?? Inbox.bufferMaxDefault, options?.onDelivery)
    let subscribedAt = Infinity
    const callback = receiver(subject, inbox, () => subscribedAt)
    const join = Effect.try({
      try: () => {
        const subscription = state.connection.subscribe(`${prefix}.${subject}`, { callback })
        state.inboxes.add(inbox)
        return subscription
      },
      catch: fail
    })
    yield* Effect.acquireRelease(join, (subscription) =>
      Effect.sync(() => {
        state.inboxes.delete(inbox)
        if (!state.connection.isClosed()) subscription.unsubscribe()
      }))
    yield* flush(state)
    subscribedAt = performance.now()
    return inbox.deliveries
  })

/**
 * Recovers after a reconnect, when messages in both directions may have been lost. Subscribers in this process get
 * `MaybeLost` once the server has their subscriptions again. Subscribers in other processes notice a gap by the
 * sequence number of a heartbeat.
 */
const recover = (state: State) =>
  Effect.gen(function*() {
    state.unflushedBytes = 0
    state.isFlushing = false
    yield* flush(state)
    for (const inbox of state.inboxes) inbox.maybeLost("reconnect")
    for (const subject of state.numbers.keys()) {
      takeNumber(state, subject)
      send(state, "heartbeat", subject, new Uint8Array())
    }
    state.isConnected = true
  }).pipe(
    Effect.tapError((error) => Effect.logWarning(Logs.names.busLost, error)),
    Effect.retry(Schedule.spaced(Connection.reconnectWaitMillis)),
    // It retries until the bus stops, as the connection does. So no error remains.
    Effect.orDie
  )

const watch = (state: State, { type }: Status): Effect.Effect<void> => {
  if (type === "disconnect") {
    state.isConnected = false
    return Effect.sync(() => Outages.requestCheck("NATS"))
  }
  if (type === "reconnect") return recover(state)
  if (type !== "slowConsumer") return Effect.void
  return Effect.sync(() => {
    for (const inbox of state.inboxes) inbox.maybeLost("full")
  })
}

const make = (options: NatsOptions): Effect.Effect<Bus["Service"], BusError, Scope.Scope> =>
  Effect.gen(function*() {
    const connection = yield* Connection.make(options, fail)
    const state: State = {
      connection,
      sender: randomBytes(8).readBigUInt64LE(),
      numbers: new Map(),
      inboxes: new Set(),
      isConnected: true,
      unflushedBytes: 0,
      isFlushing: false
    }
    const statuses = Stream.suspend(() => Stream.fromAsyncIterable(connection.status(), fail))
    yield* Jobs.start(
      { name: "bus-status", everyMillis: Connection.reconnectWaitMillis, failure: Logs.names.busLost },
      Jobs.listening(Stream.runForEach(statuses, (status) => watch(state, status)))
    )
    return {
      publish: makePublish(state, options.prefix),
      subscribe: makeSubscribe(state, options.prefix),
      ping: Effect.suspend(() => state.isConnected ? flush(state) : refuse("not connected to NATS")),
      serverVersion: () => connection.info?.version
    }
  })

/** Fails if the first connection fails, and the caller may retry. After that, it reconnects forever. */
export const layer = (options: NatsOptions): Layer.Layer<Bus, BusError> => Layer.effect(Bus, make(options))
