/** How far people have read their timelines. A part of `NotificationPolicyStore`. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import { type MarkerTimeline, markerTimelines } from "@rookery/domain/notifications/Notification"
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { int2s, int8s, operations, type Sql } from "../db/Statement.ts"

export interface Marker {
  readonly timeline: MarkerTimeline
  readonly lastReadId: bigint
  /** Rises with every change. */
  readonly version: number
  readonly updatedAt: number
}

interface MarkerRow extends Omit<Marker, "timeline" | "updatedAt"> {
  readonly timeline: number
  readonly updatedAt: Date
}

const markerOf = ({ lastReadId, timeline, updatedAt, version }: MarkerRow): Marker => ({
  timeline: markerTimelines[timeline]!,
  lastReadId,
  version,
  updatedAt: updatedAt.getTime()
})

/** The id of the newest notification that the person has read, or 0. */
export const readUpTo = (sql: SqlClient.SqlClient, account: AccountId): Statement.Fragment => {
  const timeline = markerTimelines.indexOf("notifications")
  return sql`coalesce((SELECT last_read_id FROM markers WHERE account = ${account} AND timeline = ${timeline}), 0)`
}

export const make = (sql: SqlClient.SqlClient) => {
  const columns = sql`timeline, last_read_id AS "lastReadId", version, updated_at AS "updatedAt"`

  const markers = (account: AccountId, named: ReadonlyArray<Marker["timeline"]>) =>
    Effect.map(
      sql<MarkerRow>`
        SELECT ${columns} FROM markers
        WHERE account = ${account} AND timeline = ANY(${int2s(named.map((name) => markerTimelines.indexOf(name)))})
        ORDER BY timeline`,
      (rows) => rows.map(markerOf)
    )

  /** Leaves out the accounts that have no marker. */
  const markersOfAll = (accounts: ReadonlyArray<bigint>): Sql<ReadonlyMap<bigint, ReadonlyArray<Marker>>> =>
    Effect.map(
      sql<MarkerRow & { readonly account: bigint }>`
        SELECT account, ${columns} FROM unnest(${int8s(accounts)}) i (id),
          LATERAL (SELECT * FROM markers WHERE account = i.id ORDER BY timeline OFFSET 0) m`,
      (rows) => new Map(Array.from(Map.groupBy(rows, ({ account }) => account), ([id, own]) => [id, own.map(markerOf)]))
    )

  /**
   * The home marker is the reader's place, and moves both ways. That of notifications only moves up, so that they
   * never become unread again. The exception is a marker beyond every id so far, such as a post's id, which would
   * hide all later notifications. Returns the current markers of the given timelines.
   */
  const setMarkers = (
    account: AccountId,
    positions: ReadonlyArray<{ readonly timeline: MarkerTimeline; readonly lastReadId: bigint }>
  ) => {
    const timelines = int2s(positions.map(({ timeline }) => markerTimelines.indexOf(timeline)))
    const moves = sql`m.timeline = ${markerTimelines.indexOf("home")}::smallint
      OR excluded.last_read_id > m.last_read_id
      OR (SELECT excluded.last_read_id <= last_value AND last_value < m.last_read_id FROM notifications_id_seq)`
    // A marker that stays is updated too: a SELECT beside the INSERT would miss a concurrent write.
    return Effect.map(
      sql<MarkerRow>`
        INSERT INTO markers AS m (account, timeline, last_read_id)
        SELECT ${account}, i.timeline, i.id
        FROM unnest(${timelines}, ${int8s(positions.map(({ lastReadId }) => lastReadId))}) AS i (timeline, id)
        ORDER BY i.timeline
        ON CONFLICT (account, timeline) DO UPDATE SET version = m.version + (${moves})::int,
          last_read_id = CASE WHEN ${moves} THEN excluded.last_read_id ELSE m.last_read_id END,
          updated_at = CASE WHEN ${moves} THEN now() ELSE m.updated_at END
        RETURNING ${columns}`,
      (rows) => rows.map(markerOf)
    )
  }
  return operations("NotificationPolicyStore", { markers, markersOfAll, setMarkers })
}
