/** The query that says, for each member, which mails about activity they want and whether one is due. */
import type { Defaults } from "@rookery/domain/mail/MailChoices"
import { markerTimelines } from "@rookery/domain/notifications/Notification"
import type { SqlClient, Statement } from "effect/sql"

/** How long a notification stays unread before it causes a mail, and the least time between two such mails. */
export const unreadInterval = "interval '10 minutes'"
export const pauseInterval = "interval '1 hour'"

const marker = (timeline: (typeof markerTimelines)[number]): string =>
  `coalesce((SELECT last_read_id FROM markers WHERE account = a.id AND timeline = ${
    markerTimelines.indexOf(timeline)
  }), 0)`

/** A pending sign-up lacks the confirmation of its address, or the approval. */
const inGoodStanding = `
  a.disabled_at IS NULL AND u.pending IS NOT TRUE
  AND NOT EXISTS (SELECT FROM restrictions x WHERE x.account = a.id AND (x.frozen OR x.suspended_at IS NOT NULL))
  AND NOT EXISTS (SELECT FROM account_removals WHERE account = a.id)
  AND NOT EXISTS (SELECT FROM account_moves WHERE former = a.id)`

const firstUse = "(SELECT max(coalesce(used_at, created_at)) FROM oauth_tokens WHERE account = a.id)"
const lastRead = "(SELECT max(updated_at) FROM markers WHERE account = a.id)"

/**
 * Only accounts of this datacenter, so one datacenter mails each member. Postgres computes only the columns that the
 * outer query uses. Tokens record their first use of a day, so the member may have been there for a day after it.
 * Somebody without a token or a marker has never been here, and so is not away.
 */
export const recipients = (sql: SqlClient.SqlClient, defaults: Defaults): Statement.Fragment => sql`
  SELECT a.id, a.no, a.shard, a.username, a.email, w.*,
    coalesce(c.language, u.locale, a.default_language, 'en') AS language,
    coalesce(p.refused_address = a.email, false) AS "isRefused",
    a.email IS NOT NULL AND p.refused_address IS DISTINCT FROM a.email AND ${sql.literal(inGoodStanding)} AS "getsMail",
    (w.mentions OR w.messages OR w.follow_requests OR w.groups)
      AND coalesce(p.notified_at + ${sql.literal(pauseInterval)} <= now(), true) AS "mayBeNotified",
    greatest(p.notified_up_to, ${sql.literal(marker("notifications"))}) AS "notifiedUpTo",
    ${sql.literal(marker("notifications"))} AS "readUpTo", ${sql.literal(marker("home"))} AS "homeReadUpTo",
    CASE WHEN d.period IS NULL OR p.digest_at + d.period > now() THEN false ELSE coalesce(
      greatest(${sql.literal(firstUse)} + interval '1 day', ${sql.literal(lastRead)}) + d.period <= now(), false
    ) END AS "isDigestDue",
    p.digest_at::text AS "lastDigest",
    greatest(p.digest_at, ${sql.literal(firstUse)}, ${sql.literal(lastRead)}, now() - 2 * d.period) AS "awaySince"
  FROM accounts a
  LEFT JOIN mail_choices c ON c.account = a.id LEFT JOIN mail_progress p ON p.account = a.id
  LEFT JOIN sign_ups u ON u.account = a.id
  CROSS JOIN LATERAL (
    SELECT coalesce(c.mentions, ${defaults.mail_notifications}) AS mentions,
      coalesce(c.messages, ${defaults.mail_notifications}) AS messages,
      coalesce(c.follow_requests, ${defaults.mail_notifications}) AS follow_requests,
      coalesce(c.groups, c.follow_requests, ${defaults.mail_notifications}) AS groups,
      coalesce(c.digest, ${defaults.mail_digest}) AS digest
  ) w
  CROSS JOIN LATERAL (
    SELECT CASE w.digest WHEN 'daily' THEN interval '1 day' WHEN 'weekly' THEN interval '7 days' END AS period
  ) d
  WHERE NOT a.remote`

/** The id of the newest notification of `r` that is older than `interval`. It reads the primary key backwards. */
export const newestBefore = (sql: SqlClient.SqlClient, interval: string): Statement.Fragment =>
  sql.literal(`coalesce((
    SELECT n.id FROM notifications n WHERE n.account = r.id AND n.created_at <= now() - ${interval}
    ORDER BY n.id DESC LIMIT 1), 0)`)
