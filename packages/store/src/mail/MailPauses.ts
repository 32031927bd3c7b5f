/**
 * The pause of all mail after a mail server has refused it, which the fronts of a datacenter share. It is a row of
 * `cluster_settings`. `server` is a fingerprint of the mail settings, so other settings have no pause.
 */
import { Effect } from "effect"
import type { SqlClient, Statement } from "effect/sql"
import { operations, type Sql } from "../db/Statement.ts"

/**
 * - `paused`: only urgent mails are sent, and the trial that a front may have under way.
 * - `trial`: the pause is over, and one mail may try the server.
 * - `recovering`: the server has taken a mail since the pause.
 */
export type State = "normal" | "paused" | "trial" | "recovering"

export interface Pause {
  readonly state: State
  /** The end of the pause, in milliseconds since 1970. */
  readonly until: number
  /** When mail could last be sent again after a pause, on the same scale. It is 0 if there was no pause. */
  readonly resumedAt: number
  /** In the state `trial`, how long ago the pause ended. */
  readonly overMillis: number
}

/** The pause doubles with each refused trial. */
const firstMillis = 30_000
const pauseMillisMax = 300_000
const recoveryMillis = 600_000
/** After this time, another front may begin a trial. */
const trialMillis = 120_000
const unusedMillis = 86_400_000

const prefix = "mailPause:"

export const make = (sql: SqlClient.SqlClient) => {
  const now = sql.literal("millis_of(now())")
  /** Rows are qualified, since `ON CONFLICT` has two. */
  const refusals = sql.literal("(s.value::jsonb ->> 'refusals')::int")
  const until = sql.literal("(s.value::jsonb ->> 'until')::bigint")
  /** A time that is too far ahead was written before the clock was set back. */
  const isOver = sql`(${until} NOT BETWEEN ${now} + 1 AND ${now} + ${2 * recoveryMillis}::int)`
  const nextMillis = sql`least(${firstMillis}::int * 2 ^ least(${refusals}, 10), ${pauseMillisMax}::int)::int`
  const valueOf = (count: Statement.Fragment | number, millis: Statement.Fragment | number) =>
    sql`jsonb_build_object('refusals', ${count}::int, 'until', ${now} + ${millis}::int)::text`
  const isRowOf = (server: string) => sql`s.name = ${prefix + server}`

  return operations("MailStore.pauses", {
    of: (server: string): Sql<Pause> =>
      Effect.map(
        sql<Omit<Pause, "resumedAt" | "state"> & { isRefused: boolean; isOver: boolean }>`
          SELECT ${refusals} > 0 AS "isRefused", ${isOver} AS "isOver", ${until}::float8 AS until,
            abs(${now} - ${until})::float8 AS "overMillis"
          FROM cluster_settings s WHERE ${isRowOf(server)}`,
        ([row]): Pause => {
          if (row === undefined) return { state: "normal", until: 0, resumedAt: 0, overMillis: 0 }
          const state = row.isRefused ? (row.isOver ? "trial" : "paused") : (row.isOver ? "normal" : "recovering")
          const resumedAt = row.isRefused ? row.until : row.until - recoveryMillis
          return { state, until: row.until, resumedAt, overMillis: row.overMillis }
        }
      ),
    /**
     * Begins a pause, or the next one after a refused trial. Other mails that were under way change no running pause.
     * Returns the seconds of a new pause.
     */
    begin: (server: string, wasTrial: boolean): Sql<number | undefined> =>
      Effect.map(
        sql<{ seconds: number }>`
          WITH unused AS (
            DELETE FROM cluster_settings s WHERE CASE WHEN starts_with(s.name, ${prefix}) AND NOT ${isRowOf(server)}
              THEN ${until} < ${now} - ${unusedMillis}::int END
          )
          INSERT INTO cluster_settings AS s (name, value) VALUES (${prefix + server}, ${valueOf(1, firstMillis)})
          ON CONFLICT (name) DO UPDATE SET value = ${valueOf(sql`(${refusals} + 1)`, nextMillis)}
          WHERE ${wasTrial} OR ${refusals} = 0
          RETURNING ((${until} - ${now}) / 1000)::int AS seconds`,
        ([row]) => row?.seconds
      ),
    /** Returns a token for `returnTrial`, unless another front was faster. */
    takeTrial: (server: string): Sql<string | undefined> =>
      Effect.map(
        sql<{ value: string }>`
          UPDATE cluster_settings s SET value = ${valueOf(refusals, trialMillis)}
          WHERE ${isRowOf(server)} AND ${refusals} > 0 AND ${isOver} RETURNING value`,
        ([row]) => row?.value
      ),
    /** For a trial that has shown nothing about the server. `endedAt` is the pause's `until` from before the trial. */
    returnTrial: (server: string, token: string, endedAt: number) =>
      Effect.asVoid(sql`
        UPDATE cluster_settings s SET value = jsonb_set(s.value::jsonb, '{until}', ${
          String(endedAt)
        }::text::jsonb)::text
        WHERE ${isRowOf(server)} AND value = ${token}`),
    /** The server has taken a mail. Returns whether that ends a pause. */
    end: (server: string): Sql<boolean> =>
      Effect.map(
        sql`
          UPDATE cluster_settings s SET value = ${valueOf(0, recoveryMillis)}
          WHERE ${isRowOf(server)} AND ${refusals} > 0 RETURNING 1`,
        (rows) => rows.length > 0
      )
  })
}
