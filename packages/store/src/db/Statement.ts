/** Shared by all Postgres stores: array parameters, timeouts, retries and errors. */
import { PgTypes } from "@effect/sql-pg"
import * as Limits from "@rookery/domain/Limits"
import type { BreakerOpen } from "@rookery/observe/Breaker"
import * as Disk from "@rookery/observe/Disk"
import * as Outages from "@rookery/observe/Outages"
import * as Waits from "@rookery/observe/slow/Waits"
import * as Tracing from "@rookery/observe/Tracing"
import { type Cause, Effect, Result, Schedule } from "effect"
import { type SqlError, Statement } from "effect/sql"
import { asOperation } from "../admission/ConnectionQueue.ts"
import { StoreError } from "../StoreError.ts"
import { measured } from "./PoolMetrics.ts"

/** One or more statements. */
export type Sql<A> = Effect.Effect<A, SqlError.SqlError>

/** The result of a store's method. */
export type Stored<A> = Effect.Effect<A, StoreError>

/**
 * Creates an array parameter with an explicit type. Postgres cannot infer the type of an empty array, or of one with
 * only nulls.
 */
const array = (oid: number) => (values: ReadonlyArray<unknown>): PgTypes.Parameter =>
  Result.getOrThrow(PgTypes.array(values, oid))

export const int8s: (values: ReadonlyArray<bigint | null>) => PgTypes.Parameter = array(PgTypes.OID.int8)
export const int4s: (values: ReadonlyArray<number>) => PgTypes.Parameter = array(PgTypes.OID.int4)
export const float8s: (values: ReadonlyArray<number>) => PgTypes.Parameter = array(PgTypes.OID.float8)
export const int2s: (values: ReadonlyArray<number>) => PgTypes.Parameter = array(PgTypes.OID.int2)
export const bools: (values: ReadonlyArray<boolean>) => PgTypes.Parameter = array(PgTypes.OID.bool)
export const texts: (values: ReadonlyArray<string | null>) => PgTypes.Parameter = array(PgTypes.OID.text)
export const byteas: (values: ReadonlyArray<Uint8Array>) => PgTypes.Parameter = array(PgTypes.OID.bytea)

/** Removes U+0000, which Postgres cannot store in text. One such text would fail its whole batch. */
export const storable = (text: string): string => text.includes("\u0000") ? text.replaceAll("\u0000", "") : text

/**
 * Whether another transaction caused the error, so that a retry can succeed. After a unique violation, the retry finds
 * the row that the other transaction inserted.
 */
const isContention = (error: SqlError.SqlError): boolean =>
  error.reason._tag === "DeadlockError" || error.reason._tag === "SerializationError" ||
  error.reason._tag === "UniqueViolation"

const retriesMax = 5
const backoff = Schedule.exponential("5 millis").pipe(Schedule.jittered)

/** Shorter timeout in milliseconds while the server is known to be down. */
const awayMillisMax = 1_000

const millisMax = (): number => Outages.isDownForLong("Postgres") ? awayMillisMax : Limits.transactionMillisMax

const storeError = (name: string) => (cause: SqlError.SqlError | Cause.TimeoutError | BreakerOpen): StoreError => {
  // A server that shuts down in order, as in a switchover, answers with an error instead of breaking the connection.
  if (cause._tag === "SqlError" && Outages.isCausedByOutage(cause)) Outages.requestCheck("Postgres")
  if (cause._tag === "SqlError" && Disk.isCauseOf(cause)) Disk.databaseFailed()
  return new StoreError({ operation: name, cause })
}

/** Only the watch of Postgres opens the breaker: statements also time out when the server is merely busy. */
const throughBreaker = <A, E, R>(call: Effect.Effect<A, E, R>): Effect.Effect<A, E | BreakerOpen, R> =>
  Outages.breakers.Postgres.isOpen() ? Outages.breakers.Postgres.guard(call, () => false) : call

const inPostgres = Waits.on("postgres")

const answered = Effect.sync(() => Outages.answered("Postgres"))

/**
 * Runs one operation of a store. Retries a few times after conflicts, and ends with the time limit of transactions.
 * Turns every failure into a `StoreError` with the operation's name.
 */
export const operation = <A, R>(
  name: string,
  effect: Effect.Effect<A, SqlError.SqlError, R>
): Effect.Effect<A, StoreError, R> =>
  Effect.suspend(() =>
    effect.pipe(
      // Few operations need a schedule, so it is set up only after a failure.
      Effect.catchIf(
        isContention,
        () => Effect.retry(effect, { while: isContention, times: retriesMax, schedule: backoff })
      ),
      asOperation(name),
      measured(name),
      Tracing.span(name),
      inPostgres,
      Effect.tap(answered),
      Effect.timeout(millisMax()),
      throughBreaker,
      Effect.mapError(storeError(name))
    )
  )

type Operations<Methods> = {
  readonly [Name in keyof Methods]: Methods[Name] extends (...args: infer Args) => Sql<infer A>
    ? (...args: Args) => Stored<A>
    : Methods[Name] extends Sql<infer A> ? Stored<A>
    : never
}

/** Makes each method an `operation` with the name `store.method`. */
export const operations = <Methods extends Record<string, Sql<unknown> | ((...args: never) => Sql<unknown>)>>(
  store: string,
  methods: Methods
): Operations<Methods> =>
  Object.fromEntries(
    Object.entries(methods).map(([key, method]) => {
      const name = `${store}.${key}`
      return [
        key,
        Effect.isEffect(method) ? operation(name, method) : (...args: never) => operation(name, method(...args))
      ]
    })
  ) as Operations<Methods>

/** A constant in the text of a statement. Unlike a parameter, it needs no cast, and Postgres plans for its value. */
export const inline = (constant: number): Statement.Segment => Statement.literal(String(constant))
