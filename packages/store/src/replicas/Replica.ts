/** One read replica: its connections, the reads that it runs, and the watch that decides whether it gets any. */
import * as Jobs from "@rookery/observe/Jobs"
import * as Logs from "@rookery/observe/Logs"
import * as Metrics from "@rookery/observe/Metrics"
import { reasonOf } from "@rookery/observe/ReasonOf"
import { Cause, Effect, Latch, type Scope, Semaphore } from "effect"
import { type SqlClient, type SqlConnection, SqlError } from "effect/sql"
import * as GuardedConnection from "./GuardedConnection.ts"
import type { LogPosition } from "./LogPosition.ts"
import * as ReplicaState from "./ReplicaState.ts"

/** How long a read waits for a replica before it goes to the primary, in milliseconds. */
export interface Patience {
  /** For a connection, and for each answer about the replica's position. */
  readonly startMillis: number
  /** For the replica to replay the position. */
  readonly catchUpMillis: number
  /** For a statement, while the watch gets no answer either. */
  readonly silenceMillis: number
  /** For a statement in any case. */
  readonly statementMillis: number
}

/** For reads that somebody waits for. The primary still has half of an operation's time after the longest wait. */
export const brief: Patience = { startMillis: 200, catchUpMillis: 50, silenceMillis: 500, statementMillis: 5_000 }

/** For reads of whole tables, which are expensive to repeat. */
export const long: Patience = {
  startMillis: 2_000,
  catchUpMillis: 2_000,
  silenceMillis: 10_000,
  statementMillis: Number.POSITIVE_INFINITY
}

/** The result of a read, or the reason why the primary must run it. */
export type Attempt<A> = { readonly value: A } | "lagging" | "busy" | "unavailable" | "failed"

export type Read<A, E, R> = (connection: SqlConnection.Connection) => Effect.Effect<A, E, R>

export interface Replica {
  readonly state: () => ReplicaState.ReplicaState
  /** Number of reads that run or wait. */
  readonly load: () => number
  /** Waits until the watch has looked once. */
  readonly examined: Effect.Effect<void>
  /** Runs `read` once the replica has replayed `position`. Fails only with errors that are not the database's. */
  readonly attempt: <A, E, R>(
    position: LogPosition,
    patience: Patience,
    read: Read<A, E, R>
  ) => Effect.Effect<Attempt<A>, E, R>
}

export interface Options {
  readonly pool: SqlClient.SqlClient
  /** Size of the pool. One connection is left to the watch. */
  readonly connectionsMax: number
  /** Its place in the list, from 1. */
  readonly number: number
  readonly position: Effect.Effect<LogPosition, Error>
}

const lookMillis = 500
/** Shorter times without reads are not logged. */
const quietMillis = 5_000

const unreachable = (error: unknown): ReplicaState.ReplicaState => ({ kind: "unreachable", reason: reasonOf(error) })

/** A rollback on a lost connection is a defect. */
const isOfDatabase = (cause: Cause.Cause<unknown>): boolean =>
  !Cause.hasInterrupts(cause) &&
  cause.reasons.every((reason) =>
    SqlError.isSqlError(Cause.isFailReason(reason) ? reason.error : Cause.isDieReason(reason) && reason.defect)
  )

/**
 * Compares a replica with the primary. Fails only if `position` does. `onAnswer` is called when the replica answers.
 */
export const examine = <E>(
  pool: SqlClient.SqlClient,
  position: Effect.Effect<LogPosition, E>,
  catchUpMillis: number,
  onAnswer?: () => void
): Effect.Effect<ReplicaState.ReplicaState, E> =>
  Effect.gen(function*() {
    const connection = yield* GuardedConnection.reserve(pool.reserve, (waited) => waited >= long.startMillis)
    const earlier = yield* ReplicaState.replayOf(connection)
    onAnswer?.()
    const found = yield* Effect.exit(position)
    return found._tag === "Failure"
      ? Effect.failCause(found.cause)
      : Effect.succeed(yield* ReplicaState.examine(connection, earlier, found.value, catchUpMillis))
  }).pipe(Effect.scoped, Effect.catch((error) => Effect.succeed(Effect.succeed(unreachable(error)))), Effect.flatten)

/** Returns a function that puts the result of each look into the metrics, and logs lasting changes. */
const makeReport = (number: number) => {
  const label = String(number)
  let readyAt = performance.now()
  let logged: ReplicaState.ReplicaState["kind"] = "ready"
  return ({ kind, lag, reason }: ReplicaState.ReplicaState): Effect.Effect<void> => {
    Metrics.replicaUp.at(label).value = kind === "ready" ? 1 : 0
    if (lag !== undefined) {
      Metrics.replicaLagSeconds.at(label).value = lag.seconds
      Metrics.replicaLagBytes.at(label).value = lag.bytes
    }
    if (kind === "ready") readyAt = performance.now()
    if (kind === logged || (kind !== "ready" && performance.now() - readyAt < quietMillis)) return Effect.void
    logged = kind
    return kind === "ready"
      ? Effect.annotateLogs(Effect.logInfo(Logs.names.replicaBack), { replica: number })
      : Effect.annotateLogs(Effect.logWarning(Logs.names.replicaUnused), { replica: number, reason })
  }
}

/** Watches the replica until the scope closes. */
export const make = (
  { connectionsMax, number, pool, position }: Options
): Effect.Effect<Replica, never, Scope.Scope> => {
  const turns = Semaphore.makeUnsafe(Math.max(1, connectionsMax - 1))
  const examined = Latch.makeUnsafe()
  const report = makeReport(number)
  let state = unreachable("it has not answered yet")
  let answeredAt = performance.now()
  let load = 0

  const look = examine(pool, position, brief.catchUpMillis, () => void (answeredAt = performance.now())).pipe(
    // Without the primary there is nothing to compare, and no read gets a position either.
    Effect.catch((error) => Effect.succeed(unreachable(`the primary gives no position: ${reasonOf(error)}`))),
    Effect.flatMap((found) => report(state = found)),
    Effect.andThen(examined.open)
  )

  const run = <A, E, R>(wanted: LogPosition, patience: Patience, read: Read<A, E, R>) =>
    Effect.suspend(() => {
      let step: "waiting" | "checking" | "reading" = "waiting"
      const isSilent = () => performance.now() - answeredAt >= lookMillis + patience.silenceMillis
      const givesUp = (waited: number) =>
        step === "reading"
          ? waited >= patience.statementMillis || (waited >= patience.silenceMillis && isSilent())
          : waited >= patience.startMillis
      const acquire = turns.takeScoped(1).pipe(Effect.andThen(Effect.suspend(() => {
        step = "checking"
        return pool.reserve
      })))
      const checkAndRead = Effect.gen(function*() {
        const connection = yield* GuardedConnection.reserve(acquire, givesUp)
        const found = yield* ReplicaState.catchUp(connection, wanted, patience.catchUpMillis)
        if (found.kind !== "ready") {
          // Later reads do not wait, until the watch finds the replica ready again.
          state = found
          return found.kind === "lagging" ? "lagging" : "unavailable"
        }
        step = "reading"
        return { value: yield* read(connection) }
      })
      return Effect.catchCause(Effect.scoped(checkAndRead), (cause): Effect.Effect<Attempt<A>, E> => {
        if (!isOfDatabase(cause)) return Effect.failCause(cause as Cause.Cause<E>)
        if (step === "waiting") return Effect.succeed("busy")
        if (step === "checking") state = unreachable(Cause.squash(cause))
        const details = { replica: number, reason: reasonOf(Cause.squash(cause)) }
        const log = Effect.logWithLevel(patience === long ? "Warn" : "Debug")(Logs.names.replicaReadFailed)
        return Effect.as(Effect.annotateLogs(log, details), step === "checking" ? "unavailable" : "failed")
      })
    })

  return Effect.as(Jobs.start({ name: `postgres-replica:${number}`, everyMillis: lookMillis }, look), {
    state: () => state,
    load: () => load,
    examined: examined.await,
    attempt: (wanted, patience, read) =>
      Effect.acquireUseRelease(
        Effect.sync(() => load++),
        () => run(wanted, patience, read),
        () => Effect.sync(() => load--)
      )
  })
}
