/** Sends likes at increasing rates until their notifications no longer arrive as fast as the likes are sent. */
import { Effect } from "effect"
import { say } from "../cluster/BenchCluster.ts"
import * as Histogram from "../harness/Histogram.ts"
import { coresOf, processCpu, type Watched } from "../harness/ProcessCpu.ts"
import { waitForCount } from "../live/Sockets.ts"
import { keepsUpShare, type Pace, type Paced, paced } from "../load/Paced.ts"
import { type Ledger, nothingSeen, type Pair, type Seen } from "./Likes.ts"

export interface Step extends Paced {
  readonly rate: number
  readonly seconds: number
  readonly acknowledged: Histogram.Summary
  readonly fromDue: Histogram.Summary
  readonly fromDurable: Histogram.Summary
  readonly failed: number
  readonly frames: number
  readonly framesInTime: number
  /** Acknowledged likes whose notification has not arrived seconds after the last frame. */
  readonly missing: number
  /** Cores in use by process. This process sends and receives, and is "generator". */
  readonly cpu: Readonly<Record<string, number>>
}

/** One system under test. */
export interface Side {
  readonly watched: ReadonlyArray<Watched>
  readonly ledger: Ledger
  readonly slots: number
  readonly next: () => Pair | undefined
  /** Commits the like and its notification. `onEnd` receives whether it was acknowledged. */
  readonly like: (slot: number, pair: Pair, onEnd: (isGood: boolean) => void) => void
}

/** Receives frames for the step that is currently running. */
export interface FrameCollector {
  seen: Seen
  from: number
  to: number
}

export const makeFrameCollector = (): FrameCollector => ({ seen: nothingSeen(), from: Infinity, to: 0 })

const warmSeconds = 2
const quietSeconds = 4

/** Starts one like. Likes that were due before the measurement do not count. */
const begin = (side: Side, collector: FrameCollector): Pace["begin"] => (slot, at, done) => {
  const pair = side.next()
  if (pair === undefined) return false
  const { seen } = collector
  side.ledger.send(pair, at)
  side.like(slot, pair, (isGood) => {
    if (!isGood) {
      seen.failed++
      side.ledger.refuse(pair)
    } else if (at >= collector.from) Histogram.record(seen.acknowledged, performance.now() - at)
    done()
  })
  return true
}

const runStep = Effect.fnUntraced(
  function*(side: Side, collector: FrameCollector, rate: number, seconds: number, seed: number) {
    const started = performance.now()
    collector.seen = nothingSeen()
    collector.from = started + warmSeconds * 1000
    collector.to = collector.from + seconds * 1000
    const before = yield* processCpu(side.watched)
    const run = yield* paced({ rate, warmSeconds, seconds, slots: side.slots, seed, begin: begin(side, collector) })
    const after = yield* processCpu(side.watched)
    const cpu = coresOf(before, after, (performance.now() - started) / 1000)
    yield* waitForCount(() => -side.ledger.missing(), () => 0, quietSeconds)
    const { seen } = collector
    const step: Step = {
      ...run,
      rate,
      seconds,
      acknowledged: Histogram.summary(seen.acknowledged),
      fromDue: Histogram.summary(seen.fromDue),
      fromDurable: Histogram.summary(seen.fromDurable),
      failed: seen.failed,
      frames: seen.frames,
      framesInTime: seen.framesInTime,
      missing: side.ledger.missing(),
      cpu
    }
    yield* say(
      `${rate}/s: ${Math.round(seen.framesInTime / seconds)}/s on their sockets, ` +
        `p50 ${step.fromDue.p50.toFixed(1)} ms, p99 ${
          step.fromDue.p99.toFixed(1)
        } ms, ${step.missing} missing, ${seen.failed} refused`
    )
    return step
  }
)

export const keepsUp = (step: Step): boolean => step.framesInTime >= step.due * keepsUpShare && step.unsent === 0

/** Stops after the first rate that saturates the server. A few likes come first to warm up code and caches. */
export const steps = Effect.fnUntraced(function*(
  side: Side,
  collector: FrameCollector,
  rates: ReadonlyArray<number>,
  seconds: number,
  seed: number
) {
  yield* runStep(side, collector, Math.min(...rates), seconds / 2, seed)
  const done: Array<Step> = []
  for (const rate of rates) {
    const step = yield* runStep(side, collector, rate, seconds, seed + done.length + 1)
    done.push(step)
    if (!keepsUp(step)) break
  }
  return done
})
