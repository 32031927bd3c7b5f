/**
 * Sends the batches of all shards on one runner in one message, and gives each shard its own result. At most one
 * message to each runner is in flight. A shard whose runner is not known gets a message of its own, and the answer
 * names the runner.
 */
import { batchRecords, deliveryBatches, deliveryFailures } from "@rookery/observe/Metrics"
import * as RunnerBatch from "@rookery/protocol/RunnerBatch"
import * as RunnerRoutes from "@rookery/protocol/RunnerRoutes"
import { Effect } from "effect"
import * as ShardQueue from "./ShardQueue.ts"

export interface RunnerAnswer {
  /** Identifies the process that answered. */
  readonly runner: number
  /** One of `RunnerBatch.statuses` for each section. */
  readonly statuses: Uint8Array
}

/** Sends a `RunnerBatch` to the runner that has `shard`. Needs its own timeout. The queues do not report why it failed. */
export type SendToRunner<E = unknown> = (shard: number, message: Uint8Array) => Effect.Effect<RunnerAnswer, E>

export interface Options {
  readonly sendToRunner: SendToRunner
  /** Whether the shard is in this process. Its records never wait for a timer. */
  readonly isLocal?: (shard: number) => boolean
  readonly runFork: (effect: Effect.Effect<void>) => void
}

type Queues = ReadonlyArray<ShardQueue.ShardQueue>

/**
 * Sends the next batch of the given queues, and removes them from the set. A queue stays if a message to its runner is
 * in flight or full. Returns the number of small messages.
 */
export type SendReady = (ready: Set<ShardQueue.ShardQueue>) => number

/** The receiver handles a message in one step, unless that takes over 8 ms. Only a single batch may be larger than this. */
export const messageBytesMax = 128 * 1024

/** A larger message would gain little from waiting for more records, so the budget of messages does not count it. */
const smallBytesMax = 32 * 1024

/** No runner has this number, and no shard has it as its route. */
const localRoute = 0

const finish = (queue: ShardQueue.ShardQueue, delivered: boolean): void => {
  if (!delivered) deliveryFailures.value += queue.batches[0]!.onResults.length
  ShardQueue.finish(queue, delivered)
}

/** Applies the status of each shard. The shard that got the message has no other runner to try. */
const settle = (queues: Queues, address: number, { statuses }: RunnerAnswer) => {
  const held: Array<number> = []
  const notHeld: Array<number> = []
  queues.forEach((queue, i) => {
    const isElsewhere = statuses[i] === RunnerBatch.statuses.wrongRunner
    if (isElsewhere) notHeld.push(queue.shard)
    else held.push(queue.shard)
    if (isElsewhere && queue.shard !== address) ShardQueue.putBack(queue)
    else finish(queue, statuses[i] === RunnerBatch.statuses.delivered)
  })
  return { held, notHeld }
}

/** `onAnswer` gets the queues of each message that has ended. They may have more to send. */
export const make = (
  { isLocal = () => false, runFork, sendToRunner }: Options,
  onAnswer: (queues: Queues) => void
): SendReady => {
  const routes = RunnerRoutes.make()
  const routesInFlight = new Set<number>()

  const routeOf = (shard: number): number => isLocal(shard) ? localRoute : routes.of(shard)

  const transmit = (route: number, queues: Queues, batches: ReadonlyArray<ShardQueue.Batch>) => {
    const address = routes.addressOf(route) ?? queues[0]!.shard
    return Effect.map(
      sendToRunner(address, RunnerBatch.encode(batches)),
      (answer) => routes.learn({ runner: answer.runner, shard: address, ...settle(queues, address, answer) })
    )
  }

  const sendMessage = (route: number, queues: Queues): void => {
    const batches = queues.map(ShardQueue.start)
    routesInFlight.add(route)
    deliveryBatches.value++
    batchRecords.observe(batches.reduce((sum, { onResults }) => sum + onResults.length, 0))
    const end = () => {
      routesInFlight.delete(route)
      onAnswer(queues)
    }
    runFork(Effect.matchCause(Effect.suspend(() => transmit(route, queues, batches)), {
      onSuccess: end,
      onFailure: () => {
        routes.markFailed(route)
        for (const queue of queues) if (queue.isInFlight) finish(queue, false)
        end()
      }
    }))
  }

  return (ready) => {
    const messages = new Map<number, { readonly queues: Array<ShardQueue.ShardQueue>; bytes: number }>()
    for (const queue of ready) {
      const route = routeOf(queue.shard)
      const message = messages.get(route)
      const bytes = ShardQueue.nextBytes(queue)
      if (message === undefined) {
        if (routesInFlight.has(route)) continue
        messages.set(route, { queues: [queue], bytes })
      } else {
        if (message.bytes + bytes > messageBytesMax) continue
        message.queues.push(queue)
        message.bytes += bytes
      }
      ready.delete(queue)
    }
    for (const [route, { queues }] of messages) sendMessage(route, queues)
    return [...messages.values()].filter(({ bytes }) => bytes <= smallBytesMax).length
  }
}
