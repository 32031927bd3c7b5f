/**
 * Notices that the database's clock has jumped or was set back, by comparing it with what it showed before, and with
 * the times in ids. All times are milliseconds since 1970.
 */
import * as Snowflake from "@rookery/domain/ids/Snowflake"
import * as Limits from "@rookery/domain/Limits"
import { Effect } from "effect"
import type { SqlClient } from "effect/sql"
import { nowMillis } from "../db/Moments.ts"
import type { Sql } from "../db/Statement.ts"
import { jumpMillis, pauseMillisMax } from "./DeletionPause.ts"

export interface ClockState {
  /** The time of the last look. */
  readonly seenAt: number
  /** How far new ids were ahead of the clock then. */
  readonly lead: number
  /** The jump forward for which deletion is paused. */
  readonly jumpedFrom: number | null
  readonly jumpedTo: number | null
  /** The last step back, until somebody confirms the clock. */
  readonly setBackFrom: number | null
  readonly setBackTo: number | null
  /** Whether `ClockRepair.ts` has dealt with that step. */
  readonly isRepaired: boolean
}

export interface Reading extends Omit<ClockState, "seenAt"> {
  readonly now: number
  /** Null before the first look. */
  readonly seenAt: number | null
  /** The time of the newest post that is ahead of new ids. */
  readonly newestPost: number | null
  /** Up to this time of ids, the search index takes itself to be complete. */
  readonly indexedTo: number
}

/** Everything that looks back for new posts covers a smaller step back. */
export const toleranceMillis = Limits.overlapMillis

/** Clocks of other datacenters may be minutes off. That alone does not move our ids. */
const remoteToleranceMillis = 900_000

/** The time is saved this often. `id_lead` needs that to be well below ten minutes. */
const saveMillis = 60_000

/** Ids end in 2094. Following a later post would leave too few. */
const followedBelow = Snowflake.floorAt(Date.UTC(2090, 0))

const timeOf = (id: string): string => `((${id} >> 22) + ${Snowflake.epochMillis})::float8`
const floorAt = (millis: string): string =>
  `(least(greatest(${millis} - ${Snowflake.epochMillis}, 0), ${Snowflake.idMax >> 22n}) << 22)`

const reading = `
  SELECT now::float8, seen_at::float8 AS "seenAt", c.lead::float8,
    jumped_from::float8 AS "jumpedFrom", jumped_to::float8 AS "jumpedTo", set_back_from::float8 AS "setBackFrom",
    set_back_to::float8 AS "setBackTo", coalesce(is_repaired, true) AS "isRepaired",
    (SELECT ${timeOf("max(id)")} FROM posts
      WHERE id >= ${floorAt(`now + c.lead + CASE c.lead WHEN 0 THEN ${toleranceMillis} ELSE 1000 END`)}
        AND id < ${followedBelow}
        AND (c.lead > 0 OR NOT is_remote(id) OR id >= ${floorAt(`now + ${remoteToleranceMillis}`)})) AS "newestPost",
    (SELECT CASE WHEN posts_to > 0 THEN ${timeOf("posts_to")} ELSE 0 END FROM search_progress) AS "indexedTo"
  FROM (SELECT now, id_lead(now) AS lead FROM (SELECT ${nowMillis} AS now OFFSET 0) clock OFFSET 0) c
  LEFT JOIN clock_state ON true`

/** Changes nothing. */
export const read = (sql: SqlClient.SqlClient): Sql<Reading> =>
  Effect.map(sql.unsafe<Reading>(reading), ([row]) => row!)

/** The time from which the clock went back. The index shows that too if no version that looks at the clock was running. */
const stepBackOf = ({ indexedTo, lead, now, seenAt }: Reading): number | undefined =>
  seenAt !== null && seenAt > now + toleranceMillis ? seenAt : indexedTo > now + lead ? indexedTo : undefined

const jumpOf = ({ jumpedFrom, jumpedTo, now, seenAt }: Reading): Pick<ClockState, "jumpedFrom" | "jumpedTo"> => {
  const none = { jumpedFrom: null, jumpedTo: null }
  if (seenAt === null) return none
  if (now > seenAt + jumpMillis) return { jumpedFrom: jumpedFrom ?? seenAt, jumpedTo: now }
  if (jumpedFrom === null || jumpedTo === null || now >= jumpedTo + pauseMillisMax) return none
  if (now >= seenAt - toleranceMillis) return { jumpedFrom, jumpedTo }
  // The clock was corrected. The time that has passed since the jump still counts.
  const withoutRun = now - (seenAt - jumpedTo)
  return withoutRun > jumpedFrom + jumpMillis ? { jumpedFrom, jumpedTo: withoutRun } : none
}

/** What the reading means. */
export const stateOf = (found: Reading): ClockState => {
  const { isRepaired, lead, newestPost, now, setBackFrom, setBackTo } = found
  const from = stepBackOf(found)
  return {
    seenAt: now,
    lead: newestPost === null ? lead : newestPost + 1 - now,
    ...jumpOf(found),
    ...from === undefined
      ? { setBackFrom, setBackTo, isRepaired }
      : { setBackFrom: from, setBackTo: now, isRepaired: false }
  }
}

const isWorthSaving = (found: Reading): boolean =>
  found.seenAt === null || found.now >= found.seenAt + saveMillis || found.newestPost !== null ||
  stepBackOf(found) !== undefined

/**
 * Lets the search index and the keyword rules go on below all posts that they may have passed over. Without a look at
 * the clock, posts may have been left out for a long time, so they begin at the last one that is indexed.
 */
const lowerMarks = (sql: SqlClient.SqlClient, now: number) => sql`
  WITH mark AS MATERIALIZED (
    SELECT coalesce(max(post_id), 0) AS id FROM post_search WHERE post_id < ${Snowflake.floorAt(now - 2 * saveMillis)}
  ), keywords AS (
    UPDATE keyword_progress SET floor = least(floor, mark.id), at = least(at, now()) FROM mark
  )
  UPDATE search_progress SET posts_to = least(posts_to, mark.id) FROM mark`

const save = (sql: SqlClient.SqlClient, state: ClockState) => {
  const [jumpedFrom, jumpedTo, setBackFrom, setBackTo] = [
    state.jumpedFrom,
    state.jumpedTo,
    state.setBackFrom,
    state.setBackTo
  ].map((millis) => millis === null ? null : BigInt(millis))
  return sql`
    INSERT INTO clock_state (seen_at, lead, jumped_from, jumped_to, set_back_from, set_back_to, is_repaired)
    VALUES (${BigInt(state.seenAt)}, ${BigInt(state.lead)}, ${jumpedFrom}::bigint, ${jumpedTo}::bigint,
      ${setBackFrom}::bigint, ${setBackTo}::bigint, ${state.isRepaired})
    ON CONFLICT (single) DO UPDATE SET seen_at = excluded.seen_at, lead = excluded.lead,
      jumped_from = excluded.jumped_from, jumped_to = excluded.jumped_to, set_back_from = excluded.set_back_from,
      set_back_to = excluded.set_back_to, is_repaired = excluded.is_repaired`
}

/** Advisory lock for changes of `clock_state`, whose row may not exist yet. */
const lock = 7_215_030_126n

const change = (sql: SqlClient.SqlClient, adjust: (state: ClockState) => ClockState): Sql<ClockState> =>
  sql.withTransaction(Effect.gen(function*() {
    yield* sql`SELECT pg_advisory_xact_lock(${lock})`
    const found = yield* read(sql)
    const state = adjust(stateOf(found))
    if (stepBackOf(found) !== undefined) yield* lowerMarks(sql, found.now)
    yield* save(sql, state)
    return state
  }))

/** Looks at the clock, and records what has happened to it. Usually that is one cheap read. */
export const observe = (sql: SqlClient.SqlClient): Sql<ClockState> =>
  Effect.flatMap(
    read(sql),
    (found) => isWorthSaving(found) ? change(sql, (state) => state) : Effect.succeed(stateOf(found))
  )

/** Records that the clock is right: deletion by age resumes. Ids keep their lead. Returns the time. */
export const confirm = (sql: SqlClient.SqlClient): Sql<number> =>
  Effect.zipWith(
    change(sql, (state) => ({ ...state, jumpedFrom: null, jumpedTo: null, setBackFrom: null })),
    // Otherwise the warning would stay until the next check.
    sql`UPDATE problems SET reporter = NULL WHERE kind IN ('clock-jumped', 'clock-set-back')`,
    ({ seenAt }) => seenAt
  )
