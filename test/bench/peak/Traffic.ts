/** The visits of `day` on the real clock. They begin at random times, whether or not the server keeps up. */
import * as Seeded from "@rookery/testkit/Seeded"
import { Effect, Fiber } from "effect"
import type { Socket } from "node:net"
import { setTimeout as sleep } from "node:timers/promises"
import * as Metrics from "../cluster/Metrics.ts"
import * as Steps from "../day/Steps.ts"
import * as Histogram from "../harness/Histogram.ts"
import * as Sockets from "../live/Sockets.ts"
import * as HttpConnection from "../load/HttpConnection.ts"
import { paced } from "../load/Paced.ts"
import * as Streams from "./Streams.ts"
import * as Visitor from "./Visitor.ts"

/** Pauses are this much shorter than in `day`, so that the load is steady after 15 s instead of five minutes. */
const pauseShare = 1 / 20
const visitsAtOnceMax = 10_000
/** A request counts as unanswered if it is still open so long after the end. */
const drainSeconds = 15
const daySeconds = 86_400

export interface TrafficPlan {
  readonly port: number
  readonly people: number
  /** Requests a second. */
  readonly rate: number
  /** Each visit has a connection and a stream of its own. */
  readonly hasRealClients: boolean
  readonly seed: number
}

const makeTally = () => ({
  latency: Histogram.make(),
  visits: 0,
  /** Requests and handshakes of streams that have begun, and not ended. */
  open: 0,
  /** Counts by request and status. */
  failures: {} as Record<string, number>,
  /** The longest latency of each second that had one above 100 ms, by the second of the measurement. */
  stalls: {} as Record<number, number>,
  since: performance.now()
})

type Tally = ReturnType<typeof makeTally>

const fail = ({ failures }: Tally, what: string, count = 1): void =>
  void (failures[what] = (failures[what] ?? 0) + count)

/** Counts a request that was due at `from`. Returns what counts its end. */
const begin = (tally: Tally, from: number) => {
  tally.open++
  return (failure: Visitor.Failed | undefined): void => {
    const [millis, second] = [performance.now() - from, Math.floor((from - tally.since) / 1_000)]
    tally.open--
    Histogram.record(tally.latency, millis)
    if (millis > 100) tally.stalls[second] = Math.max(tally.stalls[second] ?? 0, Math.round(millis))
    if (failure !== undefined) fail(tally, failure.message)
  }
}

const openStream = (port: number, person: number, tally: Tally): Promise<Socket | undefined> => {
  tally.open++
  return Sockets.openOne(Streams.targetOf(port, [person]), 0, () => {}).pipe(
    Effect.timeout(drainSeconds * 1_000),
    Effect.catch(({ message }) =>
      Effect.as(Effect.sync(() => fail(tally, `stream: ${message.split("\r")[0]}`)), undefined)
    ),
    Effect.ensuring(Effect.sync(() => tally.open--)),
    Effect.runPromise
  )
}

/** The tally has counted a failed request. A visit goes on with its next step. */
const unlessCounted = (error: unknown): void => {
  if (!(error instanceof Visitor.Failed)) throw error
}

/** Sends visits until the scope closes. Returns a function that counts the requests which begin while an effect runs. */
export const start = Effect.fnUntraced(function*({ hasRealClients, people, port, rate, seed }: TrafficPlan) {
  const random = Seeded.make(seed)
  const shared = Visitor.pool(port)
  let [tally, isOver, running] = [makeTally(), false, 0]

  const visitOne = async (at: number): Promise<void> => {
    const person = random.int(people)
    const own = hasRealClients ? HttpConnection.open(port) : undefined
    const stream = hasRealClients ? openStream(port, person, tally) : undefined
    // The first request counts from the time at which the visit was due.
    let dueAt: number | undefined = at
    const onRequest = () => {
      const from = dueAt ?? performance.now()
      dueAt = undefined
      return begin(tally, from)
    }
    const visit = Visitor.visitOf({
      port,
      person,
      random,
      onRequest,
      send: (own ?? shared).send,
      acceptsCompression: true
    })
    tally.visits++
    await Steps.open(visit).catch(unlessCounted)
    for (const step of visit.home.length === 0 ? [] : Steps.later(random)) {
      await sleep(Steps.pauseMillis(random) * pauseShare)
      if (isOver) break
      await step(visit).catch(unlessCounted)
    }
    own?.close()
    void (await stream)?.destroy()
  }

  const arrivals = yield* Effect.forkScoped(paced({
    rate: rate / Steps.requestsPerVisit,
    warmSeconds: 0,
    seconds: daySeconds,
    slots: visitsAtOnceMax,
    seed: seed + 1,
    begin: (_, at, done) => {
      running++
      void visitOne(at).then(() => {
        running--
        done()
      })
      return true
    }
  }))
  /** What has not ended by then is in the tally as unanswered. */
  const waitFor = (isDone: () => boolean) =>
    Effect.ignore(Metrics.until("the end", drainSeconds, 20, Effect.sync(isDone)))
  yield* Effect.addFinalizer(Effect.fnUntraced(function*() {
    isOver = true
    yield* Fiber.interrupt(arrivals)
    yield* waitFor(() => running === 0)
    shared.close()
  }))

  return Effect.fnUntraced(function*<A, E, R>(effect: Effect.Effect<A, E, R>) {
    const counted = tally = makeTally()
    const result = yield* effect
    const seconds = (performance.now() - counted.since) / 1_000
    tally = makeTally()
    yield* waitFor(() => counted.open === 0)
    if (counted.open > 0) fail(counted, "unanswered", counted.open)
    const { failures, latency, stalls, visits } = counted
    return [result, { seconds, visits, failures, stalls, latency: Histogram.summary(latency) }] as const
  })
})
