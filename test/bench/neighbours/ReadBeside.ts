/** Reads one person's home timeline for as long as other work takes. */
import { Effect } from "effect"
import { Agent } from "node:http"
import { setTimeout as wait } from "node:timers/promises"
import * as Histogram from "../harness/Histogram.ts"
import { readOne } from "./Reader.ts"
import type { Server } from "./Server.ts"
import { withPeakMemory } from "./Watch.ts"

export const readEveryMillis = 20
/** A read that fails counts as this long. */
const longestMillis = 10_000

/**
 * Reads home at fixed times until `other` ends. Returns when each read was due and how long it took, in milliseconds.
 */
export const readBeside = Effect.fnUntraced(function*<A, E>(server: Server, token: string, other: Effect.Effect<A, E>) {
  const agent = new Agent({ keepAlive: true })
  const reads: Array<Promise<{ readonly at: number; readonly millis: number }>> = []
  const start = performance.now()
  const reading = Effect.promise(async (signal) => {
    for (let at = 0; !signal.aborted; at += readEveryMillis) {
      const since = Math.min(performance.now(), start + at + readEveryMillis)
      reads.push(
        readOne({ port: server.port, token }, agent, AbortSignal.timeout(longestMillis))
          .then(() => ({ at, millis: performance.now() - since }), () => ({ at, millis: longestMillis }))
      )
      await wait(Math.max(0, start + at + readEveryMillis - performance.now()))
    }
  })
  const beside = Effect.raceFirst(other, Effect.andThen(reading, Effect.never))
  const { bytes, result } = yield* withPeakMemory(server.pid, 6 * 2 ** 30, beside)
  const all = yield* Effect.promise(() => Promise.all(reads))
  agent.destroy()
  return { bytes, result, reads: all }
})

export const summaryOf = (reads: ReadonlyArray<{ readonly millis: number }>) => {
  const histogram = Histogram.make()
  for (const { millis } of reads) Histogram.record(histogram, millis)
  const failed = reads.filter(({ millis }) => millis >= longestMillis).length
  return { ...Histogram.summary(histogram), reads: reads.length, failed }
}
