/**
 * Load shedding. Measures the queueing delay of requests. When the delay is too long, the front first degrades
 * responses, and then refuses the least important requests. An operator can set a level too.
 */
import * as ClusterHealth from "@rookery/observe/ClusterHealth"
import * as Logs from "@rookery/observe/Logs"
import * as Metrics from "@rookery/observe/Metrics"
import { Effect, type Scope, Stream } from "effect"
import * as Admission from "./Admission.ts"
import * as Levels from "./Levels.ts"
import * as MajorCollections from "./MajorCollections.ts"
import { personNumber } from "./PersonNumber.ts"

/** The level that an operator has set, and each later change. `normal` leaves the decision to the front. */
export type LevelsByHand = Stream.Stream<Levels.Level>

export interface Overload {
  /** The current level: the higher of the operator's level and the measured level. */
  readonly level: () => Levels.Level
  /** Whether routes must degrade, with a stale or simpler response. */
  readonly isSaving: () => boolean
  /**
   * Counts a request that arrives while `underWay` requests run. Returns whether the caller must ask `admits`. Without
   * overload, this call is a request's only cost.
   */
  readonly mustDecide: (underWay: number) => boolean
  /** Returns whether a request is admitted. `sender` identifies the person: the token, or else the IP address. */
  readonly admits: (priority: Admission.Priority, sender: string) => boolean
}

/**
 * Time between two measurements in milliseconds. A timer that is late was delayed by the same work as the requests that
 * arrived meanwhile.
 */
const measureMillis = 20
/**
 * A quiet front measures only every `restMillis`, since waking up costs more than the measurement. A quiet front has at
 * most this many requests in that time, and is busy for at most this share of the time.
 */
const quiet = { requestsMax: 20, busyMax: 0.25 }
const restMillis = 1_000
/** How long a level lasts after the load has fallen, in milliseconds, to prevent flapping. */
const holdMillis = 3_000
/**
 * A front is also overloaded after this many long waits without idle time. The waits need not be consecutive, since
 * even a surge has short waits.
 */
const longWaitsMax = 4

/**
 * Makes the decisions without timers. `observe` gets the same numbers as `Admission.observe`, and the time in
 * milliseconds.
 */
export const makeState = (
  waitMillisMax: number,
  onChange: (level: Levels.Level) => void = () => {},
  isWarmingUp: () => boolean = () => false,
  clock: () => number = () => performance.now()
) => {
  const admission = Admission.make(waitMillisMax)
  let byHand: Levels.Level = "normal"
  let byLoad: Levels.Level = "normal"
  /** When `byLoad` may fall. */
  let heldUntil = 0
  let byRunners: Levels.Level = "normal"
  let runnersHeldUntil = 0
  let level: Levels.Level = "normal"
  /** Requests since the last short wait. */
  let requests = 0
  /**
   * Long waits since the process was last idle. At 0, requests pile up because of another server, and refusals would
   * not help.
   */
  let longWaits = 0
  let underWay = 0
  /**
   * Requests that were in flight while the front was idle, before the overload. Such requests wait for other servers,
   * and do not count as backlog.
   */
  let waitingElsewhere = 0
  /** The lowest limit that the backlog has caused since the last measurement. */
  let lowestLimit = Levels.limitOf.normal
  /** Requests since the last measurement. */
  let arrivals = 0
  /** The lowest limit of the last measurement. Unlike the level, it is not held after the load has fallen. */
  let lastLimit = Levels.limitOf.normal
  const grace = MajorCollections.makeGrace(() => lastLimit < Levels.limitOf.normal)
  const mayRefuse = (): boolean => !grace.isActive() && !isWarmingUp()

  const update = (): void => {
    const next = Levels.higher(Levels.higher(byHand, byLoad), byRunners)
    if (next === level) return
    level = next
    onChange(next)
  }
  /** A long turn with many requests is overload. Raising the level lets the backlog limit apply within that turn. */
  const checkGrace = (now: number): void => {
    if (grace.covers(now) || longWaits === 0) return
    heldUntil = now + holdMillis
    byLoad = Levels.higher(byLoad, "saving")
    update()
  }
  return {
    level: () => level,
    isSaving: () => level !== "normal",
    /** Gives other work that ends by itself the grace period of a major garbage collection. */
    beginGrace: (): void => grace.onStart(clock()),
    /** Whether a grace period explains why requests wait. */
    isCollecting: grace.isActive,
    collections: grace satisfies MajorCollections.Listener,
    mustDecide: (running: number) => {
      requests++
      arrivals++
      underWay = running
      waitingElsewhere = Math.min(waitingElsewhere, running)
      if (grace.isActive() && arrivals >= Admission.requestsMin) checkGrace(clock())
      return level !== "normal"
    },
    admits: (priority: Admission.Priority, sender: string): boolean => {
      const limit = Admission.limitAtBacklog(longWaits > 0 && mayRefuse() ? underWay - waitingElsewhere : 0)
      lowestLimit = Math.min(lowestLimit, limit)
      return admission.admits(priority, personNumber(sender, Date.now()), Math.min(Levels.limitOf[byHand], limit))
    },
    isByHand: () => byHand !== "normal",
    setByHand: (to: Levels.Level): void => {
      byHand = to
      update()
    },
    /** The level `saving` also relieves runners, which compute suggestions and presence. */
    observeRunners: (isAnyOverloaded: boolean, now: number): void => {
      if (isAnyOverloaded) runnersHeldUntil = now + holdMillis
      byRunners = now < runnersHeldUntil ? "saving" : "normal"
      update()
    },
    observe: (waitMillis: number, busyShare: number, now: number): void => {
      grace.observe(arrivals, busyShare < Admission.busyMin, now)
      arrivals = 0
      // First shed load with simpler answers. Refuse requests if that does not help.
      const isGettingWorse = admission.observe(waitMillis, busyShare, level !== "normal" && mayRefuse())
      const isLong = waitMillis > waitMillisMax
      if (isLong) longWaits++
      else requests = 0
      if (busyShare < Admission.busyMin) longWaits = 0
      if (busyShare < Admission.busyMin && byLoad === "normal") waitingElsewhere = underWay
      lastLimit = Math.min(admission.limit(), lowestLimit)
      lowestLimit = Levels.limitOf.normal
      // Long waits are still counted in a grace period, so a surge that ends the period is recognised at once.
      const isOverloaded = !grace.isActive() && (isGettingWorse || (isLong && longWaits >= longWaitsMax))
      // With fewer requests, something else keeps the process busy, such as the startup.
      if (level === "normal" && (!isOverloaded || requests < Admission.requestsMin)) return
      const needed = Levels.higher(Levels.ofLimit(lastLimit), isOverloaded ? "saving" : "normal")
      if (needed !== "normal" && needed === Levels.higher(needed, byLoad)) heldUntil = now + holdMillis
      if (now <= heldUntil) byLoad = Levels.higher(needed, byLoad)
      else byLoad = needed
      update()
    }
  }
}

/** How long a front must shed load before the log says so, in milliseconds. Short peaks are not worth a line. */
const savingLogMillis = 10_000

/** Returns a function that gets the level after each measurement, and returns the line to log, if any. */
export const makeLog = () => {
  let logged: Levels.Level = "normal"
  let lastNormalAt: number | undefined
  return (level: Levels.Level, isByHand: boolean, now: number): Effect.Effect<void> | undefined => {
    if (level === "normal" || lastNormalAt === undefined) lastNormalAt = now
    const isShortPeak = level === "saving" && logged === "normal" && !isByHand && now - lastNormalAt < savingLogMillis
    if (level === logged || isShortPeak) return undefined
    const hasRisen = Levels.rankOf(level) > Levels.rankOf(logged)
    logged = level
    const line = hasRisen
      ? Effect.logWarning(level === "saving" ? Logs.names.savingWork : Logs.names.overloaded)
      : Effect.logInfo(Logs.names.overloadFalls)
    return Effect.annotateLogs(line, { level, means: Levels.meanings[level], byHand: isByHand })
  }
}

/**
 * Measures until the scope closes. `waitMillisMax` is the longest acceptable queueing delay; `Infinity` never refuses a
 * request.
 */
export const make = (
  waitMillisMax: number,
  levelsByHand: LevelsByHand,
  isWarmingUp: () => boolean = () => false
): Effect.Effect<Overload & Pick<ReturnType<typeof makeState>, "beginGrace" | "isCollecting">, never, Scope.Scope> =>
  Effect.gen(function*() {
    const run = Effect.runForkWith(yield* Effect.context<never>())
    const state = makeState(
      waitMillisMax,
      (level) => void (Metrics.overloadLevel.value = Levels.rankOf(level)),
      isWarmingUp
    )
    yield* MajorCollections.watch(state.collections)
    const lineFor = makeLog()
    let last = performance.now()
    let lastUse = performance.eventLoopUtilization()
    let recent = { since: last, use: lastUse, requests: 0 }
    let pauseMillis = measureMillis
    const measure = () => {
      const now = performance.now()
      const use = performance.eventLoopUtilization()
      state.observe(now - last - pauseMillis, performance.eventLoopUtilization(use, lastUse).utilization, now)
      if (Number.isFinite(waitMillisMax)) state.observeRunners(ClusterHealth.state.overloadedRunners > 0, now)
      const line = lineFor(state.level(), state.isByHand(), now)
      if (line !== undefined) run(line)
      last = now
      lastUse = use
      if (pauseMillis !== restMillis && now - recent.since < restMillis) return
      const busyShare = performance.eventLoopUtilization(use, recent.use).utilization
      const needsWatch = recent.requests > quiet.requestsMax || busyShare > quiet.busyMax || state.isSaving()
      recent = { since: now, use, requests: 0 }
      measureEvery(needsWatch ? measureMillis : restMillis)
    }
    let timer = setInterval(measure, pauseMillis)
    const measureEvery = (millis: number): void => {
      if (millis === pauseMillis) return
      clearInterval(timer)
      pauseMillis = millis
      last = performance.now()
      lastUse = performance.eventLoopUtilization()
      timer = setInterval(measure, millis)
    }
    const mustDecide = (running: number): boolean => {
      if (++recent.requests > quiet.requestsMax) measureEvery(measureMillis)
      return state.mustDecide(running)
    }
    yield* Effect.addFinalizer(() => Effect.sync(() => clearInterval(timer)))
    yield* Effect.forkScoped(Stream.runForEach(levelsByHand, (level) => Effect.sync(() => state.setByHand(level))))
    return { ...state, mustDecide }
  })
