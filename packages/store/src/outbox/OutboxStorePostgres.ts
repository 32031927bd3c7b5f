/**
 * The outbox in Postgres. Rows are claimed by state, never by a last-seen id: a transaction with a lower id may commit
 * later.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import { Effect } from "effect"
import { SqlClient, type Statement } from "effect/sql"
import { byteas, int2s, int8s, operation } from "../db/Statement.ts"
import type { OutboxStore, Progress, RetryWait } from "./OutboxStore.ts"
import { lastTaskKind, outboxRowOf, type StoredTask, taskKinds } from "./OutboxTask.ts"

const columns =
  `o.id, o.owner, o.kind, o.post_id AS "postId", o.payload, o.progress, o.attempts, o.created_at AS "createdAt"`

const isKnown = `kind <= ${lastTaskKind}`

/** Limits the exponent, so that the power of 2 does not overflow. `maxMillis` is reached long before. */
const doublingsMax = 30

export const make = Effect.map(SqlClient.SqlClient, (sql): OutboxStore["Service"] => {
  const returning = sql.literal(columns)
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
        free AS MATERIALIZED (SELECT id FROM oldest UNION SELECT id FROM newest),
        claimed AS (
          UPDATE outbox o SET claimed_until = ${until(claimMillis)}, attempts = attempts + 1
          FROM free WHERE o.id = free.id RETURNING ${returning}
        )
        SELECT * FROM claimed ORDER BY id`,
      (rows) => rows.map(outboxRowOf)
    )

  /** All statements here lock rows in id order, so that two drivers cannot deadlock. */
  const claimByIds = (ids: ReadonlyArray<bigint>, claimMillis: number) =>
    Effect.map(
      sql<StoredTask>`
        WITH locked AS MATERIALIZED (
          SELECT id FROM outbox WHERE id = ANY(${int8s(ids)}) AND ${sql.literal(isKnown)} ORDER BY id FOR UPDATE
        )
        UPDATE outbox o SET claimed_until = ${
          until(claimMillis)
        } FROM locked WHERE o.id = locked.id RETURNING ${returning}`,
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
      UPDATE outbox o SET progress = made.progress, claimed_until = ${freeAt}
      FROM unnest(${ids}, ${byteas(rows.map((row) => row.progress))}) AS made (id, progress), locked
      WHERE o.id = made.id AND locked.id = o.id`)
  }

  const retryAt = ({ firstMillis, maxMillis }: RetryWait) =>
    sql`clock_timestamp() + least(${maxMillis}::int, ${firstMillis}::int * 2 ^ least(o.attempts, ${doublingsMax}::int)) * interval '1 millisecond'`

  const releaseClaims = (shards: ReadonlyArray<number>) =>
    Effect.asVoid(sql`
      WITH locked AS MATERIALIZED (
        SELECT o.id FROM outbox o JOIN accounts a ON a.id = o.owner
        WHERE o.claimed_until > clock_timestamp() AND o.kind <> ${taskKinds.Notify} AND a.shard = ANY(${int2s(shards)})
        ORDER BY o.id FOR UPDATE OF o
      )
      UPDATE outbox o SET claimed_until = clock_timestamp() FROM locked WHERE locked.id = o.id`)

  const complete = (ids: ReadonlyArray<bigint>) =>
    Effect.asVoid(sql`
      WITH locked AS MATERIALIZED (SELECT id FROM outbox WHERE id = ANY(${int8s(ids)}) ORDER BY id FOR UPDATE)
      DELETE FROM outbox o USING locked WHERE o.id = locked.id`)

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
    claim: (limit, claimMillis) => operation("OutboxStore.claim", claim(limit, claimMillis)),
    claimNotifications: (limit, claimMillis) =>
      operation("OutboxStore.claimNotifications", claim(limit, claimMillis, `kind = ${taskKinds.Notify}`)),
    claimByIds: (ids, claimMillis) => operation("OutboxStore.claimByIds", claimByIds(ids, claimMillis)),
    releaseClaims: (shards) => operation("OutboxStore.releaseClaims", releaseClaims(shards)),
    saveProgress: (rows, claimMillis) => operation("OutboxStore.saveProgress", write(rows, until(claimMillis))),
    releaseForRetry: (rows, wait) => operation("OutboxStore.releaseForRetry", write(rows, retryAt(wait))),
    complete: (ids) => ids.length === 0 ? Effect.void : operation("OutboxStore.complete", complete(ids)),
    backlog: operation("OutboxStore.backlog", backlog)
  }
})
