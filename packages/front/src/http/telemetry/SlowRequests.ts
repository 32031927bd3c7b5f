/**
 * Logs slow requests, and where their time went. A timer samples what each active request waits for, so the requests
 * that end between two samples cost almost nothing. If the timer is late, the event loop was busy, and that time counts
 * for the front, whatever the request was waiting for.
 */
import * as Logs from "@rookery/observe/Logs"
import * as SlowRoutes from "@rookery/observe/slow/SlowRoutes"
import * as Waits from "@rookery/observe/slow/Waits"
import { Effect } from "effect"
import type { IncomingMessage } from "node:http"
import * as RequestLog from "./RequestLog.ts"

export interface Sampled {
  readonly waiter: Waits.Waiter
  /** Undefined after the end. */
  request: IncomingMessage | undefined
  /** The time before this is in `spent`. By `performance.now()`. */
  sampledAt: number
  /** What the last sample found. `client` is the arrival of the body, which does not count. */
  place: Waits.Place | "client"
  /** Milliseconds in each place. Undefined before the first sample. */
  spent: Record<Waits.Place | "client", number> | undefined
}

export interface SlowRequests {
  readonly begin: (request: IncomingMessage) => Sampled
  /** Further calls do nothing. */
  readonly end: (sampled: Sampled, pattern: string, status: number, now: number) => void
}

/** Samples of a request that is just slow. So each part of its time is right to about a tenth of the limit. */
const samplesMin = 10
/** In an outage, every request is slow in the same way. */
const lines = { max: 10, perMillis: 10_000 }

const makeLog = (run: (effect: Effect.Effect<void>) => unknown) => {
  let period = { until: 0, lines: 0 }
  let heldBack = 0
  return (request: IncomingMessage, details: Readonly<Record<string, unknown>>, now: number): void => {
    if (now > period.until) period = { until: now + lines.perMillis, lines: 0 }
    if (++period.lines > lines.max) return void heldBack++
    const line = Effect.annotateLogs(Effect.logInfo(Logs.names.requestSlow), { ...details, heldBack })
    run(RequestLog.within(request, line))
    heldBack = 0
  }
}

/** A request is slow from `slowMillis` on. */
export const make = (slowMillis: number, run: (effect: Effect.Effect<void>) => unknown): SlowRequests => {
  const intervalMillis = slowMillis / samplesMin
  const log = makeLog(run)
  const active = new Set<Sampled>()
  /** When the next sample should be taken. Undefined while no timer is set. */
  let dueAt: number | undefined

  const charge = (sampled: Sampled, now: number, lateFrom: number | undefined) => {
    const spent = sampled.spent ??= { front: 0, postgres: 0, runners: 0, cells: 0, other: 0, client: 0 }
    const millis = now - sampled.sampledAt
    const lateMillis = Math.min(millis, Math.max(0, now - (lateFrom ?? now)))
    spent.front += lateMillis
    spent[sampled.place] += millis - lateMillis
    sampled.sampledAt = now
    return spent
  }
  const schedule = (now: number): void => {
    dueAt = now + intervalMillis
    setTimeout(sample, intervalMillis).unref()
  }
  const sample = (): void => {
    const now = performance.now()
    for (const sampled of active) {
      // Node stops reading a body that nobody takes, so a request that waits for the server is incomplete too.
      const isArriving = sampled.request?.complete === false && sampled.request.readableLength === 0
      sampled.place = isArriving ? "client" : Waits.placeOf(sampled.waiter)
      // Each sample is a little late, and during a long upload that would add up to a slow request.
      charge(sampled, now, isArriving ? undefined : dueAt)
    }
    if (active.size > 0) schedule(now)
    else dueAt = undefined
  }

  return {
    begin: (request) => {
      const sampled: Sampled = { waiter: [], request, sampledAt: performance.now(), place: "other", spent: undefined }
      active.add(sampled)
      if (dueAt === undefined) schedule(sampled.sampledAt)
      return sampled
    },
    end: (sampled, pattern, status, now) => {
      const { request } = sampled
      if (request === undefined) return
      active.delete(sampled)
      // An old table of `active` may keep the entry in memory, and must not keep the request too.
      sampled.request = undefined
      if (sampled.spent === undefined && now - sampled.sampledAt < slowMillis) return
      const spent = charge(sampled, now, dueAt)
      const millis = Math.round(Waits.places.reduce((all, place) => all + spent[place], 0))
      if (millis < slowMillis) return
      SlowRoutes.add({ route: `${request.method} ${pattern}`, millis, spent })
      const parts = Object.fromEntries(Waits.places.map((place) => [place, Math.round(spent[place])]))
      log(request, { method: request.method, route: pattern, status, millis, ...parts }, now)
    }
  }
}
