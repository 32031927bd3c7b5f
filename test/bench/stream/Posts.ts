/**
 * Publishes posts at fixed rates. The text of each post has its planned time, so that the received frame shows the
 * latency.
 */
import { Effect } from "effect"
import { say } from "../cluster/BenchCluster.ts"
import type { BenchOptions } from "../harness/Bench.ts"
import * as Histogram from "../harness/Histogram.ts"
import { coresOf, processCpu, type Watched } from "../harness/ProcessCpu.ts"
import { waitForCount } from "../live/Sockets.ts"
import { keepsUpShare } from "../load/Paced.ts"

export interface PostStep {
  readonly rate: number
  readonly posts: number
  readonly frames: number
  readonly expected: number
  /** Frames that arrived within two seconds after the end of the step. */
  readonly inTime: number
  readonly seconds: number
  /** Milliseconds since the planned time. */
  readonly late: Histogram.Summary
  readonly cpu: Readonly<Record<string, number>>
}

/** Text of a post with its planned time in whole microseconds. */
export const textAt = (millis: number): string => `bench at ${Math.round(millis * 1000)}`
const marker = /bench at (\d+)/
const markers = /bench at \d+/g

/** Replaces the time in a received post. */
export const retimed = (sample: string, text: string): string => sample.replaceAll(markers, text)

/** Records the frames of all sockets in this process. */
export const makeClock = () => {
  let [late, frames, inTime, deadline, sample] = [Histogram.make(), 0, 0, 0, ""]
  return {
    onText: (payload: Buffer): void => {
      const at = marker.exec(payload.toString("latin1"))
      if (at === null) return
      if (sample === "") sample = payload.toString("utf8")
      const now = performance.now()
      frames++
      if (now < deadline) inTime++
      Histogram.record(late, now - Number(at[1]) / 1000)
    },
    begin: (until: number): void => {
      ;[late, frames, inTime, deadline] = [Histogram.make(), 0, 0, until]
    },
    frames: () => frames,
    inTime: () => inTime,
    late: () => Histogram.summary(late),
    sample: () => sample
  }
}
export type Clock = ReturnType<typeof makeClock>

export interface Publishing {
  readonly watched: ReadonlyArray<Watched>
  readonly clock: Clock
  /** Number of sockets that receive each post. */
  readonly active: number
  readonly publish: (text: string) => Effect.Effect<unknown, unknown>
}

const quietSeconds = 5
/** Limit for the arrival of a post, in milliseconds. Later frames are not in time. */
const toleranceMillis = 2_000
const warmPosts = 5

/** Starts each post at its planned time, even if the one before has not finished. */
const postStep = Effect.fnUntraced(
  function*({ active, clock, publish, watched }: Publishing, rate: number, posts: number) {
    const started = performance.now()
    clock.begin(started + (posts * 1000) / rate + toleranceMillis)
    const before = yield* processCpu(watched)
    const inTime = (i: number) => {
      const due = started + (i * 1000) / rate
      return Effect.andThen(
        Effect.suspend(() => Effect.sleep(Math.max(0, due - performance.now()))),
        publish(textAt(due))
      )
    }
    yield* Effect.forEach(Array.from({ length: posts }, (_, i) => i), inTime, {
      concurrency: "unbounded",
      discard: true
    })
    yield* waitForCount(clock.frames, () => posts * active, quietSeconds)
    const seconds = (performance.now() - started) / 1000
    const step: PostStep = {
      rate,
      posts,
      seconds,
      frames: clock.frames(),
      expected: posts * active,
      inTime: clock.inTime(),
      late: clock.late(),
      cpu: coresOf(before, yield* processCpu(watched), seconds)
    }
    yield* say(
      `${rate} posts/s to ${active}: p50 ${step.late.p50.toFixed(1)} ms, p99 ${step.late.p99.toFixed(1)} ms, ` +
        `${step.expected - step.frames} frames missing`
    )
    return step
  }
)

export const keepsUp = (step: PostStep): boolean => step.inTime >= step.expected * keepsUpShare

/** Stops after the first rate that the server cannot keep up with. */
export const postSteps = Effect.fnUntraced(
  function*(publishing: Publishing, rates: ReadonlyArray<number>, options: BenchOptions) {
    yield* postStep(publishing, warmPosts, warmPosts)
    const done: Array<PostStep> = []
    for (const rate of rates) {
      const step = yield* postStep(publishing, rate, Math.max(5, Math.round(rate * options.seconds)))
      done.push(step)
      if (!keepsUp(step)) break
    }
    return done
  }
)
