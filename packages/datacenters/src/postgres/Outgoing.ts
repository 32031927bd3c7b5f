/**
 * Outgoing changes in numbered batches. Changed counters are collected and become outgoing changes from time to time.
 */
import type { PostId } from "@rookery/domain/ids/Ids"
import { inline, int8s } from "@rookery/store/db/Statement"
import * as ReactionSql from "@rookery/store/reactions/ReactionSql"
import { Array as Arrays, Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { createHash } from "node:crypto"
import { batchChangesMax, type GossipBatch } from "../gossip/GossipTypes.ts"
import { kinds } from "../messages/ReplicatedChange.ts"
import { sendsCounts } from "../rows/Retention.ts"
import { recountOwnShare } from "../split/data/Counters.ts"
import { otherHalfInCounters } from "../split/data/SweepState.ts"
import * as Hold from "../split/Hold.ts"
import { renewPolls } from "./ApplyPolls.ts"
import { changeOf, lastKind, marks, type Settings, type StoredChange } from "./Settings.ts"

type Sql<A> = Effect.Effect<A, SqlError.SqlError>

interface Row extends StoredChange {
  readonly id: bigint
  readonly destination: number
  readonly createdAt: Date
}

/** A batch that the stream has not acknowledged yet, with its rows. */
interface Unsent extends GossipBatch {
  readonly rows: ReadonlyArray<Row>
}

/** The key includes the time, since a restored database repeats the ids of rows. */
const keyOf = ({ createdAt, id }: Row): string => `${id} ${createdAt.getTime()}`

/** The stream drops a message whose id it has seen, so an id must stand for these rows alone. */
const batchOf = (rows: ReadonlyArray<Row>): Unsent => ({
  id: createHash("sha256").update(rows.map(keyOf).join()).digest().readBigUInt64BE(),
  destination: rows[0]!.destination,
  changes: rows.map(changeOf),
  rows
})

/**
 * Batches are formed in memory, so a row is written once and deleted once. If another runner takes over, it may form
 * other batches, and receivers get some changes twice. That does no harm.
 */
const unsentBatches = new WeakMap<SqlClient.SqlClient, Map<bigint, Unsent>>()

const unsentOf = (sql: SqlClient.SqlClient): Map<bigint, Unsent> =>
  unsentBatches.get(sql) ?? unsentBatches.set(sql, new Map()).get(sql)!

/**
 * Puts the oldest rows into batches, separately for each destination and in id order. Rows that stay keep their batch.
 * Leaves out rows of kinds that only a later version knows, and all rows while a cell is split.
 */
export const nextBatches = (
  sql: SqlClient.SqlClient,
  { datacenters }: Settings,
  limit: number,
  batchesMax: number
): Sql<ReadonlyArray<GossipBatch>> =>
  Effect.map(
    sql<Row>`
      WITH ${sql.literal(Hold.notePause)}
      SELECT id, destination, kind, payload, created_at AS "createdAt" FROM gossip_outbox
      WHERE kind <= ${lastKind}::int AND ${sql.literal(Hold.isNotHeld)}
        AND ${sql.literal(Hold.knowsAllHalves(datacenters.names.length))} ORDER BY id LIMIT ${limit}`,
    (rows) => {
      const unsent = unsentOf(sql)
      const waiting = new Set(rows.map(keyOf))
      const earlier = [...unsent.values()].filter((batch) => batch.rows.every((row) => waiting.has(keyOf(row))))
      const taken = new Set(earlier.flatMap((batch) => batch.rows).map(({ id }) => id))
      const fresh = [...Map.groupBy(rows.filter(({ id }) => !taken.has(id)), (row) => row.destination)]
        .sort(([one], [other]) => one - other)
        .flatMap(([, own]) => Arrays.chunksOf(own, batchChangesMax).map(batchOf))
      const batches = [...earlier, ...fresh].slice(0, batchesMax)
      unsent.clear()
      for (const batch of batches) unsent.set(batch.id, batch)
      return batches.map(({ changes, destination, id }) => ({ id, destination, changes }))
    }
  )

export const acknowledgeBatches = (sql: SqlClient.SqlClient, batches: ReadonlyArray<bigint>): Sql<void> =>
  Effect.suspend(() => {
    const rows = batches.flatMap((id) => unsentOf(sql).get(id)?.rows ?? []).map(({ id }) => id)
    return rows.length === 0
      ? Effect.void
      : Effect.asVoid(sql`DELETE FROM gossip_outbox WHERE id = ANY(${int8s(rows)})`)
  })

export const backlog = (sql: SqlClient.SqlClient) =>
  Effect.map(
    sql<{ rows: bigint; oldestMillis: number }>`
      SELECT count(*) AS rows,
        greatest(0, coalesce(extract(epoch FROM clock_timestamp() - min(created_at)) * 1000, 0))::float8 AS "oldestMillis"
      FROM gossip_outbox`,
    ([row]) => ({ rows: Number(row!.rows), oldestMillis: row!.oldestMillis })
  )

/**
 * Locks the rows before it deletes their dirty flags (`gossip_marks`). A concurrent change waits for the lock and then
 * marks the row again. Unless a datacenter keeps all counters, only the owner of a post gets the report.
 */
const postCounts = (sql: SqlClient.SqlClient, own: number, limit: number): Sql<number> =>
  sql.withTransaction(Effect.gen(function*() {
    const marked = yield* sql<{ key: bigint; otherHalf: number | null }>`
      SELECT key, ${sql.literal(otherHalfInCounters)} AS "otherHalf" FROM gossip_marks
      WHERE kind = ${inline(marks.post)} ORDER BY key LIMIT ${limit}`
    if (marked.length === 0) return 0
    const ids = int8s(marked.map((mark) => mark.key))
    yield* sql`SELECT post_id FROM post_counts WHERE post_id = ANY(${ids}) ORDER BY post_id FOR NO KEY UPDATE`
    // Until the sweep after a split reaches a post, its counters include the other half's people.
    const other = marked[0]!.otherHalf
    if (other !== null) yield* recountOwnShare(sql, other, marked.map((mark) => mark.key))
    yield* sql`DELETE FROM gossip_marks WHERE kind = ${inline(marks.post)} AND key = ANY(${ids})`
    yield* sql`
      WITH own AS MATERIALIZED (
        SELECT c.post_id, c.likes - coalesce(e.likes, 0) AS likes, c.reposts - coalesce(e.reposts, 0) AS reposts,
          c.replies - coalesce(e.replies, 0) AS replies,
          CASE WHEN c.reactions IS NOT NULL THEN ${sql.literal(ReactionSql.ownCounts("c.post_id"))} END AS reactions
        FROM post_counts c LEFT JOIN LATERAL (
          SELECT sum(likes)::int AS likes, sum(reposts)::int AS reposts, sum(replies)::int AS replies
          FROM post_counts_elsewhere WHERE post_id = c.post_id AND datacenter <> ${own}::smallint
        ) e ON true WHERE c.post_id = ANY(${ids})
      ), kept AS (
        INSERT INTO post_counts_elsewhere AS k (post_id, datacenter, version, likes, reposts, replies, reactions)
        SELECT post_id, ${own}::smallint, nextval('gossip_versions'), likes, reposts, replies, reactions FROM own
        ON CONFLICT (post_id, datacenter) DO UPDATE SET version = excluded.version, likes = excluded.likes,
          reposts = excluded.reposts, replies = excluded.replies, reactions = excluded.reactions
        WHERE (k.likes, k.reposts, k.replies, k.reactions)
          IS DISTINCT FROM (excluded.likes, excluded.reposts, excluded.replies, excluded.reactions) RETURNING k
      )
      INSERT INTO gossip_outbox (destination, kind, key, payload)
      SELECT CASE WHEN toward.everybody THEN -1 ELSE home_of((k).post_id) END, ${
        inline(kinds.Counts)
      }, (k).post_id, gossip_counts(k)
      FROM kept, gossip_sends_counts() AS toward (everybody)
      WHERE toward.everybody OR home_of((k).post_id) <> ${own}::smallint`
    return marked.length
  }))

const accountCounts = (sql: SqlClient.SqlClient, limit: number): Sql<number> =>
  sql.withTransaction(Effect.gen(function*() {
    const marked = yield* sql<{ key: bigint }>`
      SELECT DISTINCT key FROM gossip_marks WHERE kind IN (${inline(marks.author)}, ${
        inline(marks.reader)
      }) ORDER BY key LIMIT ${limit}`
    if (marked.length === 0) return 0
    const ids = int8s(marked.map((mark) => mark.key))
    const unmark = sql`DELETE FROM gossip_marks WHERE kind IN (${inline(marks.author)}, ${
      inline(marks.reader)
    }) AND key = ANY(${ids})`
    if (!(yield* sendsCounts(sql))) return yield* Effect.as(unmark, marked.length)
    yield* sql`SELECT account FROM readers WHERE account = ANY(${ids}) ORDER BY account FOR NO KEY UPDATE`
    yield* sql`SELECT account FROM authors WHERE account = ANY(${ids}) ORDER BY account FOR NO KEY UPDATE`
    yield* unmark
    yield* sql`
      WITH kept AS (
        INSERT INTO account_counts AS k (account, version, followers, following, statuses, last_status_at)
        SELECT w.account, nextval('gossip_versions'), w.followers + w.followers_elsewhere,
          r.following - r.private_groups, w.statuses, coalesce(millis_of(w.last_status_at), 0)
        FROM authors w JOIN readers r ON r.account = w.account WHERE w.account = ANY(${ids})
        ON CONFLICT (account) DO UPDATE SET version = excluded.version, followers = excluded.followers,
          following = excluded.following, statuses = excluded.statuses, last_status_at = excluded.last_status_at RETURNING k
      )
      INSERT INTO gossip_outbox (destination, kind, key, payload) SELECT -1, ${
        inline(kinds.AccountCounts)
      }, (k).account, gossip_account_counts(k) FROM kept`
    return marked.length
  }))

/** Sends polls with new votes. */
const pollTotals = (sql: SqlClient.SqlClient, limit: number): Sql<number> =>
  sql.withTransaction(Effect.gen(function*() {
    const marked = yield* sql<{ key: PostId }>`SELECT key FROM gossip_marks WHERE kind = ${
      inline(marks.poll)
    } ORDER BY key LIMIT ${limit}`
    if (marked.length === 0) return 0
    const ids = marked.map((mark) => mark.key)
    yield* renewPolls(sql, ids)
    yield* sql`DELETE FROM gossip_marks WHERE kind = ${inline(marks.poll)} AND key = ANY(${int8s(ids)})`
    return marked.length
  }))

export const replicateCounts = (sql: SqlClient.SqlClient, { datacenters }: Settings, limit: number): Sql<number> =>
  Effect.gen(function*() {
    const marked = yield* sql<{ kind: number }>`
      SELECT k.kind FROM generate_series(${inline(marks.post)}, ${inline(marks.poll)}) AS k (kind),
        LATERAL (SELECT FROM gossip_marks WHERE kind = k.kind ORDER BY key LIMIT 1) m`
    const found = new Set(marked.map(({ kind }) => kind))
    const posts = found.has(marks.post) ? yield* postCounts(sql, datacenters.own, limit) : 0
    const accounts = found.has(marks.author) || found.has(marks.reader) ? yield* accountCounts(sql, limit) : 0
    const polls = found.has(marks.poll) ? yield* pollTotals(sql, limit) : 0
    return posts + accounts + polls
  })
