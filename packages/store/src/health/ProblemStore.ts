/**
 * What the checks of all processes have found. A row is one episode. `reporter` is the process that saw the problem
 * last, or null once that one sees it no more. The row stays for a while, so a problem that comes and goes gets one mail.
 */
import type { Problem } from "@rookery/domain/health/Problems"
import { Context, Effect } from "effect"
import { SqlClient } from "effect/sql"
import { operations, type Sql, storable } from "../db/Statement.ts"

export interface Found extends Problem {
  readonly check: string
}

export interface OpenProblem extends Found {
  readonly since: Date
}

export interface Episode {
  readonly check: string
  readonly subject: string
  /** Changes whenever a process sees the problem. */
  readonly seenAt: string
}

/** A reporter that stays silent for three rounds has ended. The clock may also have been set back. */
export const isOpen = "reporter IS NOT NULL AND seen_at BETWEEN now() - interval '100 s' AND now() + interval '100 s'"

/** The rows that wait for their mail. */
export const unmailed = `problems WHERE mail IS NULL AND ${isOpen}`

/** After a mail, further problems of the same check wait so long, and then share one. One cause can stop many jobs. */
const mailPauseMillis = 600_000

const columns = 'check_name AS "check", subject, kind, facts, since'

const jsonOf = (found: ReadonlyArray<Found>): string =>
  JSON.stringify(found, (_, value) => typeof value === "string" ? storable(value).toWellFormed() : value)

export const make = Effect.map(SqlClient.SqlClient, (sql) => {
  /** What this process has found and could not save, as on a full disk. */
  let unsaved: ReadonlyArray<OpenProblem> = []

  const save = (reporter: string, found: ReadonlyArray<Found>) => sql<Episode>`
    WITH found AS (
      SELECT * FROM jsonb_to_recordset(${jsonOf(found)}::text::jsonb)
        AS f ("check" text, subject text, kind text, facts jsonb, "isTentative" boolean)
    ), seen AS (
      INSERT INTO problems (check_name, subject, kind, facts, reporter)
      SELECT "check", subject, kind, facts, ${reporter} FROM found f
      WHERE "isTentative" IS NOT TRUE OR (f."check", f.subject) IN (SELECT check_name, subject FROM problems)
      ORDER BY 1, 2
      ON CONFLICT (check_name, subject) DO UPDATE
      SET kind = excluded.kind, facts = excluded.facts, reporter = excluded.reporter, seen_at = now()
    ), gone AS (
      UPDATE problems SET reporter = NULL
      WHERE reporter = ${reporter} AND (check_name, subject) NOT IN (SELECT "check", subject FROM found)
    )
    SELECT check_name AS "check", subject, seen_at::text AS "seenAt" FROM problems`

  const withUnsaved = (rows: ReadonlyArray<OpenProblem>): ReadonlyArray<OpenProblem> => [
    ...unsaved,
    ...rows.filter((row) => !unsaved.some(({ check, subject }) => check === row.check && subject === row.subject))
  ]

  const stored = operations("ProblemStore", {
    save,
    /** Ends an episode, unless the problem was seen again. */
    end: ({ check, seenAt, subject }: Episode) =>
      Effect.asVoid(
        sql`DELETE FROM problems WHERE check_name = ${check} AND subject = ${subject} AND seen_at::text = ${seenAt}`
      ),
    /** The problems that last, the oldest first. */
    open: Effect.map(
      sql<OpenProblem>`SELECT ${sql.literal(columns)} FROM problems WHERE ${sql.literal(isOpen)} ORDER BY since, 1, 2`,
      withUnsaved
    ),
    /**
     * Queues one mail for each owner in this datacenter, about the problems that had none. Without an owner who has an
     * address, they keep waiting. The mail's number is its time in milliseconds.
     */
    queueMails: Effect.asVoid(sql`
      WITH owners AS (
        SELECT a.username, coalesce(c.language, u.locale, a.default_language, 'en') AS language, a.email
        FROM account_roles r JOIN accounts a ON a.id = r.account
          LEFT JOIN mail_choices c ON c.account = a.id LEFT JOIN sign_ups u ON u.account = a.id
        WHERE r.role = 'owner' AND NOT a.remote AND a.disabled_at IS NULL AND a.email IS NOT NULL
      ), clock AS (SELECT (extract(epoch FROM now()) * 1000)::bigint AS millis),
      marked AS (
        UPDATE problems SET mail = millis FROM clock
        WHERE mail IS NULL AND ${sql.literal(isOpen)} AND EXISTS (SELECT FROM owners)
          AND check_name NOT IN (SELECT check_name FROM problems WHERE abs(millis - mail) < ${mailPauseMillis}::int)
        RETURNING mail
      )
      INSERT INTO mails (kind, login, language, recipient, about)
      SELECT 'problems', username, language, email, mail FROM owners, (SELECT DISTINCT mail FROM marked) m`),
    ofMail: (mail: bigint): Sql<ReadonlyArray<OpenProblem>> =>
      sql<OpenProblem>`SELECT ${sql.literal(columns)} FROM problems WHERE mail = ${mail} ORDER BY 1, 2`
  })

  return {
    ...stored,
    /** Replaces what a process has found. Returns all episodes, as they were before. */
    save: (reporter: string, found: ReadonlyArray<Found>) =>
      Effect.onExit(stored.save(reporter, found), (exit) =>
        Effect.sync(() => {
          const certain = exit._tag === "Success" ? [] : found.filter(({ isTentative }) => isTentative !== true)
          unsaved = certain.map((problem) => ({ ...problem, since: new Date() }))
        }))
  }
})

export class ProblemStore extends Context.Service<ProblemStore>()("rookery/store/ProblemStore", { make }) {}
