/**
 * The scan through all records of an origin, which never ends. It has three speeds:
 *
 * - Fast, for one round: after a link was down, after an upgrade, and after a start without usable progress. The round
 *   leaves out the kinds of records that one digest shows to be the same, so on a small server it ends after one step.
 * - Normal: after a fast round, a difference or another sign of a loss, until all records were compared.
 * - Resting, from then on.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import { leadMillis } from "@rookery/store/ids/IdSource"
import { Clock, Duration, Effect } from "effect"
import { others } from "../Topology.ts"
import { gossipKinds, type GossipRange } from "./GossipStore.ts"
import * as MissedPosts from "./MissedPosts.ts"
import * as Repair from "./Repair.ts"
import { hour, rangesAt, turnSteps } from "./RepairRanges.ts"
import * as ScanState from "./ScanState.ts"

/** With more origins, each scan takes longer pauses, so that the total cost stays that of this many scans. */
const originsAtFullSpeed = 3

/**
 * A resting scan pauses this many times as long, so a turn through blocks and removed followers takes under an hour.
 * The pauses of a round through all days, with the deletions of old posts and accounts, have a limit too.
 */
const restFactor = 10
const restingRoundMillisMax = 20 * hour

type Ranges = ReturnType<typeof rangesAt>

/**
 * Returns the kinds that differ in `ranges`. Without any, the scan skips the other days. So this also fetches the missed
 * posts of all days, which no digest covers.
 */
const unsettledKinds = Effect.fnUntraced(function*(pass: Repair.Pass, ranges: ReadonlyArray<GossipRange>) {
  const found = yield* Repair.differing(pass, ranges)
  if (found.length === 0) yield* MissedPosts.fetch(pass, 0n, Snowflake.idMax)
  return found.map(({ range }) => range.kind)
})

const fastStep = Effect.fnUntraced(function*(state: ScanState.ScanState, { dayOf, everything, scanStep }: Ranges) {
  const { progress } = state
  const isDue = ({ kind }: GossipRange): boolean => progress.unsettled.includes(kind)
  const pass = ScanState.newPass(state)
  yield* state.turn.withPermits(1)(Repair.compare(pass, scanStep(progress.step).filter(isDue)))
  yield* MissedPosts.fetch(pass, ...dayOf(progress.step))
  progress.step++
  progress.fastSteps--
  // After the newest day, which has most differences, and again after each turn through the buckets.
  if (progress.fastSteps > 0 && progress.step % turnSteps === 1) {
    progress.unsettled = yield* unsettledKinds(pass, everything().filter(isDue))
    progress.isVerified = progress.unsettled.length === 0
    if (progress.isVerified) progress.fastSteps = 0
  }
  return 0
})

/** Returns the milliseconds that it has waited for changes on their way. */
const normalStep = Effect.fnUntraced(function*(state: ScanState.ScanState, { dayOf, everything, scanStep }: Ranges) {
  const { progress } = state
  const pass = ScanState.newPass(state)
  const waited = yield* ScanState.compare(state, pass, scanStep(progress.step))
  yield* ScanState.fetchMissedPosts(state, ...dayOf(progress.step))
  progress.step++
  progress.cleanSteps++
  // On a small server, one digest of each kind saves the steps through all other days.
  if (progress.cleanSteps === turnSteps && !progress.isVerified) {
    const found = yield* unsettledKinds(pass, everything())
    // The other loop may have found a loss meanwhile.
    progress.isVerified = found.length === 0 && progress.cleanSteps === turnSteps
  }
  return waited
})

/** Speeds the scan up if changes may have been lost. */
const watchForLoss = Effect.fnUntraced(function*(state: ScanState.ScanState, since: number, days: number) {
  const { progress } = state
  const isFastRoundDue = state.upSince !== since
  // A fast round has many steps a second. The first normal step sees what has changed meanwhile.
  if (progress.fastSteps > 0 && !isFastRoundDue) return
  const lossMarks = yield* ScanState.readLossMarks(state)
  if (isFastRoundDue || lossMarks !== progress.lossMarks) ScanState.suspectLoss(state)
  progress.lossMarks = lossMarks
  if (!isFastRoundDue) return
  state.upSince = since
  progress.step = 0
  progress.fastSteps = Math.max(days, turnSteps)
  progress.unsettled = gossipKinds
})

/** Returns a round of the job, which returns its next pause. A resting scan only watches in most rounds. */
export const round = (state: ScanState.ScanState) => {
  const { context, name, origin, progress } = state
  const { fastFullScanMillis, fullScanMillis } = context.settings
  let quietChecks = 0
  /** What remains of a resting scan's pause when the job's present pause ends. */
  let restMillis = 0
  return Effect.gen(function*() {
    const { connected, since } = context.links.state(name)
    if (!connected) return fullScanMillis
    const ranges = rangesAt(context, origin, yield* Clock.currentTimeMillis, yield* leadMillis)
    yield* watchForLoss(state, since, ranges.days)
    const stretch = Math.max(1, others(context).length / originsAtFullSpeed)
    if (restMillis > 0 && ScanState.isResting(state, ranges.days)) {
      const pause = Math.min(restMillis, fullScanMillis * stretch)
      restMillis -= pause
      return pause
    }
    if (progress.fastSteps > 0 && !ScanState.isQuiet(state) && quietChecks++ < ScanState.quietChecksMax) {
      return fullScanMillis
    }
    quietChecks = 0
    const [duration, waited] = yield* Effect.timed((progress.fastSteps > 0 ? fastStep : normalStep)(state, ranges))
    // Limits the load on the databases. A fast scan uses at most half of the time, a normal one a fifth.
    const took = Duration.toMillis(duration) - waited
    const pause = stretch *
      (progress.fastSteps > 0 ? Math.max(fastFullScanMillis, took) : Math.max(fullScanMillis - waited, 4 * took))
    restMillis = Math.min(restFactor * fullScanMillis, restingRoundMillisMax / ranges.days) - pause
    return pause
  })
}
