/**
 * Applies the changes that another datacenter sends. Waiting messages go into one transaction and are acknowledged
 * after it. A message that cannot be decoded is saved for inspection and skipped. Changes of unknown kinds do not hold
 * up the others in their message. Their owner keeps them, and repair fetches them after the upgrade.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Jobs from "@rookery/observe/Jobs"
import * as Metrics from "@rookery/observe/Metrics"
import * as Outages from "@rookery/observe/Outages"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, Predicate, Queue, Semaphore, Stream } from "effect"
import { SqlError } from "effect/sql"
import type { IncomingMessage } from "../links/DatacenterLinks.ts"
import * as GossipMessage from "../messages/GossipMessage.ts"
import type { ReplicatedChange } from "../messages/ReplicatedChange.ts"
import { nameOf } from "../Topology.ts"
import type { ApplyListener } from "./ApplyListener.ts"
import type { GossipContext } from "./GossipContext.ts"
import { withoutWaiting } from "./GossipTypes.ts"
import * as RepeatedChanges from "./RepeatedChanges.ts"

/**
 * Maximum changes in one transaction, and maximum messages read for it. In quiet times, a message has one or two
 * changes.
 */
const changesMax = 5_000
const messagesMax = 1_000
/** Maximum bytes read ahead. A message that waits longer than `ackMillis` of the links is delivered again. */
const waitingBytesMax = 512 * 1_024

/** Attempts before a message is refused, if it fails by itself while the database answers. */
const attemptsMax = 4
/** The same for timeouts and conflicts. It outlasts an overload, but ends a message that can never be applied in time. */
const transientAttemptsMax = 100
const failedPauseMillis = 500

interface Message {
  readonly arrival: IncomingMessage
  readonly changes: ReadonlyArray<ReplicatedChange>
  /** Whether an earlier attempt may have committed the changes. */
  readonly isRepeated: boolean
}

export interface ApplierDeps {
  readonly listener: ApplyListener
  /** Asks the owner for posts that are unknown here, and whose announcement is too old to be trusted. */
  readonly askPosts: (origin: number, ids: ReadonlyArray<PostId>) => void
  /** Wraps all of a runner's applying for one origin. */
  readonly watchCrashes?: (origin: number, applying: Effect.Effect<void>) => Effect.Effect<void>
  /** A job that runs on the same runner as the applying, so that the applying can wake it. */
  readonly alongside?: Effect.Effect<never>
}

/** Counts and saves a message that is not applied in full, so that the operator learns of it. */
const report = (context: GossipContext, origin: number, { data }: IncomingMessage, reason: string) =>
  Effect.suspend(() => {
    Metrics.gossipRefused.at(nameOf(context, origin), reason.split(":")[0]!).value++
    return context.gossip.saveRefused(nameOf(context, origin), reason, data)
  })

/** Saves the message before refusing it. A crash between the two saves it twice. */
const refuse = (context: GossipContext, origin: number, arrival: IncomingMessage, reason: string) =>
  Effect.andThen(report(context, origin, arrival, reason), () => arrival.refuse(reason))

const read = (
  context: GossipContext,
  origin: number,
  arrivals: ReadonlyArray<IncomingMessage>
): Effect.Effect<ReadonlyArray<Message>, StoreError> =>
  Effect.gen(function*() {
    const messages: Array<Message> = []
    for (const arrival of arrivals) {
      const { conflict } = arrival
      if (conflict?.lacking === nameOf(context, origin)) {
        yield* refuse(context, origin, arrival, `split: ${conflict.reason}`)
      }
      // If this process lacks the split, the message comes again, until a process with the new topology takes it.
      if (conflict !== undefined) continue
      const decoded = GossipMessage.decode(context.datacenters, origin, arrival.data)
      if (decoded._tag === "Refused") yield* refuse(context, origin, arrival, decoded.reason)
      else {
        if (decoded.unknown !== undefined) yield* report(context, origin, arrival, "unknown")
        messages.push({ arrival, changes: decoded.changes, isRepeated: arrival.deliveries > 1 })
      }
    }
    return messages
  })

const measure = (origin: string, changes: ReadonlyArray<ReplicatedChange>): void => {
  Metrics.gossipApplied.at(origin).value += changes.length
  Metrics.gossipAppliedBatch.observe(changes.length)
  const delay = Metrics.gossipDelaySeconds.at(origin)
  const now = Date.now()
  for (const change of changes) {
    if (change._tag === "Post" && change.editedAt === 0) {
      delay.observe(Math.max(0, now - Snowflake.millisOf(change.id)) / 1_000)
    }
  }
}

const applyBatch = (
  context: GossipContext,
  origin: number,
  { listener, askPosts }: ApplierDeps,
  messages: ReadonlyArray<Message>
) =>
  Effect.gen(function*() {
    const changes = messages.flatMap((message) => message.changes)
    const applied = yield* context.gossip.apply(origin, changes)
    measure(nameOf(context, origin), withoutWaiting(changes, applied))
    if (applied.unknownOldPosts.length > 0) askPosts(origin, applied.unknownOldPosts)
    const repeated = withoutWaiting(messages.flatMap((message) => message.isRepeated ? message.changes : []), applied)
    yield* listener.onApplied(changes, RepeatedChanges.addTo(applied, context.datacenters, repeated))
    // Acknowledge last. If the runner dies before it has invalidated the fronts' caches, the next one gets the messages
    // again and does it.
    yield* Effect.forEach(messages, ({ arrival }) => arrival.ack, { discard: true })
  })

/** SQLSTATEs of `idle_in_transaction_session_timeout` and `transaction_timeout`, which the driver does not classify. */
const timeoutCodes: ReadonlySet<unknown> = new Set(["25P03", "25P04"])

/** Timeouts, conflicts and lost connections come with overload, and say nothing about the message. */
const isTransient = ({ cause }: StoreError): boolean =>
  Outages.isCausedByOutage(cause) || SqlError.isSqlError(cause) &&
    (cause.isRetryable ||
      Predicate.hasProperty(cause.reason.cause, "code") && timeoutCodes.has(cause.reason.cause.code))

/**
 * Applies one message. A failed one comes again until it is refused, without delaying others. While the database is
 * unavailable, none is refused.
 */
const applyAlone = (context: GossipContext, origin: number, deps: ApplierDeps, message: Message) =>
  applyBatch(context, origin, deps, [{ ...message, isRepeated: true }]).pipe(
    Effect.catch((error) =>
      Effect.gen(function*() {
        Metrics.gossipFailures.at(nameOf(context, origin)).value++
        yield* context.gossip.backlog
        yield* Effect.logWarning("a message from another datacenter could not be applied", error)
        if (message.arrival.deliveries >= (isTransient(error) ? transientAttemptsMax : attemptsMax)) {
          yield* refuse(context, origin, message.arrival, `failed: ${String(error)}`)
        }
      })
    )
  )

const applySome = (
  context: GossipContext,
  origin: number,
  deps: ApplierDeps,
  messages: ReadonlyArray<Message>
): Effect.Effect<void, StoreError> =>
  applyBatch(context, origin, deps, messages).pipe(
    Effect.catch(() =>
      Effect.forEach(messages, (message) => applyAlone(context, origin, deps, message), { discard: true }).pipe(
        Effect.andThen(Effect.sleep(failedPauseMillis))
      )
    )
  )

/** Splits messages into transactions, in order. */
const transactions = (messages: ReadonlyArray<Message>): ReadonlyArray<ReadonlyArray<Message>> => {
  const parts: Array<Array<Message>> = []
  let changes = Infinity
  for (const message of messages) {
    changes += message.changes.length
    if (changes > changesMax) {
      parts.push([])
      changes = message.changes.length
    }
    parts.at(-1)!.push(message)
  }
  return parts
}

/** Applies all messages that can be applied. The others are not acknowledged, and come again. */
export const applyAll = (
  context: GossipContext,
  origin: number,
  deps: ApplierDeps,
  arrivals: ReadonlyArray<IncomingMessage>
): Effect.Effect<void, StoreError> =>
  Effect.flatMap(
    read(context, origin, arrivals),
    (messages) =>
      Effect.forEach(transactions(messages), (some) => applySome(context, origin, deps, some), { discard: true })
  )

const applying = (context: GossipContext, origin: number, deps: ApplierDeps) =>
  Effect.scoped(Effect.gen(function*() {
    const waiting = yield* Queue.bounded<IncomingMessage>(messagesMax)
    const readAheadBytes = Semaphore.makeUnsafe(waitingBytesMax)
    const readAhead = (arrival: IncomingMessage) =>
      Effect.andThen(readAheadBytes.take(arrival.data.length), Queue.offer(waiting, arrival))
    const name = nameOf(context, origin)
    const receive = Jobs.listening(Stream.runForEach(context.links.receive(name), readAhead))
    yield* Jobs.start({ name: `gossip-receive:${name}`, everyMillis: 500 }, receive)
    if (deps.alongside !== undefined) yield* Effect.forkScoped(deps.alongside)
    const round = Effect.flatMap(Jobs.idle(Queue.takeBetween(waiting, 1, messagesMax)), (arrivals) => {
      const bytes = arrivals.reduce((sum, { data }) => sum + data.length, 0)
      return Effect.ensuring(applyAll(context, origin, deps, arrivals), readAheadBytes.release(bytes))
    })
    const failure = `applying changes from ${name} failed; retrying`
    yield* Jobs.run({ name: `gossip-apply:${name}`, everyMillis: 0, retryMillis: "backoff", failure }, round)
  }))

export const start = (context: GossipContext, origin: number, deps: ApplierDeps) => {
  const run = applying(context, origin, deps)
  return Jobs.onOneRunner(`gossip-applier-${nameOf(context, origin)}`, deps.watchCrashes?.(origin, run) ?? run)
}
