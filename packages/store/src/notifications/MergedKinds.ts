/**
 * A post that mentions a person, quotes them and rings their bell gives them one notification (`merge_notification`).
 * Its column `kind` has the most personal cause, and `merged` the others. It matches a filter by any of them.
 */
import * as Notification from "@rookery/domain/notifications/Notification"
import type { SqlClient, Statement } from "effect/sql"
import { int2s } from "../db/Statement.ts"
import type { NotificationFilter } from "./NotificationTypes.ts"

const { numberOf } = Notification

/** The kinds that merge, the most personal first. */
export const merging = ["mention", "quote", "status", "update", "quoted_update"] as const
const ranking = merging.map(numberOf)

const rankOf = (kind: string): string => `array_position(ARRAY[${ranking.join(", ")}]::smallint[], ${kind})`

/** The newest post in which the owner of `n` quotes its post. */
const ownQuote = `(SELECT q.post_id FROM quotes q WHERE q.quoted = n.object AND NOT q.revoked
  AND (SELECT p.author FROM posts p WHERE p.id = q.post_id) = n.account ORDER BY q.post_id DESC LIMIT 1)`

/** Condition: the cause of the merged kind `k` has not ended. */
const stillHolds = `CASE k
  WHEN ${numberOf("quote")} THEN NOT EXISTS (SELECT FROM quotes q WHERE q.post_id = n.object AND q.revoked)
  WHEN ${numberOf("quoted_update")} THEN ${ownQuote} IS NOT NULL ELSE true END`

const wanted = ({ kinds }: NotificationFilter) => int2s(kinds.map(numberOf))

/**
 * The most personal of the merged kinds of `n` that the filter asks for, or null. A merged kind that ranks above the
 * notification's own is one that the policy held back.
 */
const mergedKind = (sql: SqlClient.SqlClient, filter: NotificationFilter): Statement.Fragment => sql`(
    SELECT k FROM unnest(n.merged) k WHERE k = ANY(${wanted(filter)}) AND ${sql.literal(stillHolds)}
      AND (${filter.includeFiltered} OR ${sql.literal(`${rankOf("k")} > ${rankOf("n.kind")}`)})
    ORDER BY ${sql.literal(rankOf("k"))} LIMIT 1)`

/**
 * Whether every merged notification matches by its own kind, as in a list without a filter. The statement then leaves
 * out the merged kinds, since Postgres sets up their lookups on every call, even if no row needs them.
 */
const wantsAllThatMerge = ({ kinds }: NotificationFilter): boolean => merging.every((kind) => kinds.includes(kind))

/**
 * Condition: `n` stands for one of the filter's kinds. Its first part decides for most rows. Postgres checks cheap
 * conditions first, and would otherwise look up the sender and the post of every notification of another kind.
 */
export const matches = (sql: SqlClient.SqlClient, filter: NotificationFilter): Statement.Fragment => {
  const isOwnKind = sql`n.kind = ANY(${wanted(filter)})`
  return wantsAllThatMerge(filter)
    ? isOwnKind
    : sql`((${isOwnKind} OR n.merged IS NOT NULL) AND (${isOwnKind} OR ${mergedKind(sql, filter)} IS NOT NULL))`
}

/**
 * A join to `notifications n` that gives `asked (kind, object)`: what a matching notification shows as. As
 * `quoted_update`, it is about the owner's quote instead of the edited post.
 */
export const asAsked = (sql: SqlClient.SqlClient, filter: NotificationFilter): Statement.Fragment =>
  wantsAllThatMerge(filter) ? sql`CROSS JOIN LATERAL (SELECT n.kind, n.object) asked` : sql`
    CROSS JOIN LATERAL (
      SELECT kind, CASE WHEN kind <> n.kind AND kind = ${sql.literal(`${numberOf("quoted_update")} THEN ${ownQuote}`)}
        ELSE n.object END AS object
      FROM (SELECT CASE WHEN n.kind = ANY(${wanted(filter)}) THEN n.kind ELSE ${mergedKind(sql, filter)} END) c (kind)
    ) asked`
