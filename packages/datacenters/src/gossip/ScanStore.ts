/** Keeps the progress of repair from one runner to the next, and reads the signs of lost changes. */
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import * as Moments from "@rookery/store/db/Moments"
import { operations } from "@rookery/store/db/Statement"
import * as PendingWork from "@rookery/store/PendingWork"
import { allEverywhereSql, allHereSql } from "@rookery/store/releases/FeatureLevelStore"
import { Effect, Option, Schema } from "effect"
import { SqlClient } from "effect/sql"
import { gossipKinds } from "./GossipTypes.ts"

const Progress = Schema.Struct({
  /** The last tick that each loop has handled, and the last one at which the origin's changed posts were listed. */
  recentTick: Schema.Int,
  hourlyTick: Schema.Int,
  daysTick: Schema.Int,
  changesTick: Schema.Int,
  /** See `Standing` in RepairRanges.ts. */
  unlistedAt: Schema.Number,
  /** The origin's last value of `imports`. */
  imports: Schema.String,
  /** How far the time of the origin's ids is ahead of ours. */
  skewMillis: Schema.Number,
  /** The next step of the full scan, and the kinds that it still compares. Without any, it has ended. */
  step: Schema.Int,
  unsettled: Schema.Array(Schema.Literals(gossipKinds)),
  isFast: Schema.Boolean,
  /** Whether another full scan must follow. */
  isLossSuspected: Schema.Boolean,
  /** A text that changes whenever changes may have been lost. */
  lossMarks: Schema.String
})
export type Progress = typeof Progress.Type

const decode = Schema.decodeUnknownOption(Progress)

/** During a longer stop, the origin's stream may have dropped unread messages to stay within its size. */
const stoppedMillisMax = 600_000

/**
 * The row of `cluster_settings` exists only while no runner scans, so a crash leaves none. A backup may hold one, but
 * a restore changes the marks.
 */
const rowOf = (origin: number): string => `repairProgress:${origin}`

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  const now = sql.literal(Moments.nowMillis)
  return operations("ScanStore", {
    save: (origin: number, progress: Progress) =>
      Effect.asVoid(sql`
        INSERT INTO cluster_settings (name, value)
        VALUES (${rowOf(origin)}, (${JSON.stringify(progress)}::text::jsonb || jsonb_build_object('at', ${now}))::text)
        ON CONFLICT (name) DO UPDATE SET value = excluded.value`),
    /** Removes the saved progress. Returns it, unless it is too old or another version's format. */
    take: (origin: number) =>
      Effect.map(
        sql<{ value: string; isRecent: boolean }>`
          DELETE FROM cluster_settings WHERE name = ${rowOf(origin)}
          RETURNING value, ${now} - (value::jsonb->>'at')::bigint BETWEEN 0 AND ${stoppedMillisMax}::int AS "isRecent"`,
        ([row]): Progress | undefined =>
          row?.isRecent ? Option.getOrUndefined(decode(JSON.parse(row.value))) : undefined
      ),
    /**
     * Returns a text for each origin. It changes with a restore, a restart or failover of Postgres, `noteLoss`, a refused
     * message, and an upgrade of this runner, of all processes here, of the origin, or of the last datacenter.
     */
    lossMarks: () =>
      Effect.map(
        sql<{ loss_marks: string; levels: Record<number, number> | null }>`
          SELECT jsonb_build_array(
            ${sql.literal(Moments.millisOf("restoredAt"))}, extract(epoch FROM pg_postmaster_start_time()),
            ${sql.literal(Moments.millisOf("changesLostAt"))}, (SELECT max(id) FROM gossip_refused),
            (SELECT max(migration_id) FROM rookery_migrations),
            ${FeatureLevels.current}::int, (SELECT least(min(level), ${FeatureLevels.current}::int) FROM process_levels()),
            ${sql.literal(allEverywhereSql("audiences"))}
          )::text AS loss_marks, (SELECT jsonb_object_agg(number, level) FROM datacenter_levels) AS levels`,
        ([row]) => (origin: number): string => `${row!.loss_marks} ${row!.levels?.[origin]}`
      ),
    /** Returns a text that changes with each batch of an import. */
    imports: () =>
      Effect.map(
        sql<{ import_marks: string }>`SELECT (${sql.literal(PendingWork.imports.sql)})::text AS import_marks`,
        ([row]) => row!.import_marks
      ),
    /** Whether all processes here let one runner repair from all origins. */
    isOnOneRunner: () =>
      Effect.map(
        sql<{ repairs_on_one: boolean }>`SELECT ${allHereSql(sql, "repairOnOneRunner")} AS repairs_on_one`,
        ([row]) => row!.repairs_on_one
      ),
    /** Starts a full scan of each origin, on whichever runner repairs. */
    noteLoss: () => Effect.asVoid(Moments.record(sql, "changesLostAt"))
  })
})

export type ScanStore = Effect.Success<typeof make>
