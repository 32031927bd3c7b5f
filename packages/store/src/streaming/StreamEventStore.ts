/**
 * Events of a person's stream in commit order, for `/api/x/stream`. A position never lies above an open transaction. So
 * a stream that resumes from a position, on any front, has no gap and no repeat. They are ordered by the transaction
 * that wrote them (`arrived`), and end below the oldest open transaction of this database.
 */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import * as Moments from "../db/Moments.ts"
import * as OpenTransactions from "../db/OpenTransactions.ts"
import { operations, type Sql } from "../db/Statement.ts"
import { hashOfTag } from "../erasure/PostErasure.ts"
import { deliveredBy, isKeptFromFollowers } from "../groups/GroupSql.ts"
import { visibleCondition } from "../notifications/NotificationRows.ts"
import { isNarrowing } from "../posts/audience/Narrowing.ts"
import { isPublic } from "../posts/AudienceSql.ts"
import { changeKinds } from "../posts/PostChanges.ts"
import { posting } from "./PostingSources.ts"
import { recentEvents } from "./RecentEvents.ts"
import {
  type EventsSince,
  type Position,
  positionAgeMax,
  type RecentEvent,
  type StreamEvent,
  type StreamEventKind,
  streamEventKinds,
  type StreamEventPage
} from "./StreamEventTypes.ts"

export * from "./StreamEventTypes.ts"

export type Unreadable = "tooOld" | "otherDatabase"

interface SnapshotRow {
  readonly oldest: bigint
  readonly next: bigint
  readonly millis: number
}

interface StreamEventRow {
  readonly kind: StreamEventKind
  readonly id: bigint
  readonly transaction: bigint
  readonly millis: number
}

interface PageFacts extends Omit<SnapshotRow, "millis"> {
  readonly now: number
  readonly restoredAt: bigint
  readonly expiredTo: bigint
  /** The oldest of the reader's posts that are committed, but wait. Null if the position does not advance. */
  readonly firstHeld: bigint | null
}

/**
 * How far before a position's time to look for post ids. An id is minted at most one operation before its transaction
 * starts, and the transaction runs no longer than that. Remote posts that arrive later than `overlapMillis` are in
 * `post_changes`.
 */
const lookBackMillis = 2 * Limits.overlapMillis

const oldestOpen = `SELECT ${OpenTransactions.oldest} AS oldest, pg_snapshot_xmax(pg_current_snapshot()) AS next`

/** Needs `oldestOpen` as `s`. */
const snapshotColumns = `
  s.oldest::text::bigint AS oldest,
  s.next::text::bigint AS next,
  (extract(epoch FROM clock_timestamp()) * 1000)::float8 AS millis`

const positionAt = (row: SnapshotRow): Position => ({
  transaction: row.oldest,
  kind: 0,
  id: 0n,
  millis: Math.floor(row.millis)
})

const eventOf = (row: StreamEventRow): StreamEvent => ({
  kind: row.kind,
  id: row.id,
  position: {
    transaction: row.transaction,
    kind: row.kind,
    id: row.id,
    millis: row.millis > 0 ? Math.floor(row.millis) : Snowflake.millisOf(row.id)
  }
})

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const snapshot = Effect.map(
    sql<SnapshotRow>`SELECT ${sql.literal(snapshotColumns)} FROM (${sql.literal(oldestOpen)}) s`,
    ([row]) => row!
  )

  /**
   * `oldest` comes from the snapshot of this statement. All transactions below it have ended, so their rows are visible
   * here.
   */
  const rows = (account: AccountId, from: Position, limit: number) => {
    const since = sql`${String(from.transaction)}::text::xid8`
    const range = (column: string, end: "s.oldest" | "s.next" = "s.oldest") =>
      sql`${sql.literal(column)} >= ${since} AND ${sql.literal(column)} < ${sql.literal(end)}`
    // A one-time filter: while the same transaction holds the stream back, `found` is not read.
    const advances = sql`${since} < (SELECT oldest FROM s)`
    // A time in the future may come from a clock that was set back since. Later posts can then have lower ids.
    const isAhead = from.millis > Date.now() + Limits.overlapMillis
    const floor = Snowflake.floorAt(isAhead ? Date.now() - positionAgeMax : from.millis - lookBackMillis)
    return sql<StreamEventRow & PageFacts>`
      WITH s AS MATERIALIZED (${sql.literal(oldestOpen)}), sources AS MATERIALIZED (
        SELECT followee AS author, follower AS reader FROM follows WHERE follower = ${account} AND active
        UNION ALL SELECT ${account}, ${account}
      ), ${posting(sql, sql`${floor}`)}, tags AS MATERIALIZED (
        SELECT tag FROM followed_tags WHERE account = ${account}
      ), found AS (
        SELECT ${streamEventKinds.update}::int AS kind, e.id, e.arrived, 0::float8 AS millis
        FROM posting CROSS JOIN s CROSS JOIN LATERAL (
          ${
            deliveredBy(sql, {
              source: "posting.author",
              reader: "posting.reader",
              rest: sql`AND p.id >= ${floor} AND ${range("p.arrived", "s.next")}`
            })
          }
        ) e
        UNION ALL
        -- For those who lose a post by a narrowing, it is deleted.
        SELECT CASE WHEN is_kept THEN ${changeKinds.delete}::int ELSE c.kind END, c.post_id, c.arrived,
          extract(epoch FROM c.created_at) * 1000
        FROM s JOIN post_changes c ON ${range("c.arrived")} AND (c.author IN (SELECT author FROM sources)) IS TRUE,
          LATERAL (SELECT c.author <> ${account} AND ${
            sql.literal(isKeptFromFollowers("c.post_id", "c.author"))
          } AS is_kept) k
        WHERE c.kind <> ${changeKinds.quiet} AND (NOT is_kept OR ${sql.literal(isNarrowing("c"))})
          -- The row of a late post may have expired.
          AND (c.kind <> ${changeKinds.late} OR NOT EXISTS (SELECT FROM posts p WHERE p.id = c.post_id AND p.deleted_at IS NOT NULL))
        UNION ALL
        SELECT ${streamEventKinds.update}::int, p.id, p.arrived, 0
        FROM tags CROSS JOIN s JOIN post_tags t ON t.tag = tags.tag AND ${sql.literal(isPublic("t"))}
          AND t.post_id >= ${floor}
        JOIN LATERAL (SELECT id, arrived, deleted_at FROM posts WHERE id = t.post_id OFFSET 0) p
          ON p.deleted_at IS NULL AND ${range("p.arrived", "s.next")}
        UNION ALL
        SELECT CASE WHEN ${sql.literal(isNarrowing("c"))} AND c.author NOT IN (SELECT author FROM sources)
          THEN ${changeKinds.delete}::int ELSE c.kind END, c.post_id, c.arrived, extract(epoch FROM c.created_at) * 1000
        FROM s JOIN post_changes c ON ${range("c.arrived")}
        WHERE EXISTS (SELECT FROM tags) AND (
          c.tags && ARRAY(SELECT unnest(ARRAY[tag, ${sql.literal(hashOfTag("tag"))}]) FROM tags)
          OR EXISTS (SELECT FROM post_tags t WHERE t.post_id = c.post_id
            AND (${sql.literal(isPublic("t"))} AND t.tag IN (SELECT tag FROM tags)) IS TRUE OFFSET 0))
        UNION ALL
        SELECT ${streamEventKinds.notification}::int, n.id, n.arrived, extract(epoch FROM n.created_at) * 1000
        FROM s JOIN notifications n ON n.account = ${account} AND ${range("n.arrived")}
        WHERE NOT n.filtered AND ${sql.literal(visibleCondition)}
      ), page AS (
        -- A reader who continues from far back finds a late post by its id too.
        SELECT kind, id, arrived, max(millis) AS millis FROM found
        WHERE (arrived, kind, id) > (${since}, ${from.kind}::int, ${from.id}::bigint) AND arrived < (SELECT oldest FROM s)
          AND ${advances}
        GROUP BY arrived, kind, id ORDER BY arrived, kind, id LIMIT ${limit}
      )
      SELECT snap.oldest, snap.next, snap.millis AS now, page.kind, page.id, page.arrived::text::bigint AS transaction, page.millis,
        greatest(${sql.literal(Moments.millisOf("restoredAt"))}, ${
          sql.literal(Moments.millisOf("movedAt"))
        }) AS "restoredAt",
        (SELECT min(id) FROM found, s WHERE arrived >= s.oldest AND ${advances}) AS "firstHeld",
        (SELECT coalesce(max(expired_to), 0) FROM gossip_datacenters) AS "expiredTo"
      FROM (SELECT ${sql.literal(snapshotColumns)} FROM s) snap LEFT JOIN page ON true
      ORDER BY page.arrived, page.kind, page.id`
  }

  /** Returns up to `limit` events after `from`, or the reason why that position cannot be used. */
  const after = (account: AccountId, from: Position, limit: number): Sql<StreamEventPage | Unreadable> =>
    Effect.map(rows(account, from, limit), (found): StreamEventPage | Unreadable => {
      const { expiredTo, firstHeld, next, now, oldest, restoredAt } = found[0]!
      if (from.millis <= now - positionAgeMax) return "tooOld"
      // A position from before a restore or a move counts the transactions of another server.
      if (from.millis < restoredAt || from.transaction > next) return "otherDatabase"
      // Remote posts that arrived after the position may have lost their rows.
      if (expiredTo > 0n && from.millis < Snowflake.millisOf(expiredTo)) return "tooOld"
      const events = found[0]!.id === null ? [] : found.map(eventOf)
      const more = events.length === limit
      // Another program's transaction can outlast `lookBackMillis`, so the time must not pass a post that waits.
      const isStalled = oldest === from.transaction && oldest < next
      const heldSince = firstHeld === null ? now : Math.max(from.millis, Snowflake.millisOf(firstHeld))
      const millis = Math.min(now, isStalled ? from.millis : heldSince)
      const safePosition = positionAt({ oldest, next, millis })
      const isAhead = safePosition.transaction >= from.transaction
      return {
        events,
        position: more ? events[events.length - 1]!.position : isAhead ? safePosition : from,
        more,
        hasOpenTransactions: oldest < next
      }
    })

  return operations("StreamEventStore", {
    /** The current position. It is that of the oldest open transaction, so that all later commits are included. */
    currentPosition: Effect.map(snapshot, positionAt),
    after,
    /**
     * Returns the newest `limit` events of each person, oldest first. Unlike `after`, it does not wait for open
     * transactions.
     */
    recent: (people: ReadonlyArray<EventsSince>, limit: number): Sql<ReadonlyArray<RecentEvent>> =>
      recentEvents(sql, people, limit)
  })
})

export class StreamEventStore extends Context.Service<StreamEventStore>()("rookery/store/StreamEventStore", { make }) {}
