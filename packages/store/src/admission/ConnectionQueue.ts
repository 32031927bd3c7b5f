/**
 * Decides which caller gets the next connection of a pool, so that one slow statement cannot stop the whole process.
 *
 * A consumer is a route that is not `core`, or else an operation of a store. A consumer may hold only a multiple
 * of the connections that are still free (Choudhury and Hahne, Dynamic Queue Length Thresholds for Shared-Memory Packet
 * Switches, 1998). So some connections stay free for other consumers, whatever the size of the pool.
 */
import * as Metrics from "@rookery/observe/Metrics"
import { Context, Effect, type Scope } from "effect"

export interface Consumer {
  /** Lower ranks go first. Rank 0 has core routes, actors, jobs, and the loads that requests share. */
  readonly rank: number
  /**
   * The consumer gets another connection while held < `timesFree` × the connections free for its rank. With a factor
   * of 2, a lone consumer stops at two thirds of those connections.
   */
  readonly timesFree: number
  /** A request that has been queued for longer is late, and may be shed. */
  readonly waitMillisMax: number
  /** Set by the queue while late requests cannot be aborted. The route should then refuse new requests. */
  isBehind: boolean
}

/** A request of a route, or an operation. */
export interface Caller {
  readonly consumer: Consumer
  /** Aborts a late request. Undefined for requests that must finish, such as writes. */
  abort?: (() => void) | undefined
  /**
   * Whether the request has had a connection. The request's next statements then go ahead of the route's new requests.
   */
  hasBegun?: boolean
}

const coreCaller = (timesFree: number): Caller => ({
  consumer: { rank: 0, timesFree, waitMillisMax: Infinity, isBehind: false }
})

/** For statements outside of operations, such as health checks, and for the connections that hold locks. */
const defaultCaller = coreCaller(Infinity)

export const CurrentCaller = Context.Reference<Caller>("@rookery/store/db/ConnectionQueue/CurrentCaller", {
  defaultValue: () => defaultCaller
})

/** A route holds at most two thirds of `routesShare`, which is half of an otherwise idle pool. `rank` is at least 1. */
export const route = (rank: number, waitMillisMax: () => number): Consumer => ({
  rank,
  timesFree: 2,
  get waitMillisMax() {
    return waitMillisMax()
  },
  isBehind: false
})

/** All routes together hold at most this share of the connections that rank 0 does not hold. */
const routesShare = 0.75
/** An operation holds at most two thirds of the pool. */
const operationTimesFree = 2

const operations = new Map<string, Caller>()

/** Counts the connections of `effect` for the operation with this name, unless a caller is set already. */
export const asOperation = (name: string) => <A, E, R>(effect: Effect.Effect<A, E, R>): Effect.Effect<A, E, R> =>
  Effect.withFiber((fiber) => {
    if (fiber.getRef(CurrentCaller) !== defaultCaller) return effect
    if (!operations.has(name)) operations.set(name, coreCaller(operationTimesFree))
    return Effect.provideService(effect, CurrentCaller, operations.get(name)!)
  })

/** Nothing is shed while at most this many statements of routes are queued, however long the wait is. */
export const shedThreshold = 64
/**
 * Shedding does not help while Postgres is stalled. So a period without any response from Postgres advances the queue's
 * clock by at most this many milliseconds.
 */
export const stallMillisMax = 100
/** Time between two searches for late requests. */
const shedIntervalMillis = 50

/** Number of statements of routes that wait in this process. */
export const waiting = (): number => Metrics.poolQueued.value

/** One request for a connection, from its arrival until the release. */
interface Ticket {
  readonly caller: Caller
  readonly queue: ConsumerQueue
  /** Order of arrival. */
  readonly sequence: number
  /** Time of arrival on the queue's clock, in milliseconds. */
  readonly since: number
  isGranted: boolean
  resume: () => void
}

/** The held connections and the queued tickets of one consumer. Both sets are in order of arrival. */
interface ConsumerQueue {
  readonly consumer: Consumer
  held: number
  /** Tickets of requests that have had a connection before. */
  readonly begun: Set<Ticket>
  /** All other tickets. */
  readonly fresh: Set<Ticket>
}

export interface ConnectionQueue {
  /** Waits until the caller is granted a connection, and holds the grant while `use` runs. */
  readonly during: <A, E, R>(use: Effect.Effect<A, E, R>) => Effect.Effect<A, E, R>
  /** Waits until the caller is granted a connection, and holds the grant until the scope closes. */
  readonly take: Effect.Effect<void, never, Scope.Scope>
}

/** Leaves the order to the pool. */
export const none: ConnectionQueue = { during: (use) => use, take: Effect.void }

const noop = (): void => {}

const firstOf = ({ begun, fresh }: ConsumerQueue): Ticket | undefined =>
  (begun.size > 0 ? begun : fresh).values().next().value

const isBefore = (one: Ticket, other: Ticket): boolean =>
  (one.queue.consumer.rank - other.queue.consumer.rank || one.sequence - other.sequence) < 0

const awaitGrant = (ticket: Ticket): Effect.Effect<void> =>
  ticket.isGranted ? Effect.void : Effect.callback((resume) => {
    ticket.resume = () => resume(Effect.void)
    if (ticket.isGranted) ticket.resume()
  })

/** `now` returns milliseconds. */
export const make = (size: number, now: () => number = () => performance.now()): ConnectionQueue => {
  const queues = new Map<Consumer, ConsumerQueue>()
  const withWaiters = new Set<ConsumerQueue>()
  let free = size
  const routes = { held: 0, waiting: 0 }
  let nextSequence = 0
  const clock = { millis: 0, answeredAt: now(), shedAt: 0 }

  const freeFor = ({ rank }: Consumer): number => rank === 0 ? free : routesShare * (free + routes.held) - routes.held
  const isBelowLimit = ({ consumer, held }: ConsumerQueue): boolean =>
    free > 0 && held < consumer.timesFree * freeFor(consumer)
  const countHeld = (queue: ConsumerQueue, by: 1 | -1): void => {
    free -= by
    queue.held += by
    if (queue.consumer.rank > 0) routes.held += by
  }
  const grant = (ticket: Ticket): void => {
    countHeld(ticket.queue, 1)
    ticket.isGranted = true
    if (ticket.queue.consumer.rank > 0) ticket.caller.hasBegun = true
  }
  const countWaiting = ({ consumer }: ConsumerQueue, by: 1 | -1): void => {
    if (consumer.rank === 0) return
    routes.waiting += by
    Metrics.poolQueued.value += by
  }
  const dequeue = (ticket: Ticket): void => {
    const { queue } = ticket
    if (!queue.begun.delete(ticket)) queue.fresh.delete(ticket)
    countWaiting(queue, -1)
    if (queue.begun.size + queue.fresh.size > 0) return
    withWaiters.delete(queue)
    queue.consumer.isBehind = false
  }
  const nextEligible = (): Ticket | undefined => {
    let best: Ticket | undefined
    for (const queue of withWaiters) {
      const first = isBelowLimit(queue) ? firstOf(queue) : undefined
      if (first !== undefined && (best === undefined || isBefore(first, best))) best = first
    }
    return best
  }

  /** Aborts the oldest late requests of each route, whose clients are the most likely to have left. */
  const shedLate = (): void => {
    let excess = routes.waiting - shedThreshold
    const late: Array<Caller> = []
    for (const { consumer, fresh, begun } of withWaiters) {
      const waitMillisMax = consumer.waitMillisMax
      const candidates = excess > 0 && consumer.rank > 0 ? [...fresh, ...begun] : []
      let hasLateRequests = false
      for (const { caller, since } of candidates) {
        if (clock.millis - since <= waitMillisMax) continue
        if (caller.abort === undefined) hasLateRequests = true
        else if (excess-- > 0) late.push(caller)
      }
      consumer.isBehind = hasLateRequests
    }
    for (const caller of late) caller.abort?.()
  }
  const advanceClock = (): void => {
    const at = now()
    // A pool can outlive a simulated clock. A step back would suspend shedding for as long as the step.
    clock.millis += Math.max(0, Math.min(at - clock.answeredAt, stallMillisMax))
    clock.answeredAt = at
    if (clock.millis - clock.shedAt < shedIntervalMillis) return
    clock.shedAt = clock.millis
    shedLate()
  }

  const enter = (caller: Caller): Ticket => {
    const { consumer } = caller
    if (!queues.has(consumer)) queues.set(consumer, { consumer, held: 0, begun: new Set(), fresh: new Set() })
    const queue = queues.get(consumer)!
    const ticket: Ticket = {
      caller,
      queue,
      sequence: nextSequence++,
      since: clock.millis,
      isGranted: false,
      resume: noop
    }
    // Queued consumers are at their limits, so granting this connection does not skip the queue.
    if (isBelowLimit(queue)) grant(ticket)
    else {
      const tickets = caller.hasBegun === true ? queue.begun : queue.fresh
      tickets.add(ticket)
      withWaiters.add(queue)
      countWaiting(queue, 1)
    }
    return ticket
  }
  const leave = (ticket: Ticket): void => {
    if (!ticket.isGranted) return dequeue(ticket)
    countHeld(ticket.queue, -1)
    // Grant all connections first: a resumed caller runs synchronously, and may enter the queue again.
    const granted: Array<Ticket> = []
    for (let first = nextEligible(); first !== undefined; first = nextEligible()) {
      dequeue(first)
      grant(first)
      granted.push(first)
    }
    for (const waiter of granted) waiter.resume()
    advanceClock()
  }

  const acquire = Effect.withFiber((fiber) => Effect.succeed(enter(fiber.getRef(CurrentCaller))))
  const release = (ticket: Ticket) => Effect.sync(() => leave(ticket))
  return {
    during: (use) => Effect.acquireUseRelease(acquire, (ticket) => Effect.andThen(awaitGrant(ticket), use), release),
    take: Effect.flatMap(Effect.acquireRelease(acquire, release), awaitGrant)
  }
}
