/**
 * Sends local changes to the NATS stream of this datacenter. Rows are grouped into numbered batches, so a repeated
 * message has the same id. Rows are deleted when the stream has them. While NATS is unavailable, they wait in the
 * database.
 */
import * as Metrics from "@rookery/observe/Metrics"
import type { StoreError } from "@rookery/store/StoreError"
import { Effect, type Latch } from "effect"
import { type LinkError, type OutgoingMessage, toAll, toOne } from "../links/Links.ts"
import * as GossipMessage from "../messages/GossipMessage.ts"
import { nameOf } from "../Topology.ts"
import type { GossipContext } from "./GossipContext.ts"
import type { GossipBatch } from "./GossipStore.ts"
import * as Supervised from "./Supervised.ts"

/** Maximum rows and batches that one read returns. */
const rowsMax = 5_000
const batchesMax = 50

/** Messages in one send. */
const messagesMax = 100

/**
 * After a send, new rows are read at the shorter interval for this time, in milliseconds. Other runners do not announce
 * their rows.
 */
const busyMillis = 2_000

/**
 * Splits a batch into messages. Most batches fit into one. The split depends only on the changes, so that a repeat has
 * the same ids.
 */
const messagesOf = (
  context: GossipContext,
  { destination, changes, id }: GossipBatch
): ReadonlyArray<OutgoingMessage> => {
  const to = destination === -1 ? toAll : toOne(nameOf(context, destination))
  const messages = GossipMessage.pack(nameOf(context, context.datacenters.own), changes)
  return messages.map((data, part) => ({ id: `gossip-${id}-${part}`, to, data }))
}

const measure = (
  context: GossipContext,
  batches: ReadonlyArray<GossipBatch>,
  messages: ReadonlyArray<OutgoingMessage>
): void => {
  for (const { destination, changes } of batches) {
    Metrics.gossipShipped.at(destination === -1 ? "all" : nameOf(context, destination)).value += changes.length
    Metrics.gossipShippedBatch.observe(changes.length)
  }
  for (const { data } of messages) Metrics.gossipShippedBytes.value += data.length
}

/** Sends the waiting changes once. Returns how many were sent. */
export const ship = (context: GossipContext): Effect.Effect<number, StoreError | LinkError> =>
  Effect.gen(function*() {
    const batches = yield* context.gossip.nextBatches(rowsMax, batchesMax)
    if (batches.length === 0) return 0
    const messages = batches.flatMap((batch) => messagesOf(context, batch))
    for (let from = 0; from < messages.length; from += messagesMax) {
      yield* context.links.send(messages.slice(from, from + messagesMax))
    }
    yield* context.gossip.acknowledgeBatches(batches.map((batch) => batch.id))
    measure(context, batches, messages)
    return batches.reduce((sum, batch) => sum + batch.changes.length, 0)
  })

const shipping = (context: GossipContext, due: Latch.Latch) => {
  const { batchMillis, idleMillis } = context.settings
  let sentAt = 0
  const awaitDue = Effect.suspend(() => {
    const isBusy = performance.now() - sentAt < busyMillis
    return due.await.pipe(Effect.timeoutOption(isBusy ? batchMillis : idleMillis), Effect.andThen(due.close))
  })
  const sendOnce = Effect.map(ship(context), (sent) => {
    if (sent > 0) sentAt = performance.now()
    if (sent < rowsMax) return batchMillis
    due.openUnsafe()
    return 0
  })
  return Supervised.forever("sending changes to other datacenters", Effect.andThen(awaitDue, sendOnce))
}

/** Maximum counters in one transaction, for posts and for accounts each. */
const countsMax = 1_000

const sendingCounts = ({ gossip, settings }: GossipContext) =>
  Supervised.forever(
    "sending counters to other datacenters",
    Effect.map(gossip.replicateCounts(countsMax), (sent) => sent >= countsMax ? 0 : settings.countsMillis)
  )

const sweeping = ({ gossip, settings }: GossipContext) =>
  Supervised.forever(
    "deleting expired tombstones",
    Effect.as(Effect.repeat(gossip.sweep, { while: (swept) => swept > 0 }), settings.sweepMillis)
  )

const measureMillis = 5_000

const measuring = ({ gossip }: GossipContext) =>
  Supervised.forever(
    "measuring gossip",
    Effect.map(gossip.backlog, ({ oldestMillis, rows }) => {
      Metrics.gossipRows.value = rows
      Metrics.gossipOldestSeconds.value = oldestMillis / 1_000
      return measureMillis
    })
  ).pipe(
    // The next runner continues to measure.
    Effect.ensuring(Effect.sync(() => {
      Metrics.gossipRows.value = 0
      Metrics.gossipOldestSeconds.value = 0
    }))
  )

/** Starts the loops that send changes. A commit with changes for other datacenters opens `due`. */
export const start = (context: GossipContext, due: Latch.Latch) =>
  Supervised.singleton(
    "shipper",
    Effect.all([shipping(context, due), sendingCounts(context), sweeping(context), measuring(context)], {
      concurrency: "unbounded",
      discard: true
    })
  )
