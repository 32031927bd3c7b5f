/**
 * Knows whether the servers that this process needs respond. One loop for each server checks it (`DependencyWatch` in
 * `cluster`), and logs each outage once. All other code reads the result here. Like metrics, this state is global to
 * the process.
 */
import { type Cause, Latch } from "effect"
import * as Breaker from "./Breaker.ts"

export type Dependency = "Postgres" | "Redis" | "NATS" | "S3"

interface State {
  /** Start of the current outage; undefined while the server responds. All times here are from `performance.now()`. */
  goneSince: number | undefined
  answeredAt: number
  /** The server responds, but so slowly that the process works without it. */
  isSlow: boolean
  /** A connection broke, and the loop has not checked the server since. */
  checkRequested: boolean
  isWatched: boolean
  /** Log lines that were left out, since they only repeated that the server is down. */
  heldBack: number
  /** Open when the loop must check the server at once. */
  readonly due: Latch.Latch
}

const makeState = (): State => ({
  goneSince: undefined,
  answeredAt: 0,
  isSlow: false,
  checkRequested: false,
  isWatched: false,
  heldBack: 0,
  due: Latch.makeUnsafe(false)
})

const states: Readonly<Record<Dependency, State>> = {
  Postgres: makeState(),
  Redis: makeState(),
  NATS: makeState(),
  S3: makeState()
}

/** Circuit breakers that the loops open and close. NATS needs none: requests stop waiting for it (bus/Barrier.ts). */
export const breakers = { Postgres: Breaker.make("postgres"), Redis: Breaker.make("redis") } as const

/** The state of a server. Only its loop may change it. */
export const stateOf = (dependency: Dependency): State => states[dependency]

/** Whether the server did not respond to the last check, which was at most some seconds ago. */
export const isDown = (dependency: Dependency): boolean => states[dependency].goneSince !== undefined

/** Most restarts take less time than this, so callers wait for them as for any slow answer. */
const longOutageMillis = 2_000

/** Whether the server has been down for so long that waiting for it is useless. */
export const isDownForLong = (dependency: Dependency): boolean => {
  const { goneSince } = states[dependency]
  return goneSince !== undefined && performance.now() - goneSince >= longOutageMillis
}

/** Notes that a call succeeded. During an outage, the loop then checks the server at once. */
export const answered = (dependency: Dependency): void => {
  const state = states[dependency]
  state.answeredAt = performance.now()
  if (state.goneSince !== undefined) state.due.openUnsafe()
}

/** Makes the loop check the server at once. Call it when a connection breaks or cannot be opened. */
export const requestCheck = (dependency: Dependency): void => {
  const state = states[dependency]
  if (state.goneSince !== undefined || state.checkRequested) return
  state.checkRequested = true
  state.due.openUnsafe()
}

const chainMax = 8

/** Tags and codes of errors that mean that a server is down. They may also be in an error's cause. */
const outageTags: ReadonlySet<unknown> = new Set(["ConnectionError", "TimeoutError", "BusError", "BreakerOpen"])
const outageCodes: ReadonlySet<unknown> = new Set(["ECONNREFUSED", "ECONNRESET", "EPIPE", "ETIMEDOUT", "ENOENT"])
/**
 * Texts of errors that mean an outage but have no code: errors of the Redis client, and of Postgres while it starts or
 * stops.
 */
const outageMessage =
  /^(Connection is closed|Command timed out|Stream isn't writeable|the database system is |terminating connection due to )/

/** Answers of a Redis that takes no writes. */
const refusedWrite = /^(READONLY|OOM|MOVED|MISCONF|NOREPLICAS|MASTERDOWN|LOADING) /

const isOutageError = (error: object): boolean =>
  "_tag" in error && outageTags.has(error._tag) ||
  "code" in error && outageCodes.has(error.code) ||
  error instanceof Error && (outageMessage.test(error.message) || refusedWrite.test(error.message))

/**
 * Postgres may run and still refuse connections, for example when its disk is full. The driver's error then has this
 * `operation`.
 */
const isRefusedConnection = (error: object): boolean => "operation" in error && error.operation === "connect"

/** Makes a check of an error and its causes. */
const anyCause = (holds: (error: object) => boolean) => (error: unknown): boolean => {
  let current = error
  for (let depth = 0; depth < chainMax && typeof current === "object" && current !== null; depth++) {
    if (holds(current)) return true
    current = "reason" in current && typeof current.reason === "object"
      ? current.reason
      : "cause" in current
      ? current.cause
      : undefined
  }
  return false
}

/** Whether an error, or one of its causes, means that a server is down. */
export const isCausedByOutage: (error: unknown) => boolean = anyCause(isOutageError)

const isCausedByPostgresOutage = anyCause((error) => isOutageError(error) || isRefusedConnection(error))

const errorsOf = (cause: Cause.Cause<unknown>, message: unknown): ReadonlyArray<unknown> => [
  ...cause.reasons.map((reason) =>
    reason._tag === "Fail" ? reason.error : reason._tag === "Die" ? reason.defect : undefined
  ),
  ...(Array.isArray(message) ? message : [message])
]

const mayBeDown = ({ checkRequested, goneSince, isSlow, isWatched }: State): boolean =>
  isWatched && (checkRequested || isSlow || goneSince !== undefined)

/** Whether to leave out a log line, since it only repeats that a server is down. Counts the line then. */
export const holdsBack = (cause: Cause.Cause<unknown>, message: unknown): boolean => {
  const state = Object.values(states).find(mayBeDown)
  if (
    state === undefined ||
    !errorsOf(cause, message).some(state === states.Postgres ? isCausedByPostgresOutage : isCausedByOutage)
  ) return false
  state.heldBack++
  return true
}
