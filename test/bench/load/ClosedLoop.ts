/**
 * Each connection sends its next request as soon as it has an answer. This finds the capacity of a server for a number
 * of clients. Its latencies leave out the time in which nobody could send: `OpenLoop.ts` measures those.
 */
import { Effect } from "effect"
import * as Histogram from "../harness/Histogram.ts"
import * as HttpConnection from "./HttpConnection.ts"
import { faultOf, type Request } from "./Requests.ts"

export interface ClosedPlan {
  readonly port: number
  readonly connections: number
  /** Only answers after this time count. */
  readonly warmSeconds: number
  readonly seconds: number
  /** Returns the next request. Undefined ends the run early. */
  readonly next: () => Request | undefined
}

export interface ClosedResult {
  readonly perSecond: number
  /** All answers, also those of the warm-up. */
  readonly answers: number
  /** Milliseconds. */
  readonly latency: Histogram.Summary
}

/** The content of one answer in this many is checked. */
const sampleEvery = 256

/** Connections that are opened at the same time. More would overflow the server's queue, and wait for a second. */
const openingMax = 64

/** Opens a connection, and waits until the server has answered on it. */
const connect = (port: number) =>
  Effect.acquireRelease(Effect.sync(() => HttpConnection.open(port)), ({ close }) => Effect.sync(close)).pipe(
    Effect.tap((connection) =>
      Effect.callback<void, Error>((resume) =>
        connection.send(
          HttpConnection.request("OPTIONS", "/", "127.0.0.1", ""),
          (answer) => resume(answer === undefined ? Effect.fail(new Error("a connection was refused")) : Effect.void)
        )
      )
    )
  )

/** Fails on the first answer that is not what its request asked for. */
export const run = Effect.fnUntraced(function*({ connections, next, port, seconds, warmSeconds }: ClosedPlan) {
  const open = yield* Effect.replicateEffect(connect(port), connections, { concurrency: openingMax })
  const latency = Histogram.make()
  const from = performance.now() + warmSeconds * 1_000
  const to = from + seconds * 1_000
  let answers = 0

  const faultIn = (request: Request, answer: HttpConnection.HttpAnswer | undefined): string | undefined => {
    if (answer?.status !== 200) return `${request.kind}: status ${answer?.status} ${answer?.body.toString() ?? ""}`
    if (answers++ % sampleEvery !== 0) return undefined
    return faultOf(request.kind, request.decode?.(answer.body) ?? answer.body)
  }
  const client = (connection: HttpConnection.HttpConnection) => Effect.callback<void, Error>((end) => {
    const send = (sentAt: number): void => {
      const request = sentAt < to ? next() : undefined
      if (request === undefined) return end(Effect.void)
      connection.send(request.bytes, (answer) => {
        const fault = faultIn(request, answer)
        if (fault !== undefined) return end(Effect.fail(new Error(fault)))
        request.onAnswer?.(answer!.body)
        const now = performance.now()
        if (now >= from && now < to) Histogram.record(latency, now - sentAt)
        send(now)
      })
    }
    send(performance.now())
  })
  yield* Effect.forEach(open, client, { concurrency: "unbounded", discard: true })
  const perSecond = latency.count * 1_000 / (Math.min(to, performance.now()) - from)
  return { perSecond, answers, latency: Histogram.summary(latency) } satisfies ClosedResult
}, Effect.scoped)
