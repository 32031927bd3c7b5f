/**
 * The end of kept content. A reported media object is deleted like any other, so that its URL dies everywhere, also at
 * a CDN that reads the bucket. The media sweep first copies it to a key that nobody is told.
 */
import * as Options from "@rookery/domain/instance/Options"
import { Effect } from "effect"
import type { SqlClient, SqlError, Statement } from "effect/sql"
import { inSlice } from "../../db/Slices.ts"
import { int8s, texts } from "../../db/Statement.ts"
import { type ExpiredMedia, purposes, states } from "../../media/MediaRows.ts"

const reportsPerStep = 20
const filesPerStep = 500

type Step = Effect.Effect<number, SqlError.SqlError>

/** The owner's option for how long kept content lasts. */
export const evidenceDays = (sql: SqlClient.SqlClient): Effect.Effect<number, SqlError.SqlError> =>
  Effect.map(
    sql<Record<string, unknown>>`
      SELECT value AS report_evidence_days FROM server_options WHERE name = 'report_evidence_days'`,
    ([stored = {}]) => Options.ofStored(stored).report_evidence_days
  )

/** Adds the copies that reports need. A repeated sweep gets the same keys. */
export const withCopies = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, expired: ReadonlyArray<ExpiredMedia>) {
  if (expired.length === 0) return expired
  const copies = yield* sql<{ key: string; copy: string }>`
    INSERT INTO kept_files (key, copy)
    SELECT key, regexp_replace(key, '-[0-9a-f]{32}-', '-' || md5(gen_random_uuid()::text) || '-') FROM (
      SELECT DISTINCT key FROM report_files WHERE key = ANY(${
        texts(expired.flatMap(({ objects }) => objects))
      }) ORDER BY key
    ) f
    ON CONFLICT (key) DO UPDATE SET key = excluded.key RETURNING key, copy`
  return expired.map((one) => ({ ...one, copies: copies.filter(({ key }) => one.objects.includes(key)) }))
})

/**
 * Erases the evidence of reports that were resolved long enough ago. If the reported account is deleted, the report
 * goes too; only the account's own datacenter can tell that from an account that has not arrived yet.
 * It looks at the reports whose time ran out in the last hour, and at a slice of the others.
 */
const eraseDue = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, slice: Statement.Fragment) {
  const days = yield* evidenceDays(sql)
  const until = sql`now() - ${days}::int * interval '1 day'`
  const due = yield* sql<{ id: bigint; isOrphan: boolean }>`
    SELECT r.id, o."isOrphan" FROM reports r CROSS JOIN LATERAL (
      SELECT NOT is_remote(r.target) AND NOT EXISTS (SELECT FROM accounts WHERE id = r.target) AS "isOrphan"
    ) o
    WHERE r.id = ANY(ARRAY(
        SELECT id FROM reports WHERE resolved_at BETWEEN ${until} - interval '1 hour' AND ${until}
        UNION ALL SELECT id FROM ${slice} s WHERE resolved_at <= ${until}
      )) AND (r.resolved_at <= ${until}) IS TRUE AND (o."isOrphan"
        OR EXISTS (SELECT FROM report_evidence WHERE report = r.id OFFSET 0)
        OR EXISTS (SELECT FROM report_files WHERE report = r.id OFFSET 0))
    LIMIT ${reportsPerStep} FOR UPDATE OF r SKIP LOCKED`
  if (due.length === 0) return 0
  const all = int8s(due.map(({ id }) => id))
  const orphans = int8s(due.flatMap(({ id, isOrphan }) => isOrphan ? [id] : []))
  yield* sql`
    WITH evidence AS (DELETE FROM report_evidence WHERE report = ANY(${all})),
      files AS (DELETE FROM report_files WHERE report = ANY(${all})),
      notes AS (DELETE FROM report_notes WHERE report = ANY(${orphans})),
      assignments AS (DELETE FROM report_assignments WHERE report = ANY(${orphans}))
    DELETE FROM reports WHERE id = ANY(${orphans})`
  return due.length
})

export const eraseEvidence = (sql: SqlClient.SqlClient): Step =>
  inSlice(sql, "reports", (slice) => sql.withTransaction(eraseDue(sql, slice)))

/** Hands copies that no report needs back to the media sweep, as expired rows. They wait while their id has a row. */
export const releaseCopies = (sql: SqlClient.SqlClient): Step =>
  Effect.map(
    sql`
      WITH free AS MATERIALIZED (
        SELECT k.key, k.copy, i.id FROM kept_files k, LATERAL (SELECT split_part(substr(k.key, 4), '-', 1)::bigint AS id) i
        WHERE NOT EXISTS (SELECT FROM report_files f WHERE f.key = k.key) AND NOT EXISTS (SELECT FROM media WHERE id = i.id)
        ORDER BY k.key LIMIT ${filesPerStep} FOR UPDATE OF k SKIP LOCKED
      ), expired AS (
        INSERT INTO media (id, account, purpose, state, objects, expires_at)
        SELECT id, 0, ${purposes.post}, ${states.expired}, array_agg(copy), to_timestamp(0) FROM free GROUP BY id
        ON CONFLICT DO NOTHING RETURNING id
      )
      DELETE FROM kept_files k USING free JOIN expired USING (id) WHERE k.key = free.key RETURNING 1`,
    (rows) => rows.length
  )
