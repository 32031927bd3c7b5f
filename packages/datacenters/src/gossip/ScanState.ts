/** What the loops of repair know about one origin: how far they are, and whether changes may have been lost. */
import * as Jobs from "@rookery/observe/Jobs"
import { idTime, leadMillis } from "@rookery/store/ids/IdSource"
import { Array, Effect, Semaphore, type Types } from "effect"
import * as ReplicationRequests from "../messages/requests/ReplicationRequests.ts"
import { nameOf } from "../Topology.ts"
import type { ApplyListener } from "./ApplyListener.ts"
import type { GossipContext } from "./GossipContext.ts"
import type { GossipDigest, GossipRange } from "./GossipStore.ts"
import * as MissedPosts from "./MissedPosts.ts"
import * as OwnerRequests from "./OwnerRequests.ts"
import * as Repair from "./Repair.ts"
import { cutAt, minute, rangesAt, skewMillisMax } from "./RepairRanges.ts"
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

/** The time of the origin's new ids. */
export const originTime = ({ progress }: ScanState) => Effect.map(idTime, (now) => now + progress.skewMillis)

/** Takes in that the origin's clock is ahead of ours by `least` to `most` milliseconds. */
export const followClock = ({ context, progress }: ScanState, least: number, most: number): void => {
  const skew = Math.min(Math.max(progress.skewMillis, least), most)
  progress.skewMillis = Math.abs(skew) <= skewMillisMax(context.settings) ? 0 : skew
}

/** The ranges up to the time of the clock that is further ahead: this datacenter's, or the origin's by `skewMillis`. */
export const rangesNow = (context: GossipContext, origin: number, skewMillis: number = 0) => {
  const ahead = Math.max(skewMillis, 0)
  return Effect.zipWith(idTime, leadMillis, (now, lead) => rangesAt(context, origin, now + ahead, lead + ahead))
}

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
        hourlyTick: tick,
        daysTick: tick,
        changesTick: tick,
        unlistedAt: 0,
        imports: "",
        skewMillis: 0,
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

/** More than a standby of Postgres usually lacks after a failover. */
const rewoundMillis = 10 * minute

/**
 * Reads the origin's last lists again, and compares the posts of the last day once more, the newest first. A full scan
 * alone would not do, since it may have to wait for an earlier one.
 */
export const rewind = (state: ScanState): Effect.Effect<void> =>
  Effect.map(originTime(state), (now) => {
    const { context: { settings }, progress } = state
    progress.changesTick = Math.min(progress.changesTick, Math.floor((now - rewoundMillis) / settings.repairMillis))
    progress.unlistedAt = now
  })

const readLossMarks = ({ context: { links }, name, origin, reads }: ScanState) =>
  Effect.zipWith(reads.lossMarks, links.streamId?.(name) ?? Effect.succeed(""), (of, stream) => of(origin) + stream)

export const watchLossMarks = Effect.fnUntraced(function*(state: ScanState) {
  const lossMarks = yield* readLossMarks(state)
  if (lossMarks === state.progress.lossMarks) return
  suspectLoss(state)
  yield* rewind(state)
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
    } else {
      yield* rewind(state)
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
  const pass = { ...newPass(state), asksMax: Infinity }
  // In parts, so that the other loops get their turn.
  for (const some of Array.chunksOf(suspects, pass.rangesMax)) {
    yield* suspecting(state, pass, state.turn.withPermits(1)(Repair.compare(pass, some)))
    yield* Jobs.progress
  }
})

type Digests<E> = (ranges: ReadonlyArray<GossipRange>) => Effect.Effect<ReadonlyArray<GossipDigest>, E>

/** Repeats `first`, which returns the digests of the first ranges, until all ranges have one. */
const untilAll = <E>(first: Digests<E>): Digests<E> =>
  Effect.fnUntraced(function*(ranges) {
    const all: Array<GossipDigest> = []
    while (all.length < ranges.length) {
      all.push(...yield* first(ranges.slice(all.length)))
      yield* Jobs.progress
    }
    return all
  })

/** Compares ranges of a tick through the shared scans. Returns the small ranges that differ. */
export const suspects = Effect.fnUntraced(
  function*(state: ScanState, ranges: ReadonlyArray<GossipRange>, due: ReplicationRequests.Due) {
    if (ranges.length === 0) return []
    const { context, origin, progress, reads } = state
    const [pass, retention] = [newPass(state), yield* reads.retention]
    const theirs = (some: ReadonlyArray<GossipRange>) =>
      OwnerRequests.ofRepair(context, origin, ReplicationRequests.sharedDigests, {
        ...due,
        ranges: some.map(OwnerRequests.rangeOf)
      }).pipe(
        Effect.flatMap((answer) =>
          answer === undefined ? pass.source.digests(some.slice(0, pass.rangesMax)) : Effect.succeed(answer.digests)
        )
      )
    const dueHere = { ...due, time: due.time - progress.skewMillis }
    return yield* Repair.suspects(
      {
        ...pass,
        source: { ...pass.source, digests: untilAll(theirs) },
        own: { retention: Effect.succeed(retention), digests: untilAll((some) => reads.digests(some, dueHere)) },
        asksMax: Infinity,
        rangesMax: ReplicationRequests.rangesMax,
        // The origin reads for one request at a time.
        questions: Semaphore.makeUnsafe(1),
        isFirstLook: true
      },
      // A shared scan does not know where each asker's rows begin.
      ranges.flatMap((range) => cutAt(range, retention.rowsFrom))
    )
  }
)
