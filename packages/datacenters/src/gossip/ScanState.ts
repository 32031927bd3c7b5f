/** What both loops of repair know about one origin: how far they are, and whether they may rest. */
import { Effect, Semaphore, type Types } from "effect"
import { nameOf } from "../Topology.ts"
import type { ApplyListener } from "./ApplyListener.ts"
import type { GossipContext } from "./GossipContext.ts"
import type { GossipRange } from "./GossipStore.ts"
import * as MissedPosts from "./MissedPosts.ts"
import * as Repair from "./Repair.ts"
import { turnSteps } from "./RepairRanges.ts"
import type { Progress, ScanStore } from "./ScanStore.ts"

export interface ScanState {
  readonly context: GossipContext
  readonly listener: ApplyListener
  readonly store: ScanStore
  readonly origin: number
  readonly name: string
  /** Allows one comparison at a time, so that the two loops do not fetch the same records. */
  readonly turn: Semaphore.Semaphore
  readonly progress: Types.Mutable<Progress>
  /** `since` of the link for which the progress holds. With another value, a fast round is due. */
  upSince: number | undefined
  isLoaded: boolean
}

export const make = (context: GossipContext, listener: ApplyListener, store: ScanStore, origin: number): ScanState => ({
  context,
  listener,
  store,
  origin,
  name: nameOf(context, origin),
  turn: Semaphore.makeUnsafe(1),
  progress: {
    rounds: 0,
    step: 0,
    fastSteps: 0,
    unsettled: [],
    cleanSteps: 0,
    isVerified: false,
    lossMarks: ""
  },
  upSince: undefined,
  isLoaded: false
})

/** Ends the rest, or postpones it. */
export const suspectLoss = ({ progress }: ScanState): void => {
  progress.cleanSteps = 0
  progress.isVerified = false
}

/** Whether all records were compared since the last sign of a loss. The ids of a full scan cover `days`. */
export const isResting = ({ progress }: ScanState, days: number): boolean =>
  progress.cleanSteps >= (progress.isVerified ? turnSteps : Math.max(days, turnSteps))

export const readLossMarks = ({ context: { links }, name, origin, store }: ScanState) =>
  Effect.zipWith(store.lossMarks(origin), links.streamId?.(name) ?? Effect.succeed(""), (own, stream) => own + stream)

/** Continues where the last runner stopped, unless changes may have been lost since. Only the first call reads. */
export const load = (state: ScanState) =>
  state.isLoaded ? Effect.void : state.turn.withPermits(1)(Effect.gen(function*() {
    if (state.isLoaded) return
    const saved = yield* state.store.take(state.origin)
    const { connected, since } = state.context.links.state(state.name)
    if (saved !== undefined && connected && saved.lossMarks === (yield* readLossMarks(state))) {
      Object.assign(state.progress, saved)
      state.upSince = since
    }
    state.isLoaded = true
  }))

/** The shard moves to another runner only after the save. */
const saveMillisMax = 1_000

/** Saves the progress for the next runner, unless a fast round is due. */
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
 * Compares and repairs. A change that is still on its way also makes a range differ, so only a difference that outlasts
 * a short wait counts as a loss. Returns the milliseconds that it has waited.
 */
export const compare = Effect.fnUntraced(
  function*(state: ScanState, pass: Repair.Pass, ranges: ReadonlyArray<GossipRange>) {
    const suspects = yield* state.turn.withPermits(1)(Repair.suspects(pass, ranges))
    if (suspects.length === 0) return 0
    const waitMillis = state.context.settings.graceMillis / 5
    yield* Effect.sleep(waitMillis)
    const second = { ...newPass(state), isSecondLook: true }
    yield* suspecting(state, second, state.turn.withPermits(1)(Repair.compare(second, suspects)))
    return waitMillis
  }
)
