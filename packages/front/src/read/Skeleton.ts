/**
 * Step one of a read: gets the ids of a home timeline from the timeline shards. Reads that memory can answer share
 * messages with all others for the same runner. First pages that are not in memory share a second message, which loads
 * their windows. All others go to their own shard, where they can wait.
 */
import type { Entry, PageQuery } from "@rookery/domain/timelines/TimelinePage"
import * as Metrics from "@rookery/observe/Metrics"
import * as Batcher from "@rookery/protocol/Batcher"
import * as PageBatch from "@rookery/protocol/PageBatch"
import * as RunnerRoutes from "@rookery/protocol/RunnerRoutes"
import { Effect, type Scope } from "effect"
import type { ActorCalls } from "../ActorCalls.ts"
import type { Account } from "../features/auth/Identity.ts"
import { type ApiError, notFound, unavailable } from "../http/Errors.ts"

/**
 * Maximum concurrent messages to one runner. One is enough, because these reads never wait there; later reads share the
 * next message.
 */
const memoryInFlightMax = 1
/** Maximum concurrent messages to one shard. A second one hides the network latency. */
const inFlightMax = 2
const waitingMax = 4_096
/** Maximum number of retries after an `unavailable` answer. The pause before each one doubles, starting at 25 ms. */
const attemptsMax = 5

export interface Skeleton {
  /** Newest first; shorter than `limit` only at the true end. */
  readonly home: (reader: Account, query: PageQuery) => Effect.Effect<ReadonlyArray<Entry>, ApiError>
}

/** A read that is answered from memory or not at all. */
interface MemoryRead {
  readonly shard: number
  readonly request: PageBatch.PageRequest
}

const options = {
  inFlightMax,
  batchMax: PageBatch.requestsMax,
  limit: { waitingMax, full: () => unavailable() }
} as const

export const make = (calls: ActorCalls): Effect.Effect<Skeleton, never, Scope.Scope> =>
  Effect.gen(function*() {
    const routes = RunnerRoutes.make()
    const memory = yield* Batcher.makeKeyed<number, MemoryRead, PageBatch.PageAnswer, ApiError>({
      ...options,
      inFlightMax: memoryInFlightMax,
      send: (route, reads) => sendMemoryReads(calls, routes, route, reads, false)
    })
    const loads = yield* Batcher.makeKeyed<number, MemoryRead, PageBatch.PageAnswer, ApiError>({
      ...options,
      send: (route, reads) => sendMemoryReads(calls, routes, route, reads, true)
    })
    const pages = yield* Batcher.makeKeyed<number, PageBatch.PageRequest, PageBatch.PageAnswer, ApiError>({
      ...options,
      send: (shard, requests) => sendBatch(calls, shard, requests)
    })
    const readWithRetries = (
      reader: Account,
      request: PageBatch.PageRequest,
      attempt: number
    ): Effect.Effect<ReadonlyArray<Entry>, ApiError> =>
      Effect.flatMap(pages.request(reader.shard, request), (answer) => {
        if (answer.status === PageBatch.statuses.ok) return Effect.succeed(answer.entries)
        if (answer.status === PageBatch.statuses.notFound) return Effect.fail(notFound())
        if (attempt >= attemptsMax) return Effect.fail(unavailable())
        return Effect.delay(readWithRetries(reader, request, attempt + 1), 25 * 2 ** attempt)
      })
    return {
      home: (reader, query) => {
        const request = { ...query, reader: reader.id, readerNo: reader.no }
        const read = { shard: reader.shard, request }
        const finish = ({ entries, status }: PageBatch.PageAnswer) =>
          status === PageBatch.statuses.ok ? Effect.succeed(entries) : readWithRetries(reader, request, 0)
        return Effect.flatMap(
          memory.request(routes.of(reader.shard), read),
          (answer) =>
            answer.status === PageBatch.statuses.notInMemory && query.maxId === undefined
              ? Effect.flatMap(loads.request(routes.of(reader.shard), read), finish)
              : finish(answer)
        )
      }
    }
  })

/** Decodes an answer; throws if it is malformed. */
const decode = (bytes: Uint8Array, count: number): Array<PageBatch.PageAnswer> => {
  const answers = PageBatch.decodeAnswers(bytes)
  if (answers.length !== count) throw new Error(`${answers.length} pages for ${count} requests`)
  return answers
}

const sendBatch = (calls: ActorCalls, shard: number, requests: ReadonlyArray<PageBatch.PageRequest>) =>
  Effect.map(calls.readPages(shard, PageBatch.encodeRequests(requests)), (bytes) => decode(bytes, requests.length))

const wrongRunner: PageBatch.PageAnswer = { status: PageBatch.statuses.wrongRunner, entries: [] }

const sendMemoryReads = (
  calls: ActorCalls,
  routes: RunnerRoutes.RunnerRoutes,
  route: number,
  reads: ReadonlyArray<MemoryRead>,
  load: boolean
) => {
  const address = routes.addressOf(route)
  // The route disappeared while the reads waited.
  if (address === undefined) return Effect.succeed(reads.map(() => wrongRunner))
  Metrics.readBatchSize.observe(reads.length)
  const shards = new Uint8Array(Uint32Array.from(reads, (read) => read.shard).buffer)
  const requests = PageBatch.encodeRequests(reads.map((read) => read.request))
  return calls.readMemory(address, shards, requests, load).pipe(
    Effect.tapError(() => Effect.sync(() => routes.markFailed(route))),
    Effect.map(({ answers: bytes, runner }) => {
      const answers = decode(bytes, reads.length)
      const isWrongRunner = (_: MemoryRead, i: number) => answers[i]!.status === PageBatch.statuses.wrongRunner
      const shardsWhere = (holds: (read: MemoryRead, i: number) => boolean) =>
        reads.filter(holds).map((read) => read.shard)
      routes.learn({
        runner,
        shard: address,
        held: shardsWhere((read, i) => !isWrongRunner(read, i)),
        notHeld: shardsWhere(isWrongRunner)
      })
      return answers
    })
  )
}
