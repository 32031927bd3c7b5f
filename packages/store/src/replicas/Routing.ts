/**
 * Sends heavy reads to replicas. One rule holds for all of them: a read takes a position of the primary's log after it
 * began, and runs on a replica only once that has replayed the position. So it sees every commit that it would have
 * seen on the primary, and callers need not know where it ran. If anything goes wrong, it runs on the primary.
 */
import * as Metrics from "@rookery/observe/Metrics"
import { Effect, Option, type Scope } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { outsidePool } from "../db/PoolMetrics.ts"
import { operation } from "../db/Statement.ts"
import type { StoreError } from "../StoreError.ts"
import type { LogPosition } from "./LogPosition.ts"
import * as Replica from "./Replica.ts"

interface Replicas {
  readonly all: ReadonlyArray<Replica.Replica>
  readonly position: Effect.Effect<LogPosition, Error>
}

const attached = new WeakMap<SqlClient.SqlClient, Replicas>()

/** Makes the heavy reads of the pool `primary` use these replicas, until the scope closes. */
export const attach = (primary: SqlClient.SqlClient, replicas: Replicas): Effect.Effect<void, never, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.sync(() => void attached.set(primary, replicas)),
    () => Effect.sync(() => attached.delete(primary))
  )

export const hasReplicas = (primary: SqlClient.SqlClient): boolean => attached.has(primary)

let turn = 0

/** Equally loaded replicas are used round-robin, so that all have warm caches. */
const leastLoaded = (replicas: ReadonlyArray<Replica.Replica>): Replica.Replica | undefined => {
  const lowest = Math.min(...replicas.map((replica) => replica.load()))
  const idlest = replicas.filter((replica) => replica.load() === lowest)
  return idlest[turn++ % idlest.length]
}

const choose = ({ all }: Replicas, patience: Replica.Patience): Replica.Replica | "lagging" | "unavailable" => {
  const lagging = all.filter((replica) => replica.state().kind === "lagging")
  const chosen = leastLoaded(all.filter((replica) => replica.state().kind === "ready")) ??
    (patience === Replica.long ? leastLoaded(lagging) : undefined)
  return chosen ?? (lagging.length > 0 ? "lagging" : "unavailable")
}

const attempt = <A, E, R>(replicas: Replicas, patience: Replica.Patience, read: Replica.Read<A, E, R>) =>
  Effect.suspend((): Effect.Effect<Replica.Attempt<A>, E, R> => {
    const replica = choose(replicas, patience)
    if (typeof replica === "string") return Effect.succeed(replica)
    return Effect.matchEffect(replicas.position, {
      // The watch reports the reason.
      onFailure: () => Effect.succeed("unavailable" as const),
      onSuccess: (position) => replica.attempt(position, patience, read)
    })
  }).pipe(Effect.map((result) => {
    const isDone = typeof result !== "string"
    Metrics.heavyReads.at(isDone ? "replica" : "primary", isDone ? "ready" : result).value++
    return isDone ? Option.some(result.value) : Option.none()
  }))

/**
 * Makes the statements of `primary` within `effect` use another connection. The depth of -1 says that no transaction
 * is open on it, so `withTransaction` begins one instead of a savepoint.
 */
const redirected =
  <A, E, R>(primary: SqlClient.SqlClient, effect: Effect.Effect<A, E, R>): Replica.Read<A, E, R> => (connection) =>
    Effect.provideService(effect, primary.transactionService, [connection, -1])

const orElse = <A, E, R>(first: Effect.Effect<Option.Option<A>, E, R>, otherwise: Effect.Effect<A, E, R>) =>
  Effect.flatMap(first, Option.match({ onNone: () => otherwise, onSome: Effect.succeed }))

/**
 * Runs `effect`, which only reads and may run twice, on a replica if possible. Use it within an `operation`. If that
 * has a transaction, `effect` does not see its writes.
 */
export const preferReplica = <A, R>(
  primary: SqlClient.SqlClient,
  effect: Effect.Effect<A, SqlError.SqlError, R>
): Effect.Effect<A, SqlError.SqlError, R> => {
  const replicas = attached.get(primary)
  if (replicas === undefined) return effect
  return orElse(outsidePool(attempt(replicas, Replica.brief, redirected(primary, effect))), effect)
}

/** An `operation` that only reads and may run twice. It runs on a replica if possible, but never in a transaction. */
export const heavyRead = <A, R>(
  primary: SqlClient.SqlClient,
  name: string,
  effect: Effect.Effect<A, SqlError.SqlError, R>
): Effect.Effect<A, StoreError, R> =>
  operation(
    name,
    hasReplicas(primary)
      ? Effect.flatMap(
        Effect.serviceOption(primary.transactionService),
        (transaction) => Option.isSome(transaction) ? effect : preferReplica(primary, effect)
      )
      : effect
  )

/** Gives `read` a connection to a replica for as long as it needs. None if the caller must read from the primary. */
export const tryLongRead = <A, E, R>(
  primary: SqlClient.SqlClient,
  read: Replica.Read<A, E, R>
): Effect.Effect<Option.Option<A>, E, R> =>
  Effect.suspend(() => {
    const replicas = attached.get(primary)
    if (replicas === undefined) return Effect.succeedNone
    const examined = Effect.forEach(replicas.all, (replica) => replica.examined)
    return Effect.andThen(examined, attempt(replicas, Replica.long, read))
  })

/**
 * Runs a read of whole tables on a replica if possible. If a statement fails there, as after a conflict with recovery,
 * `effect` runs again from its start on the primary. It must then discard what it has produced.
 */
export const longRead = <A, E, R>(
  primary: SqlClient.SqlClient,
  effect: Effect.Effect<A, E, R>
): Effect.Effect<A, E, R> => orElse(tryLongRead(primary, redirected(primary, effect)), effect)
