/** Measures the CPU time of a cluster while it publishes at a fixed rate, and while it gets only small messages. */
import * as DeliveryBatch from "@rookery/protocol/DeliveryBatch"
import * as RunnerBatch from "@rookery/protocol/RunnerBatch"
import * as WordCodec from "@rookery/protocol/WordCodec"
import { Effect, FiberSet } from "effect"
import * as Metrics from "../cluster/Metrics.ts"
import { processCpu } from "../harness/ProcessCpu.ts"
import { paced } from "../load/Paced.ts"
import { type PublishOptions, textOf } from "./PublishAll.ts"

type Cluster = Pick<PublishOptions, "authors" | "member" | "runners" | "seed" | "watched">

/** CPU seconds. `servers` are Postgres, Redis and NATS; `client` is this process. */
export interface Cpu {
  readonly runners: number
  readonly servers: number
  readonly client: number
}

export const byKind = (cpu: Readonly<Record<string, number>>): Cpu => {
  const sumOf = (isWanted: (name: string) => boolean) =>
    Object.entries(cpu).reduce((sum, [name, seconds]) => isWanted(name) ? sum + seconds : sum, 0)
  return {
    runners: sumOf((name) => name.startsWith("runner")),
    servers: sumOf((name) => !name.startsWith("runner") && name !== "client"),
    client: cpu["client"] ?? 0
  }
}

/** Returns the CPU time that all processes use while `effect` runs, and its duration. */
const cpuDuring = Effect.fnUntraced(function*<E>({ watched }: Cluster, effect: Effect.Effect<unknown, E>) {
  const before = yield* processCpu(watched)
  const startedAt = performance.now()
  yield* effect
  const after = Object.entries(yield* processCpu(watched))
  // On a busy machine, reading the CPU times takes seconds. So both ends of the time lie just after a reading.
  const seconds = (performance.now() - startedAt) / 1_000
  return { cpu: byKind(Object.fromEntries(after.map(([name, now]) => [name, now - (before[name] ?? 0)]))), seconds }
})

const counters = ({ runners }: Cluster) =>
  Effect.map(Effect.forEach(runners, ({ opsUrl }) => Metrics.read(opsUrl), { concurrency: "unbounded" }), (all) => {
    const total = (name: string) => all.reduce((sum, metrics) => sum + (metrics.get(`rookery_${name}`) ?? 0), 0)
    return {
      deliveries: total("deliveries_total"),
      messages: total("delivery_batches_total"),
      fanouts: total("fanout_seconds_count"),
      fanoutSeconds: total("fanout_seconds_sum")
    }
  })

/** Seconds of load before the measurement, in which queues and the budget of messages settle. */
const leadSeconds = 3

/**
 * Publishes `rate` posts in a second, at random times. The authors are used round-robin, so that the mean number of
 * followers is that of the graph. Fails unless every post reaches every follower.
 */
export const atRate = Effect.fnUntraced(function*(cluster: Cluster, rate: number, seconds: number, run: string) {
  const { authors, member, seed } = cluster
  const fibers = yield* FiberSet.make<unknown, unknown>()
  const runFork = yield* FiberSet.runtime(fibers)()
  let [posts, deliveries, isOver] = [0, 0, false]
  const begin = (_slot: number, _at: number, done: () => void): boolean => {
    if (isOver) return false
    const author = authors[posts++ % authors.length]!
    deliveries += author.followers
    runFork(member.publish(author.id, `bench-${run}-${posts}`, textOf(posts))).addObserver(done)
    return true
  }
  const atStart = yield* counters(cluster)
  yield* Effect.forkScoped(paced({ rate, warmSeconds: 0, seconds: Infinity, slots: 1_024, seed, begin }))
  yield* Effect.sleep(leadSeconds * 1_000)
  const before = yield* counters(cluster)
  let [postsBefore, deliveriesBefore] = [0, 0]
  const wait = Effect.suspend(() => {
    postsBefore = posts
    deliveriesBefore = deliveries
    return Effect.raceFirst(Effect.sleep(seconds * 1_000), FiberSet.join(fibers))
  })
  const measured = yield* cpuDuring(cluster, wait)
  isOver = true
  const isDelivered = Effect.map(counters(cluster), (now) => now.deliveries - atStart.deliveries >= deliveries)
  yield* Metrics.until(`${deliveries} deliveries`, 60, 300, isDelivered)
  const after = yield* counters(cluster)
  const fanouts = after.fanouts - before.fanouts
  return {
    ...measured,
    posts: posts - postsBefore,
    deliveries: deliveries - deliveriesBefore,
    messagesPerPost: (after.messages - before.messages) / fanouts,
    fanoutMillis: (after.fanoutSeconds - before.fanoutSeconds) * 1_000 / fanouts
  }
}, Effect.scoped)

/** One post for a reader who does not exist, so that only the message costs anything. */
const smallMessage = (shard: number): Uint8Array => {
  const out = WordCodec.writer()
  const header = { kind: DeliveryBatch.kinds.push, lo: 1, hi: 0, authorNo: 0, epoch: 0 }
  DeliveryBatch.append(out, header, Uint32Array.of(2 ** 31 - 1), 0, 1)
  return RunnerBatch.encode([{ shard, out }])
}

/** Returns one shard of each runner. */
const entryShards = Effect.fnUntraced(function*({ member }: Cluster) {
  const byRunner = new Map<number, number>()
  for (let shard = 1; shard <= member.directory.shardCount; shard++) {
    byRunner.set((yield* member.deliver(shard, smallMessage(shard))).runner, shard)
  }
  return [...byRunner.values()]
})

/**
 * Measures one message and its answer, in microseconds of CPU time beyond that of idle processes. This process sends
 * about `rate` messages in a second, in rounds of one to each runner, as a runner does.
 */
export const messageCost = Effect.fnUntraced(function*(cluster: Cluster, rate: number, seconds: number) {
  const shards = yield* entryShards(cluster)
  const round = Effect.forEach(shards, (shard) => cluster.member.deliver(shard, smallMessage(shard)), {
    concurrency: "unbounded",
    discard: true
  })
  const rounds = Math.ceil(rate * seconds / shards.length)
  // V8 compiles the sender's code meanwhile.
  yield* Effect.repeat(round, { times: 2 * rounds })
  const pause = Effect.sleep(1_000 * shards.length / rate)
  const busy = yield* cpuDuring(cluster, Effect.repeat(Effect.andThen(round, pause), { times: rounds - 1 }))
  const idle = yield* cpuDuring(cluster, Effect.sleep(seconds * 1_000))
  const micros = (kind: keyof Cpu) =>
    (busy.cpu[kind] - idle.cpu[kind] * busy.seconds / idle.seconds) * 1e6 / (rounds * shards.length)
  return {
    senderMicros: micros("client"),
    receiverMicros: micros("runners"),
    idleCores: (idle.cpu.runners + idle.cpu.servers) / idle.seconds
  }
})
