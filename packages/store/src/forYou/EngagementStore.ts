/** The log of likes, reposts and replies of the last days. Triggers write it, and runners follow it. */
import { engagementMillis, engagementsKept, postAgeMillisMax } from "@rookery/domain/forYou/Score"
import type { Tuning } from "@rookery/domain/forYou/Tuning"
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import { Context, Effect } from "effect"
import { SqlClient, type SqlError } from "effect/sql"
import { inline, int2s, operations, type Sql } from "../db/Statement.ts"
import { isLimited } from "../moderation/sanctions/Restrictions.ts"
import * as TuningSql from "./TuningSql.ts"

/** Which transactions had committed at one moment. */
export interface LogPosition {
  readonly snapshot: string
  /** Microseconds since 1970, by the clock of the database. */
  readonly at: bigint
}

export interface EngagementQuery {
  /** Those of the engaging accounts. */
  readonly shards: ReadonlyArray<number>
  /** The query returns what was committed after `from`, and before `to`. */
  readonly from: LogPosition | undefined
  /** Without `from`, it returns what is kept of this long before `to`. The default is 48 hours. */
  readonly spanMillis?: number
  readonly to: LogPosition
  /** `next` of the page before. */
  readonly after: bigint | undefined
  /** An account is established from this age on, unless it is restricted or private. */
  readonly newAccountMillis: number
}

/** A row is `local number | high word of the post's id | low word | minute since 1970 | kind × 2 + established`. */
export const engagementWords = 5

export interface EngagementPage {
  /** Oldest first. The kind is negative for an engagement that was taken back. */
  readonly words: Int32Array
  /** Undefined after the last page. */
  readonly next: bigint | undefined
}

/** Engagements in one page. A runner needs about 10 ms to add them. */
const pageRows = 20_000

const windowMicros = BigInt(engagementMillis) * 1000n

/** A row is committed at most this long after its time. */
const overlapMicros = BigInt(Limits.overlapMillis) * 1000n

const nowMicros = "(date_part('epoch', clock_timestamp()) * 1e6)::bigint"

/** One row for each engagement. In the table, likes of the same commit share a row. */
const eachEngagement = `engagements e CROSS JOIN LATERAL (
  SELECT unnest(e.account || e.more_accounts) AS who, unnest(e.post_id || e.more_posts) AS what) one`

const wordsOf = (packed: Uint8Array | null): Int32Array =>
  new Int32Array(Buffer.from(new Uint8Array(packed ?? []).buffer).swap32().buffer)

/**
 * Rows do not commit in the order of their times, so snapshots decide which are new. Transaction ids mean nothing after
 * a restore, so they are only compared for the latest rows.
 */
const read = (sql: SqlClient.SqlClient, query: EngagementQuery) => {
  const { after, from, newAccountMillis, shards, spanMillis = engagementMillis, to } = query
  const start = after ?? (from === undefined ? to.at - BigInt(spanMillis) * 1000n : from.at - overlapMicros)
  const isIn = ({ at, snapshot }: LogPosition) =>
    sql`(at < ${at - overlapMicros} OR pg_visible_in_snapshot(arrived, ${snapshot}::text::pg_snapshot))`
  return Effect.map(
    sql<{ packed: Uint8Array | null; count: number; last: bigint | null }>`
      WITH page AS MATERIALIZED (
        SELECT at, who AS account, what AS post_id, kind FROM ${sql.literal(eachEngagement)}
        WHERE at > ${start} AND ${isIn(to)} AND NOT ${from === undefined ? sql`false` : isIn(from)}
        ORDER BY at FETCH FIRST ${inline(pageRows)} ROWS WITH TIES
      )
      SELECT count(*)::int AS count, max(at) AS last, (
        SELECT string_agg(int4send(a.no) || int8send(e.post_id) || int4send((e.at / 60000000)::int) || int4send(e.kind * 2 + (
          (a.id >> 22) + ${BigInt(Snowflake.epochMillis + newAccountMillis)} <= e.at / 1000
          AND a.disabled_at IS NULL AND NOT a.locked AND NOT a.hide_collections AND NOT ${
            sql.literal(isLimited("a.id"))
          }
        )::int), '' ORDER BY e.at)
        FROM page e CROSS JOIN LATERAL (
          SELECT id, no, shard, disabled_at, locked, hide_collections FROM accounts WHERE id = e.account LIMIT 1
        ) a WHERE a.shard = ANY(${int2s(shards)})
      ) AS packed FROM page`,
    ([row]): EngagementPage => ({ words: wordsOf(row!.packed), next: row!.count < pageRows ? undefined : row!.last! })
  )
}

/** Deletes engagements after 48 hours, but the newest `engagementsKept` only after 14 days. Returns their number. */
export const sweepEngagements = (sql: SqlClient.SqlClient, limit: number): Effect.Effect<number, SqlError.SqlError> =>
  Effect.map(
    sql`
      DELETE FROM engagements WHERE ctid = ANY(ARRAY(
        SELECT ctid FROM engagements WHERE at < (
          SELECT least(now - ${windowMicros}, greatest(
            now - ${BigInt(postAgeMillisMax) * 1000n},
            (SELECT at FROM ${sql.literal(eachEngagement)} ORDER BY at DESC OFFSET ${engagementsKept} LIMIT 1)))
          FROM (SELECT ${sql.literal(nowMicros)} AS now) clock)
        ORDER BY at LIMIT ${limit} FOR UPDATE SKIP LOCKED
      )) RETURNING 1`,
    (rows) => rows.length
  )

export const make = Effect.map(SqlClient.SqlClient, (sql) => operations("EngagementStore", {
  position: Effect.map(
    sql<LogPosition>`SELECT pg_current_snapshot()::text AS snapshot, ${sql.literal(nowMicros)} AS at`,
    ([row]) => row!
  ),
  isLearning: TuningSql.isLearning(sql),
  tuning: TuningSql.read(sql),
  saveTuning: (tuning: Tuning) => TuningSql.save(sql, tuning),
  read: (query: EngagementQuery): Sql<EngagementPage> => read(sql, query)
}))

export class EngagementStore extends Context.Service<EngagementStore>()("rookery/store/EngagementStore", { make }) {}
