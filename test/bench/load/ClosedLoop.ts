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

/** Fails on the first answer that is not what its request asked for. */
export const run = (
  { connections, next, port, seconds, warmSeconds }: ClosedPlan
): Effect.Effect<ClosedResult, Error> =>
  Effect.suspend(() => {
    const latency = Histogram.make()
    const from = performance.now() + warmSeconds * 1_000
    const to = from + seconds * 1_000
    let answers = 0

    const faultIn = (request: Request, answer: HttpConnection.HttpAnswer | undefined): string | undefined => {
      if (answer?.status !== 200) return `${request.kind}: status ${answer?.status} ${answer?.body.toString() ?? ""}`
      return answers++ % sampleEvery === 0 ? faultOf(request.kind, answer.body) : undefined
    }
    const client = Effect.callback<void, Error>((resume) => {
      const connection = HttpConnection.open(port)
      const end = (result: Effect.Effect<void, Error>): void => {
        connection.close()
        resume(result)
      }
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
      return Effect.sync(connection.close)
    })
    return Effect.map(
      Effect.all(Array.from({ length: connections }, () => client), { concurrency: connections, discard: true }),
      () => ({
        perSecond: latency.count * 1_000 / (Math.min(to, performance.now()) - from),
        answers,
        latency: Histogram.summary(latency)
      })
    )
  })
