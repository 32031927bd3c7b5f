/**
 * Loads and evicts windows. A window is registered first and loaded afterwards. So posts that arrive during the load
 * are merged, and none is lost.
 */
import { AccountId } from "@rookery/domain/ids/Ids"
import * as Slices from "@rookery/domain/structures/Slices"
import * as Jobs from "@rookery/observe/Jobs"
import { residentTimelines, windowEvictions, windowExtensions, windowsOfAwayPeople } from "@rookery/observe/Metrics"
import { NotFound } from "@rookery/protocol/Errors"
import type { StoreError } from "@rookery/store/StoreError"
import { Cause, Deferred, Effect, Option } from "effect"
import type { Runtime } from "../Runtime.ts"
import * as SessionState from "../session/SessionState.ts"
import * as PulledAuthors from "../timelines/PulledAuthors.ts"
import * as PendingLiveEvents from "./PendingLiveEvents.ts"
import * as ShardWindows from "./ShardWindows.ts"
import type { ReadonlyTimelineMemory, TimelineMemory } from "./TimelineMemory.ts"
import type { ResidentWindow } from "./UserTimelineState.ts"
import * as UserTimelineState from "./UserTimelineState.ts"

type Needs = Runtime & TimelineMemory

/** How often a load runs again because the follow set changed meanwhile. */
const loadsMax = 5

export const LoadAbandoned = UserTimelineState.LoadAbandoned
export type LoadAbandoned = UserTimelineState.LoadAbandoned

/** Shortest time until a window is loaded again because a mute ends. Milliseconds. */
const hiddenMillisMin = 250

/** Records when a mute ends. An earlier end stays. */
export const hideUntil = (runner: Needs, resident: ResidentWindow, millis: number | null): void => {
  if (millis === null) return
  UserTimelineState.hideUntil(resident, runner.now() + Math.max(millis, hiddenMillisMin))
}

/** Whether the window lacks posts, because a mute has ended since its load or `reloadAll` was called. */
export const isOutdated = (runner: Needs, resident: ResidentWindow): boolean => resident.hiddenUntil <= runner.now()

/** Makes the window the last to be evicted. */
export const noteRead = (runner: Needs, resident: ResidentWindow): void => {
  UserTimelineState.noteRead(resident, runner.now())
}

/** Remembers loaded posts whose fan-out has not arrived, so that online readers still get the live event. */
const addPendingEvents = (
  runner: Needs,
  shard: ShardWindows.ShardWindows,
  resident: ResidentWindow,
  parts: ReadonlyArray<Uint8Array>
): void => {
  const { readerNo, alreadySent, window } = resident
  UserTimelineState.setAlreadySent(resident, undefined)
  if (!SessionState.isOnline(shard.sessions, readerNo)) return
  for (const part of parts) {
    PendingLiveEvents.add(
      shard.pendingEvents,
      readerNo,
      PendingLiveEvents.missingIn(window, part, PendingLiveEvents.oldestInFlight()).filter((id) =>
        alreadySent?.has(id) !== true
      ),
      runner.now()
    )
  }
}

const loadOnce = Effect.fnUntraced(
  function*(runner: Needs, shard: ShardWindows.ShardWindows, resident: ResidentWindow) {
    const { evictions } = runner.pulled
    const loaded = yield* runner.loader.load(
      AccountId.make(resident.reader),
      SessionState.isOnline(shard.sessions, resident.readerNo)
    )
    if (shard.byNo.get(resident.readerNo) !== resident) return yield* Effect.fail(new LoadAbandoned())
    if (loaded === undefined) return yield* Effect.fail(new NotFound({ what: "account" }))
    if (loaded.followVersion < resident.followVersionMin) return false
    for (const row of loaded.modes) PulledAuthors.enter(runner.pulled, row)
    UserTimelineState.setFollowVersion(resident, loaded.followVersion)
    addPendingEvents(runner, shard, resident, loaded.entries)
    UserTimelineState.mergeLoaded(resident, loaded)
    UserTimelineState.coverEvictions(resident, evictions)
    ShardWindows.noteLoaded(shard, resident)
    if (resident.tags.length > 0) runner.followedTags.isNeeded.openUnsafe()
    hideUntil(runner, resident, loaded.hiddenMillis)
    return true
  }
)

const load = (runner: Needs, shard: ShardWindows.ShardWindows, resident: ResidentWindow) =>
  loadOnce(runner, shard, resident).pipe(
    Effect.repeat({ until: (isLoaded) => isLoaded, times: loadsMax }),
    Effect.flatMap((isLoaded) => (isLoaded ? Effect.void : Effect.fail(new LoadAbandoned())))
  )

/** If the window of an online reader cannot be loaded, the load is retried after this time. Milliseconds. */
const retryMillis = 250

const startLoad = (
  runner: Needs,
  shard: ShardWindows.ShardWindows,
  resident: ResidentWindow,
  pauseMillis = 0
): void => {
  const loading = Deferred.makeUnsafe<void, UserTimelineState.LoadError>()
  UserTimelineState.setLoading(resident, loading)
  const loaded = load(runner, shard, resident)
  const loadAndReport = (pauseMillis === 0 ? loaded : Effect.delay(loaded, pauseMillis)).pipe(
    Effect.onExit((exit) =>
      Effect.sync(() => {
        UserTimelineState.setLoading(resident, undefined)
        if (exit._tag === "Failure" && shard.byNo.get(resident.readerNo) === resident) {
          failed(runner, shard, resident, exit.cause)
        }
        Deferred.doneUnsafe(loading, exit)
      })
    ),
    Effect.ignore // Callers get the error from `loading`.
  )
  runner.runFork(loadAndReport)
}

/** Drops a window that could not be loaded. An online reader's load is retried, since live events need a window. */
const failed = (
  runner: Needs,
  shard: ShardWindows.ShardWindows,
  resident: ResidentWindow,
  cause: Cause.Cause<UserTimelineState.LoadError>
): void => {
  const isEnd = Cause.hasInterrupts(cause) ||
    Option.exists(Cause.findErrorOption(cause), (error) => error instanceof NotFound)
  if (isEnd) ShardWindows.forget(shard, resident.readerNo)
  else reload(runner, shard, resident, retryMillis)
}

const isHeld = (shard: ShardWindows.ShardWindows, { loading, readerNo }: ResidentWindow): boolean =>
  loading !== undefined || SessionState.isOnline(shard.sessions, readerNo)

/** An eviction stops looking at further shards when it has this many candidates. */
const candidatesMin = 1_024
const evictedShare = 0.1

/**
 * Evicts the least recently read tenth of the windows. Windows of online readers stay. A large runner evicts only from
 * its fullest shards, since sorting 200,000 windows would stall it. Accounts are spread by hash, so all shards have
 * about the same mix of readers.
 */
const evict = (runner: Needs): void => {
  const candidates: Array<[shard: ShardWindows.ShardWindows, resident: ResidentWindow]> = []
  for (const shard of [...runner.shards.values()].sort((a, b) => b.byNo.size - a.byNo.size)) {
    if (candidates.length >= candidatesMin) break
    for (const resident of shard.byNo.values()) {
      if (!isHeld(shard, resident)) candidates.push([shard, resident])
    }
  }
  candidates.sort((a, b) => a[1].lastReadAt - b[1].lastReadAt)
  const surplus = residentTimelines.value - Math.floor(runner.settings.residentTimelinesMax * (1 - evictedShare))
  const count = candidates.length < candidatesMin ? surplus : Math.min(surplus, candidates.length * evictedShare)
  for (const [shard, resident] of candidates.slice(0, Math.max(0, count))) {
    ShardWindows.forget(shard, resident.readerNo)
    windowEvictions.value++
  }
}

const register = (
  runner: Needs,
  shard: ShardWindows.ShardWindows,
  { reader, readerNo }: Pick<ResidentWindow, "reader" | "readerNo">,
  pauseMillis?: number
): ResidentWindow => {
  const resident = UserTimelineState.make(readerNo, reader, runner.settings.windowEntriesMax, runner.now(), shard.slab)
  ShardWindows.add(shard, resident)
  startLoad(runner, shard, resident, pauseMillis)
  // Evict only after the load has started, which protects this window. Otherwise, if all other windows are protected,
  // this window would be evicted again and again.
  if (residentTimelines.value > runner.settings.residentTimelinesMax) evict(runner)
  return resident
}

/** Returns the reader's window, and starts a load if needed. `loading` is set until the window is ready. */
export const touch = (
  runner: Needs,
  shard: ShardWindows.ShardWindows,
  readerNo: number,
  reader: bigint
): ResidentWindow => {
  const present = shard.byNo.get(readerNo)
  if (present !== undefined && !isOutdated(runner, present)) {
    noteRead(runner, present)
    return present
  }
  if (present !== undefined) reload(runner, shard, present)
  return shard.byNo.get(readerNo) ?? register(runner, shard, { reader, readerNo })
}

/**
 * Loads the older entries of a partial window, which keeps serving meanwhile. If the follows or the floor change during
 * the load, the window stays unchanged, and a later read tries again.
 */
export const extend = (
  runner: Needs,
  shard: ShardWindows.ShardWindows,
  resident: ResidentWindow
): Effect.Effect<void, StoreError> =>
  Effect.suspend(() => {
    if (!resident.isPartial || resident.latePosts !== undefined) return Effect.void
    const { followVersion, window } = resident
    const floor = UserTimelineState.floorOf(window)
    const latePosts = UserTimelineState.beginExtension(resident)
    return runner.loader.loadWhole(AccountId.make(resident.reader)).pipe(
      Effect.map((rows) => {
        // A window that was dropped has another floor too.
        if (
          rows?.followVersion !== followVersion || resident.followVersion !== followVersion ||
          UserTimelineState.floorOf(window) !== floor
        ) return
        addPendingEvents(runner, shard, resident, [rows.entries])
        UserTimelineState.extend(resident, rows.entries, rows.floor, latePosts)
        windowExtensions.value++
      }),
      Effect.ensuring(Effect.sync(() => UserTimelineState.endExtension(resident)))
    )
  })

/**
 * Drops a window that has missed a change. An online reader's window reloads at once, since live events need a window.
 */
export const reload = (
  runner: Needs,
  shard: ShardWindows.ShardWindows,
  resident: ResidentWindow,
  pauseMillis?: number
): void => {
  const alreadySent = new Set([...resident.alreadySent ?? [], ...PendingLiveEvents.newestOf(resident.window)])
  ShardWindows.forget(shard, resident.readerNo)
  if (!SessionState.isOnline(shard.sessions, resident.readerNo)) return
  UserTimelineState.setAlreadySent(register(runner, shard, resident, pauseMillis), alreadySent)
}

/** Yields the windows of online readers, as they are when the loop reaches them. */
function* onlineWindows({ shards }: Needs): Generator<readonly [ShardWindows.ShardWindows, ResidentWindow]> {
  for (const shard of shards.values()) {
    for (const person of shard.sessions.frontsOf.keys()) {
      const resident = shard.byNo.get(person)
      if (resident !== undefined) yield [shard, resident]
    }
  }
}

const reloadOutdated = (runner: Needs): Effect.Effect<void> =>
  Effect.suspend(() =>
    Slices.forEach(onlineWindows(runner), ([shard, resident]) => {
      if (isOutdated(runner, resident)) reload(runner, shard, resident)
    })
  )

/**
 * Invalidates all windows of a runner at once. Then it frees their memory, and loads the windows of online readers
 * again, in slices. Until its turn, such a window serves only live events.
 */
export const reloadAll = (view: Runtime & ReadonlyTimelineMemory): void => {
  const runner = view as Needs
  const detached = Array.from(runner.shards.values(), ShardWindows.detachOffline)
  for (const [, resident] of onlineWindows(runner)) UserTimelineState.hideUntil(resident, 0)
  runner.runFork(Effect.andThen(UserTimelineState.releaseAll(detached), reloadOutdated(runner)))
}

/**
 * How often windows of online readers are checked for mutes that ended. Milliseconds. Other windows are checked at each
 * read.
 */
const currentMillis = 1_000

/** Reloads the window of an online reader when a mute expires, so that the unmuted account's live events resume. */
export const keepCurrent = (runner: Needs) => {
  const prune = ({ pendingEvents, sessions }: ShardWindows.ShardWindows): void =>
    PendingLiveEvents.prune(pendingEvents, (readerNo) => SessionState.isOnline(sessions, readerNo), runner.now())
  const pruneAll = Effect.suspend(() => Slices.forEach(runner.shards.values(), prune))
  return Jobs.start(
    { name: "outdated-windows", everyMillis: currentMillis },
    Effect.andThen(pruneAll, reloadOutdated(runner))
  )
}

/**
 * Sheds load while `mustSave` is true, by dropping the windows of inactive people, which stops deliveries and snapshots
 * (decision 150). The next read loads the window again. That load costs more than the deliveries would have, but comes
 * after the peak.
 */
export const dropAwayPeople = <R>(runner: Needs, mustSave: Effect.Effect<boolean, never, R>) => {
  const dropIn = (shard: ShardWindows.ShardWindows): void => {
    const awaySince = runner.now() - runner.settings.awayMillis
    for (const resident of shard.byNo.values()) {
      if (resident.lastReadAt > awaySince || isHeld(shard, resident)) continue
      ShardWindows.forget(shard, resident.readerNo)
      windowsOfAwayPeople.value++
    }
  }
  const drop = Effect.suspend(() => Slices.forEach(runner.shards.values(), dropIn))
  const everyMillis = runner.settings.awayCheckMillis
  return Jobs.start({ name: "away-windows", everyMillis, isDelayed: true }, Effect.when(drop, mustSave))
}

/** Waits until the window is loaded. */
export const ready = (resident: ResidentWindow): Effect.Effect<void, UserTimelineState.LoadError> =>
  resident.loading === undefined ? Effect.void : Deferred.await(resident.loading)

/** Loads the reader's window if needed, and waits for it. */
export const ensureLoaded = (
  runner: Runtime & ReadonlyTimelineMemory,
  shard: ShardWindows.ReadonlyShard,
  readerNo: number,
  reader: bigint
): Effect.Effect<void, UserTimelineState.LoadError> =>
  ready(touch(runner as Needs, shard as ShardWindows.ShardWindows, readerNo, reader))
