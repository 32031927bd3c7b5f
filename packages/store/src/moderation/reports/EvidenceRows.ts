/** Writes and reads the kept content of reports. EvidenceSweep.ts erases it. */
import type { AccountId, PostId } from "@rookery/domain/ids/Ids"
import type { Post } from "@rookery/domain/posts/Post"
import { Effect } from "effect"
import type { SqlClient, SqlError } from "effect/sql"
import { byteas, int2s, int8s, operation, type Stored, texts } from "../../db/Statement.ts"
import { existedLately, hadReader, hadRootReader } from "../../posts/audience/FormerReaders.ts"
import { groupOf, isFollowersOnly, isOpen } from "../../posts/AudienceSql.ts"
import { postsOf } from "../../posts/PostRows.ts"
import { reportsWhere } from "./ReportRows.ts"
import { type Evidence, type KeptEvidence, profileItem, type Report } from "./ReportTypes.ts"

/** A replicated row has at most 250 kB, and bytes travel as two digits each. */
const partBytes = 60_000

const partsOf = ([item, json]: readonly [bigint, string]) => {
  const bytes = Buffer.from(json)
  const parts = Math.ceil(bytes.length / partBytes)
  return Array.from(
    { length: parts },
    (_, part) => ({ item, part, parts, content: bytes.subarray(part * partBytes, (part + 1) * partBytes) })
  )
}

export const keep = (
  sql: SqlClient.SqlClient,
  report: bigint,
  { files, items }: Evidence
): Effect.Effect<void, SqlError.SqlError> => {
  const rows = [...items].flatMap(partsOf)
  return Effect.asVoid(sql`
    WITH files AS (
      INSERT INTO report_files (report, key) SELECT ${report}::bigint, unnest(${texts(files)}) ON CONFLICT DO NOTHING
    )
    INSERT INTO report_evidence (report, item, part, parts, content)
    SELECT ${report}::bigint, * FROM unnest(${int8s(rows.map(({ item }) => item))}, ${
      int2s(rows.map(({ part }) => part))
    },
      ${int2s(rows.map(({ parts }) => parts))}, ${byteas(rows.map(({ content }) => content))})`)
}

/** The lock keeps two fronts from mixing their parts. */
const keepOnce = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, report: bigint, evidence: Evidence) {
  const open = yield* sql`SELECT 1 FROM reports WHERE id = ${report} FOR UPDATE`
  const kept = yield* sql`SELECT 1 FROM report_evidence WHERE report = ${report} LIMIT 1`
  if (open.length > 0 && kept.length === 0) yield* keep(sql, report, evidence)
})

const evidenceOf = Effect.fnUntraced(function*(sql: SqlClient.SqlClient, reports: ReadonlyArray<bigint>) {
  const items = yield* sql<{ report: bigint; item: bigint; json: string }>`
    SELECT report, item, convert_from(string_agg(content, '' ORDER BY part), 'UTF8') AS json FROM report_evidence
    WHERE report = ANY(${int8s(reports)}) GROUP BY report, item HAVING count(*) = max(parts)`
  const files = yield* sql<{ report: bigint; key: string; secret: string }>`
    SELECT report, key, secret::text FROM report_files WHERE report = ANY(${int8s(reports)})`
  const filesOf = Map.groupBy(files, ({ report }) => report)
  return new Map(
    [...Map.groupBy(items, ({ report }) => report)].map(([report, own]): [bigint, KeptEvidence] => [report, {
      items: new Map(own.map(({ item, json }) => [item, json])),
      secrets: new Map(filesOf.get(report)?.map(({ key, secret }) => [key, secret]))
    }])
  )
})

export const make = (sql: SqlClient.SqlClient) => ({
  /**
   * Returns those of an author's posts that exist, or were deleted less than `graceMinutes` ago. With a reader, only
   * those that were written for them, whoever blocks whom, or that they could read so short a time ago.
   */
  reportablePosts: (
    author: AccountId,
    ids: ReadonlyArray<bigint>,
    reader: AccountId | undefined
  ): Stored<ReadonlyArray<Post>> => {
    const isForReader = reader === undefined ? sql`true` : sql`(${sql.literal(isOpen("p"))}
      OR p.mentions @> jsonb_build_array(jsonb_build_object('id', ${String(reader)}::text))
      OR (SELECT ${sql.literal(`${hadRootReader("reader.id", "p")} OR ${hadReader("reader.id", "p")}`)}
        FROM (SELECT ${reader}::bigint AS id) reader)
      OR EXISTS (SELECT FROM follows WHERE follower = ${reader} AND active
        AND followee = CASE WHEN ${sql.literal(isFollowersOnly("p"))} THEN p.author ELSE ${
          sql.literal(groupOf("p"))
        } END))`
    const also = sql`AND p.author = ${author} AND ${isForReader} AND ${sql.literal(existedLately("p"))}`
    return operation("ReportStore.reportablePosts", postsOf(sql, ids as ReadonlyArray<PostId>, also))
  },
  /** Returns open reports of this datacenter without evidence: those of keyword rules and of earlier versions. */
  reportsWithoutEvidence: (limit: number): Stored<ReadonlyArray<Report>> =>
    operation(
      "ReportStore.reportsWithoutEvidence",
      reportsWhere(
        sql,
        sql`r.resolved_at IS NULL AND is_own_report(r.id) AND EXISTS (SELECT FROM accounts WHERE id = r.target AND NOT gone)
          AND NOT EXISTS (SELECT FROM report_evidence WHERE report = r.id AND item = ${profileItem})
          ORDER BY r.id DESC LIMIT ${limit}`
      )
    ),
  /** Does nothing if the report has evidence. */
  keepEvidence: (report: bigint, evidence: Evidence) =>
    operation("ReportStore.keepEvidence", sql.withTransaction(keepOnce(sql, report, evidence))),
  /** By report. Leaves out items whose parts have not all arrived from another datacenter. */
  evidenceOf: (reports: ReadonlyArray<bigint>): Stored<ReadonlyMap<bigint, KeptEvidence>> =>
    operation("ReportStore.evidenceOf", evidenceOf(sql, reports)),
  /** `copy` is the key under which the media sweep has kept the object, if it has. */
  reportedFile: (
    report: bigint,
    key: string
  ): Stored<{ readonly secret: string; readonly copy: string | null } | undefined> =>
    operation(
      "ReportStore.reportedFile",
      Effect.map(
        sql<{ secret: string; copy: string | null }>`
          SELECT f.secret::text, k.copy FROM report_files f LEFT JOIN kept_files k USING (key)
          WHERE f.report = ${report} AND f.key = ${key}`,
        ([row]) => row
      )
    )
})
