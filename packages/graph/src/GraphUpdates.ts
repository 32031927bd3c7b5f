/**
 * Drops lists of the follow graph when other processes announce a change: a follow, a block, a profile, or a change
 * from another datacenter. Fronts get the same messages. If messages may have been lost, all lists are dropped. While
 * the bus is unavailable, this happens again and again.
 */
import { Bus } from "@rookery/bus/Bus"
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import { Invalidation, invalidationSubject } from "@rookery/protocol/BusMessages"
import { Effect, Schema, Stream } from "effect"
import type { FollowGraph } from "./FollowGraph.ts"

const decode = Schema.decodeUnknownEffect(Schema.fromJsonString(Invalidation))

/** Waiting messages. Beyond it, the subscriber learns that messages were lost. */
const waitingMax = 16_384

/** How often all lists are dropped while the bus is unavailable. */
const outageClearMillis = 30_000

/** Most messages are about posts. Looking for these words is much cheaper than decoding. */
const isRelevant = (data: Buffer): boolean => data.includes('"RelationChanged"') || data.includes('"AccountChanged"')

const apply = ({ lists }: FollowGraph, data: Uint8Array) => {
  const bytes = Buffer.from(data.buffer, data.byteOffset, data.byteLength)
  if (!isRelevant(bytes)) return Effect.void
  return decode(bytes.toString("utf8")).pipe(
    Effect.flatMap((message) =>
      message._tag === "RelationChanged" || message._tag === "AccountChanged"
        ? lists.dropIds(message.accountIds.map((id) => AccountId.make(BigInt(id))))
        : Effect.void
    ),
    // Without the account's number, nobody knows which lists are stale.
    Effect.catch((error) =>
      Effect.andThen(Effect.sync(lists.clear), Effect.logWarning(Logs.names.busMessageBroken, error))
    )
  )
}

const listenOnce = (bus: Bus["Service"], graph: FollowGraph, onOutage: () => void) =>
  Effect.scoped(Effect.gen(function*() {
    const deliveries = yield* bus.subscribe(invalidationSubject, { bufferMax: waitingMax, onOutage })
    graph.lists.clear()
    yield* Stream.runForEach(
      deliveries,
      (delivery) => delivery._tag === "Message" ? apply(graph, delivery.data) : Effect.sync(graph.lists.clear)
    ).pipe(Jobs.listening)
  }))

/** Runs until the scope closes. */
export const listen = (graph: FollowGraph) =>
  Effect.gen(function*() {
    const bus = yield* Bus
    // The lists are too expensive to load every 2 s, and decide nobody's access.
    let hadOutage = false
    const onOutage = (): void => void (hadOutage = true)
    yield* Jobs.start({ name: "graph-updates", everyMillis: 500, isQuiet: true }, listenOnce(bus, graph, onOutage))
    const clearWithoutBus = Effect.map(Effect.isFailure(bus.ping), (isDown) => {
      if (isDown || hadOutage) graph.lists.clear()
      hadOutage = false
    })
    yield* Jobs.start({ name: "graph-without-bus", everyMillis: outageClearMillis }, clearWithoutBus)
  })
