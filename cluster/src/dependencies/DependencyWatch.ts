/**
 * Watches a server that this process needs. An outage gives one log line when it begins, one after 10, 20, 40 …
 * seconds, and one when it ends. Errors that it causes meanwhile are counted, not logged.
 */
import type { Breaker } from "@rookery/observe/Breaker"
import { hardTimeout } from "@rookery/observe/HardTimeout"
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import { dependencyUp } from "@rookery/observe/Metrics"
import * as Outages from "@rookery/observe/Outages"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Cause, Clock, Effect, Layer } from "effect"
import { addressOf } from "./AwaitDependency.ts"

export interface Watched<R, E = unknown> {
  readonly name: Outages.Dependency
  /** Its name in `/ready`. */
  readonly part: "postgres" | "snapshots" | "bus" | "media"
  /** May contain a password, so only host and port are ever shown. */
  readonly url: string
  readonly probe: Effect.Effect<unknown, E, R>
  /** Effect of the outage on users. */
  readonly meanwhile: string
  /** Opens when the server has been unavailable for two seconds, or is slow. */
  readonly breaker?: Breaker
  /** For a server that the process can work without: it is slow if probes take longer than this, in milliseconds. */
  readonly slowMillis?: number
  /** Any answered call shows that it is up, so it is probed only when there are none. */
  readonly trustsCalls?: boolean
  /** Milliseconds between probes while the server is up, and the time limit of one. */
  readonly lookMillis?: number
  readonly probeMillis?: number
}

const lookMillisDefault = 1_000
const probeMillisDefault = 2_000
/** A probe that exceeds its limit by this much means that this process was paused. It says nothing about the server. */
const standstillMillis = 1_000
/** Slow probes in a row that make a server slow. */
const slowProbesMin = 2
/**
 * Share of a slow probe's time in which this process must have been idle. A busy process notices even a fast answer
 * late.
 */
const idleShareMin = 0.1
/** How much later than a probe a regular call may come, and still take its place. */
const callSlackMillis = 200
const firstReminderMillis = 10_000

const seconds = (millis: number): number => Math.round(millis / 1_000)

const todo = "bring it back; this process reconnects by itself"

/** Probes the server once. Logs changes of its state, and reminders during an outage. */
const makeHealthCheck = <R>(watched: Watched<R>) => {
  const { breaker, meanwhile, name, part, probe, url } = watched
  const { probeMillis = probeMillisDefault, slowMillis = Number.POSITIVE_INFINITY } = watched
  const state = Outages.stateOf(name)
  let goneAt = 0
  let slowProbes = 0
  let reminderMillis = firstReminderMillis
  const say = (level: "Error" | "Warn" | "Info", text: string, more: Readonly<Record<string, unknown>>) =>
    Effect.annotateLogs(Effect.logWithLevel(level)(text), { dependency: name, address: addressOf(url), ...more })

  const gone = (now: number, reason: string) => {
    dependencyUp.at(part).value = 0
    if (state.goneSince === undefined) {
      state.goneSince = performance.now()
      goneAt = now
      reminderMillis = firstReminderMillis
      return say("Error", Logs.names.dependencyLost, { reason, meanwhile, todo })
    }
    if (now - goneAt < reminderMillis) return Effect.void
    reminderMillis *= 2
    return say("Error", Logs.names.dependencyAway, {
      seconds: seconds(now - goneAt),
      heldBack: state.heldBack,
      reason,
      meanwhile,
      todo
    })
  }
  const there = (now: number) => {
    const { goneSince, heldBack } = state
    dependencyUp.at(part).value = 1
    state.goneSince = undefined
    if (goneSince === undefined && state.isSlow) return Effect.void
    state.heldBack = 0
    if (goneSince !== undefined) {
      return say("Info", Logs.names.dependencyBack, { seconds: seconds(now - goneAt), heldBack })
    }
    return heldBack > 0 ? say("Info", Logs.names.dependencyStumbled, { heldBack }) : Effect.void
  }
  const judgeSpeed = (millis: number, idleMillis: number) => {
    if (millis <= slowMillis) slowProbes = 0
    else if (idleMillis >= millis * idleShareMin) slowProbes++
    const { heldBack, isSlow: wasSlow } = state
    state.isSlow = slowProbes >= slowProbesMin
    if (state.isSlow === wasSlow) return Effect.void
    state.heldBack = 0
    return wasSlow
      ? say("Info", Logs.names.dependencyFast, { heldBack })
      : say("Warn", Logs.names.dependencySlow, { millis: Math.round(millis), meanwhile })
  }
  return Effect.gen(function*() {
    const began = performance.now()
    const idleBefore = performance.nodeTiming.idleTime
    const exit = yield* Effect.exit(hardTimeout(probe, probeMillis))
    const now = yield* Clock.currentTimeMillis
    // Under load, the probe may time out in a queue while other requests succeed.
    const answers = exit._tag === "Success" || state.answeredAt > began
    if (answers) yield* there(now)
    else if (performance.now() - began < probeMillis + standstillMillis) {
      yield* gone(now, reasonOf(Cause.squash(exit.cause)))
    }
    if (exit._tag === "Success") {
      yield* judgeSpeed(performance.now() - began, performance.nodeTiming.idleTime - idleBefore)
    }
    breaker?.setOpen(state.isSlow || Outages.isDownForLong(name))
    state.checkRequested = false
  })
}

/** Probes the server until the layer closes. */
export const layer = <R>(watched: Watched<R>): Layer.Layer<never, never, R> => {
  const state = Outages.stateOf(watched.name)
  const { lookMillis: everyMillis = lookMillisDefault, name } = watched
  return Layer.effectDiscard(Effect.gen(function*() {
    yield* Effect.acquireRelease(
      Effect.sync(() => void (state.isWatched = true)),
      () => Effect.sync(() => {
        watched.breaker?.setOpen(false)
        state.isWatched = false
        state.isSlow = false
        state.goneSince = undefined
      })
    )
    const healthCheck = makeHealthCheck(watched)
    yield* Jobs.start(
      { name: `dependency:${name}`, everyMillis, isDelayed: true, due: state.due },
      Effect.suspend(() => {
        const millisLeft = state.answeredAt + everyMillis + callSlackMillis - performance.now()
        const hasDoubt = state.goneSince !== undefined || state.checkRequested
        if (watched.trustsCalls === true && !hasDoubt && millisLeft > 0) {
          dependencyUp.at(watched.part).value = 1
          return Effect.succeed(Jobs.after(millisLeft))
        }
        return Effect.map(healthCheck, () => state.goneSince === undefined ? undefined : Jobs.after(lookMillisDefault))
      })
    )
  }))
}
