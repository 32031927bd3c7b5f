/** The hold, during which open sign-ups need approval. A surge or a moderator starts it, for all datacenters. */
import type { AccountId } from "@rookery/domain/ids/Ids"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Surges from "@rookery/domain/signUp/Surges"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { operations, type Sql, texts } from "../db/Statement.ts"
import * as ModerationLog from "../moderation/ModerationLog.ts"

export interface Hold {
  readonly isActive: boolean
  /** Empty for all networks. */
  readonly networks: ReadonlyArray<string>
  /** Null if a surge started the hold. */
  readonly by: AccountId | null
  readonly surgeBeganAt: Date | null
  readonly endsAt: Date
}

/** Bounds the rows that one sign-up reads. */
const countedMax = 5_000

/** Turning the option off ends a surge's hold, but not a moderator's. */
const applies = "(actor IS NOT NULL OR spam_protection())"

const isOutdated = `ends_at < now() - interval '${Surges.reportedHours} hours'`

const current = (sql: SqlClient.SqlClient): Sql<Hold | undefined> =>
  Effect.map(
    sql<Hold>`
      SELECT ends_at > now() AS "isActive", networks::text[], actor AS by, surge_began_at AS "surgeBeganAt", ends_at AS "endsAt"
      FROM sign_up_hold
      WHERE ${sql.literal(`${applies} AND NOT ${isOutdated}`)} AND (ends_at > now() OR surge_began_at IS NOT NULL)`,
    ([hold]) => hold
  )

/** Counts the last hour's sign-ups that a wider hold would have stopped, but none from before the end of a hold. */
const countRecent = (
  sql: SqlClient.SqlClient,
  held: ReadonlyArray<string>
) => sql<Surges.NetworkCount & { readonly firstId: AccountId }>`
    SELECT network(set_masklen(ip, CASE family(ip) WHEN 4 THEN 24 ELSE 48 END))::text AS network, count(*)::int,
      min(account) AS "firstId"
    FROM (
      SELECT * FROM sign_ups WHERE ip IS NOT NULL AND created_at <= now()
        AND created_at > greatest(now() - interval '1 hour', (SELECT ends_at FROM sign_up_hold WHERE ends_at <= now()))
      ORDER BY created_at DESC LIMIT ${countedMax}
    ) u
    WHERE approved AND NOT vouched AND NOT ip <<= ANY(${texts(held)}::cidr[])
      AND (group_only OR is_newcomer(invited_by) IS NOT FALSE)
      AND NOT EXISTS (SELECT FROM sign_up_decisions d WHERE d.account = u.account OFFSET 0)
    GROUP BY 1 ORDER BY 1`

const isUsual = (sql: SqlClient.SqlClient, perHour: number): Sql<boolean> =>
  Effect.map(
    sql`
      SELECT 1 FROM sign_ups WHERE ip IS NOT NULL AND approved AND NOT vouched AND (group_only OR invited_by IS NULL)
        AND created_at BETWEEN now() - interval '25 hours' AND now() - interval '1 hour'
      OFFSET ${Math.ceil(perHour / Surges.shareOfDayMin)} LIMIT 1`,
    (rows) => rows.length > 0
  )

const detectSurge = Effect.fnUntraced(function*(sql: SqlClient.SqlClient) {
  const hold = yield* current(sql)
  const held = hold?.isActive ? hold.networks : []
  const counts = yield* countRecent(sql, held)
  const total = Surges.totalOf(counts)
  if (total < Surges.signUpsMin || (yield* isUsual(sql, total))) return
  // The staff's search takes the time of joining from the id, which is a little older than the row.
  const beganAt = new Date(Math.min(...counts.map(({ firstId }) => Snowflake.millisOf(firstId))))
  yield* sql`
    INSERT INTO sign_up_hold AS h (networks, surge_began_at, ends_at)
    VALUES (${texts(Surges.networksToHold(held, counts))}::cidr[], ${beganAt},
      now() + ${Surges.holdHours}::int * interval '1 hour')
    ON CONFLICT (single) DO UPDATE SET networks = excluded.networks, actor = NULL, ends_at = excluded.ends_at,
      surge_began_at = CASE WHEN h.ends_at > now() THEN h.surge_began_at ELSE excluded.surge_began_at END
    WHERE h.ends_at <= now() OR h.networks <> '{}'`
})

export const make = (sql: SqlClient.SqlClient) => operations("SignUpHold", {
  /** The active hold, or the ended one of a surge that nobody has dismissed. */
  current: current(sql),
  /** Whether a sign-up must wait. The invitation of a newcomer does not pass the hold. */
  covers: (ip: string | null, inviter: AccountId | null): Sql<boolean> =>
    Effect.map(
      sql`
        SELECT 1 FROM sign_up_hold WHERE ends_at > now() AND ${sql.literal(applies)}
          AND (networks = '{}' OR ${ip}::text::inet <<= ANY(networks)) AND is_newcomer(${inviter}::bigint) IS NOT FALSE`,
      (rows) => rows.length > 0
    ),
  /** Starts or widens the hold if there is a surge. A trigger mails the staff. */
  detectSurge: detectSurge(sql),
  /** Holds all networks. */
  start: (hours: number, audit: ModerationLog.AuditInfo): Sql<void> =>
    sql.withTransaction(Effect.andThen(
      sql`
        INSERT INTO sign_up_hold AS h (actor, ends_at) VALUES (${audit.by}, now() + ${hours}::int * interval '1 hour')
        ON CONFLICT (single) DO UPDATE SET networks = '{}', actor = excluded.actor, ends_at = excluded.ends_at,
          prolonged_at = CASE WHEN h.actor IS NULL THEN now() ELSE h.prolonged_at END`,
      ModerationLog.record(sql, audit, "hold_sign_ups", { subject: `${hours} h` })
    )),
  /** Also dismisses the surge. The row stays, so that the same sign-ups do not count again. */
  end: (audit: ModerationLog.AuditInfo): Sql<void> =>
    sql.withTransaction(Effect.andThen(
      sql`UPDATE sign_up_hold SET networks = '{}', actor = ${audit.by}, surge_began_at = NULL, ends_at = least(ends_at, now())`,
      ModerationLog.record(sql, audit, "end_sign_up_hold", {})
    ))
})

/** Erases an old hold with its networks. */
export const sweep = (sql: SqlClient.SqlClient): Sql<ReadonlyArray<unknown>> =>
  sql`DELETE FROM sign_up_hold WHERE ${sql.literal(isOutdated)} RETURNING 1`
