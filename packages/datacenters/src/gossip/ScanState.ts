/** What the loops of repair know about one origin: how far they are, and whether changes may have been lost. */
import { leadMillis } from "@rookery/store/ids/IdSource"
import { Clock, Effect, Semaphore, type Types } from "effect"
import { nameOf } from "../Topology.ts"
import type { ApplyListener } from "./ApplyListener.ts"
import type { GossipContext } from "./GossipContext.ts"
import type { GossipRange } from "./GossipStore.ts"
import * as MissedPosts from "./MissedPosts.ts"
import * as Repair from "./Repair.ts"
import { rangesAt } from "./RepairRanges.ts"
import type { Progress, ScanStore } from "./ScanStore.ts"
import type { SharedReads } from "./SharedReads.ts"

export interface Deps {
  readonly context: GossipContext
  readonly listener: ApplyListener
  readonly store: ScanStore
  readonly reads: SharedReads
}

export interface ScanState extends Deps {
  readonly origin: number
  readonly name: string
  /** Allows one repair at a time, so that two loops do not fetch the same records. */
  readonly turn: Semaphore.Semaphore
  readonly progress: Types.Mutable<Progress>
  /** `since` of the link for which the progress holds. With another value, a fast scan is due. */
  upSince: number | undefined
  isLoaded: boolean
}

/** The time of new ids. */
export const idTime = Effect.zipWith(Clock.currentTimeMillis, leadMillis, (time, lead) => time + lead)

export const rangesNow = (context: GossipContext, origin: number) =>
  Effect.zipWith(idTime, leadMillis, (now, lead) => rangesAt(context, origin, now, lead))

export const make = (deps: Deps, origin: number) =>
  Effect.map(idTime, (now): ScanState => {
    const tick = Math.floor(now / deps.context.settings.repairMillis)
    return {
      ...deps,
      origin,
      name: nameOf(deps.context, origin),
      turn: Semaphore.makeUnsafe(1),
      progress: {
        recentTick: tick,
        olderTick: tick,
        changesTick: tick,
        step: 0,
        unsettled: [],
        isFast: false,
        isLossSuspected: false,
        lossMarks: ""
      },
      upSince: undefined,
      isLoaded: false
    }
  })

/** Makes a full scan follow. */
export const suspectLoss = ({ progress }: ScanState): void => void (progress.isLossSuspected = true)

const readLossMarks = ({ context: { links }, name, origin, reads }: ScanState) =>
  Effect.zipWith(reads.lossMarks, links.streamId?.(name) ?? Effect.succeed(""), (of, stream) => of(origin) + stream)

export const watchLossMarks = (state: ScanState) =>
  Effect.map(readLossMarks(state), (lossMarks) => {
    if (lossMarks !== state.progress.lossMarks) suspectLoss(state)
    state.progress.lossMarks = lossMarks
  })

/** Continues where the last runner stopped, unless changes may have been lost since. Only the first call reads. */
export const load = (state: ScanState) =>
  state.isLoaded ? Effect.void : state.turn.withPermits(1)(Effect.gen(function*() {
    if (state.isLoaded) return
    const saved = yield* state.store.take(state.origin)
    const { connected, since } = state.context.links.state(state.name)
    if (connected) state.progress.lossMarks = yield* readLossMarks(state)
    if (saved?.lossMarks === state.progress.lossMarks && connected) {
      Object.assign(state.progress, saved)
      state.upSince = since
    }
    state.isLoaded = true
  }))

/** The shard moves to another runner only after the save. */
const saveMillisMax = 1_000

/** Saves the progress for the next runner, unless a fast scan is due. */
export const save = (state: ScanState): Effect.Effect<void> =>
  Effect.suspend(() => {
    const { connected, since } = state.context.links.state(state.name)
    if (!connected || since !== state.upSince) return Effect.void
    return state.store.save(state.origin, state.progress).pipe(
      Effect.timeout(saveMillisMax),
      Effect.catch((error) => Effect.logInfo("the progress of repair was not saved, so it will start anew", error))
    )
  })

/** Normal number of unacknowledged messages. More is a backlog. */
const pendingMax = 128

/** How often a pass waits for the end of a backlog before it runs anyway. */
export const quietChecksMax = 40

/** Whether the link is up and has no backlog. A backlog probably contains most of the missing changes. */
export const isQuiet = ({ context: { links }, name }: ScanState): boolean => {
  const { connected, pending } = links.state(name)
  return connected && pending <= pendingMax
}

export const newPass = ({ context, listener, origin }: ScanState): Repair.Pass => Repair.pass(context, listener, origin)

/** Whatever `pass` repairs in `repairing` counts as a loss, also if it fails later. */
const suspecting = <E>(state: ScanState, pass: Repair.Pass, repairing: Effect.Effect<void, E>) =>
  Effect.ensuring(repairing, Effect.sync(() => pass.repaired > 0 && suspectLoss(state)))

export const fetchMissedPosts = (state: ScanState, from: bigint, to: bigint) => {
  const pass = newPass(state)
  return suspecting(state, pass, MissedPosts.fetch(pass, from, to))
}

/**
 * Repairs the ranges that still differ after a short wait. A change that is on its way also makes a range differ, and
 * must not count as a loss.
 */
export const confirm = Effect.fnUntraced(function*(state: ScanState, suspects: ReadonlyArray<GossipRange>) {
  if (suspects.length === 0) return
  yield* Effect.sleep(state.context.settings.graceMillis / 5)
  const pass = { ...newPass(state), isSecondLook: true }
  yield* suspecting(state, pass, state.turn.withPermits(1)(Repair.compare(pass, suspects)))
  if (pass.asks >= pass.asksMax) suspectLoss(state)
})

/** Compares ranges of a tick through the shared scans. Returns the small ranges that differ. */
export const suspects = (state: ScanState, ranges: ReadonlyArray<GossipRange>) =>
  Repair.suspects({ ...newPass(state), reads: state.reads, asksMax: Infinity }, ranges)
