/** How far people have read their timelines. A part of `NotificationPolicyStore`. */
import type { AccountId } from "@rookery/domain/internal/ids/Ids"
import { type MarkerTimeline, markerTimelines } from "@rookery/domain/internal/notifications/Notification"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { int2s, int8s, operation, operations } from "../db/Statement.ts"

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

const markerOf = (row: MarkerRow): Marker => ({
  ...row,
  timeline: markerTimelines[row.timeline]!,
  updatedAt: row.updatedAt.getTime()
})

export const make = (sql: SqlClient.SqlClient) => {
  const markers = (account: AccountId, named: ReadonlyArray<Marker["timeline"]>) =>
    Effect.map(
      sql<MarkerRow>`
        SELECT timeline, last_read_id AS "lastReadId", version, updated_at AS "updatedAt" FROM markers
        WHERE account = ${account} AND timeline = ANY(${int2s(named.map((name) => markerTimelines.indexOf(name)))})
        ORDER BY timeline`,
      (rows) => rows.map(markerOf)
    )

  /**
   * The home marker is the reader's place, and moves both ways. That of notifications only moves up, so that they
   * never become unread again. Returns the current markers of the given timelines.
   */
  const setMarkers = (
    account: AccountId,
    positions: ReadonlyArray<{ readonly timeline: MarkerTimeline; readonly lastReadId: bigint }>
  ) => {
    const named = positions.map((position) => position.timeline)
    return operation(
      "NotificationPolicyStore.setMarkers",
      sql`
        INSERT INTO markers AS m (account, timeline, last_read_id)
        SELECT ${account}, i.timeline, i.id
        FROM unnest(${int2s(named.map((name) => markerTimelines.indexOf(name)))},
          ${int8s(positions.map((position) => position.lastReadId))}) AS i (timeline, id) ORDER BY i.timeline
        ON CONFLICT (account, timeline) DO UPDATE SET last_read_id = excluded.last_read_id, version = m.version + 1,
          updated_at = now()
        WHERE m.timeline = ${markerTimelines.indexOf("home")}::smallint OR excluded.last_read_id > m.last_read_id`.pipe(
        Effect.andThen(markers(account, named))
      )
    )
  }
  return { ...operations("NotificationPolicyStore", { markers }), setMarkers }
}
