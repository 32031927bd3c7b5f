/**
 * Moves the texts of old posts into compressed chunks, partition by partition, in steps. The database stores the
 * progress. So any process can take the next step, even after a crash in the middle of one. Only one process works at a
 * time.
 */
import * as Limits from "@rookery/domain/Limits"
import { Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import * as Maintenance from "../db/online/Maintenance.ts"
import { maintenanceLock } from "../db/Partitions.ts"
import { StoreError } from "../StoreError.ts"
import { deleteArchivedHistories, removeOutdatedTexts } from "./Cleanup.ts"
import { begin, fill } from "./Fill.ts"
import { nextBloated, type Part, partitionInProgress, waitingPartitions } from "./Partitions.ts"
import { copyChanges, indexStatements, swap } from "./Swap.ts"

export type StepName = "begun" | "copied" | "indexed" | "swapped" | "held up" | "tidied"

export interface Step {
  /** What the step did. `busy`: another process is working. `idle`: there is nothing to do. */
  readonly did: StepName | "busy" | "idle"
  /** The partition and its progress. Undefined if the step did not concern a partition. */
  readonly part?: { readonly name: string; readonly posts: number; readonly total: number }
}

/** Takes the lock until the transaction ends. Returns false if another process has it. */
const tryLock = (sql: SqlClient.SqlClient): Effect.Effect<boolean, SqlError.SqlError> =>
  Effect.map(
    sql<{ taken: boolean }>`SELECT pg_try_advisory_xact_lock(${maintenanceLock}) AS taken`,
    ([row]) => row?.taken === true
  )

const about = (did: StepName, { name, posts, total }: Part): Step => ({
  did,
  part: { name, posts: Number(posts), total: Math.max(Number(total), Number(posts)) }
})

const buildIndexes = (sql: SqlClient.SqlClient, part: Part): Effect.Effect<Step, SqlError.SqlError> =>
  Maintenance.inSession(sql, (run) =>
    Effect.gen(function*() {
      if ((yield* partitionInProgress(sql))?.id === part.id) {
        yield* Effect.forEach(yield* indexStatements(sql, part), run)
      }
      return about("indexed", part)
    })).pipe(Effect.map((done) => done ?? { did: "busy" }))

/** A finished step, or a filled partition and what it needs next. */
type Prepared = { readonly step: Step } | { readonly part: Part; readonly needs: "indexes" | "swap" }

/** Does one step in a transaction, unless another process is working. */
const prepare = (sql: SqlClient.SqlClient, before: bigint): Effect.Effect<Prepared, SqlError.SqlError> =>
  Effect.gen(function*() {
    if (!(yield* tryLock(sql))) return { step: { did: "busy" } }
    if ((yield* removeOutdatedTexts(sql)) || (yield* deleteArchivedHistories(sql))) return { step: { did: "tidied" } }
    const part = yield* partitionInProgress(sql)
    if (part === undefined) return { step: yield* next(sql, before) }
    if (yield* fill(sql, part)) return { step: about("copied", (yield* partitionInProgress(sql)) ?? part) }
    const statements = yield* indexStatements(sql, part)
    return { part, needs: statements.length > 0 ? "indexes" : "swap" }
  })

const next = (sql: SqlClient.SqlClient, before: bigint): Effect.Effect<Step, SqlError.SqlError> =>
  Effect.gen(function*() {
    const [old] = yield* waitingPartitions(sql, before)
    const partition = old ?? (yield* nextBloated(sql))
    if (partition === undefined) return { did: "idle" }
    yield* begin(sql, partition, old === undefined)
    return about("begun", (yield* partitionInProgress(sql))!)
  })

/** Copies recent changes, then swaps the partition. If a lock is not available, a later step tries again. */
const finish = (sql: SqlClient.SqlClient, part: Part): Effect.Effect<Step, SqlError.SqlError> => {
  const withLock = <A>(effect: Effect.Effect<A, SqlError.SqlError>, busy: A) =>
    sql.withTransaction(Effect.gen(function*() {
      if (!(yield* tryLock(sql)) || (yield* partitionInProgress(sql))?.id !== part.id) return busy
      return yield* effect
    }))
  return Effect.gen(function*() {
    yield* withLock(copyChanges(sql, part), 0)
    const swapped = yield* withLock(swap(sql, part), false)
    return about(swapped ? "swapped" : "held up", part)
  })
}

/**
 * Whether the error is a lock timeout. The limit is short, since other statements queue behind the request for the
 * lock.
 */
const isHeldUp = (error: SqlError.SqlError): boolean => error.reason._tag === "LockTimeoutError"

/**
 * Does the next step for posts below `before`. A step takes a few seconds at most, but minutes when it builds indexes
 * for a large month.
 */
export const step = (before: bigint): Effect.Effect<Step, StoreError, SqlClient.SqlClient> =>
  Effect.gen(function*() {
    const sql = yield* SqlClient.SqlClient
    const prepared = yield* Effect.timeout(sql.withTransaction(prepare(sql, before)), Limits.transactionMillisMax)
    if ("step" in prepared) return prepared.step
    const act = prepared.needs === "indexes" ? buildIndexes : finish
    return yield* act(sql, prepared.part)
  }).pipe(
    Effect.catchIf(
      (error) => error._tag === "SqlError" && isHeldUp(error),
      () => Effect.succeed<Step>({ did: "held up" })
    ),
    Effect.mapError((cause) => new StoreError({ operation: "archive.step", cause }))
  )
