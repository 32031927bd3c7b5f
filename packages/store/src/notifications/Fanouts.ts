/**
 * Notifies audiences that have no limit: the subscribers of a new post, and the reposters and quoters of an edited one.
 * The causing statement calls `notify_audience` (functions.sql), which notifies a small audience at once. A large one
 * gets a row in `notification_fanouts`. Each of its slices commits with its cursor, so a crash repeats and loses nothing.
 */
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { hasRow } from "../db/Lookups.ts"
import type { Sql } from "../db/Statement.ts"
import { type Announced, announcedOf, type ManyPayload } from "../outbox/OutboxTask.ts"
import { groupOf, isInGroup, reachesFollowers } from "../posts/AudienceSql.ts"
import { announceTogether, notificationKind } from "./NotificationWrites.ts"

/** People in one transaction of the background work. */
export const sliceMax = 500

const notifyAudience = (kind: number): string =>
  `SELECT coalesce(bool_or(notify_audience(${kind}, a.id, a.author, ${groupOf("a")})), false)`

/**
 * A query that notifies those who subscribed to the authors or groups of the posts in the CTE `accepted`, and tells
 * whether it wrote outbox rows. It must be read to have an effect. Read it before the statement's other notifications,
 * so that a filtered mention gives way to the bell.
 */
export const notifySubscribers = `${notifyAudience(notificationKind.status)} FROM accepted a
  WHERE a.wrapped IS NULL AND CASE WHEN ${isInGroup("a")} THEN a.answered IS NULL
      ELSE ${reachesFollowers("a")} AND (a.answered IS NULL OR a.answered_author = a.author) END
    AND ${hasRow("follows", `followee = coalesce(${groupOf("a")}, a.author) AND active AND notify`)}`

/** The same for those who reposted the edited posts in the CTE `changed`. A trigger notifies the quoters. */
export const notifyReposters = `${notifyAudience(notificationKind.update)} FROM changed a`

export interface Slice {
  /** Whether any fan-out was waiting. */
  readonly hadWork: boolean
  /** The new notifications, and their outbox row, which the caller has claimed. */
  readonly claimed: { readonly outboxId: bigint; readonly notifications: ReadonlyArray<Announced> } | undefined
}

export const nextSlice = (sql: SqlClient.SqlClient): Sql<Slice> =>
  Effect.map(
    sql<{ hadWork: boolean; id: bigint | null; payload: ManyPayload }>`
      WITH new_notifications AS MATERIALIZED (SELECT * FROM continue_notification_fanouts(${sliceMax}::int)),
        ${announceTogether(sql)}
      SELECT * FROM (SELECT min(turn) IS NOT NULL AS "hadWork" FROM notification_fanouts) queue
      LEFT JOIN notifications_queued ON true`,
    ([row]) => {
      const { hadWork, id, payload } = row!
      return { hadWork, claimed: id === null ? undefined : { outboxId: id, notifications: announcedOf(payload) } }
    }
  )
