/**
 * Work that must follow a commit. The commit's transaction writes the row. A process claims it by state (`SKIP LOCKED`)
 * and deletes it when the work is done. If the process dies, its claim expires or is released. Rows are claimed by
 * state, never by a last-seen id: a transaction with a lower id may commit later.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import { Context, Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import { byteas, int2s, int8s, operation, operations, type Sql } from "../db/Statement.ts"
import * as Fanouts from "../notifications/Fanouts.ts"
import { removeRemainingReposts } from "../posts/PostChanges.ts"
import { lastTaskKind, type OutboxRow, outboxRowOf, type StoredTask, taskKinds } from "./OutboxTask.ts"

export type { Announced, OutboxRow } from "./OutboxTask.ts"

/** The shards that are done for a row. */
export type Progress = Pick<OutboxRow, "id" | "progress">

/** Wait before a failed row is retried, in milliseconds. It starts at `firstMillis` and doubles up to `maxMillis`. */
export interface RetryWait {
  readonly firstMillis: number
  readonly maxMillis: number
}

const columns =
  `o.id, o.owner, o.kind, o.post_id AS "postId", o.payload, o.progress, o.attempts, o.created_at AS "createdAt"`

const isKnown = `kind <= ${lastTaskKind}`

/**
 * Nobody waits for these rows: changes of mode, since timelines are right in every mode, and rows that are long overdue.
 * New posts never count, since followers must get them within seconds after a crash too.
 */
const isBacklog = `(kind = ${taskKinds.Transition} OR
  kind <> ${taskKinds.Fanout} AND created_at < now() - interval '5 minutes')`

/** Limits the exponent, so that the power of 2 does not overflow. `maxMillis` is reached long before. */
const doublingsMax = 30

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const returning = sql.literal(columns)
  // Not a join: planned while the table is empty, that would compare every row with every id.
  const isLocked = sql.literal("o.id = ANY(ARRAY(SELECT id FROM locked))")
  const until = (claimMillis: number) => sql`clock_timestamp() + ${claimMillis}::int * interval '1 millisecond'`

  const free = (
    limit: number,
    only: string,
    order: "ASC" | "DESC"
  ) => sql`SELECT id FROM outbox WHERE claimed_until <= clock_timestamp() AND ${sql.literal(only)}
      ORDER BY id ${sql.literal(order)} LIMIT ${limit}::int FOR UPDATE SKIP LOCKED`

  const claim = (limit: number, claimMillis: number, only = isKnown) =>
    Effect.map(
      sql<StoredTask>`
        WITH oldest AS MATERIALIZED (${free(Math.ceil(limit / 2), only, "ASC")}),
        newest AS MATERIALIZED (${free(Math.floor(limit / 2), only, "DESC")}),
        claimed AS (
          UPDATE outbox o SET claimed_until = ${until(claimMillis)}, attempts = attempts + 1
          WHERE o.id = ANY(ARRAY(SELECT id FROM oldest UNION SELECT id FROM newest)) RETURNING ${returning}
        )
        SELECT * FROM claimed ORDER BY id`,
      (rows) => rows.map(outboxRowOf)
    )

  /**
   * Renews the claims on given rows, at most 1,000. Returns the rows in the order of `ids`; undefined for those that
   * are done. All statements here lock rows in id order, so that two drivers cannot deadlock.
   */
  const claimByIds = (ids: ReadonlyArray<bigint>, claimMillis: number): Sql<ReadonlyArray<OutboxRow | undefined>> =>
    Effect.map(
      sql<StoredTask>`
        WITH locked AS MATERIALIZED (
          SELECT id FROM outbox WHERE id = ANY(${int8s(ids)}) AND ${sql.literal(isKnown)} ORDER BY id FOR UPDATE
        )
        UPDATE outbox o SET claimed_until = ${until(claimMillis)} WHERE ${isLocked} RETURNING ${returning}`,
      (rows) => {
        const found = new Map(rows.map((row) => [row.id, outboxRowOf(row)]))
        return ids.map((id) => found.get(id))
      }
    )

  /** Saves the progress of each row, and the time from which it can be claimed. */
  const write = (rows: ReadonlyArray<Progress>, freeAt: Statement.Fragment) => {
    const ids = int8s(rows.map((row) => row.id))
    return Effect.asVoid(sql`
      WITH locked AS MATERIALIZED (SELECT id FROM outbox WHERE id = ANY(${ids}) ORDER BY id FOR UPDATE)
      UPDATE outbox o SET claimed_until = ${freeAt},
        progress = (${byteas(rows.map((row) => row.progress))})[array_position(${ids}, o.id)]
      WHERE ${isLocked}`)
  }

  const retryAt = ({ firstMillis, maxMillis }: RetryWait) =>
    sql`clock_timestamp() + least(${maxMillis}::int, ${firstMillis}::int * 2 ^ least(o.attempts, ${doublingsMax}::int)) * interval '1 millisecond'`

  /**
   * Ends the claims on rows whose owners live in these shards. Leaves out notification rows, since any process may
   * handle them.
   */
  const releaseClaims = (shards: ReadonlyArray<number>) =>
    Effect.asVoid(sql`
      WITH locked AS MATERIALIZED (
        SELECT o.id FROM outbox o JOIN accounts a ON a.id = o.owner
        WHERE o.claimed_until > clock_timestamp() AND o.kind <> ${taskKinds.Notify} AND a.shard = ANY(${int2s(shards)})
        ORDER BY o.id FOR UPDATE OF o
      )
      UPDATE outbox o SET claimed_until = clock_timestamp() WHERE ${isLocked}`)

  /**
   * Replaces the row that the posts of a commit share by one row for each of `left`, which can be claimed after
   * `waitMillis`.
   */
  const splitForRetry = (
    id: bigint,
    left: ReadonlyArray<{ readonly postId: PostId; readonly progress: Uint8Array }>,
    waitMillis: number
  ) =>
    Effect.asVoid(sql`
      WITH shared AS (DELETE FROM outbox WHERE id = ${id} RETURNING created_at)
      SELECT FROM shared, insert_fanouts(${int8s(left.map((one) => one.postId))},
        ${byteas(left.map((one) => one.progress))}, ${until(waitMillis)}, shared.created_at)`)

  const complete = (ids: ReadonlyArray<bigint>) =>
    Effect.asVoid(sql`
      WITH locked AS MATERIALIZED (SELECT id FROM outbox WHERE id = ANY(${int8s(ids)}) ORDER BY id FOR UPDATE)
      DELETE FROM outbox o WHERE ${isLocked}`)

  /**
   * Number of unfinished rows, the age of the oldest in milliseconds, and the lowest post id whose fan-out is not
   * finished.
   */
  const backlog = Effect.map(
    sql<{ rows: bigint; oldestMillis: number; lowestFanout: PostId | null }>`
      SELECT count(*) AS rows,
        greatest(0, coalesce(extract(epoch FROM clock_timestamp() - min(created_at)) * 1000, 0))::float8 AS "oldestMillis",
        min(post_id) FILTER (WHERE kind = ${taskKinds.Fanout}) AS "lowestFanout"
      FROM outbox`,
    ([row]) => ({
      rows: Number(row!.rows),
      oldestMillis: row!.oldestMillis,
      lowestFanout: row!.lowestFanout ?? undefined
    })
  )

  return {
    ...operations("OutboxStore", {
      /**
       * Claims up to `limit` free rows for `claimMillis` and returns them in order. Takes half from the oldest and half
       * from the newest, so that new rows do not wait behind a backlog.
       */
      claim: (limit: number, claimMillis: number): Sql<ReadonlyArray<OutboxRow>> => claim(limit, claimMillis),
      /** Claims only rows that somebody may wait for. */
      claimUrgent: (limit: number, claimMillis: number): Sql<ReadonlyArray<OutboxRow>> =>
        claim(limit, claimMillis, `${isKnown} AND NOT ${isBacklog}`),
      /** Claims only the others. */
      claimBacklog: (limit: number, claimMillis: number): Sql<ReadonlyArray<OutboxRow>> =>
        claim(limit, claimMillis, `${isKnown} AND ${isBacklog}`),
      /** Claims only notification rows, which have no driver at first. */
      claimNotifications: (limit: number, claimMillis: number): Sql<ReadonlyArray<OutboxRow>> =>
        claim(limit, claimMillis, `kind = ${taskKinds.Notify}`),
      /** Notifies the next people of large audiences. */
      notifyNextSlice: Fanouts.nextSlice(sql),
      claimByIds,
      releaseClaims,
      splitForRetry,
      /** For the posts of `Removed` rows, whose writer may have died before it deleted their reposts. */
      finishDeletions: (posts: ReadonlyArray<PostId>) => removeRemainingReposts(sql, posts),
      /** Saves progress and renews the claims. At most 512 rows. */
      saveProgress: (rows: ReadonlyArray<Progress>, claimMillis: number) => write(rows, until(claimMillis)),
      /**
       * Saves the progress of failed rows and releases them. Each can be claimed again after a wait that doubles with
       * every attempt. At most 512 rows.
       */
      releaseForRetry: (rows: ReadonlyArray<Progress>, wait: RetryWait) => write(rows, retryAt(wait)),
      backlog
    }),
    /** Deletes finished rows. At most 10,000. */
    complete: (ids: ReadonlyArray<bigint>) =>
      ids.length === 0 ? Effect.void : operation("OutboxStore.complete", complete(ids))
  }
})

export class OutboxStore extends Context.Service<OutboxStore>()("rookery/store/OutboxStore", { make }) {}
