/** Keeps the progress of repair from one runner to the next, and reads the signs of lost changes. */
import * as FeatureLevels from "@rookery/domain/releases/FeatureLevels"
import * as Moments from "@rookery/store/db/Moments"
import { operations } from "@rookery/store/db/Statement"
import { Effect, Option, Schema } from "effect"
import { SqlClient } from "effect/sql"
import { gossipKinds } from "./GossipTypes.ts"

const Progress = Schema.Struct({
  /** Rounds of comparing recent records. */
  rounds: Schema.Int,
  /** The next step of the full scan. */
  step: Schema.Int,
  /** Remaining steps of the fast round, and the kinds that it still compares. */
  fastSteps: Schema.Int,
  unsettled: Schema.Array(Schema.Literals(gossipKinds)),
  /** Steps at normal speed since the last sign of a loss. */
  cleanSteps: Schema.Int,
  /** Whether digests of all records have been the same since that sign. */
  isVerified: Schema.Boolean,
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
     * Returns a text that changes with a restore, a restart or failover of Postgres, `noteLoss`, a refused message, and
     * an upgrade of this runner, of all processes here, or of the origin.
     */
    lossMarks: (origin: number) =>
      Effect.map(
        sql<{ loss_marks: string }>`
          SELECT jsonb_build_array(
            ${sql.literal(Moments.millisOf("restoredAt"))}, extract(epoch FROM pg_postmaster_start_time()),
            ${sql.literal(Moments.millisOf("changesLostAt"))}, (SELECT max(id) FROM gossip_refused),
            (SELECT max(migration_id) FROM rookery_migrations),
            ${FeatureLevels.current}::int, (SELECT least(min(level), ${FeatureLevels.current}::int) FROM process_levels()),
            (SELECT level FROM datacenter_levels WHERE number = ${origin})
          )::text AS loss_marks`,
        ([row]) => row!.loss_marks
      ),
    /** Ends the rest of all full scans, on whichever runner they run. */
    noteLoss: () => Effect.asVoid(Moments.record(sql, "changesLostAt"))
  })
})

export type ScanStore = Effect.Success<typeof make>
