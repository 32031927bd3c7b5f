/**
 * Decides who gets the next connection of a pool, so that one slow statement cannot stop the whole process.
 *
 * A consumer is a route that is not `core`, or else an operation of a store. Each may hold only a multiple of the
 * connections that are still free for it (Choudhury and Hahne, Dynamic Queue Length Thresholds for Shared-Memory Packet
 * Switches, 1998). So some stay free for the others, whatever the size of the pool, and however much of it is reserved.
 */
import * as Metrics from "@rookery/observe/internal/Metrics"
import { Context, Effect, type Scope } from "effect"

export interface Consumer {
  /** Lower ranks go first. Rank 0 has core routes, actors, jobs, and the loads that requests share. */
  readonly rank: number
  /** It gets another connection while it holds fewer than this many times those that are free for its rank. */
  readonly timesFree: number
  /** Its requests are late after this wait. */
  readonly waitMillisMax: number
  /** Whether late requests still wait, so that new ones should not begin. The queue sets it. */
  isBehind: boolean
}

/** A request of a route, or an operation. */
export interface Caller {
  readonly consumer: Consumer
  /** Asks a late request to end. Without it, the request waits on. */
  giveUp?: (() => void) | undefined
  /** Whether it has had a connection. Its further statements then go ahead of the requests that came after it. */
  hasBegun?: boolean
}

const essential = (timesFree: number): Caller => ({
  consumer: { rank: 0, timesFree, waitMillisMax: Infinity, isBehind: false }
})

/** Statements outside of operations, such as health checks and the sessions of locks. */
const anybody = essential(Infinity)

export const CurrentCaller = Context.Reference<Caller>("@rookery/store/db/ConnectionQueue/CurrentCaller", {
  defaultValue: () => anybody
})

/** A route holds at most two thirds of what the routes may have: half of an otherwise idle pool. `rank` is at least 1. */
export const route = (rank: number, waitMillisMax: number): Consumer => ({
  rank,
  timesFree: 2,
  waitMillisMax,
  isBehind: false
})

/** All routes together hold at most this share of what the others leave. */
const routesShare = 0.75
/** An operation holds at most two thirds of the pool. */
const operationTimesFree = 2

const operations = new Map<string, Caller>()

/** Counts the connections of `effect` for the operation with this name, unless they count for another consumer. */
export const asOperation = (name: string) => <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.withFiber((fiber) => {
    if (fiber.getRef(CurrentCaller) !== anybody) return effect
    if (!operations.has(name)) operations.set(name, essential(operationTimesFree))
    return Effect.provideService(effect, CurrentCaller, operations.get(name)!)
  })

/** So many statements of routes may wait for any time. A calm server has fewer, however slow its machine is. */
export const calmMax = 64
/**
 * Waits are measured on a clock that runs only while Postgres answers, since refusals do not end a stall. A time without
 * any answer counts as this many milliseconds at most.
 */
export const silenceMillisMax = 100
/** Time between two searches for late requests. */
const lookMillis = 50

/** Number of statements of routes that wait in this process. */
export const waiting = (): number => Metrics.poolQueued.value

interface Ticket {
  readonly caller: Caller
  readonly line: Line
  /** Counts up. */
  readonly number: number
  readonly since: number
  hasTurn: boolean
  start: () => void
}

/** What one consumer holds and waits for. Both sets have the oldest first. */
interface Line {
  readonly consumer: Consumer
  held: number
  readonly begun: Set<Ticket>
  readonly fresh: Set<Ticket>
}

export interface ConnectionQueue {
  /** Runs `use`, which needs one connection, when it is the caller's turn. */
  readonly during: <A, E, R>(use: Effect.Effect<A, E, R>) => Effect.Effect<A, E, R>
  /** Waits for the caller's turn, which lasts until the scope closes. */
  readonly take: Effect.Effect<void, never, Scope.Scope>
}

/** Leaves the order to the pool. */
export const none: ConnectionQueue = { during: (use) => use, take: Effect.void }

const nothing = (): void => {}

const firstOf = ({ begun, fresh }: Line): Ticket | undefined => (begun.size > 0 ? begun : fresh).values().next().value

const isBefore = (one: Ticket, other: Ticket): boolean =>
  (one.line.consumer.rank - other.line.consumer.rank || one.number - other.number) < 0

const turnOf = (ticket: Ticket): Effect.Effect<void> =>
  ticket.hasTurn ? Effect.void : Effect.callback((resume) => {
    ticket.start = () => resume(Effect.void)
    if (ticket.hasTurn) ticket.start()
  })

/** `now` returns milliseconds. */
export const make = (size: number, now: () => number = () => performance.now()): ConnectionQueue => {
  const lines = new Map<Consumer, Line>()
  const withWaiters = new Set<Line>()
  let free = size
  const routes = { held: 0, waiting: 0 }
  let tickets = 0
  const clock = { millis: 0, answeredAt: now(), lookedAt: 0 }

  const freeFor = ({ rank }: Consumer): number => rank === 0 ? free : routesShare * (free + routes.held) - routes.held
  const hasRoom = ({ consumer, held }: Line): boolean => free > 0 && held < consumer.timesFree * freeFor(consumer)
  const hold = (line: Line, by: 1 | -1): void => {
    free -= by
    line.held += by
    if (line.consumer.rank > 0) routes.held += by
  }
  const grant = (ticket: Ticket): void => {
    hold(ticket.line, 1)
    ticket.hasTurn = true
    if (ticket.line.consumer.rank > 0) ticket.caller.hasBegun = true
  }
  const countWaiting = ({ consumer }: Line, by: 1 | -1): void => {
    if (consumer.rank === 0) return
    routes.waiting += by
    Metrics.poolQueued.value += by
  }
  const dequeue = (ticket: Ticket): void => {
    const { line } = ticket
    if (!line.begun.delete(ticket)) line.fresh.delete(ticket)
    countWaiting(line, -1)
    if (line.begun.size + line.fresh.size > 0) return
    withWaiters.delete(line)
    line.consumer.isBehind = false
  }
  const next = (): Ticket | undefined => {
    let best: Ticket | undefined
    for (const line of withWaiters) {
      const first = hasRoom(line) ? firstOf(line) : undefined
      if (first !== undefined && (best === undefined || isBefore(first, best))) best = first
    }
    return best
  }

  /** The oldest give up, so that those who are served have waited least. */
  const shedLate = (): void => {
    let tooMany = routes.waiting - calmMax
    const late: Array<Caller> = []
    for (const { consumer, fresh, begun } of withWaiters) {
      let staysLate = false
      for (const { caller, since } of tooMany > 0 && consumer.rank > 0 ? [...fresh, ...begun] : []) {
        if (clock.millis - since <= consumer.waitMillisMax) continue
        if (caller.giveUp === undefined) staysLate = true
        else if (tooMany-- > 0) late.push(caller)
      }
      consumer.isBehind = staysLate
    }
    for (const caller of late) caller.giveUp?.()
  }
  const tick = (): void => {
    const at = now()
    clock.millis += Math.min(at - clock.answeredAt, silenceMillisMax)
    clock.answeredAt = at
    if (clock.millis - clock.lookedAt < lookMillis) return
    clock.lookedAt = clock.millis
    shedLate()
  }

  const enter = (caller: Caller): Ticket => {
    const { consumer } = caller
    if (!lines.has(consumer)) lines.set(consumer, { consumer, held: 0, begun: new Set(), fresh: new Set() })
    const line = lines.get(consumer)!
    const ticket: Ticket = { caller, line, number: tickets++, since: clock.millis, hasTurn: false, start: nothing }
    // Whoever waits has no room, so this passes nobody.
    if (hasRoom(line)) grant(ticket)
    else {
      const place = caller.hasBegun === true ? line.begun : line.fresh
      place.add(ticket)
      withWaiters.add(line)
      countWaiting(line, 1)
    }
    return ticket
  }
  const leave = (ticket: Ticket): void => {
    if (!ticket.hasTurn) return dequeue(ticket)
    hold(ticket.line, -1)
    // All turns are given before any begins, since a caller goes on at once and may ask again.
    const granted: Array<Ticket> = []
    for (let first = next(); first !== undefined; first = next()) {
      dequeue(first)
      grant(first)
      granted.push(first)
    }
    for (const one of granted) one.start()
    tick()
  }

  const entering = Effect.withFiber((fiber) => Effect.succeed(enter(fiber.getRef(CurrentCaller))))
  const leaving = (ticket: Ticket) => Effect.sync(() => leave(ticket))
  return {
    during: (use) => Effect.acquireUseRelease(entering, (ticket) => Effect.andThen(turnOf(ticket), use), leaving),
    take: Effect.flatMap(Effect.acquireRelease(entering, leaving), turnOf)
  }
}
